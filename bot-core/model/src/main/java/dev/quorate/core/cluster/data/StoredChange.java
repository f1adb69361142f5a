package dev.quorate.core.cluster.data;

import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// One change of a key, as stored in a database file.
///
/// - `key`: its bytes in hex, because a key need not be text
/// - `revision`: at which the change happened
/// - `created`: the revision at which the key was created; 0 for a deletion
/// - `recent`: the keys that the file has for each of its last few revisions, this one included; empty if not read
public record StoredChange(String key, long revision, long created, SortedMap<Long, Set<String>> recent) {
    public StoredChange {
        recent = Collections.unmodifiableSortedMap(new TreeMap<>(recent));
    }

    public boolean creation() {
        return created == revision;
    }

    public boolean deletion() {
        return created == 0;
    }
}
