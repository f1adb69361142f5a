package dev.quorate.core.changelog;

import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.cluster.keys.KubernetesKeys;
import dev.quorate.core.keyvalue.ChangeKind;
import dev.quorate.core.keyvalue.CrdKeys;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// How many keys were written and deleted in a span of time, and the changes that `revert keys` can undo. It has no
/// value.
///
/// - `prefixes`: those with the most deleted keys first, and then those with the most changes
/// - `slices`: equal parts of the time, without those in which nothing changed
/// - `isComplete`: false if a file was damaged
public record ChangeSummary(List<Prefix> prefixes, List<Slice> slices, Entries entries, boolean isComplete) {

    public static final ChangeSummary EMPTY =
            new ChangeSummary(List.of(), List.of(), new Entries(List.of(), 0, Optional.empty(), List.of()), true);

    public ChangeSummary {
        prefixes = List.copyOf(prefixes);
        slices = List.copyOf(slices);
    }

    /// `expired` are deleted keys that had a lease. They are not among the `deleted`.
    public record Prefix(String name, long written, long deleted, long expired) {

        public Prefix plus(Prefix other) {
            return new Prefix(name, written + other.written, deleted + other.deleted, expired + other.expired);
        }
    }

    public record Slice(Instant from, long firstRevision, long lastRevision, long written, long deleted) {}

    /// - `ranked`: the newest and the largest of `count` entries, the most important first
    /// - `burst`: the last changes of several entries that followed each other closely, as those of a script do
    /// - `deletions`: the last deletions, which have no room among the ranked entries but may belong to one of them
    public record Entries(
            List<ChangeEntry> ranked, long count, Optional<ChangeEntry> burst, List<ChangeEntry> deletions) {

        public long countUnranked() {
            return count - ranked.size();
        }

        /// Returns the largest deletion, joined with those of other kinds of objects in its namespace.
        ///
        /// Restored one prefix at a time, the objects without their owners would be collected again.
        public Optional<ChangeEntry> joinLargestWithItsNamespace() {
            var open = Stream.concat(ranked.stream(), deletions.stream())
                    .distinct()
                    .filter(one -> one.counts().keySet().equals(Set.of(ChangeKind.DELETED)))
                    .filter(one -> one.undo().hasCommand() && one.undo() != ChangeEntry.Undo.CHANGED)
                    .toList();
            var largest = open.stream()
                    .filter(ranked::contains)
                    .max(Comparator.comparingLong(ChangeEntry::count))
                    .orElse(null);
            if (largest == null || findNamespaceKey(largest).isEmpty()) {
                return Optional.empty();
            }
            var together = open.stream()
                    .filter(one -> findNamespaceKey(one).equals(findNamespaceKey(largest))
                            && Duration.between(one.span().at(), largest.span().at())
                                            .abs()
                                            .toMinutes()
                                    < 1)
                    .sorted(ChangeEntry.NEWEST_FIRST)
                    .toList();
            if (together.stream().map(Entries::findFolder).distinct().count() < 2) {
                return Optional.empty();
            }

            var first = Collections.min(
                    together, Comparator.comparingLong(one -> one.span().before()));
            var last = Collections.max(
                            together, Comparator.comparingLong(one -> one.span().last()))
                    .span();
            return Optional.of(new ChangeEntry(
                    new ChangeEntry.Span(
                            first.span().before(), last.last(), first.span().at(), last.end(), false),
                    Map.of(
                            ChangeKind.DELETED,
                            together.stream().mapToLong(ChangeEntry::count).sum()),
                    new KeyPattern(findNamespaceKey(largest).orElseThrow(), false),
                    first.names(),
                    first.previous(),
                    ChangeEntry.Undo.READY,
                    false,
                    Optional.empty(),
                    Optional.empty()));
        }

        private static Optional<String> findNamespaceKey(ChangeEntry entry) {
            var key = entry.names().getFirst().key();
            return CrdKeys.findObjectPrefix(entry.keys().key()).isPresent()
                    ? Optional.empty()
                    : KubernetesKeys.findAnyNamespaceKey(key);
        }

        private static String findFolder(ChangeEntry entry) {
            var key = entry.names().getFirst().key();
            return key.substring(0, key.lastIndexOf('/') + 1);
        }
    }

    /// The summary of etcd's own history after the revision `after`. Its times mean nothing.
    public record OfHistory(ChangeSummary summary, long after, long last) {}
}
