package dev.quorate.host.wal;

import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.keyvalue.ProtobufBuilder;
import dev.quorate.core.keyvalue.ProtobufFields;
import dev.quorate.core.text.Sha256;
import dev.quorate.host.script.HostScript;
import dev.quorate.host.script.ScriptCommand;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The end of a write-ahead log, and the record that commits all entries before it. The leader of a one-member cluster
/// writes the same record to its own log. See docs/development/decisions/0010-commit-before-a-lone-start.md.
///
/// - `rewritten`: entries that are written before it. Each replaces the one with its index, if there is one
public record WalCommitBuilder(
        WalFile file, WalRecordReader.Position position, WalEnd log, List<ProtobufFields> rewritten) {
    /// Returns the tail with one more entry, in which the learner promotes itself. etcd cannot start a learner alone.
    /// `raftpb.ConfChange{Type=2, NodeID=3, Context=4}`, where the type 0 adds a voter.
    WalCommitBuilder withPromotion(MemberId learner) {
        var context = "{\"id\":" + Long.toUnsignedString(learner.value()) + ",\"isPromote\":true}";
        var change = new ProtobufBuilder()
                .addNumber(2, 0)
                .addNumber(3, learner.value())
                .addBytes(4, context.getBytes(StandardCharsets.US_ASCII));
        var entry =
                new ProtobufFields(Map.of(1, 1L, 2, log.term(), 3, log.index() + 1), Map.of(4, change.toByteBuffer()));
        var entries = Stream.concat(rewritten.stream(), Stream.of(entry)).toList();
        return new WalCommitBuilder(file, position, log, entries);
    }

    public ScriptCommand buildCommitCommand(String directory) {
        var records = Base64.getEncoder().encodeToString(encodeRecords());
        var number = HexFormat.of().toHexDigits(file.number());
        var offset = Long.toString(position.offset());
        var sha256 = Sha256.of(records);
        return ScriptCommand.of(HostScript.COMMIT_LOG, directory, number, offset, position.found(), sha256)
                .withInput(new ScriptCommand.TextInput(records));
    }

    private byte[] encodeRecords() {
        var records = new ByteArrayOutputStream();
        var checksum = position.checksum();
        for (var entry : rewritten) {
            checksum = appendRecord(records, WalEnd.ENTRY, encodeEntry(entry), checksum);
        }
        var _ = appendRecord(records, WalEnd.STATE, encodeHardState(), checksum);
        return records.toByteArray();
    }

    /// Appends `walpb.Record{type=1, crc=2, data=3}`, and returns the checksum of the log up to it.
    private int appendRecord(ByteArrayOutputStream records, long type, byte[] data, int previousCrc) {
        var checksum = ResumableCrc32c.update(previousCrc, ByteBuffer.wrap(data));
        var record = new ProtobufBuilder()
                .addNumber(1, type)
                .addNumber(2, Integer.toUnsignedLong(checksum))
                .addBytes(3, data);
        records.writeBytes(addFrame(record.toByteArray()));
        return checksum;
    }

    /// `raftpb.Entry{Type=1, Term=2, Index=3, Data=4}`.
    private static byte[] encodeEntry(ProtobufFields fields) {
        return new ProtobufBuilder()
                .addNumber(1, fields.number(1))
                .addNumber(2, fields.number(2))
                .addNumber(3, fields.number(3))
                .addBytes(4, fields.bytes(4))
                .toByteArray();
    }

    /// `raftpb.HardState{term=1, vote=2, commit=3}`.
    private byte[] encodeHardState() {
        var last = rewritten.isEmpty() ? log.index() : rewritten.getLast().number(3);
        // A crash may have happened between writing a new term's entries and writing its state.
        return new ProtobufBuilder()
                .addNumber(1, Math.max(log.seenTerm(), log.term()))
                .addNumber(2, log.seenTerm() < log.term() ? 0 : log.vote())
                .addNumber(3, Math.max(last, log.commit()))
                .toByteArray();
    }

    /// The length comes first. Its highest byte counts the zeros that pad the record to eight bytes.
    private byte[] addFrame(byte[] record) {
        var padding = position.isPadded() ? -record.length & 7 : 0;
        return ByteBuffer.allocate(Long.BYTES + record.length + padding)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(record.length | (padding == 0 ? 0 : (0x80L | padding) << 56))
                .put(record)
                .array();
    }
}
