package dev.quorate.host.wal;

import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.keyvalue.ProtobufFields;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.Consumer;

/// The end of a write-ahead log, as far as it was read. As in etcd, an entry with a lower index than an earlier one
/// replaces the entries from that index on. So the last entry in the file is always the last of the log.
///
/// - `snapshot`: the newest snapshot record. etcd ignores it until a state commits its index.
record WalEnd(boolean hasEntry, long term, long index, long seenTerm, long vote, long commit, Snapshot snapshot) {
    private static final WalEnd EMPTY = new WalEnd(false, 0, 0, 0, 0, 0, new Snapshot(0, 0));
    static final long METADATA = 1;
    static final long ENTRY = 2;
    static final long STATE = 3;
    static final long SNAPSHOT = 5;

    /// The `raftpb.EntryType` of a membership change, and the `raftpb.ConfChangeType` of a removal.
    static final long CONF_CHANGE = 1;

    static final long REMOVE_NODE = 1;

    record Snapshot(long index, long term) {}

    /// The result of reading the last files of a log.
    sealed interface Result {}

    record Found(LogEnd end) implements Result {}

    /// These files contain no entry, and earlier files exist or existed.
    record NoEntry() implements Result {}

    record Damaged(String why) implements Result {}

    private sealed interface ScanResult {}

    private record Scanned(WalEnd end, boolean torn) implements ScanResult {}

    private record ScanFailed(String why) implements ScanResult {}

    /// `wal` is the content of `files`, concatenated in order.
    /// `tail` receives the position where the last file ends, and `onRecord` every whole record.
    static Result read(
            InputStream wal,
            List<WalFile> files,
            Consumer<WalCommitBuilder> tail,
            Consumer<WalRecordReader.Intact> onRecord)
            throws IOException {
        var end = EMPTY;
        var checksum = 0;
        var removal = new SelfRemovalRewriter();
        for (var file : files) {
            var last = file.equals(files.getLast());
            var records = new WalRecordReader(wal, file, last, checksum, removal::isPending);
            switch (end.scan(records, onRecord.andThen(removal::accept))) {
                case ScanFailed(var why) -> {
                    return new Damaged(why);
                }
                case Scanned(var reached, var torn) -> {
                    records.skipRest();
                    if (last) {
                        tail.accept(
                                new WalCommitBuilder(file, records.endPosition(), reached, removal.entriesToRewrite()));
                        return reached.toResult(files.getFirst(), torn);
                    }
                    end = reached;
                    checksum = records.checksum();
                }
            }
        }
        return new NoEntry();
    }

    private ScanResult scan(WalRecordReader records, Consumer<WalRecordReader.Intact> onRecord) throws IOException {
        var end = this;
        while (true) {
            switch (records.readNext()) {
                case WalRecordReader.Intact(var type, _, _)
                when type < METADATA || type > SNAPSHOT -> {
                    return new ScanFailed("it has a record of the unknown type " + type);
                }
                case WalRecordReader.Intact intact -> {
                    onRecord.accept(intact);
                    end = end.applyRecord(intact.type(), intact.data());
                }
                case WalRecordReader.End _ -> {
                    return new Scanned(end, false);
                }
                case WalRecordReader.Torn _ -> {
                    return new Scanned(end, true);
                }
                case WalRecordReader.Damaged(var why) -> {
                    return new ScanFailed(why);
                }
            }
        }
    }

    /// `raftpb.Entry{Type=1, Term=2, Index=3}`, `raftpb.HardState{term=1, vote=2, commit=3}`,
    /// `walpb.Snapshot{index=1, term=2}`.
    private WalEnd applyRecord(long type, ProtobufFields data) {
        if (type == ENTRY) {
            return new WalEnd(true, data.number(2), data.number(3), seenTerm, vote, commit, snapshot);
        }
        if (type == STATE) {
            var committed = Math.max(commit, data.number(3));
            return new WalEnd(hasEntry, term, index, data.number(1), data.number(2), committed, snapshot)
                    .withSnapshot(snapshot);
        }
        return type == SNAPSHOT ? withSnapshot(new Snapshot(data.number(1), data.number(2))) : this;
    }

    /// A snapshot from the leader covers entries that this member never had. Its own is written after its last entry.
    private WalEnd withSnapshot(Snapshot newest) {
        return newest.index() > index && newest.index() <= commit
                ? new WalEnd(hasEntry, newest.term(), newest.index(), seenTerm, vote, commit, newest)
                : new WalEnd(hasEntry, term, index, seenTerm, vote, commit, newest);
    }

    private Result toResult(WalFile earliest, boolean torn) {
        return hasEntry || earliest.isFirst()
                ? new Found(new LogEnd(term, index, commit, seenTerm, torn))
                : new NoEntry();
    }
}
