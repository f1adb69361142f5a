package dev.quorate.core.changelog;

import dev.quorate.core.database.KeyPrefixes;
import dev.quorate.core.database.KeyValueFields;
import dev.quorate.core.port.KeyChange;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Makes a [ChangeSummary], in memory that does not grow with the log.
public final class ChangeCounter {
    private static final int MAX_SLICES = 12;
    private static final int MAX_DELETIONS = 3;

    private final Instant from;
    private final Instant to;
    private final long sliceSeconds;
    private final KeyPrefixes names = new KeyPrefixes();
    private final Map<String, ChangeSummary.Prefix> prefixes = new HashMap<>();
    private final SortedMap<Long, ChangeSummary.Slice> slices = new TreeMap<>();
    private final List<MassDeletionFinder.Found> deletions = new ArrayList<>();

    public ChangeCounter(Instant from, Instant to) {
        this.from = from;
        this.to = to;
        sliceSeconds = Math.max(1, Math.ceilDiv(Duration.between(from, to).toSeconds(), MAX_SLICES));
    }

    /// Counts changes that follow each other without a gap.
    public void count(ChangeLogReader changes) throws IOException {
        var finder = new MassDeletionFinder();
        for (var next = changes.nextChange(); next.isPresent(); next = changes.nextChange()) {
            var at = next.get().at();
            if (!at.isBefore(from) && !at.isAfter(to)) {
                var change = next.get().change();
                var fields = KeyValueFields.of(change.stored());
                finder.add(change, fields, at);
                count(change, names.findLabel(fields.key()), at);
            }
        }
        deletions.addAll(finder.listLargest());
    }

    private void count(KeyChange change, String prefix, Instant at) {
        var deleted = change.isDeletion() ? 1 : 0;
        var written = 1 - deleted;
        prefixes.merge(
                prefix,
                new ChangeSummary.Prefix(prefix, written, deleted),
                (sum, _) -> new ChangeSummary.Prefix(prefix, sum.written() + written, sum.deleted() + deleted));
        var slice = Math.min(MAX_SLICES - 1, Duration.between(from, at).toSeconds() / sliceSeconds);
        var revision = change.revision();
        slices.merge(
                slice,
                new ChangeSummary.Slice(from.plusSeconds(slice * sliceSeconds), revision, revision, written, deleted),
                (sum, _) -> new ChangeSummary.Slice(
                        sum.from(), sum.firstRevision(), revision, sum.written() + written, sum.deleted() + deleted));
    }

    public ChangeSummary toSummary(boolean isComplete) {
        return new ChangeSummary(
                prefixes.values().stream()
                        .sorted(Comparator.comparingLong((ChangeSummary.Prefix one) -> -one.written() - one.deleted())
                                .thenComparing(ChangeSummary.Prefix::name))
                        .toList(),
                List.copyOf(slices.values()),
                deletions.stream()
                        .sorted(Comparator.comparingLong(MassDeletionFinder.Found::keys)
                                .reversed())
                        .limit(MAX_DELETIONS)
                        .sorted(Comparator.comparing(MassDeletionFinder.Found::at))
                        .map(found -> new ChangeSummary.Deletion(
                                found.before(), found.last(), found.keys(), found.at(), names.findLabel(found.key())))
                        .toList(),
                isComplete);
    }
}
