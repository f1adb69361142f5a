package dev.quorate.deploy.cli.io;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.OptionSpec;

/// An option of a command. `names` ends with the long name, and `label` stands for the value in the help. With a
/// `fallback`, the value may be left out.
public record Option<T>(List<String> names, String label, Class<T> type, String help, Optional<String> fallback) {
    public static final Option<Path> CONFIG =
            file("--config", "The configuration file. Default: " + Usage.DEFAULT_CONFIG + ", or else ./quorate.yaml.");
    public static final Option<Boolean> JSON = flag("--json", "Print one JSON object per line.");

    public Option {
        names = List.copyOf(names);
    }

    public static <T> Option<T> of(String name, String label, Class<T> type, String help) {
        return new Option<>(List.of(name), label, type, help, Optional.empty());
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

    public Option<T> withFallback(String value) {
        return new Option<>(names, label, type, help, Optional.of(value));
    }

    public String longName() {
        return names.getLast();
    }

    OptionSpec toSpec() {
        var spec = OptionSpec.builder(names.toArray(String[]::new))
                .paramLabel(label)
                .type(type)
                .description(help);
        fallback.ifPresent(value -> spec.arity("0..1").fallbackValue(value));
        return spec.build();
    }
}
