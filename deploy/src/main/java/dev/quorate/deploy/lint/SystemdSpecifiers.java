package dev.quorate.deploy.lint;

import java.util.Optional;

/// systemd's `%` in a word (systemd.unit, "Specifiers"). An unknown one makes systemd drop the whole
/// assignment or command; seen on 252.
final class SystemdSpecifiers {
    private static final String KNOWN_LETTERS = "aAbBcCdDEfgGhHiIjJlLmMnNopPqrRsStTuUvVwWyY";

    private SystemdSpecifiers() {}

    /// Turns `%%` into `%`, and a specifier that only the host knows into `<%m>`. Returns empty for an unknown one.
    static Optional<String> resolve(String word) {
        var text = new StringBuilder();
        for (var at = 0; at < word.length(); at++) {
            var c = word.charAt(at);
            if (c != '%' || at + 1 == word.length()) {
                text.append(c);
                continue;
            }
            var letter = word.charAt(++at);
            if (letter != '%' && KNOWN_LETTERS.indexOf(letter) < 0) {
                return Optional.empty();
            }
            text.append(letter == '%' ? "%" : "<%" + letter + ">");
        }
        return Optional.of(text.toString());
    }
}
