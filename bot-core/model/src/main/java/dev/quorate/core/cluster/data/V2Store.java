package dev.quorate.core.cluster.data;

import java.util.Map;
import java.util.Optional;

/// What a running member shows of its v2 store. That keeps no history, so its index and the keys at its top level are
/// the only evidence of where it comes from.
///
/// - `index`: grows with each change of a key or a member; 0 if it is not known, as where the v2 API is off
/// - `topLevel`: the checksum of each visible name, by the index that created it. Empty if there are too many
/// - `isOnlyStore`: whether the member runs etcd 2
public record V2Store(DataPresence presence, long index, Optional<Map<Long, Long>> topLevel, boolean isOnlyStore) {
    /// For a member that does not serve the v2 API.
    public static final V2Store OFF = new V2Store(DataPresence.NONE, 0, Optional.empty(), false);

    public V2Store {
        topLevel = topLevel.map(Map::copyOf);
    }

    public boolean hasKeys() {
        return presence == DataPresence.V2_KEYS;
    }

    public boolean mayHaveKeys() {
        return !presence.isEmpty();
    }

    /// Whether clients cannot have made this store out of an earlier reading with keys.
    public boolean contradicts(V2Store earlier) {
        return earlier.hasKeys() && index > 0 && (index < earlier.index || hasKeyUnknownTo(earlier));
    }

    /// Whether the two have different histories, in whichever order they were read.
    public boolean conflictsWith(V2Store other) {
        return hasKeyUnknownTo(other) || other.hasKeyUnknownTo(this);
    }

    /// Counts the keys at the top level that are left of an earlier reading; none if this store contradicts that.
    public long countKeysLeftOf(V2Store earlier) {
        var then = earlier.topLevel.orElse(Map.of()).entrySet();
        return contradicts(earlier)
                ? 0
                : topLevel.orElse(Map.of()).entrySet().stream()
                        .filter(then::contains)
                        .count();
    }

    /// A key that exists now, and was created before an earlier reading, must be in that reading.
    private boolean hasKeyUnknownTo(V2Store earlier) {
        return index >= earlier.index
                && earlier.topLevel.isPresent()
                && topLevel.orElse(Map.of()).entrySet().stream()
                        .anyMatch(key -> key.getKey() <= earlier.index
                                && !earlier.topLevel.get().entrySet().contains(key));
    }
}
