package dev.quorate.host.wal;

import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.V2Writes;
import dev.quorate.core.keyvalue.ProtobufFields;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/// Follows a log's records and finds requests of the v2 API. They show that a member has data without a revision.
/// And etcd 3.6 panics at those that a start applies again (`v2ToV3Request` in etcdserver/apply_v2.go), however long
/// ago that API was switched off.
final class V2RequestFinder {
    /// What members write about themselves and the cluster's version, also without that API.
    private static final Pattern INTERNAL_REQUEST = Pattern.compile("PUT /0/(version|members/\\p{XDigit}+/attributes)");

    private static final Pattern METHOD = Pattern.compile("[A-Z]{3,6}");

    /// The keys of clients are below `/1`.
    private static final Pattern KEY_WRITE = Pattern.compile("(PUT|POST|DELETE) /1(/.*)?", Pattern.DOTALL);

    private final CommittedEntryFinder writes = CommittedEntryFinder.forV2Writes();
    private boolean hasKeys;
    private boolean hasV3Write;
    private long lastV2Index;
    private long snapshotIndex;

    /// `raftpb.Entry{Type=1, Index=3, Data=4}`, `walpb.Snapshot{index=1}`.
    void accept(WalRecordReader.Intact record) {
        writes.accept(record);
        if (record.type() == WalEnd.SNAPSHOT) {
            snapshotIndex = Math.max(snapshotIndex, record.data().number(1));
        } else if (record.type() == WalEnd.ENTRY) {
            var entry = ProtobufFields.ofTruncated(record.start());
            if (entry.number(1) == 0 && isClientRequest(ProtobufFields.ofTruncated(entry.bytes(4)))) {
                lastV2Index = entry.number(3);
                hasKeys |= isKeyWrite(entry);
            } else {
                hasV3Write = hasV3Write || CommittedEntryFinder.isWrite(entry);
            }
        }
    }

    /// Takes a line of log-end.sh.
    void acceptLine(String line) {
        hasKeys |= line.equals("v2-keys");
    }

    /// `isWhole` means that no entry since the Raft snapshot, or else since the first one, was left unread. Without a
    /// database, it takes all entries since the first to show that no key was written through the v3 API.
    V2Writes toWrites(boolean isWhole, boolean hasDatabase, boolean hasSnapshot) {
        var isUnwritten = isWhole && (hasDatabase || !(hasSnapshot || hasV3Write));
        var presence = hasKeys ? DataPresence.V2_KEYS : isUnwritten ? DataPresence.NONE : DataPresence.UNKNOWN;
        // A v2 write must not vouch for later v3 writes that cannot be compared.
        return new V2Writes(presence, hasV3Write && !hasDatabase ? List.of() : writes.findEnds(), Shared.UNKNOWN);
    }

    static boolean isKeyWrite(ProtobufFields entry) {
        var request = ProtobufFields.ofTruncated(entry.bytes(4));
        var method = decode(request.bytes(2));
        return entry.number(1) == 0
                && METHOD.matcher(method).matches()
                && KEY_WRITE.matcher(method + " " + decode(request.bytes(3))).matches();
    }

    boolean wouldBeReplayed() {
        return lastV2Index > snapshotIndex;
    }

    /// `etcdserverpb.Request{Method=2, Path=3}`. A request of the v3 API has no field 2.
    private static boolean isClientRequest(ProtobufFields request) {
        var method = decode(request.bytes(2));
        return METHOD.matcher(method).matches()
                && !INTERNAL_REQUEST
                        .matcher(method + " " + decode(request.bytes(3)))
                        .matches();
    }

    private static String decode(ByteBuffer bytes) {
        return StandardCharsets.ISO_8859_1.decode(bytes.duplicate()).toString();
    }
}
