package dev.quorate.core.observe;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.port.HostReader;
import dev.quorate.core.port.WalResult;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/// Reads how far the data of stopped members goes. Without a quorum, this decides which member may continue. With a
/// healthy majority, it shows whether that majority has everything that a stopped member has.
record StoppedWalReader(HostReader hosts) {
    private static final Duration DEADLINE = Duration.ofSeconds(20);

    /// Adds to the observation the end of each stopped member's log.
    ClusterState addWalEnds(ClusterState seen) throws InterruptedException {
        if (seen.hosts().stream().noneMatch(host -> dataIfStopped(host).isPresent())) {
            return seen;
        }
        var isLost = ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum;
        var views = BatchRunner.mapAllInParallel(
                seen.hosts(), host -> isLost ? withWalEnd(host) : withWalEndIfReadable(host));
        return seen.withHosts(views);
    }

    /// The same observation, with the end of the log on this one host, if its member is stopped and the log can be
    /// read.
    ClusterState addWalEndOf(Address host, ClusterState seen) {
        return seen.host(host)
                .map(view -> seen.replaceHost(withWalEndIfReadable(view)))
                .orElse(seen);
    }

    /// Notes in each host's diagnostics if the log of its stopped member was not read, after that was tried.
    static ClusterState markUnread(ClusterState seen) {
        var exam = seen.exam();
        for (var host : seen.hosts()) {
            var read = exam.hosts().get(host.address());
            var unread = dataIfStopped(host).filter(data -> data.end().isEmpty() && !data.damaged());
            if (read != null && unread.isPresent()) {
                exam = exam.withHost(host.address(), read.lacking(Set.of(HostExam.Part.STORED_DATA)));
            }
        }
        return seen.withExam(exam);
    }

    /// An etcd in a crash loop may have been started again since the observation. Its log is then read as it is.
    private HostView withWalEndIfReadable(HostView view) {
        return dataIfStopped(view)
                .flatMap(data -> readStoppedWal(view, data).or(() -> readWalIfRestarted(view, data)))
                .orElse(view);
    }

    private Optional<HostView> readWalIfRestarted(HostView view, HostView.DataDirectory data) {
        return view.supervisor().filter(found -> !found.stopped()).isPresent()
                        && hosts.readWalInUse(view.address(), data.path(), DEADLINE)
                                instanceof WalResult.Read(var end, var database, var v2)
                ? Optional.of(withData(
                        view,
                        data.withLogAndDatabase(Optional.of(end), database).withV2(v2)))
                : Optional.empty();
    }

    private HostView withWalEnd(HostView view) {
        return dataIfStopped(view).map(data -> withWalEnd(view, data)).orElse(view);
    }

    /// The data of a member that does not run.
    private static Optional<HostView.DataDirectory> dataIfStopped(HostView host) {
        return host.supervisor()
                .filter(found -> !found.running())
                .flatMap(_ -> host.data())
                .filter(data -> data.wal().isPresent());
    }

    /// An unreadable log may be in use again, because systemd restarts an etcd that finds no quorum. So this
    /// observes the host again: a member that is neither up nor readable counts as lost.
    private HostView withWalEnd(HostView view, HostView.DataDirectory data) {
        return readStoppedWal(view, data).orElseGet(() -> hosts.observe(view.address(), Optional.empty(), DEADLINE));
    }

    private Optional<HostView> readStoppedWal(HostView view, HostView.DataDirectory data) {
        return switch (hosts.readWal(view.address(), data.path(), DEADLINE)) {
            case WalResult.Read(var end, var database, var v2) ->
                Optional.of(withData(
                        view,
                        data.withLogAndDatabase(Optional.of(end), database).withV2(v2)));
            case WalResult.Damaged(_, var database, var v2) ->
                Optional.of(withData(view, data.damaged(database).withV2(v2)));
            case WalResult.NotRead _ -> Optional.empty();
        };
    }

    static HostView withData(HostView view, HostView.DataDirectory data) {
        return new HostView.Reached(
                view.address(), view.evidence(), view.seen().orElseThrow().withDataDirectory(data));
    }
}
