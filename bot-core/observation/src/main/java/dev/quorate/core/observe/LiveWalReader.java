package dev.quorate.core.observe;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.hosts.RaftLogReplay;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.Supervisor;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.port.HostReader;
import dev.quorate.core.port.WalResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Reads the data of members that run but do not answer. A majority of empty members may be outvoting such a member,
/// or it may be well, and hidden only from the bot.
///
/// Without a quorum there is no cluster to ask afterwards, so all are read twice. If nothing has grown in between, the
/// readings were all true at one moment and can be compared. If something has, there is a quorum after all.
///
/// - `forElection`: without a quorum, also reads members that answer, and reports where each log ends. An election
///   goes by that, and neither a database nor a commit index shows it
record LiveWalReader(HostReader hosts, boolean forElection) {
    private static final Duration READ_DEADLINE = Duration.ofSeconds(20);

    ClusterState addLiveWals(ClusterState seen) throws InterruptedException {
        var silent = seen.hosts().stream()
                .map(HostView::address)
                .filter(host -> isSilent(host, seen))
                .toList();
        var first = readLiveWals(silent, seen);
        var second = ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum ? readLiveWals(silent, seen) : first;
        // Equal databases can hide different ends of the logs, and a recovery from the shorter one would be undone.
        var areLogsAtRest = silent.size() > 1
                && first.stream().allMatch(Optional::isPresent)
                && listEnds(first).equals(listEnds(second));
        return withWalEnds(seen, silent, first, second, forElection || areLogsAtRest);
    }

    private static List<Optional<LogPosition>> listEnds(List<Optional<WalResult.Read>> reads) {
        return reads.stream()
                .map(read -> read.map(
                        one -> new LogPosition(one.end().term(), one.end().index())))
                .toList();
    }

    private record LogPosition(long term, long index) {}

    ClusterState addLiveWalOf(Address host, ClusterState seen) {
        var read = isSilent(host, seen) ? readLiveWal(host, seen) : Optional.<WalResult.Read>empty();
        return withWalEnd(seen, host, read, read, forElection);
    }

    /// Without a quorum, adds the databases of members that answer. One reading is enough, since they apply nothing.
    ClusterState addReplayedData(ClusterState seen) throws InterruptedException {
        var answering = seen.answered().stream()
                .filter(view -> ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum
                        && view.status().version().generation() == Generation.V3)
                .map(seen::nameOf)
                .distinct()
                .filter(host -> seen.unit(host).stream()
                        .anyMatch(unit -> unit.container().isEmpty()))
                .filter(host -> seen.database(host).isEmpty())
                .filter(host -> !RaftLogReplay.estimateFromSource(host, seen).equals(RaftLogReplay.NONE))
                .toList();
        var reads = readLiveWals(answering, seen);
        return withWalEnds(seen, answering, reads, reads, forElection);
    }

    private List<Optional<WalResult.Read>> readLiveWals(List<Address> silent, ClusterState seen)
            throws InterruptedException {
        return silent.isEmpty() ? List.of() : BatchRunner.mapThrottled(silent, host -> readLiveWal(host, seen));
    }

    private Optional<WalResult.Read> readLiveWal(Address host, ClusterState seen) {
        return seen.data(host)
                .flatMap(data -> hosts.readWalInUse(host, data.path(), READ_DEADLINE) instanceof WalResult.Read read
                        ? Optional.of(read)
                        : Optional.empty());
    }

    private static ClusterState withWalEnds(
            ClusterState seen,
            List<Address> hosts,
            List<Optional<WalResult.Read>> first,
            List<Optional<WalResult.Read>> second,
            boolean keepsEnds) {
        var result = seen;
        for (var at = 0; at < hosts.size(); at++) {
            result = withWalEnd(result, hosts.get(at), first.get(at), second.get(at), keepsEnds);
        }
        return result;
    }

    /// A recovery chooses its survivor by the ends of logs at rest. So without a quorum, this adds only the database
    /// unless `keepsEnd`.
    private static ClusterState withWalEnd(
            ClusterState seen,
            Address host,
            Optional<WalResult.Read> first,
            Optional<WalResult.Read> second,
            boolean keepsEnd) {
        if (first.isEmpty() || second.isEmpty()) {
            return seen;
        }
        var end = Optional.of(second.get().end())
                .filter(_ -> keepsEnd || ClusterHealth.of(seen) instanceof ClusterHealth.Clear);
        var database = second.get()
                .database()
                .map(stored -> hasGrown(first.get(), second.get()) ? stored.withGrowing(true) : stored);
        return StoredDataReader.updateData(
                seen,
                host,
                data -> data.withLogAndDatabase(end, database)
                        .withV2(second.get().v2()));
    }

    private static boolean hasGrown(WalResult.Read first, WalResult.Read second) {
        return second.end().commit() > first.end().commit()
                || second.database().map(DatabaseEnd::revision).orElse(0L)
                        > first.database().map(DatabaseEnd::revision).orElse(Long.MAX_VALUE);
    }

    private boolean isSilent(Address host, ClusterState seen) {
        return seen.supervisor(host).filter(Supervisor::running).isPresent()
                && seen.data(host)
                        .filter(data -> data.end().isEmpty() && data.database().isEmpty() && !data.damaged())
                        .flatMap(HostView.DataDirectory::wal)
                        .filter(log -> seen.answeringAs(log.member()).isEmpty()
                                || (forElection && ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum))
                        .isPresent();
    }
}
