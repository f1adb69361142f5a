package dev.quorate.core.observe;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.hosts.ElectionTimeout;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;

/// Reads all endpoints and hosts of a cluster in parallel, each with its own deadline. Contradictory answers are
/// read again before they are trusted, because endpoints may differ briefly while a change is being applied. So are
/// answers during an election.
record StateReader(ClusterReader cluster, Clock clock, TimeoutPolicy.Mode mode) {
    private static final Duration REREAD_PAUSE = Duration.ofMillis(150);
    private static final int MAX_READS = 4;

    ClusterState readAll(List<HostFocus> focus) throws InterruptedException {
        var asked = cluster.names().renamedInventory();
        var seen = readUntilStable(focus, asked.hosts(), List.of());
        return cluster.names().learnNames(asked, seen) || (focus.isEmpty() && isMajorityOnlySlow(seen))
                ? readUntilStable(focus, cluster.inventory().hosts(), List.of())
                : seen;
    }

    /// Members can be too busy for both deadlines and still serve. So before an observation says "without quorum"
    /// of a majority whose etcd is seen to run, these members get one long deadline.
    private boolean isMajorityOnlySlow(ClusterState seen) throws InterruptedException {
        var late = seen.endpoints().stream()
                .filter(view -> view.isSilent(EndpointView.Silence.TIMEOUT))
                .map(EndpointView::endpoint)
                .filter(url -> seen.unit(url.address())
                        .filter(HostView.UnitFacts::running)
                        .isPresent())
                .toList();
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum)
                || 2 * late.size() <= seen.endpoints().size()) {
            return false;
        }
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            return new TimeoutPolicy(cluster, clock, mode, threads).retrySlowEndpoints(late);
        }
    }

    /// All endpoints and no host.
    ClusterState readEndpoints() throws InterruptedException {
        var seen = readOnce(List.of(), Set.of());
        return hasLeaderWithoutReads(seen) || overlapsElection(seen) ? readOnce(List.of(), Set.of()) : seen;
    }

    ClusterState readEndpointsOnce(Duration deadline) throws InterruptedException {
        var at = clock.now();
        var views = BatchRunner.mapAllInParallel(
                cluster.inventory().endpoints(), url -> cluster.etcd().observe(url, deadline));
        return ClusterState.of(cluster.inventory().name(), at, views, List.of(), List.of());
    }

    /// Whether the cluster has a quorum, but a member that answers seems down only by the leader or term that it
    /// names. Members are not read at one moment. A member that is cut off stays so, and is therefore not waited
    /// for.
    private static boolean overlapsElection(ClusterState seen) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear
                && seen.answered().stream()
                        .map(EndpointView.Answered::status)
                        .filter(status -> clear.member(status.memberId())
                                .filter(member -> member.started() && !clear.healthy(member))
                                .isPresent())
                        .anyMatch(status -> !clear.isFollowedBy(status)
                                || seen.answeringAs(clear.leader()).isEmpty());
    }

    /// Whether nobody has read, although a majority knows a leader. A bot that has just started can use up the time
    /// for the read on its handshakes, so one such observation does not prove that the quorum is lost.
    private static boolean hasLeaderWithoutReads(ClusterState seen) {
        var led =
                seen.answered().stream().filter(view -> !view.status().leader().equals(MemberId.NOBODY));
        return seen.mayBeElecting() && 2 * led.count() > seen.endpoints().size();
    }

    /// Reads all endpoints again, and the hosts in `stale`. The other hosts keep their views and evidence from
    /// `known`.
    ClusterState refresh(List<HostFocus> focus, Set<Address> stale, ClusterState known) throws InterruptedException {
        var fresh = readUntilStable(focus, stale, known.hosts());
        var hosts = known.hosts().stream()
                .map(old -> fresh.host(old.address()).orElse(old))
                .toList();
        return ClusterState.of(fresh.name(), fresh.at(), fresh.endpoints(), hosts, fresh.snapshots());
    }

    /// Reads all endpoints again after one host was read. The observation is as old as that host's view.
    ClusterState refreshAfterAction(HostView toRead, List<HostFocus> planned, ClusterState known)
            throws InterruptedException {
        var fresh = readUntilStable(planned, Set.of(), known.hosts());
        var hosts = known.replaceHost(toRead).hosts();
        return ClusterState.of(fresh.name(), toRead.evidence().at(), fresh.endpoints(), hosts, fresh.snapshots());
    }

    /// `known`: the hosts as they were seen before, for an observation that does not read them all.
    ClusterState readUntilStable(List<HostFocus> focus, Set<Address> toRead, List<HostView> known)
            throws InterruptedException {
        var begun = clock.elapsed();
        var seen = readOnce(focus, toRead);
        var elected = begun.plus(ElectionTimeout.longestOn(known.isEmpty() ? seen.hosts() : known)
                .electionWait());
        for (var reads = 1; shouldReadAgain(seen, reads, elected); reads++) {
            clock.pause(REREAD_PAUSE);
            seen = readOnce(focus, toRead);
        }
        if (overlapsElection(seen)) {
            clock.pause(REREAD_PAUSE);
            return readOnce(focus, toRead);
        }
        return seen;
    }

    private boolean shouldReadAgain(ClusterState seen, int reads, Duration elected) {
        return switch (ClusterHealth.of(seen)) {
            case ClusterHealth.Blind _ -> reads < MAX_READS;
            case ClusterHealth.NoQuorum _ ->
                (reads == 1 && hasLeaderWithoutReads(seen))
                        || (seen.mayBeElecting() && clock.elapsed().compareTo(elected) < 0);
            case ClusterHealth.Clear _ -> false;
        };
    }

    private ClusterState readOnce(List<HostFocus> focus, Set<Address> toRead) throws InterruptedException {
        var at = clock.now();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var timeouts = new TimeoutPolicy(cluster, clock, mode, threads);
            var hostReads = toRead.stream()
                    .map(host -> timeouts.startHostRead(host, findFocus(host, focus)))
                    .toList();
            var snapshots = cluster.etcd().listSnapshots();
            var configured = cluster.names().renamedInventory();
            var members = cluster.names().members();
            var views = new ArrayList<>(timeouts.readEndpoints(members.listToAsk(), hostReads));
            views.addAll(timeouts.readEndpoints(UnlistedEndpoints.fromMemberList(views, configured), hostReads));
            var hosts = timeouts.awaitHosts(hostReads, views);
            var unlisted = UnlistedEndpoints.fromHosts(views, hosts, focus, configured);
            timeouts.readEndpoints(unlisted, hostReads).stream()
                    .filter(EndpointView.Answered.class::isInstance)
                    .forEach(views::add);
            var seen = ClusterState.of(configured.name(), at, views, hosts, snapshots);
            cluster.noteObservation(seen);
            return members.learnMembers(seen);
        }
    }

    private static Optional<HostFocus> findFocus(Address host, List<HostFocus> focus) {
        return focus.stream().filter(one -> one.address().equals(host)).findFirst();
    }
}
