package dev.quorate.deploy.cli.io;

import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Model.OptionSpec;

/// An option of a command. `names` ends with the long name, and `label` stands for the value in the help.
public record Option<T>(List<String> names, String label, Class<T> type, String help) {
    public static final Option<Path> CONFIG =
            file("--config", "The configuration file. Default: " + Usage.DEFAULT_CONFIG + ".");
    public static final Option<Boolean> JSON = flag("--json", "Print one JSON object per line.");

    public Option {
        names = List.copyOf(names);
    }

    public static <T> Option<T> of(String name, String label, Class<T> type, String help) {
        return new Option<>(List.of(name), label, type, help);
    }

    public static Option<String> text(String name, String label, String help) {
        return of(name, label, String.class, help);
    }

    public static Option<Path> file(String name, String help) {
        return of(name, "FILE", Path.class, help);
    }

    public static Option<Boolean> flag(String name, String help) {
        return of(name, "", Boolean.class, help);
    }

    String longName() {
        return names.getLast();
    }

    OptionSpec toSpec() {
        return OptionSpec.builder(names.toArray(String[]::new))
                .paramLabel(label)
                .type(type)
                .description(help)
                .build();
    }
}
