package dev.quorate.deploy.cli;

import java.util.List;
import picocli.CommandLine.Model.PositionalParamSpec;

/// A word of a command line that is no option.
record Operand(String label, Count count, String help) {
    enum Count {
        ONE,
        OPTIONAL,
        ANY
    }

    static Operand required(String label, String help) {
        return new Operand(label, Count.ONE, help);
    }

    static Operand optional(String label, String help) {
        return new Operand(label, Count.OPTIONAL, help);
    }

    static Operand any(String label, String help) {
        return new Operand(label, Count.ANY, help);
    }

    PositionalParamSpec spec(int index) {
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
