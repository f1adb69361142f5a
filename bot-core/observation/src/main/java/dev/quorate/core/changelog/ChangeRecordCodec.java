package dev.quorate.core.changelog;

import dev.quorate.core.port.KeyChange;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Optional;
import java.util.zip.CRC32C;

/// Writes and reads the format that [ChangeRecord] describes.
final class ChangeRecordCodec {
    static final int MAGIC = 0x51434c31;

    private static final int FRAME_BYTES = 2 * Integer.BYTES;
    private static final int HEAD_BYTES = 1 + 2 * Long.BYTES;

    /// Far more than etcd takes in one request. A damaged length must not fill the memory.
    private static final int MAX_BYTES = 64 << 20;

    private static final int LEASE = 1;
    private static final int DELETION = 2;
    private static final int ENDS_REVISION = 4;
    private static final int LATE = 8;

    private ChangeRecordCodec() {}

    static byte[] encode(ChangeRecord record) {
        return switch (record) {
            case ChangeRecord.LeaseTtl(var lease, var seconds) -> encode(LEASE, lease, seconds, ByteBuffer.allocate(0));
            case ChangeRecord.Received(var change, var at, var isLate) ->
                encode(
                        (change.isDeletion() ? DELETION : 0)
                                | (change.endsRevision() ? ENDS_REVISION : 0)
                                | (isLate ? LATE : 0),
                        change.revision(),
                        at.toEpochMilli(),
                        change.stored());
        };
    }

    private static byte[] encode(int flags, long first, long second, ByteBuffer rest) {
        var length = HEAD_BYTES + rest.remaining();
        var bytes = ByteBuffer.allocate(FRAME_BYTES + length).position(FRAME_BYTES);
        bytes.put((byte) flags).putLong(first).putLong(second).put(rest);
        return bytes.putInt(0, length)
                .putInt(Integer.BYTES, checksum(bytes.array(), FRAME_BYTES))
                .array();
    }

    static int sizeOf(ChangeRecord record) {
        return FRAME_BYTES
                + HEAD_BYTES
                + (record instanceof ChangeRecord.Received received
                        ? received.change().stored().remaining()
                        : 0);
    }

    /// Empty at the end of the file, and at a record that is torn or damaged.
    static Optional<ChangeRecord> read(InputStream in) throws IOException {
        var frame = ByteBuffer.wrap(in.readNBytes(FRAME_BYTES));
        var length = frame.limit() < FRAME_BYTES ? 0 : frame.getInt();
        if (length < HEAD_BYTES || length > MAX_BYTES) {
            return Optional.empty();
        }
        var bytes = ByteBuffer.wrap(in.readNBytes(length));
        if (bytes.limit() < length || frame.getInt() != checksum(bytes.array(), 0)) {
            return Optional.empty();
        }
        int flags = bytes.get();
        var first = bytes.getLong();
        var second = bytes.getLong();
        if ((flags & LEASE) != 0) {
            return Optional.of(new ChangeRecord.LeaseTtl(first, second));
        }
        var change = new KeyChange(first, (flags & DELETION) != 0, (flags & ENDS_REVISION) != 0, bytes.slice());
        return Optional.of(new ChangeRecord.Received(change, Instant.ofEpochMilli(second), (flags & LATE) != 0));
    }

    private static int checksum(byte[] bytes, int from) {
        var sum = new CRC32C();
        sum.update(bytes, from, bytes.length - from);
        return (int) sum.getValue();
    }
}
