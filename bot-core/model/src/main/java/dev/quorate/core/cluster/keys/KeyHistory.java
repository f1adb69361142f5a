package dev.quorate.core.cluster.keys;

import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.metrics.Metrics;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;

/// What etcd's history shows of the number of keys.
///
/// - `compacted`: no earlier revision can be read; 0 if all can
/// - `fall`: the latest deletion of most keys, if the history has it and the keys have not come back
/// - `hasNamespaces`: a search has seen that Kubernetes still has its namespace `default`
/// - `lastRequest`: the deletion in bulk after which there were never again twice as many keys as now. `fall` may begin
///   with earlier ones
/// - `earlier`: a deletion in bulk before `fall`, whose keys have not come back either. It matters if
///   `fall` was intended
public record KeyHistory(
        KeyCount now,
        long compacted,
        Optional<KeyFall> fall,
        boolean hasNamespaces,
        Optional<KeyFall> lastRequest,
        Optional<KeyFall> earlier) {

    /// Whether one count would keep the member from applying writes for too long. Its index also has the keys that
    /// were deleted since the last compaction.
    public static boolean isTooLargeToSearch(Metrics sample) {
        return of(sample)
                .filter(known -> known.now.keys()
                                + Math.min(sample.of(Metric.DELETES).orElse(0L), known.now.revision() - known.compacted)
                        > MassDeletionSearch.MAX_INDEX_KEYS)
                .isPresent();
    }

    /// Returns what a member's metrics tell, which is no fall.
    public static Optional<KeyHistory> of(Metrics sample) {
        return sample.of(Metric.REVISION)
                .flatMap(revision -> sample.of(Metric.KEYS).map(keys -> KeyCount.of(revision, keys)))
                .flatMap(now -> sample.of(Metric.COMPACTED)
                        .map(compacted -> new KeyHistory(
                                now,
                                Math.max(0, compacted),
                                Optional.empty(),
                                false,
                                Optional.empty(),
                                Optional.empty())));
    }

    /// Searches the history. `keysAt` counts the keys at a revision, and is empty if that is compacted.
    public static KeyHistory read(KeyCount now, long compacted, LongFunction<OptionalLong> keysAt) {
        return search(now, compacted, KeyReader.ofCounts(keysAt));
    }

    /// Searches the history, and leaves out the keys that went with a lease or a namespace.
    public static KeyHistory search(KeyCount now, long compacted, KeyReader keys) {
        return new MassDeletionSearch(now, compacted, keys).searchHistory();
    }
}
