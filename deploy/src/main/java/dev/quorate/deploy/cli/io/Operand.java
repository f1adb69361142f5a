package dev.quorate.deploy.cli.io;

import java.util.List;
import picocli.CommandLine.Model.PositionalParamSpec;

/// A word of a command line that is no option.
public record Operand(String label, Arity count, String help) {
    enum Arity {
        ONE,
        OPTIONAL,
        ANY
    }

    public static Operand required(String label, String help) {
        return new Operand(label, Arity.ONE, help);
    }

    public static Operand optional(String label, String help) {
        return new Operand(label, Arity.OPTIONAL, help);
    }

    public static Operand any(String label, String help) {
        return new Operand(label, Arity.ANY, help);
    }

    PositionalParamSpec toSpec(int index) {
        var spec = PositionalParamSpec.builder()
                .paramLabel(label)
                .description(help)
                .index(Integer.toString(index));
        return switch (count) {
            case ONE -> spec.arity("1").required(true).type(String.class).build();
            case OPTIONAL -> spec.arity("0..1").type(String.class).build();
            case ANY ->
                spec.index(index + "..*")
                        .arity("0..*")
                        .type(List.class)
                        .auxiliaryTypes(String.class)
                        .build();
        };
    }
}
