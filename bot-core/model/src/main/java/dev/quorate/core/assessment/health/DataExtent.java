package dev.quorate.core.assessment.health;

import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import java.util.Optional;

/// How far one copy of the data goes: two bounds for its newest revision, and the end of its raft log.
///
/// [Copy] compares them.
///
/// - `revision`: of the newest change that the copy certainly has; 0 if unknown
/// - `atMost`: the highest possible revision once the whole log is applied
/// - `term`: of the last log entry; 0 for a running member, which does not report it
/// - `index`: of the last entry of a stopped member, or of the last committed one of a running member
public record DataExtent(long revision, long atMost, long term, long index) {
    /// The extent of a member that answers.
    public static DataExtent of(EndpointView.Status status) {
        var ahead = Math.max(0, status.raftIndex() - status.appliedIndex());
        return new DataExtent(status.revision(), maxRevision(status.revision(), ahead), 0, status.raftIndex());
    }

    /// Returns the extent of a member that does not answer, from its files. The log is not read while etcd runs.
    public static Optional<DataExtent> of(HostView.DataDirectory data) {
        return data.end().isPresent()
                ? Optional.of(of(data.end().get(), data.database()))
                : data.database().map(stored -> new DataExtent(stored.revision(), Long.MAX_VALUE, 0, stored.index()));
    }

    private static DataExtent of(LogEnd end, Optional<DatabaseEnd> database) {
        long revision = database.map(DatabaseEnd::revision).orElse(0L);
        long unapplied = database.map(stored -> Math.max(0, end.index() - stored.index()))
                .orElse(0L);
        return new DataExtent(revision, maxRevision(revision, unapplied), end.term(), end.index());
    }

    /// One entry makes one revision at most.
    private static long maxRevision(long revision, long entries) {
        return revision == 0 ? Long.MAX_VALUE : revision + entries;
    }

    /// For people: `revision 298`, or the index where no revision is known.
    public String words() {
        if (revision == 0) {
            return "Raft index " + index;
        }
        if (atMost == Long.MAX_VALUE) {
            return "revision " + revision + " or higher";
        }
        var known = atMost > revision ? "a revision between " + revision + " and " + atMost : "revision " + revision;
        return known + " (Raft index " + index + ")";
    }
}
