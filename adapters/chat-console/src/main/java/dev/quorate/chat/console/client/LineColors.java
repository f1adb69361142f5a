package dev.quorate.chat.console.client;

import java.util.List;
import java.util.Set;

/// Colors a line by its kind and state, never by its text. Does nothing if color is off.
record LineColors(boolean on) {
    private static final Set<String> GREEN_STATES = Set.of("done", "healthy", "verified", "counted");
    private static final Set<String> RED_STATES =
            Set.of("failed", "denied", "expired", "void", "unhealthy", "not-counted", "needs-person", "unknown");

    List<String> colorize(ChatLine line, List<String> lines) {
        var code = ansiCode(line);
        return !on || code.isEmpty()
                ? lines
                : lines.stream().map(text -> code + text + "\u001b[0m").toList();
    }

    String bold(String text) {
        return on ? "\u001b[1m" + text + "\u001b[0m" : text;
    }

    private static String ansiCode(ChatLine line) {
        return switch (line.kind()) {
            case "journal" -> "\u001b[2m";
            case "refusal", "error" -> line.flag("hint") ? "" : "\u001b[31m";
            default ->
                GREEN_STATES.contains(line.state())
                        ? "\u001b[32m"
                        : RED_STATES.contains(line.state()) ? "\u001b[31m" : "";
        };
    }
}
