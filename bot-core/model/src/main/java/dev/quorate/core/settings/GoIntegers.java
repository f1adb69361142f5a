package dev.quorate.core.settings;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;

/// Parses a number as etcd does. The result is empty for a text that etcd would not take as a number.
public final class GoIntegers {
    private static final int MAX_LENGTH = 80;

    private GoIntegers() {}

    /// A flag or a variable is a Go literal with an optional sign: `0x` is hexadecimal, `0b` binary, and `0o` or a
    /// leading zero octal. One underscore may stand before any digit but the first.
    public static Optional<BigInteger> parseLiteral(String text) {
        var lower = text.toLowerCase(Locale.ROOT);
        if (lower.length() > MAX_LENGTH || !lower.matches("[+-]?(0[xob]|\\d)(_?[\\da-f])*")) {
            return Optional.empty();
        }
        var literal = lower.replaceFirst("^[+-]", "");
        var radix = literal.startsWith("0x") ? 16 : literal.startsWith("0b") ? 2 : literal.startsWith("0") ? 8 : 10;
        var digits = literal.replaceFirst("^0[xob]", "").replace("_", "");
        try {
            return Optional.of(new BigInteger((lower.startsWith("-") ? "-" : "") + digits, radix));
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    /// Parses a flag or a variable of 64 bits with a sign.
    public static Optional<Long> parseFlag(String text) {
        return parseLiteral(text).filter(number -> number.bitLength() < 64).map(BigInteger::longValue);
    }

    /// YAML also takes underscores anywhere after the first character, a whole float such as `8e9`, and null for zero.
    public static Optional<Long> parseYaml(String text) {
        if (text.matches("~|null|Null|NULL")) {
            return Optional.of(0L);
        }
        var plain = text.startsWith("_") ? text : text.replace("_", "");
        return parseFlag(plain).or(() -> parseFloat(plain));
    }

    private static Optional<Long> parseFloat(String text) {
        try {
            return Optional.of(text)
                    .filter(number -> number.matches("[+-]?[\\d.]{1,40}([eE][+-]?\\d{1,3})?"))
                    .map(number -> new BigDecimal(number).longValueExact());
        } catch (NumberFormatException | ArithmeticException _) {
            return Optional.empty();
        }
    }
}
