package dev.quorate.core.settings;

import java.util.Collection;
import java.util.Optional;

/// Finds the name that was probably meant by one with a typo.
public final class TypoSuggestions {
    private TypoSuggestions() {}

    /// Returns the first known name that differs only in case, or by one typo.
    public static Optional<String> suggest(String written, Collection<String> known) {
        return known.stream()
                .filter(one -> one.equalsIgnoreCase(written) || isTypo(one, written))
                .findFirst();
    }

    public static Optional<String> suggestFlag(String written) {
        var flag = SettingNames.normalize(written);
        return FlagKind.of(flag).map(_ -> flag).or(() -> suggest(flag, FlagKind.listAllFlags()));
    }

    /// Whether one letter is missing, extra or wrong, or two neighbors are swapped.
    private static boolean isTypo(String one, String other) {
        var shorter = Math.min(one.length(), other.length());
        var head = 0;
        while (head < shorter && one.charAt(head) == other.charAt(head)) {
            head++;
        }
        var tail = 0;
        while (head + tail < shorter
                && one.charAt(one.length() - 1 - tail) == other.charAt(other.length() - 1 - tail)) {
            tail++;
        }
        var left = one.substring(head, one.length() - tail);
        var right = other.substring(head, other.length() - tail);
        return (left.length() <= 1 && right.length() <= 1)
                || (left.length() == 2 && right.contentEquals(new StringBuilder(left).reverse()));
    }
}
