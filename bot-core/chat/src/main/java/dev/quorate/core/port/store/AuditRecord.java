package dev.quorate.core.port.store;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The durable record. When `append` returns, the event survives a power cut. When it throws, nothing that depends on
/// the event may be done.
public interface AuditRecord {
    /// Appends after the given sequence (0 for the first event of a run). Throws StoreException if another event is
    /// already in that position, so that two executors of one run cannot both continue.
    ///
    /// The outbox entries are stored if and only if the event is, so that the chats report exactly what happened.
    RunEntry append(RunId run, long after, Instant at, RunEvent event, NoticeFactory outboxEntries);

    /// Makes the outbox entries about a newly recorded event, for chats that can be unreachable.
    interface NoticeFactory {
        /// - `sealed`: the checkpoint including the event; EMPTY in an audit record that has no hashes
        List<Outbox.Outgoing> createFor(AuditCheckpoint sealed);
    }

    /// Appends an event without outbox entries.
    default RunEntry append(RunId run, long after, Instant at, RunEvent event) {
        return append(run, after, at, event, _ -> List.of());
    }

    /// The events of a run in order; empty for a run that is not known.
    List<RunEntry> entries(RunId run);

    /// All runs, newest first.
    List<RunId> runs();

    /// The runs of one cluster, newest first.
    List<RunId> runs(ClusterName cluster);

    /// The runs whose last event is not Closed, oldest first.
    List<RunId> openRuns();

    /// Returns what `saveSummary` has stored under this name. Empty also if no bot has written it, or if it does not
    /// have this type, so the caller must be able to do without it.
    default <T> Optional<T> readSummary(String name, Class<T> type) {
        return Optional.empty();
    }

    /// Stores a record of values beside the events, if the store can be written. It replaces the last of its name.
    default <T> void saveSummary(String name, Class<T> type, T summary) {}

    /// The store cannot be written or read, or its content is invalid.
    final class StoreException extends RuntimeException {
        private static final long serialVersionUID = 1;

        public StoreException(String message, Throwable cause) {
            super(message, cause);
        }

        public StoreException(String message) {
            super(message);
        }
    }
}
