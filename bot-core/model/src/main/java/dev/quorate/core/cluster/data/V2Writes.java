package dev.quorate.core.cluster.data;

import java.util.List;

/// What a member's Raft snapshot and write-ahead log show of its v2 store, which has no file of its own.
///
/// - `entries`: the first and the last committed write in the files that were read. The first matters because Raft
///   lets a member take the entries of a re-created cluster on top of its own
/// - `shared`: whether the cluster has those writes, too
public record V2Writes(DataPresence presence, List<LogEntry> entries, Shared shared) {
    public V2Writes {
        entries = List.copyOf(entries);
    }

    public V2Writes withShared(Shared found) {
        return new V2Writes(presence, entries, found);
    }
}
