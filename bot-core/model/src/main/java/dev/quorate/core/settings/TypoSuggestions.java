package dev.quorate.core.settings;

import java.util.Collection;
import java.util.Optional;
import org.apache.commons.text.similarity.DamerauLevenshteinDistance;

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

    /// Whether at most one letter is missing, extra or wrong, or two neighbors are swapped.
    public static boolean isTypo(String one, String other) {
        return Math.abs(one.length() - other.length()) <= 1 && countEdits(one, other) <= 1;
    }

    /// One of the two must be ASCII, because the library compares boxed characters by identity.
    public static int countEdits(String one, String other) {
        return new DamerauLevenshteinDistance().apply(one, other);
    }
}
