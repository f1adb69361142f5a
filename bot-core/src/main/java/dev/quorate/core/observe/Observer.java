package dev.quorate.core.observe;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.HostFocus;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.MemberId;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Stream;

/// Looks at a cluster: all endpoints and hosts in parallel, each with its own deadline. A contradictory look is
/// repeated before it is trusted, because endpoints may differ briefly while a change is being applied. So is a look
/// during an election.
public final class Observer {
    private static final Duration BETWEEN = Duration.ofMillis(150);
    private static final int LOOKS = 4;
    private static final int FEW_CLUSTERS = 3;

    private final ClusterReader cluster;
    private final Clock clock;
    private final Patience.Purpose purpose;

    public Observer(ClusterReader cluster, Clock clock) {
        this(cluster, clock, Patience.Purpose.DECISION);
    }

    Observer(ClusterReader cluster, Clock clock, Patience.Purpose purpose) {
        this.purpose = purpose;
        this.cluster = cluster;
        this.clock = clock;
    }

    /// Looks at each of these clusters and applies `words` to the result.
    public static <T> List<T> lookAtAll(
            Collection<? extends ClusterReader> clusters, Clock clock, Function<ClusterState, T> words)
            throws InterruptedException {
        return BatchRunner.each(clusters, cluster -> words.apply(new Observer(cluster, clock).look(List.of())));
    }

    /// A cold or busy program uses up deadlines by itself. So clusters that seem ill are looked at again after all
    /// others, for as long as that makes them fewer. Of many clusters no host is visited: those logins would take
    /// minutes, and be closed again before anybody needs them.
    public static List<ClusterState> firstLooks(List<? extends ClusterReader> clusters, Clock clock)
            throws InterruptedException {
        var seen = new LinkedHashMap<ClusterName, ClusterState>();
        List<ClusterReader> doubtful = List.copyOf(clusters);
        for (var round = 1; round <= LOOKS; round++) {
            BatchRunner.each(doubtful, cluster -> {
                        var observer = new Observer(cluster, clock);
                        return clusters.size() > FEW_CLUSTERS
                                ? observer.settled(List.of(), Set.of(), List.of())
                                : observer.look(List.of());
                    })
                    .forEach(state -> seen.put(state.name(), state));
            var left = doubtful.stream()
                    .filter(cluster -> seemsUnhealthy(
                            Objects.requireNonNull(seen.get(cluster.inventory().name())), clusters.size() > 1))
                    .toList();
            if (round > 1 && left.size() == doubtful.size()) {
                break;
            }
            doubtful = left;
        }
        return List.copyOf(seen.values());
    }

    private static boolean seemsUnhealthy(ClusterState seen, boolean amongOthers) {
        return seen.health() instanceof ClusterHealth.Clear clear
                ? amongOthers && clear.quorum().healthy() < clear.quorum().voters()
                : seen.health() instanceof ClusterHealth.NoQuorum;
    }

    /// Takes one look, with these details.
    public ClusterState look(Set<Detail> details) throws InterruptedException {
        return new DetailedLook(cluster, clock).with(details, look(List.of()));
    }

    public ClusterState look(List<HostFocus> focus) throws InterruptedException {
        var asked = cluster.inventory();
        var seen = settled(focus, asked.hosts(), List.of());
        return cluster.names().learn(asked, seen) || (focus.isEmpty() && isMajorityOnlySlow(seen))
                ? settled(focus, cluster.inventory().hosts(), List.of())
                : seen;
    }

