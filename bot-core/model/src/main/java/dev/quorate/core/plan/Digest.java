package dev.quorate.core.plan;

import java.util.Locale;

/// The SHA-256 of a plan as it was first stored, in hex. People type its first characters.
public record Digest(String hex) {
    private static final int SHORT_LENGTH = 8;

    /// The shortest prefix that a person may type.
    public static final int SHORTEST = 4;

    public String brief() {
        return hex.substring(0, SHORT_LENGTH);
    }

    public boolean startsWith(String prefix) {
        return prefix.length() >= SHORTEST && hex.startsWith(prefix.toLowerCase(Locale.ROOT));
    }

    @Override
    public String toString() {
        return brief();
    }
}
