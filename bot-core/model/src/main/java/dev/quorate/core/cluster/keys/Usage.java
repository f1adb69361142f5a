package dev.quorate.core.cluster.keys;

import java.util.Comparator;
import java.util.List;

/// What fills a member's database, as a snapshot of it shows. It holds no value and no whole key.
public sealed interface Usage {
    /// `why` is a clause.
    record Unread(String why) implements Usage {}

    /// - `freeBytes`: the pages that hold nothing, which a defragmentation gives back
    /// - `prefixes`: all keys, the largest prefix first
    record Read(long fileBytes, long freeBytes, List<Prefix> prefixes) implements Usage {
        public Read {
            prefixes = prefixes.stream()
                    .sorted(Comparator.comparingLong(Prefix::bytes).reversed().thenComparing(Prefix::name))
                    .toList();
        }

        public long liveBytes() {
            return prefixes.stream().mapToLong(Prefix::liveBytes).sum();
        }

        public long historyBytes() {
            return prefixes.stream().mapToLong(Prefix::historyBytes).sum();
        }

        /// Leases, users, and the unused ends of pages.
        public long otherBytes() {
            return Math.max(0, fileBytes - freeBytes - liveBytes() - historyBytes());
        }

        /// The size after a compaction and a defragmentation. The unused ends of pages go with their keys.
        public long leastBytes() {
            var keys = liveBytes() + historyBytes();
            var used = fileBytes - freeBytes;
            return keys == 0 ? used : Math.round(used * (liveBytes() / (double) keys));
        }
    }

    /// - `keys`, `liveBytes`: the keys that exist, at their newest revision
    /// - `historyBytes`: older revisions and deleted keys, which a compaction drops
    record Prefix(String name, long keys, long liveBytes, long historyBytes) {
        public long bytes() {
            return liveBytes + historyBytes;
        }
    }
}
