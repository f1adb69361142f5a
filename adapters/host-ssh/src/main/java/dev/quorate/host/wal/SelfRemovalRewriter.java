package dev.quorate.host.wal;

import dev.quorate.core.keyvalue.ProtobufFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Follows a log's records and finds a removal of its own member among the entries that are not known to be committed.
/// etcd would apply that removal and exit, at this start and at every later one.
final class SelfRemovalRewriter {
    private long member;
    private final List<ProtobufFields> entries = new ArrayList<>();

    /// `Metadata{NodeID=1}`, `raftpb.Entry{Type=1, Term=2, Index=3, Data=4}`, `raftpb.HardState{commit=3}`.
    void accept(WalRecordReader.Intact record) {
        var data = record.data();
        if (record.type() == WalEnd.METADATA) {
            member = data.number(1);
        } else if (record.type() == WalEnd.ENTRY) {
            // An entry replaces all from its index on.
            while (!entries.isEmpty() && entries.getLast().number(3) >= data.number(3)) {
                entries.removeLast();
            }
            if (isSelfRemoval(data)) {
                entries.add(new ProtobufFields(Map.of(2, data.number(2), 3, data.number(3)), Map.of()));
            } else if (!entries.isEmpty()) {
                entries.add(data);
            }
        } else if (record.type() == WalEnd.STATE
                && !entries.isEmpty()
                && data.number(3) >= entries.getFirst().number(3)) {
            entries.clear();
        }
    }

    /// Whether the next entry may have to be written again.
    boolean isPending() {
        return !entries.isEmpty();
    }

    /// Returns the entries from the removal on, with an empty one in its place. None if there is no such removal.
    List<ProtobufFields> entriesToRewrite() {
        return List.copyOf(entries);
    }

    /// `raftpb.ConfChange{Type=2, NodeID=3}`.
    private boolean isSelfRemoval(ProtobufFields entry) {
        if (entry.number(1) != WalEnd.CONF_CHANGE) {
            return false;
        }
        var change = ProtobufFields.of(entry.bytes(4));
        return change.number(2) == WalEnd.REMOVE_NODE && change.number(3) == member;
    }
}
