package dev.quorate.core.settings;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Converts a value as people write it, such as `8gb`, to what etcd reads.
public final class SettingUnits {
    static final String UNIT_WORDS = "[kmgt]i?b?|gigs?|(?:kilo|mega|giga)?bytes?|ms|millis(?:econds?)?"
            + "|s|sec(?:ond)?s?|min(?:ute)?s?|h|hrs?|hours?|d|days?|weeks?|months?|thousand|million";

    private static final String RETENTION = "auto-compaction-retention";
    private static final Pattern AMOUNT = Pattern.compile("(\\d{1,19}(?:\\.\\d{1,9})?)([a-z]*)");
    private static final Pattern DURATION_PART = Pattern.compile("([\\d.]+)([^\\d.]+)");

    /// The keys are patterns of units. Whoever says 8 GB of etcd means 8 GiB.
    private static final Map<String, Long> BYTES = Map.of(
            "b|bytes?", 1L,
            "ki?b?|kilobytes?", 1L << 10,
            "mi?b?|megabytes?", 1L << 20,
            "gi?b?|gigs?|gigabytes?", 1L << 30);

    private static final Map<String, Long> MILLIS = Map.of(
            "ms|millis(econds?)?", 1L,
            "s|sec(ond)?s?", 1000L,
            "m|min(ute)?s?", 60_000L,
            "h|hrs?|hours?", 3_600_000L,
            "d|days?", 86_400_000L);

    private SettingUnits() {}

    /// Returns the value for a flag or a variable. What cannot be converted stays as it is, and may be invalid.
    public static String convert(String flag, String typed) {
        var lower = typed.toLowerCase(Locale.ROOT);
        if (canBeSwitched(flag) && lower.matches("on|yes|true")) {
            return flag.equals(RETENTION) ? "1h" : "true";
        }
        if (canBeSwitched(flag) && lower.matches("off|no|false")) {
            return flag.equals(RETENTION) ? "0" : "false";
        }
        if (isKind(flag, FlagKind.DURATION) || flag.equals(RETENTION)) {
            return scale(lower, MILLIS).map(SettingUnits::formatDuration).orElse(typed);
        }
        if (isKind(flag, FlagKind.COUNT) || isKind(flag, FlagKind.INTEGER)) {
            // etcd would read a leading zero as octal.
            return lower.matches("\\d{1,19}|\\d{1,3}(,\\d{3}){1,5}")
                    ? new BigInteger(lower.replace(",", "")).toString()
                    : scale(lower, unitsOf(flag)).map(String::valueOf).orElse(typed);
        }
        return SettingValues.isChoice(flag, lower) ? lower : typed;
    }

    /// Returns a flag's value for the configuration file, which has types, and takes a duration in nanoseconds.
    /// A word that stands for a value stays a word.
    static String toYaml(SettingTable.Spelling key, String value) {
        if (key.isList()) {
            return "[\"" + value.replace(",", "\", \"") + "\"]";
        }
        var isValid = key.kind().accepts(value);
        return switch (key.kind()) {
            case TEXT -> "\"" + value + "\"";
            case SWITCH -> isValid ? String.valueOf(SettingValues.isTrue(value)) : value;
            case COUNT, INTEGER -> value;
            case DURATION -> isValid ? toNanos(value).toString() : "NANOSECONDS";
        };
    }

    private static BigInteger toNanos(String duration) {
        var nanos = DURATION_PART
                .matcher(duration)
                .results()
                .map(part -> new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(nanosOf(part.group(2)))))
                .reduce(BigDecimal.ZERO, BigDecimal::add)
                .toBigInteger();
        return duration.startsWith("-") ? nanos.negate() : nanos;
    }

    private static long nanosOf(String unit) {
        return scale("1" + unit, MILLIS).map(millis -> millis * 1_000_000).orElse(unit.equals("ns") ? 1L : 1000L);
    }

    /// Returns a value to show in an example of the command.
    public static String suggestValue(String flag) {
        return switch (flag) {
            case "quota-backend-bytes" -> "8GiB";
            case "heartbeat-interval" -> "200ms";
            case "election-timeout" -> "2s";
            case RETENTION -> "1h";
            default -> "VALUE";
        };
    }

    static boolean canBeSwitched(String flag) {
        return flag.equals(RETENTION) || isKind(flag, FlagKind.SWITCH);
    }

    private static boolean isKind(String flag, FlagKind kind) {
        return FlagKind.of(flag).equals(Optional.of(kind));
    }

    private static Map<String, Long> unitsOf(String flag) {
        return switch (flag) {
            case "quota-backend-bytes", "max-request-bytes" -> BYTES;
            case "heartbeat-interval", "election-timeout" -> MILLIS;
            case "auth-token-ttl" -> Map.of("s|seconds?", 1L, "m|min(ute)?s?", 60L, "h|hours?", 3600L);
            default -> Map.of("k", 1000L);
        };
    }

    /// Returns empty for an amount that rounds to zero, which often means "off" or "the default".
    private static Optional<Long> scale(String text, Map<String, Long> units) {
        var amount = AMOUNT.matcher(text);
        if (!amount.matches()) {
            return Optional.empty();
        }
        return units.entrySet().stream()
                .filter(unit -> amount.group(2).matches(unit.getKey()))
                .map(unit -> new BigDecimal(amount.group(1)).multiply(BigDecimal.valueOf(unit.getValue())))
                .map(BigDecimal::toBigInteger)
                .filter(number -> number.signum() > 0 && number.bitLength() < Long.SIZE)
                .map(BigInteger::longValue)
                .findFirst();
    }

    private static String formatDuration(long millis) {
        if (millis % 60_000 == 0) {
            return millis % 3_600_000 == 0 ? millis / 3_600_000 + "h" : millis / 60_000 + "m";
        }
        return millis % 1000 == 0 ? millis / 1000 + "s" : millis + "ms";
    }
}
