package dev.quorate.store.upgrade;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Every difference between the entries of earlier releases and today's. An entry is a row of the table `memo`.
public final class EntryUpgrades {
    /// Changes the entries whose names begin with `prefix`. An empty result deletes the entry. The change must return
    /// today's form as it is, because it is applied at each opening.
    public record EntryUpgrade(String prefix, Function<String, Optional<String>> change) {}

    public static final List<EntryUpgrade> ALL = List.of();

    private EntryUpgrades() {}
}
