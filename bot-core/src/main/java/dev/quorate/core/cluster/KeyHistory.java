package dev.quorate.core.cluster;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;

/// What etcd's history shows of the number of keys.
///
/// - `compacted`: no earlier revision can be read; 0 if all can
/// - `fall`: the latest deletion of most keys, if the history has it and the keys have not come back
public record KeyHistory(KeyCount now, long compacted, Optional<KeyFall> fall) {
    /// Returns what a member's metrics tell, which is no fall.
    public static Optional<KeyHistory> of(Metrics sample) {
        return sample.of(Metric.REVISION)
                .flatMap(revision -> sample.of(Metric.KEYS).map(keys -> new KeyCount(revision, keys)))
                .flatMap(now -> sample.of(Metric.COMPACTED)
                        .map(compacted -> new KeyHistory(now, Math.max(0, compacted), Optional.empty())));
    }

    /// Searches the history. `keysAt` counts the keys at a revision, and is empty if that is compacted.
    public static KeyHistory read(KeyCount now, long compacted, LongFunction<OptionalLong> keysAt) {
        return new KeySearch(now, compacted, keysAt).history();
    }
}
