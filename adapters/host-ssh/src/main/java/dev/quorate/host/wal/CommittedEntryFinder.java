package dev.quorate.host.wal;

import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.keyvalue.ProtobufFields;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/// Follows a log's records and finds the last committed entry of some kind.
final class CommittedEntryFinder {
    /// Of a long record only the first piece is kept, and its length depends on where it lies in the file.
    private static final int CHECKSUMMED_BYTES = 32 * 1024;

    /// The fields of `etcdserverpb.InternalRaftRequest` for put, delete, transaction and the end of a lease.
    private static final Set<Integer> WRITE_FIELDS = Set.of(4, 5, 6, 9);

    private final Predicate<ProtobufFields> entryFilter;
    private final Deque<LogEntry> uncommitted = new ArrayDeque<>();
    private Optional<LogEntry> lastCommitted = Optional.empty();
    private Optional<LogEntry> firstCommitted = Optional.empty();
    private long lastIndex;
    private long commitIndex;

    private CommittedEntryFinder(Predicate<ProtobufFields> entryFilter) {
        this.entryFilter = entryFilter;
    }

    static CommittedEntryFinder forWrites() {
        return new CommittedEntryFinder(CommittedEntryFinder::isWrite);
    }

    static CommittedEntryFinder forV2Writes() {
        return new CommittedEntryFinder(V2RequestFinder::isKeyWrite);
    }

    static CommittedEntryFinder forIndex(long index) {
        return new CommittedEntryFinder(entry -> entry.number(3) == index);
    }

    /// `raftpb.Entry{Type=1, Term=2, Index=3, Data=4}`, `raftpb.HardState{commit=3}`, `walpb.Snapshot{index=1}`.
    void accept(WalRecordReader.Intact record) {
        if (record.type() == WalEnd.ENTRY) {
            append(ProtobufFields.ofTruncated(record.start()));
        } else if (record.type() == WalEnd.STATE) {
            commitUpTo(record.data().number(3));
        } else if (record.type() == WalEnd.SNAPSHOT && record.data().number(1) > commitIndex) {
            clearEntries();
        }
    }

    /// `applied` is an index that the member's database has reached. It is committed, whatever the log says yet.
    Optional<LogEntry> findLast(long applied) {
        return applied > lastIndex
                ? Optional.empty()
                : uncommitted.stream()
                        .filter(entry -> entry.index() <= applied)
                        .reduce((_, later) -> later)
                        .or(() -> lastCommitted);
    }

    /// Returns the first and the last committed entry, which may be one.
    List<LogEntry> findEnds() {
        return Stream.concat(firstCommitted.stream(), lastCommitted.stream())
                .distinct()
                .toList();
    }

    private void append(ProtobufFields entry) {
        lastIndex = entry.number(3);
        // An entry replaces all from its index on.
        while (!uncommitted.isEmpty() && uncommitted.getLast().index() >= lastIndex) {
            uncommitted.removeLast();
        }
        if (entryFilter.test(entry)) {
            uncommitted.add(new LogEntry(entry.number(2), lastIndex, checksum(entry.bytes(4))));
        }
    }

    private void commitUpTo(long index) {
        commitIndex = Math.max(commitIndex, index);
        if (index > lastIndex) {
            clearEntries();
        }
        while (!uncommitted.isEmpty() && uncommitted.getFirst().index() <= commitIndex) {
            lastCommitted = Optional.of(uncommitted.removeFirst());
            firstCommitted = firstCommitted.or(() -> lastCommitted);
        }
    }

    /// The leader has sent a snapshot. The entries before it say nothing about the data that came with it.
    private void clearEntries() {
        uncommitted.clear();
        firstCommitted = Optional.empty();
        lastCommitted = Optional.empty();
    }

    /// A request of the v2 API, such as a member's announcement of itself, has its method in field 2.
    static boolean isWrite(ProtobufFields entry) {
        var fields = ProtobufFields.ofTruncated(entry.bytes(4)).pieces().keySet();
        return entry.number(1) == 0 && !fields.contains(2) && fields.stream().anyMatch(WRITE_FIELDS::contains);
    }

    private static int checksum(ByteBuffer request) {
        var sum = new CRC32C();
        sum.update(request.slice(request.position(), Math.min(request.remaining(), CHECKSUMMED_BYTES)));
        return (int) sum.getValue();
    }
}
