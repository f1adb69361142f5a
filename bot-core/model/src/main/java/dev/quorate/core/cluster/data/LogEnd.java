package dev.quorate.core.cluster.data;

import java.util.Comparator;

/// Where a stopped member's raft log ends, read from its files. Among the survivors of one cluster, the greatest is
/// the one that the others would elect: as in raft, the later term wins, then the longer log.
///
/// - `term`, `index`: of the last entry, or of the snapshot that replaces it; both zero if there is neither
/// - `commit`: the last index that the member recorded as committed. etcd does not flush it separately, so more may
///   have been committed, never less
/// - `seenTerm`: the newest term that the member has seen or campaigned in; it says nothing about its data
/// - `torn`: a crash left the last record half written. It does not count; etcd truncates it at the next start
public record LogEnd(long term, long index, long commit, long seenTerm, boolean torn) implements Comparable<LogEnd> {
    private static final Comparator<LogEnd> ORDER = Comparator.comparingLong(LogEnd::term)
            .thenComparingLong(LogEnd::index)
            .thenComparingLong(LogEnd::commit)
            .thenComparing(LogEnd::torn, Comparator.reverseOrder())
            .thenComparingLong(LogEnd::seenTerm);

    /// Counts the last entries that no file of this member marks committed. Forcing a new cluster may discard them.
    public long uncommitted() {
        return Math.max(0, index - commit);
    }

    @Override
    public int compareTo(LogEnd other) {
        return ORDER.compare(this, other);
    }
}
