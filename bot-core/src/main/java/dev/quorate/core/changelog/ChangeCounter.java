package dev.quorate.core.changelog;

import dev.quorate.core.cluster.KeyPattern;
import dev.quorate.core.database.KeyPrefixes;
import dev.quorate.core.database.KeyValueFields;
import dev.quorate.core.database.LeasedKeys;
import dev.quorate.core.port.KeyChange;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Makes a [ChangeSummary], in memory that does not grow with the log. Only its deletions are limited to the
/// wanted keys, so its counts are good only if all keys are wanted.
public final class ChangeCounter {
    private static final int MAX_SLICES = 12;

    private final KeyPattern wanted;
    private final Instant from;
    private final Instant to;
    private final long sliceSeconds;
    private final KeyPrefixes names = new KeyPrefixes();
    private final Map<String, ChangeSummary.Prefix> prefixes = new HashMap<>();
    private final SortedMap<Long, ChangeSummary.Slice> slices = new TreeMap<>();
    private List<ChangeSummary.Deletion> deletions = List.of();
    private long deletionCount;

    /// Changes that follow each other without a gap.
    public interface Changes {
        Optional<ChangeRecord.Received> next() throws IOException;
    }

    public ChangeCounter(KeyPattern wanted, Instant from, Instant to) {
        this.wanted = wanted;
        this.from = from;
        this.to = to;
        sliceSeconds = Math.max(1, Math.ceilDiv(Duration.between(from, to).toSeconds(), MAX_SLICES));
    }

    /// `leased` has the keys that got their lease before these changes. A plain word means that one key if the changes
    /// have it, and otherwise a prefix.
    public void count(Changes changes, LeasedKeys leased) throws IOException {
        var ofPrefix = new DeletionFinder(wanted.asPrefix(), leased, from);
        var ofKey = new DeletionFinder(wanted, leased, from);
        var hasKey = false;
        for (var next = changes.next(); next.isPresent(); next = changes.next()) {
            var at = next.get().at();
            if (!at.isAfter(to)) {
                var change = next.get().change();
                var fields = KeyValueFields.of(change.stored());
                var prefix = names.findLabel(fields.key());
                var isRestorable = ofPrefix.add(change, fields, prefix, at);
                if (!wanted.isPrefix()) {
                    hasKey |= ofKey.add(change, fields, prefix, at) || wanted.matches(fields.name());
                }
                if (!at.isBefore(from)) {
                    count(change, prefix, isRestorable, at);
                }
            }
        }
        var finder = hasKey ? ofKey : ofPrefix;
        deletions = DeletionFinder.keepNewestAndLargest(deletions, finder.finish());
        deletionCount += finder.countDeletions();
    }

    private void count(KeyChange change, String prefix, boolean isRestorable, Instant at) {
        var deleted = change.isDeletion() ? 1 : 0;
        var written = 1 - deleted;
        var restorable = isRestorable ? 1 : 0;
        prefixes.merge(
                prefix,
                new ChangeSummary.Prefix(prefix, written, restorable, deleted - restorable),
                ChangeSummary.Prefix::plus);
        var slice = Math.min(MAX_SLICES - 1, Duration.between(from, at).toSeconds() / sliceSeconds);
        var revision = change.revision();
        slices.merge(
                slice,
                new ChangeSummary.Slice(
                        from.plusSeconds(slice * sliceSeconds), revision, revision, written, restorable),
                (sum, _) -> new ChangeSummary.Slice(
                        sum.from(),
                        sum.firstRevision(),
                        revision,
                        sum.written() + written,
                        sum.deleted() + restorable));
    }

    public ChangeSummary toSummary(boolean isComplete) {
        var order = Comparator.comparingLong(ChangeSummary.Prefix::deleted)
                .thenComparingLong(one -> one.written() + one.expired())
                .reversed()
                .thenComparing(ChangeSummary.Prefix::name);
        return new ChangeSummary(
                prefixes.values().stream().sorted(order).toList(),
                List.copyOf(slices.values()),
                deletions,
                deletionCount,
                isComplete);
    }
}
