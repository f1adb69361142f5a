package dev.quorate.core.settings;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The values with which etcd starts.
public final class SettingValues {
    private static final Map<String, List<String>> ALLOWED_VALUES = Map.of(
            "auto-compaction-mode", List.of("periodic", "revision"),
            "log-level", List.of("debug", "info", "warn", "error", "dpanic", "panic", "fatal"),
            "logger", List.of("zap", "capnslog"),
            "discovery-fallback", List.of("exit", "proxy"),
            "proxy", List.of("off", "readonly", "on"));
    private static final BigInteger MAX_ELECTION_MILLIS = BigInteger.valueOf(50_000);

    /// A value is shown only if both its name and its form are known. Any other may be a secret.
    private static final Pattern SAFE_TO_SHOW =
            Pattern.compile("([\\w.-]*-(interval|timeout|count|bytes|limit|check|tls|auth|ticks|ops|retention)"
                    + "|(experimental-)?(max|enable|force|pre|strict)-[\\w-]*)=(true|false|-?\\d{1,13}(ms|s|m|h)?)"
                    + "|(log-level|logger|auto-compaction-mode|v2-deprecation|proxy)=[a-z-]{1,20}"
                    + "|(cipher-suites|tls-m..-version)=TLS[\\w.,]*"
                    + "|[\\w.-]*(cert|key|ca|crl)-file=/[\\w./-]*|(data|wal)-dir=/[\\w./-]*"
                    + "|[\\w-]*-urls=(https?://[\\w.:\\[\\]-]++,?)++");

    private SettingValues() {}

    public static boolean isSafeToShow(String flag, String value) {
        return SAFE_TO_SHOW.matcher(flag + "=" + value).matches();
    }

    /// Whether the configuration file takes a list where the flag takes words with commas between them.
    public static boolean isListInFile(String flag) {
        return SettingTable.listSpellings(flag, true).stream().anyMatch(SettingTable.Spelling::isList);
    }

    /// Whether this flag takes one of a few words, and this is one.
    static boolean isChoice(String flag, String value) {
        return ALLOWED_VALUES.getOrDefault(flag, List.of()).contains(value);
    }

    /// Returns what to write instead, if etcd refuses this value. An unknown flag takes any.
    public static Optional<String> findCorrection(String flag, String value) {
        var kind = FlagKind.of(flag).orElse(FlagKind.TEXT);
        if (!kind.accepts(value)) {
            return Optional.of(kind.describeExpected());
        }
        if (flag.equals("auto-compaction-retention") && !isRetention(value)) {
            return Optional.of("a number, or a time in h, m or s, such as 24h");
        }
        return Optional.ofNullable(ALLOWED_VALUES.get(flag))
                .filter(choices -> !choices.contains(value))
                .map(choices -> "one of " + String.join(", ", choices));
    }

    /// `auto-compaction-retention` is a number of hours or revisions, or a duration. etcd panics at a negative one.
    public static boolean isRetention(String value) {
        return value.matches("\\+?\\d{1,18}") || (!value.startsWith("-") && FlagKind.DURATION.accepts(value));
    }

    public static boolean isCipherList(String value) {
        return value.matches("TLS_[A-Z0-9_]+(,TLS_[A-Z0-9_]+)*");
    }

    /// Whether etcd accepts this heartbeat interval together with this election timeout, both in milliseconds.
    public static boolean isValidTiming(BigInteger heartbeat, BigInteger election) {
        return heartbeat.signum() > 0
                && heartbeat.multiply(BigInteger.valueOf(5)).compareTo(election) <= 0
                && election.compareTo(MAX_ELECTION_MILLIS) <= 0;
    }

    public static boolean isTrue(String value) {
        return value.matches("1|t|T|true|TRUE|True");
    }

    /// Not the opposite of `isTrue`: in a live unit, a switch without a value is read with the word after it.
    public static boolean isFalse(String value) {
        return value.matches("(?i)0|f|false");
    }
}
