package dev.quorate.core.keyvalue;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// What has happened to a key.
public enum ChangeKind {
    DELETED,
    OVERWRITTEN,
    CREATED;

    public static final Set<ChangeKind> ALL = Set.of(values());

    /// Returns what lies between two different states of a key.
    public static ChangeKind between(boolean existedBefore, boolean existsAfter) {
        if (!existedBefore) {
            return CREATED;
        }
        return existsAfter ? OVERWRITTEN : DELETED;
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Reads what follows `only`, such as `deleted,created`. Empty unless each word is a kind.
    public static Optional<Set<ChangeKind>> parse(String words) {
        var kinds = EnumSet.noneOf(ChangeKind.class);
        for (var word : words.toLowerCase(Locale.ROOT).split("[ _,]+(?:and[ _])?", -1)) {
            switch (word) {
                case "deleted", "deletions" -> kinds.add(DELETED);
                case "overwritten", "overwrites" -> kinds.add(OVERWRITTEN);
                case "created", "creations" -> kinds.add(CREATED);
                default -> {
                    return Optional.empty();
                }
            }
        }
        return Optional.of(kinds);
    }

    /// Returns the one word that [#parse] reads back.
    public static String toWord(Set<ChangeKind> kinds) {
        return kinds.stream().sorted().map(ChangeKind::word).collect(Collectors.joining(","));
    }
}
