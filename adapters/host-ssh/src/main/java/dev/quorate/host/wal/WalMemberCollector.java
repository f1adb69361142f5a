package dev.quorate.host.wal;

import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.data.StoredMembership;
import dev.quorate.core.cluster.data.StoredMembership.ConfChange;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.database.EtcdDatabase;
import dev.quorate.core.keyvalue.ProtobufFields;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Collects what a member's Raft snapshot and log say about the members, for [StoredMembership].
final class WalMemberCollector {
    private static final long UPDATE_NODE = 2;
    private static final Pattern SNAPSHOT = Pattern.compile("snapshot (\\d{1,18})");
    private static final Pattern MEMBER = Pattern.compile("\"Path\":\"/0/members/(\\p{XDigit}+)/raftAttributes\",(.*)");

    private final List<StoredMembers.One> snapshotMembers = new ArrayList<>();
    private final List<ConfChange> changes = new ArrayList<>();
    private long snapshotIndex;
    private long firstIndex = Long.MAX_VALUE;
    private WalIdentity owner = new WalIdentity(MemberId.NOBODY, new ClusterId(0));

    /// Takes a line of log-end.sh. A snapshot has each member's JSON as a string within its own JSON.
    void acceptLine(String line) {
        var snapshot = SNAPSHOT.matcher(line);
        var member = MEMBER.matcher(line);
        if (snapshot.matches()) {
            snapshotIndex = Long.parseLong(snapshot.group(1));
        } else if (member.matches()) {
            var json = member.group(2).replace("\\\"", "\"");
            MemberId.parse(member.group(1)).ifPresent(id -> snapshotMembers.add(EtcdDatabase.parseMember(id, json)));
        }
    }

    /// `Metadata{NodeID=1, ClusterID=2}`, `raftpb.Entry{Type=1, Index=3, Data=4}`.
    void accept(WalRecordReader.Intact record) {
        if (record.type() == WalEnd.METADATA) {
            owner = new WalIdentity(
                    new MemberId(record.data().number(1)),
                    new ClusterId(record.data().number(2)));
        } else if (record.type() == WalEnd.ENTRY) {
            var entry = record.data();
            var index = entry.number(3);
            firstIndex = Math.min(firstIndex, index);
            // An entry replaces all from its index on.
            while (!changes.isEmpty() && changes.getLast().index() >= index) {
                changes.removeLast();
            }
            if (entry.number(1) == WalEnd.CONF_CHANGE) {
                changes.add(parseConfChange(index, ProtobufFields.of(entry.bytes(4))));
            }
        }
    }

    boolean hasSnapshot() {
        return snapshotIndex > 0;
    }

    /// Whether the entries that were read begin no later than the next start would.
    boolean hasAllSinceSnapshot() {
        return firstIndex <= snapshotIndex + 1;
    }

    /// Whose log it is.
    WalIdentity owner() {
        return owner;
    }

    StoredMembership toMembership(DatabaseEnd database) {
        return new StoredMembership(
                database, new StoredMembership.RaftSnapshot(snapshotIndex, snapshotMembers), firstIndex, changes);
    }

    /// `raftpb.ConfChange{Type=2, NodeID=3, Context=4}`. A promotion is an add whose context says so.
    private static ConfChange parseConfChange(long index, ProtobufFields change) {
        var json = StandardCharsets.UTF_8.decode(change.bytes(4).duplicate()).toString();
        var adding = json.contains("\"isPromote\":true") ? ConfChange.Kind.PROMOTE : ConfChange.Kind.ADD;
        var kind = change.number(2) == WalEnd.REMOVE_NODE
                ? ConfChange.Kind.REMOVE
                : change.number(2) == UPDATE_NODE ? ConfChange.Kind.UPDATE : adding;
        return new ConfChange(index, kind, EtcdDatabase.parseMember(new MemberId(change.number(3)), json));
    }
}
