package dev.quorate.core.cluster;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;

/// Reads a 64-bit setting as etcd does. The result is empty for a text that etcd would not take as a number.
final class GoInteger {
    private GoInteger() {}

    /// A flag or a variable is a Go literal with an optional sign: `0x` is hexadecimal, `0b` binary, and `0o` or a
    /// leading zero octal. One underscore may stand before any digit but the first.
    static Optional<Long> ofFlag(String text) {
        var lower = text.toLowerCase(Locale.ROOT);
        if (!lower.matches("[+-]?(0[xob]|\\d)[\\da-f_]*") || lower.contains("__") || lower.endsWith("_")) {
            return Optional.empty();
        }
        var literal = lower.replaceFirst("^[+-]", "");
        var radix = literal.startsWith("0x") ? 16 : literal.startsWith("0b") ? 2 : literal.startsWith("0") ? 8 : 10;
        var digits = literal.replaceFirst("^0[xob]", "").replace("_", "");
        try {
            return Optional.of(Long.parseLong((lower.startsWith("-") ? "-" : "") + digits, radix));
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    /// YAML also takes underscores anywhere after the first character, a whole float such as `8e9`, and null for zero.
    static Optional<Long> ofYaml(String text) {
        if (text.matches("~|null|Null|NULL")) {
            return Optional.of(0L);
        }
        var plain = text.startsWith("_") ? text : text.replace("_", "");
        return ofFlag(plain).or(() -> ofFloat(plain));
    }

    private static Optional<Long> ofFloat(String text) {
        try {
            return Optional.of(text)
                    .filter(number -> number.matches("[+-]?[\\d.]{1,40}([eE][+-]?\\d{1,3})?"))
                    .map(number -> new BigDecimal(number).longValueExact());
        } catch (NumberFormatException | ArithmeticException _) {
            return Optional.empty();
        }
    }
}
