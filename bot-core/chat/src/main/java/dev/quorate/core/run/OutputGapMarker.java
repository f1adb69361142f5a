package dev.quorate.core.run;

/// A line that the bot inserts into a host's output to say what is missing and how much. It stays visible even if the
/// lines around it are omitted.
public final class OutputGapMarker {
    private static final String PREFIX = "[quorate: ";

    private OutputGapMarker() {}

    public static String of(String text) {
        return PREFIX + text + "]";
    }

    public static boolean isMarker(String line) {
        return line.startsWith(PREFIX);
    }

    /// Returns a host's line, with a leading space if it would otherwise look like a remark of ours.
    public static String escapeHostLine(String line) {
        return isMarker(line) ? " " + line : line;
    }
}
