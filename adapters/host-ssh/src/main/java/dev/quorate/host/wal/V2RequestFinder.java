package dev.quorate.host.wal;

import dev.quorate.core.database.ProtobufFields;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/// Follows a log's records and finds requests of the v2 API that the next start would apply again. etcd 3.6 panics at
/// them (`v2ToV3Request` in etcdserver/apply_v2.go), however long ago that API was switched off.
final class V2RequestFinder {
    /// What members write about themselves and the cluster's version, also without that API.
    private static final Pattern INTERNAL_REQUEST = Pattern.compile("PUT /0/(version|members/\\p{XDigit}+/attributes)");

    private static final Pattern METHOD = Pattern.compile("[A-Z]{3,6}");

    private long lastV2Index;
    private long snapshotIndex;

    /// `raftpb.Entry{Type=1, Index=3, Data=4}`, `walpb.Snapshot{index=1}`.
    void accept(WalRecordReader.Intact record) {
        if (record.type() == WalEnd.SNAPSHOT) {
            snapshotIndex = Math.max(snapshotIndex, record.data().number(1));
        } else if (record.type() == WalEnd.ENTRY) {
            var entry = ProtobufFields.ofTruncated(record.start());
            if (entry.number(1) == 0 && isClientRequest(ProtobufFields.ofTruncated(entry.bytes(4)))) {
                lastV2Index = entry.number(3);
            }
        }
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
