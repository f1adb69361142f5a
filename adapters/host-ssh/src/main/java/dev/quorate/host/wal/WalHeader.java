package dev.quorate.host.wal;

import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.keyvalue.ProtobufBuilder;
import dev.quorate.core.keyvalue.ProtobufFields;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.Optional;

/// The first bytes of a write-ahead log: whose log it is.
///
/// A frame is eight bytes of length, little-endian (the low 56 bits; a negative one carries the padding in
/// its top byte), and a `walpb.Record{type=1, crc=2, data=3}`. The first record is a checksum, the second
/// the metadata: `etcdserverpb.Metadata{NodeID=1, ClusterID=2}` (etcd's server/storage/wal/encoder.go and
/// wal.go; the same in 2.x).
public final class WalHeader {
    private static final int MAX_RECORD_BYTES = 4096;

    private WalHeader() {}

    /// Returns empty if the bytes are not a log, are cut off too early or name no member.
    public static Optional<WalIdentity> readIdentity(byte[] head) {
        var bytes = ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN);
        var record = readFrame(bytes);
        while (record.isPresent() && ProtobufFields.of(record.get()).number(1) == WalRecordReader.CRC_RECORD_TYPE) {
            record = readFrame(bytes);
        }
        return record.map(ProtobufFields::of)
                .filter(fields -> fields.number(1) == WalEnd.METADATA)
                .map(fields -> ProtobufFields.of(fields.bytes(3)))
                .map(ids -> new WalIdentity(new MemberId(ids.number(1)), new ClusterId(ids.number(2))))
                .filter(identity -> !identity.member().isNobody());
    }

    /// Returns the metadata record with the member and cluster IDs, in hex, as etcd writes it.
    public static String encodeMetadata(WalIdentity identity) {
        var message = new ProtobufBuilder()
                .addNumber(1, identity.member().value())
                .addNumber(2, identity.cluster().value());
        return HexFormat.of().formatHex(message.toByteArray());
    }

    static long frameLength(long field) {
        return field & 0x00ff_ffff_ffff_ffffL;
    }

    static int framePadding(long field) {
        return field < 0 ? (int) (field >>> 56) & 0x7 : 0;
    }

    private static Optional<ByteBuffer> readFrame(ByteBuffer bytes) {
        if (bytes.remaining() < Long.BYTES) {
            return Optional.empty();
        }
        var field = bytes.getLong();
        var length = frameLength(field);
        var padding = framePadding(field);
        // A preallocated log is zero after its last record.
        if (length == 0 || length > MAX_RECORD_BYTES || length + padding > bytes.remaining()) {
            return Optional.empty();
        }
        var record = bytes.slice(bytes.position(), (int) length);
        bytes.position(bytes.position() + (int) length + padding);
        return Optional.of(record);
    }
}
