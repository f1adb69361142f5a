package dev.quorate.core.database;

import dev.quorate.core.cluster.keys.Usage;
import dev.quorate.core.keyvalue.KeyPrefixes;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Adds up bytes by the prefix of their keys.
final class PrefixTotals {
    private final KeyPrefixes prefixes = new KeyPrefixes();
    private final Map<String, Sum> sums = new HashMap<>();

    private static final class Sum {
        private long keyCount;
        private long liveBytes;
        private long historyBytes;
    }

    /// `key` may be only the start of the key.
    void add(ByteBuffer key, long bytes, boolean isLive) {
        var sum = sums.computeIfAbsent(prefixes.findLabel(key), _ -> new Sum());
        if (isLive) {
            sum.keyCount++;
            sum.liveBytes += bytes;
        } else {
            sum.historyBytes += bytes;
        }
    }

    List<Usage.Prefix> toList() {
        return sums.entrySet().stream()
                .map(one -> new Usage.Prefix(
                        one.getKey(), one.getValue().keyCount, one.getValue().liveBytes, one.getValue().historyBytes))
                .toList();
    }
}
