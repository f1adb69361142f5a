package dev.quorate.deploy.yaml;

import java.util.List;

/// Ends the reading of a part of a file. Each line is one mistake, with what to write instead.
public final class ConfigException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String[] lines;

    public ConfigException(String what) {
        this(List.of(what));
    }

    public ConfigException(List<String> lines) {
        super(String.join("\n", lines));
        this.lines = lines.toArray(String[]::new);
    }

    public List<String> lines() {
        return List.of(lines);
    }
}
