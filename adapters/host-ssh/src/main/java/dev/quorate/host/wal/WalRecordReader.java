package dev.quorate.host.wal;

import dev.quorate.core.keyvalue.ProtobufFields;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/// Reads the records of one write-ahead log file and verifies their checksums. It keeps one piece in memory.
/// [WalHeader] describes the frames. It tells torn from damaged as etcd does (wal/decoder.go and repair.go of 3.5 and
/// 3.6). etcd cuts off a torn end, and does not start on a damaged log.
final class WalRecordReader {
    static final long CRC_RECORD_TYPE = 4;

    /// A write torn by a crash leaves whole sectors as they were allocated: zero.
    private static final int SECTOR_BYTES = 512;

    /// Only the file limits a record, so it is read in pieces. All numbers of a record are in its first piece.
    private static final int CHUNK_BYTES = 128 * SECTOR_BYTES;

    /// Ten times etcd's default limit for a request.
    private static final int MAX_KEPT_BYTES = 16 << 20;

    private final InputStream wal;
    private final long fileBytes;
    private final boolean isLastFile;
    private final BooleanSupplier keepsWholeRecord;
    private long offset;
    private int checksum;
    private Position end = new Position(0, 0, "", false);
    private boolean isPadded;

    /// Where the next record would begin.
    ///
    /// - `checksum`: of all records before
    /// - `found`: the next eight bytes of the file in hex, or as many as it has
    /// - `isPadded`: whether the file has padded frames, which etcd 2 neither writes nor reads
    record Position(long offset, int checksum, String found, boolean isPadded) {}

    /// `log` continues after this file. `checksum` covers all earlier records, and is zero if none was read.
    /// While `keepsWholeRecord` is true, a long record is kept whole too.
    WalRecordReader(InputStream wal, WalFile file, boolean isLastFile, int checksum, BooleanSupplier keepsWholeRecord) {
        this.keepsWholeRecord = keepsWholeRecord;
        this.wal = wal;
        this.fileBytes = file.bytes();
        this.isLastFile = isLastFile;
        this.checksum = checksum;
    }

    /// The result of reading the next record.
    sealed interface Result {}

    /// `data` is complete only in a short or a kept record. `start` has its first bytes in any case.
    record Intact(long type, ProtobufFields data, ByteBuffer start) implements Result {}

    /// No more records.
    record End() implements Result {}

    /// Half a record, in the last file only.
    record Torn() implements Result {}

    record Damaged(String why) implements Result {}

    /// Returns the position after the last complete record. Valid once no more records are found.
    Position endPosition() {
        return end;
    }

    int checksum() {
        return checksum;
    }

    /// Throws if the stream ends before the file does, because that says nothing about the log.
    Result readNext() throws IOException {
        var head = readFully((int) Math.min(Long.BYTES, remainingBytes()));
        end = new Position(offset - head.length, checksum, HexFormat.of().formatHex(head), isPadded);
        if (head.length == 0) {
            return new End();
        }
        if (head.length < Long.BYTES) {
            return truncatedResult();
        }
        var field = ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN).getLong();
        // A preallocated file is zero after its last record.
        return field == 0 ? new End() : readFrame(WalHeader.frameLength(field), WalHeader.framePadding(field));
    }

    void skipRest() throws IOException {
        wal.skipNBytes(remainingBytes());
        offset = fileBytes;
    }

    private Result readFrame(long length, int padding) throws IOException {
        if (length + padding > remainingBytes()) {
            return truncatedResult();
        }
        var start = offset;
        var first = readChunk(start + length + padding);
        var record = ProtobufFields.ofTruncated(ByteBuffer.wrap(first, 0, (int) Math.min(length, first.length)));
        var sum = ResumableCrc32c.update(checksum, record.bytes(3));
        var torn = hasEmptySector(first, start);
        var rest = new ByteArrayOutputStream();
        var isKept = keepsWholeRecord.getAsBoolean();
        if (isKept && length > MAX_KEPT_BYTES) {
            return new Damaged("the record at byte " + start
                    + " follows its member's removal and is too large to be written again");
        }
        // The data is the last field, so all that follows the first piece belongs to it.
        while (offset < start + length + padding) {
            var from = offset;
            var piece = readChunk(start + length + padding);
            var used = Math.clamp(start + length - from, 0, piece.length);
            sum = ResumableCrc32c.update(sum, ByteBuffer.wrap(piece, 0, used));
            torn |= hasEmptySector(piece, from);
            if (isKept) {
                rest.write(piece, 0, used);
            }
        }
        var data = rest.size() == 0
                ? record.bytes(3)
                : ByteBuffer.allocate(record.bytes(3).remaining() + rest.size())
                        .put(record.bytes(3).duplicate())
                        .put(rest.toByteArray())
                        .flip();
        if (matchesChecksum(record, sum)) {
            isPadded |= padding > 0;
            return new Intact(record.number(1), ProtobufFields.of(data), record.bytes(3));
        }
        return isLastFile && torn
                ? new Torn()
                : new Damaged("the record at byte " + start + " does not match its checksum");
    }

    /// A piece ends with its record or with a sector.
    private byte[] readChunk(long endOfRecord) throws IOException {
        return readFully((int) Math.min(endOfRecord - offset, CHUNK_BYTES - offset % SECTOR_BYTES));
    }

    /// A checksum record holds the previous file's final checksum. If that is unknown, the record is trusted.
    private boolean matchesChecksum(ProtobufFields record, int sum) {
        var known = checksum;
        var claimed = (int) record.number(2);
        checksum = claimed;
        return record.number(1) == CRC_RECORD_TYPE ? known == 0 || known == claimed : sum == claimed;
    }

    private static boolean hasEmptySector(byte[] data, long start) {
        var into = (int) (start % SECTOR_BYTES);
        return IntStream.iterate(0, at -> at < data.length, at -> at + SECTOR_BYTES - (at + into) % SECTOR_BYTES)
                .anyMatch(at ->
                        isZero(data, at, Math.min(data.length, at + SECTOR_BYTES - (at + into) % SECTOR_BYTES)));
    }

    private static boolean isZero(byte[] data, int from, int to) {
        return IntStream.range(from, to).allMatch(at -> data[at] == 0);
    }

    private Result truncatedResult() {
        return isLastFile ? new Torn() : new Damaged("a file before the last one ends within a record");
    }

    private long remainingBytes() {
        return fileBytes - offset;
    }

    private byte[] readFully(int count) throws IOException {
        var read = wal.readNBytes(count);
        if (read.length < count) {
            throw new EOFException("the write-ahead log ended unexpectedly");
        }
        offset += count;
        return read;
    }
}
