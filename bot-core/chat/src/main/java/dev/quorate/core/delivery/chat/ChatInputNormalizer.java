package dev.quorate.core.delivery.chat;

/// Normalizes the text that a chat delivers to what the user meant to type.
public final class ChatInputNormalizer {
    private ChatInputNormalizer() {}

    /// Replaces line breaks, control and formatting characters with blanks. Turns the ellipsis character that phones
    /// insert back into three dots.
    public static String normalize(String text) {
        var plain = new StringBuilder(text.length());
        text.replace("\u2026", "...")
                .codePoints()
                .map(c -> isVisible(c) ? c : ' ')
                .forEach(plain::appendCodePoint);
        return plain.toString();
    }

    /// Strips backticks and a leading colon: people copy `commands` from the help, and type a colon after a name.
    public static String unquote(String text) {
        var words =
                text.startsWith(":") || text.startsWith(",") ? text.substring(1).strip() : text;
        var quoted = words.length() > 1 && words.startsWith("`") && words.endsWith("`");
        return quoted ? words.replace("`", "").strip() : words;
    }

    private static boolean isVisible(int character) {
        return switch (Character.getType(character)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SPACE_SEPARATOR,
                    Character.SURROGATE,
                    Character.UNASSIGNED -> false;
            default -> true;
        };
    }
}
