package dev.quorate.core.observe;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.AsideCopy;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.Supervisor;
import dev.quorate.core.port.HostReader;
import dev.quorate.core.port.WalResult;
import java.time.Duration;
import java.util.Optional;

/// Reads the write-ahead logs that a recovery may start from, and that an observation leaves out: those of a backup
/// and of members that run. Otherwise their damage would show only after the plan has stopped all members.
public record SourceLogReader(HostReader hosts) {
    private static final Duration DEADLINE = Duration.ofSeconds(20);

    /// `word` names the backup as a command does.
    public ClusterState addLogOfBackup(String word, ClusterState seen) {
        return seen.withAside(seen.aside().stream()
                .map(copy -> copy.word().equalsIgnoreCase(word) ? addLog(copy) : copy)
                .toList());
    }

    /// Damage can pass for a torn end, so a log must also reach as far as its database. A failed read is no damage,
    /// because a restore of the database alone would give up the writes that are only in the log.
    private AsideCopy addLog(AsideCopy copy) {
        return switch (hosts.readWalInUse(copy.host(), copy.path(), DEADLINE)) {
            case WalResult.Read read ->
                copy.withLog(read.database()
                        .filter(stored -> stored.index() <= read.end().index())
                        .flatMap(DatabaseEnd::owner));
            case WalResult.Damaged _ -> copy.withLog(Optional.empty());
            case WalResult.NotRead _ -> copy;
        };
    }

    /// Only without a quorum, when nothing is added to the logs.
    public ClusterState markDamagedLiveLogs(ClusterState seen) throws InterruptedException {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum)) {
            return seen;
        }
        var marked = seen;
        for (var view : BatchRunner.mapThrottled(seen.hosts(), this::markIfDamaged)) {
            marked = marked.replaceHost(view);
        }
        return marked;
    }

    /// A vote that is just being written can look like damage, so a second reading must agree.
    private HostView markIfDamaged(HostView view) {
        var data = view.data().filter(found -> found.wal().isPresent()).orElse(null);
        return data != null
                        && view.supervisor().filter(Supervisor::running).isPresent()
                        && hosts.readWalInUse(view.address(), data.path(), DEADLINE) instanceof WalResult.Damaged
                        && hosts.readWalInUse(view.address(), data.path(), DEADLINE)
                                instanceof WalResult.Damaged damaged
                ? StoppedWalReader.withData(view, data.damaged(damaged.database()))
                : view;
    }
}