    /// Members can be too busy for both deadlines and still serve. So before a look says "without quorum" of a majority
    /// whose etcd is seen to run, these members get one long deadline.
    private boolean isMajorityOnlySlow(ClusterState seen) throws InterruptedException {
        var late = seen.endpoints().stream()
                .filter(view ->
                        view instanceof EndpointView.Silent silent && silent.kind() == EndpointView.Silence.TIMEOUT)
                .map(EndpointView::endpoint)
                .filter(url -> seen.unit(url.address())
                        .filter(HostView.UnitFacts::running)
                        .isPresent())
                .toList();
        if (!(seen.health() instanceof ClusterHealth.NoQuorum)
                || 2 * late.size() <= seen.endpoints().size()) {
            return false;
        }
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            return new Patience(cluster, clock, purpose, threads).answerAtLast(late);
        }
    }

    /// All endpoints and no host.
    public ClusterState lookAtEndpoints() throws InterruptedException {
        var seen = once(List.of(), Set.of());
        return isLed(seen) || spansElection(seen) ? once(List.of(), Set.of()) : seen;
    }

    /// Whether the cluster has a quorum, but a member that answers seems down only by the leader or term that it names.
    /// Members are not read at one moment. A member that is cut off stays so, and is therefore not waited for.
    private static boolean spansElection(ClusterState seen) {
        return seen.health() instanceof ClusterHealth.Clear clear
                && seen.answered().stream()
                        .map(EndpointView.Answered::status)
                        .filter(status -> clear.member(status.memberId())
                                .filter(member -> member.started() && !clear.healthy(member))
                                .isPresent())
                        .anyMatch(status -> !clear.isFollowedBy(status)
                                || seen.answeringAs(clear.leader()).isEmpty());
    }

    /// Whether nobody has read, although a majority knows a leader. A bot that has just started can use up the time for
    /// the read on its handshakes, so one such look does not prove that the quorum is lost.
    private static boolean isLed(ClusterState seen) {
        return seen.mayBeElecting()
                && 2
                                * seen.answered().stream()
                                        .filter(view -> !view.status().leader().equals(MemberId.NOBODY))
                                        .count()
                        > seen.endpoints().size();
    }

    /// Queries all endpoints again, and the focus's host if `visit` is set. The other hosts keep their views and
    /// evidence from `known`. `planned` has all hosts of the plan, because the only member that answers may be on
    /// one that is not a configured endpoint.
    public ClusterState lookAgain(HostFocus focus, boolean visit, List<HostFocus> planned, ClusterState known)
            throws InterruptedException {
        Set<Address> visited = visit ? Set.of(focus.address()) : Set.of();
        var fresh = settled(Stream.concat(Stream.of(focus), planned.stream()).toList(), visited, known.hosts());
        var hosts = known.hosts().stream()
                .map(old -> fresh.host(old.address()).orElse(old))
                .toList();
        return new ClusterState(fresh.name(), fresh.at(), fresh.endpoints(), hosts, fresh.snapshots());
    }

    /// Queries all endpoints again after a visit to one host. That visit counts as the start of this look.
    public ClusterState lookAround(HostView visited, List<HostFocus> planned, ClusterState known)
            throws InterruptedException {
        var fresh = settled(planned, Set.of(), known.hosts());
        return new ClusterState(
                fresh.name(),
                visited.evidence().at(),
                fresh.endpoints(),
                known.with(visited).hosts(),
                fresh.snapshots());
    }

    /// `known`: the hosts as they were seen before, for a look that does not visit them all.
    private ClusterState settled(List<HostFocus> focus, Set<Address> visited, List<HostView> known)
            throws InterruptedException {
        var begun = clock.elapsed();
        var seen = once(focus, visited);
        var elected = begun.plus(
                ElectionTimeout.on(known.isEmpty() ? seen.hosts() : known).forElection());
        for (var looks = 1; mayPass(seen, looks, elected); looks++) {
            clock.pause(BETWEEN);
            seen = once(focus, visited);
        }
        if (spansElection(seen)) {
            clock.pause(BETWEEN);
            return once(focus, visited);
        }
        return seen;
    }

    private boolean mayPass(ClusterState seen, int looks, Duration elected) {
        return switch (seen.health()) {
            case ClusterHealth.Blind _ -> looks < LOOKS;
            case ClusterHealth.NoQuorum _ ->
                (looks == 1 && isLed(seen))
                        || (seen.mayBeElecting() && clock.elapsed().compareTo(elected) < 0);
            case ClusterHealth.Clear _ -> false;
        };
    }

    private ClusterState once(List<HostFocus> focus, Set<Address> visited) throws InterruptedException {
        var at = clock.now();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var patience = new Patience(cluster, clock, purpose, threads);
            var visits = visited.stream()
                    .map(host -> patience.visit(host, focusOn(host, focus)))
                    .toList();
            var snapshots = cluster.etcd().snapshots();
            var views = new ArrayList<>(patience.ask(cluster.inventory().endpoints(), visits));
            views.addAll(patience.ask(UnlistedEndpoints.of(views, cluster.inventory()), visits));
            var hosts = patience.end(visits, views);
            patience.ask(UnlistedEndpoints.withoutList(views, hosts, focus, cluster.inventory()), visits).stream()
                    .filter(EndpointView.Answered.class::isInstance)
                    .forEach(views::add);
            return new ClusterState(cluster.inventory().name(), at, views, hosts, snapshots);
        }
    }

    private static Optional<HostFocus> focusOn(Address host, List<HostFocus> focus) {
        return focus.stream().filter(one -> one.address().equals(host)).findFirst();
    }

    static <T> List<T> all(List<Future<T>> views) throws InterruptedException {
        var seen = new ArrayList<T>();
        for (var view : views) {
            try {
                seen.add(view.get());
            } catch (ExecutionException e) {
                throw new IllegalStateException("a look may fail only by saying so", e.getCause());
            }
        }
        return seen;
    }
}
