package dev.quorate.host.wal;

import dev.quorate.core.keyvalue.ProtobufFields;

/// Follows a log's records and finds out whether it still has every entry that its member ever applied. A start with
/// force-new-cluster drops entries and keeps their effect on the database. It then uses their indexes again, and
/// removes the other members without a request.
final class WalGapFinder {
    private long lastIndex;
    private boolean hasGap;

    /// `raftpb.Entry{Type=1, Index=3, Data=4}`.
    void accept(WalRecordReader.Intact record) {
        if (record.type() == WalEnd.ENTRY) {
            var entry = ProtobufFields.ofTruncated(record.start());
            hasGap |= entry.number(3) != lastIndex + 1 || isForcedRemoval(entry);
            lastIndex = entry.number(3);
        }
    }

    /// Whether the entries go from the first one to this index, and none has replaced another.
    boolean isCompleteUpTo(long index) {
        return !hasGap && lastIndex >= index;
    }

    /// `raftpb.ConfChange{ID=1, Type=2}`. The id is that of the request.
    private static boolean isForcedRemoval(ProtobufFields entry) {
        if (entry.number(1) != WalEnd.CONF_CHANGE) {
            return false;
        }
        var change = ProtobufFields.ofTruncated(entry.bytes(4));
        return change.number(2) == WalEnd.REMOVE_NODE && change.number(1) == 0;
    }
}
