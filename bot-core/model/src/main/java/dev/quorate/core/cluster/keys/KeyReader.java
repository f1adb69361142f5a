package dev.quorate.core.cluster.keys;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;

/// Reads the keys of one member, without their values. A key has one character for each of its bytes.
public interface KeyReader {
    /// Empty if the revision is compacted.
    OptionalLong countKeys(long revision);

    /// Compares the next few hundred keys of one revision, from this key on, with a later revision. Empty if the
    /// first is compacted.
    Optional<Page> readDeletedKeys(String from, long before, long after);

    boolean exists(String key);

    /// - `leases`: each key that is gone, with its lease or 0
    /// - `next`: where the next page begins
    record Page(Map<String, Long> leases, Optional<String> next) {}

    /// For keys of which only the number is known.
    static KeyReader ofCounts(LongFunction<OptionalLong> keysAt) {
        return new KeyReader() {
            @Override
            public OptionalLong countKeys(long revision) {
                return keysAt.apply(revision);
            }

            @Override
            public Optional<Page> readDeletedKeys(String from, long before, long after) {
                return Optional.of(new Page(Map.of(), Optional.empty()));
            }

            @Override
            public boolean exists(String key) {
                return false;
            }
        };
    }
}
