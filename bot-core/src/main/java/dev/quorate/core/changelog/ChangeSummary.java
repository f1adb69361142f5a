package dev.quorate.core.changelog;

import dev.quorate.core.cluster.KeyPattern;
import dev.quorate.core.cluster.KubernetesKeys;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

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

        private Optional<String> findNamespaceKey() {
            return KubernetesKeys.findAnyNamespaceKey(names.getFirst().key());
        }

        private String findFolder() {
            var key = names.getFirst().key();
            return key.substring(0, key.lastIndexOf('/') + 1);
        }
    }

    /// Returns the largest deletion, joined with those of other kinds of objects in its namespace.
    ///
    /// Restored one prefix at a time, the objects without their owners would be collected again.
    public Optional<Deletion> joinLargestWithItsNamespace() {
        var largest = deletions.stream()
                .max(Comparator.comparingLong(Deletion::count))
                .orElse(null);
        if (largest == null || largest.findNamespaceKey().isEmpty()) {
            return Optional.empty();
        }
        var together = deletions.stream()
                .filter(one -> one.findNamespaceKey().equals(largest.findNamespaceKey())
                        && Duration.between(one.at(), largest.at()).abs().toMinutes() < 1)
                .sorted(Deletion.NEWEST_FIRST)
                .toList();
        if (together.stream().map(Deletion::findFolder).distinct().count() < 2) {
            return Optional.empty();
        }

        var first = together.getLast();
        var count = together.stream().mapToLong(Deletion::count).sum();
        var namespace = new KeyPattern(largest.findNamespaceKey().orElseThrow(), false);
        return Optional.of(new Deletion(first.before(), count, first.at(), namespace, first.names()));
    }

    /// The summary of etcd's own history after the revision `after`. Its times mean nothing.
    public record OfHistory(ChangeSummary summary, long after, long last) {}
}
