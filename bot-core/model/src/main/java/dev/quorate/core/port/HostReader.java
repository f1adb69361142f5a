package dev.quorate.core.port;

import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.hosts.HostCertificates;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.logs.WarningLog;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Probe;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Reads the hosts of one cluster over SSH, and leaves them as they were.
public interface HostReader {
    /// Collects everything a plan must know about a host, in one SSH session. The unit and the data directory come
    /// from `focus` if present, and are discovered otherwise. Never throws because of the host; returns within the
    /// deadline.
    HostView observe(Address host, Optional<HostFocus> focus, Duration deadline);

    /// Reads in one SSH session what may explain a fault of the etcd in this view. Changes nothing, never throws
    /// because of the host, and returns within the deadline. The result names the parts that could not be read.
    /// Empty if this kind of host has no diagnostics.
    Optional<HostExam> readDiagnostics(HostView.Reached host, Duration deadline);

    /// Reads what the etcd in this view has logged lately as a warning or worse. Changes nothing, never throws because
    /// of the host, and returns within the deadline. Empty if the log cannot be read.
    Optional<WarningLog> readWarnings(HostView.Reached host, Duration deadline);

    /// Reads the certificate files of the etcd that this observation found. It calls `peers` from there with a new
    /// peer certificate, and with `callsItself` that etcd's own ports. Empty if the host did not answer within the
    /// deadline, or its settings name no certificate. Changes nothing.
    Optional<HostCertificates> readCertificates(
            HostView.Reached host, List<Url> peers, boolean callsItself, Duration deadline);

    /// From now on, reaches the host `name` by dialing `configured`, with the login and the pinned key of that one.
    void addAlias(Address name, Address configured);

    /// Reads where the log in this data directory ends. Returns NotRead if a process is running the member.
    /// Changes nothing, never throws because of the host, and returns within the deadline.
    WalResult readWal(Address host, String dataDirectory, Duration deadline);

    /// Like `readWal`, for a log that a process may be writing, such as that of a running but unresponsive member.
    /// Entries that are just being written may be missing. It also takes a `member` directory that was set aside.
    WalResult readWalInUse(Address host, String dataDirectory, Duration deadline);

    /// Checks whether the log in this data directory, which may be in use, has committed this very entry. UNKNOWN if
    /// it cannot be read or does not cover that index.
    Shared hasWalEntry(Address host, String dataDirectory, LogEntry entry, Duration deadline);

    /// Reads the database in a `member` directory that was set aside. Returns empty if it cannot be read.
    Optional<DatabaseEnd> readSetAsideDatabase(Address host, String directory, Duration deadline);

    /// Has the host read a member's database into its page cache. Changes nothing; a failure only costs time
    /// later.
    void prefetchDatabase(Address host, String dataDirectory, Duration deadline);

    /// Tries these needs of the host in one SSH session, and leaves nothing behind. Never throws because of the
    /// host; returns within the deadline.
    Map<Probe, Probe.Result> probe(Address host, List<Probe> probes, Duration deadline);

    /// Follows the unit's journal from this moment on. Each line arrives once, redacted and with control
    /// characters made visible. A broken connection resumes after the last line. Closing ends it within a
    /// second.
    JournalTail followJournal(Address host, String unit, Consumer<String> line);

    /// A journal being followed.
    interface JournalTail extends AutoCloseable {
        /// For a journal that cannot be followed.
        JournalTail NONE = new JournalTail() {
            @Override
            public boolean catchUp() {
                return false;
            }

            @Override
            public void close() {}
        };

        /// Hands on at once what the host has logged so far, and nothing after it. Returns false if it cannot; lines
        /// may then still be in transit.
        boolean catchUp();

        @Override
        void close();
    }
}
