package dev.quorate.core.history;

import dev.quorate.core.cluster.data.StoredChange;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A few keys that clients are unlikely to change, so that they outlast writes and compactions. They show that the data
/// was not emptied or exchanged for another cluster's. They never prove a history, because an older disk has them too.
public record StableKeys(List<KeyVersion> keys) {
    public static final StableKeys NONE = new StableKeys(List.of());

    private static final int PAGE_SIZE = 32;
    private static final int MAX_KEYS = 8;

    /// One key proves too little, because a client of an emptied cluster may create it again at the same revision.
    private static final int MIN_KEYS_AS_PROOF = 2;

    public StableKeys {
        keys = List.copyOf(keys);
    }

    /// Chooses among the first keys by name those that have rested longest, and adds the keys that were created first.
    public static StableKeys read(OldestKeys oldest, KeySpace member) {
        var resting = listFound(member.readPage("00", PAGE_SIZE, KeySpace.NOW)).stream()
                .sorted(Comparator.comparingLong(KeyVersion::modified))
                .map(KeyVersion::key)
                .filter(key -> key.length() <= KeyEvidence.MAX_KEY_LENGTH);
        var first = oldest.created().entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
        var names = Stream.concat(resting.limit(MAX_KEYS / 2), first).distinct().limit(MAX_KEYS);
        return new StableKeys(listFound(member.read(names.toList(), KeySpace.NOW)));
    }

    /// Takes them from the first changes in a database file.
    public static StableKeys of(List<StoredChange> oldest) {
        return new StableKeys(oldest.stream()
                .filter(change -> !change.deletion())
                .limit(MAX_KEYS)
                .flatMap(change -> KeyEvidence.of(change).keys().stream())
                .toList());
    }

    public boolean areKeptBy(KeySpace member) {
        var now = listFound(member.read(keys.stream().map(KeyVersion::key).toList(), KeySpace.NOW));
        var unchanged = keys.stream().filter(known -> KeyEvidence.isSame(known, KeyEvidence.find(known, now)));
        return unchanged.count() >= MIN_KEYS_AS_PROOF;
    }

    private static List<KeyVersion> listFound(KeySpace.Lookup lookup) {
        return lookup instanceof KeySpace.Lookup.Found(var found) ? found : List.of();
    }
}
