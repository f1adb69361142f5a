package dev.quorate.core.cluster;

import java.util.Optional;

/// How far one copy of the data goes, as two bounds for its newest revision and as the end of its raft log.
///
/// The log of an empty cluster grows by itself, with elections, members and, on 3.4, each `GET /health`. So revisions
/// decide where they differ for certain. Within one history they often do not, because a database on disk lags behind
/// its log; then the log decides, as in raft's own vote.
///
/// - `revision`: of the newest change that is certainly in it; 0 where that is not known
/// - `atMost`: what the newest revision may be once the end of the log is applied
/// - `term`: of the last entry of the log; 0 for a running member, which does not tell it
/// - `index`: of the last entry of a stopped member, or of the last committed one of a running member
public record DataExtent(long revision, long atMost, long term, long index) {
    /// The extent of a member that answers.
    public static DataExtent of(EndpointView.Status status) {
        var ahead = Math.max(0, status.raftIndex() - status.appliedIndex());
        return new DataExtent(status.revision(), atMost(status.revision(), ahead), 0, status.raftIndex());
    }

    /// The extent of a member that does not answer, as far as its files were read: the log of one that still
    /// runs is not.
    public static Optional<DataExtent> of(HostView.DataDirectory data) {
        return data.end().isPresent()
                ? Optional.of(of(data.end().get(), data.database()))
                : data.database().map(stored -> new DataExtent(stored.revision(), Long.MAX_VALUE, 0, stored.index()));
    }

    private static DataExtent of(LogEnd end, Optional<DatabaseEnd> database) {
        return database.map(stored -> new DataExtent(
                        stored.revision(),
                        atMost(stored.revision(), Math.max(0, end.index() - stored.index())),
                        end.term(),
                        end.index()))
                .orElseGet(() -> new DataExtent(0, Long.MAX_VALUE, end.term(), end.index()));
    }

    /// One entry makes one revision at most.
    private static long atMost(long revision, long entries) {
        return revision == 0 ? Long.MAX_VALUE : revision + entries;
    }

    /// Whether this copy certainly has more than the other one.
    public boolean isFurtherThan(DataExtent other) {
        if (revision > other.atMost) {
            return true;
        }
        if (other.revision > atMost) {
            return false;
        }
        var isByTerm = term != 0 && other.term != 0 && term != other.term;
        return isByTerm ? term > other.term : index > other.index;
    }

    /// For people: `revision 298`, or the index where no revision is known.
    public String words() {
        if (revision == 0) {
            return "log index " + index;
        }
        if (atMost == Long.MAX_VALUE) {
            return "revision " + revision + " at least";
        }
        return "revision " + revision + (atMost > revision ? " to " + atMost : "") + ", log index " + index;
    }
}
