package dev.quorate.deploy.yaml;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Reads parts that do not depend on each other, so that one mistake hides no other.
public final class ConfigErrors {
    private final List<String> lines = new ArrayList<>();
    private boolean failed;

    /// Reads the part immediately. If it had a mistake, getting its value aborts the caller with no further message.
    public <T> Supplier<T> tryRead(Supplier<T> part) {
        try {
            var value = part.get();
            return () -> value;
        } catch (ConfigException complaint) {
            add(complaint);
            return () -> {
                throw new ConfigException(List.of());
            };
        }
    }

    void add(ConfigException complaint) {
        failed = true;
        lines.addAll(complaint.lines());
    }

    /// Throws all collected mistakes, if there are any.
    public void throwIfAny() {
        if (failed) {
            throw new ConfigException(lines);
        }
    }

    public static <T> void readEach(Collection<T> parts, Consumer<T> reader) {
        var configErrors = new ConfigErrors();
        for (var part : parts) {
            try {
                reader.accept(part);
            } catch (ConfigException complaint) {
                configErrors.add(complaint);
            }
        }
        configErrors.throwIfAny();
    }
}
