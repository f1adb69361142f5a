package dev.quorate.core.changelog;

import dev.quorate.core.cluster.KeyPattern;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/// How many keys were written and deleted in a span of time, and the deletions that `restore keys` can undo. It has no
/// value.
///
/// - `prefixes`: those with the most keys in such deletions first, and then those with the most changes
/// - `slices`: equal parts of the time, without those in which nothing changed
/// - `deletions`: the newest and the largest of `deletionCount`, the most important first
/// - `isComplete`: false if a file was damaged
public record ChangeSummary(
        List<Prefix> prefixes, List<Slice> slices, List<Deletion> deletions, long deletionCount, boolean isComplete) {

    public ChangeSummary {
        prefixes = List.copyOf(prefixes);
        slices = List.copyOf(slices);
        deletions = List.copyOf(deletions);
    }

    /// `expired` are deleted keys that had a lease. They are not among the `deleted`.
    public record Prefix(String name, long written, long deleted, long expired) {
        public Prefix plus(Prefix other) {
            return new Prefix(name, written + other.written, deleted + other.deleted, expired + other.expired);
        }
    }

    public record Slice(Instant from, long firstRevision, long lastRevision, long written, long deleted) {}

    /// `count` keys without a lease were deleted. `keys` brings them back from the revision `before`.
    ///
    /// - `at`: when it began
    /// - `names`: the first few of them
    public record Deletion(long before, long count, Instant at, KeyPattern keys, List<KeyPattern> names) {
        public static final Comparator<Deletion> NEWEST_FIRST = Comparator.comparing(Deletion::at)
                .thenComparingLong(Deletion::before)
                .reversed();
    }

    /// The summary of etcd's own history after the revision `after`. Its times mean nothing.
    public record OfHistory(ChangeSummary summary, long after, long last) {}
}
