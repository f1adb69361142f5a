package dev.quorate.core.settings;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The kinds of value that etcd's flags take.
public enum FlagKind {
    SWITCH("true or false"),
    COUNT("a whole number, without a unit"),
    INTEGER("a whole number, without a unit"),
    DURATION("a number with a unit, such as 10s"),
    TEXT("a text");

    private final String expectedForm;

    FlagKind(String expectedForm) {
        this.expectedForm = expectedForm;
    }

    /// Returns the kind in the newest release that has this flag, or empty for an unknown flag.
    public static Optional<FlagKind> of(String flag) {
        return SettingTable.listSpellings(flag.replaceFirst("^experimental-", ""), false).stream()
                .min(Comparator.comparing(one -> one.findRemoval().isPresent()))
                .map(SettingTable.Spelling::kind);
    }

    /// Returns the flags of all releases in alphabetical order, without the prefix `experimental-`.
    public static List<String> listAllFlags() {
        return SettingTable.listAll().stream()
                .map(SettingTable.Spelling::setting)
                .distinct()
                .sorted()
                .toList();
    }

    /// Says for people what to write.
    String describeExpected() {
        return expectedForm;
    }

    /// Whether Go's package `flag` parses this value.
    public boolean accepts(String value) {
        return switch (this) {
            case SWITCH -> SettingValues.isTrue(value) || value.matches("0|f|F|false|FALSE|False");
            case COUNT ->
                value.matches("\\d.*")
                        && GoIntegers.parseLiteral(value)
                                .filter(n -> n.bitLength() <= 64)
                                .isPresent();
            case INTEGER -> GoIntegers.parseFlag(value).isPresent();
            case DURATION ->
                value.length() < 100 && value.matches("[-+]?(0|((\\d+\\.?\\d*|\\.\\d+)(ns|us|µs|μs|ms|s|m|h))++)");
            case TEXT -> true;
        };
    }
}
