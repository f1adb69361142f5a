package dev.quorate.core.observe;

import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/// Asks endpoints and hosts, and decides how long to wait for them. A refused connection is an answer. A timeout is
/// none: the member may have stalled for a moment. So only a second one counts. The ports see to it that a timeout is
/// not due to the bot's own lack of CPU; see `StallAwareDeadline`.
record TimeoutPolicy(ClusterReader cluster, Clock clock, Mode mode, ExecutorService threads) {

    enum Mode {
        /// A plan or a step rests on the observation.
        DECISION,
        /// Somebody waits for an answer, and nothing is changed. If etcd and SSH are both silent, those two timeouts
        /// count as the first and the second. Beside a [RefusingMajority], one is enough.
        ANSWER
    }

    static final Duration ENDPOINT_DEADLINE = Duration.ofSeconds(2);
    static final Duration HOST_DEADLINE = Duration.ofSeconds(5);
    /// The second try for an ANSWER, where no login tells whether the host lives.
    private static final Duration RETRY_DEADLINE = Duration.ofMillis(600);

    private static final Duration LONG_DEADLINE = Duration.ofSeconds(6);
    /// For what is known to be silent. It leaves time to post a plan within two seconds.
    static final Duration SHORT_DEADLINE = Duration.ofMillis(1500);

    private static final Set<HostView.Obstacle> UNREACHABLE_KINDS =
            Set.of(HostView.Obstacle.TIMEOUT, HostView.Obstacle.UNREACHABLE, HostView.Obstacle.RETIRED);
    private static final Set<EndpointView.Silence> DEAD_ENDPOINT_KINDS =
            Set.of(EndpointView.Silence.TIMEOUT, EndpointView.Silence.OTHER);

    /// If one endpoint is late, all are asked again, so that the views are of one moment.
    List<EndpointView> readEndpoints(List<Url> endpoints, List<HostRead> reads) throws InterruptedException {
        var known = cluster.silences().silentEndpoints;
        var first = readOnce(endpoints, ENDPOINT_DEADLINE);
        var doubtful = first.stream()
                .filter(view -> missedDeadline(view, first) && !known.contains(view.endpoint(), clock.elapsed()))
                .map(EndpointView::endpoint)
                .toList();
        var asked = first.stream()
                .filter(view -> !view.isSilent(EndpointView.Silence.TUNNEL))
                .map(EndpointView::endpoint)
                .toList();
        if (mode == Mode.ANSWER && RefusingMajority.isAmong(first, cluster)) {
            return first;
        }
        var again = retryDeadline(doubtful, asked, reads);
        var views = again.isZero() ? first : mergeTries(first, readOnce(endpoints, again));
        // If all are late, the cause may well be the bot's: it has just started, or its network is down.
        var anyInTime = views.stream().anyMatch(view -> !missedDeadline(view, views));
        for (var view : views) {
            if (view instanceof EndpointView.Answered answered && answered.isServing()) {
                cluster.silences().noteMembers(answered.listedMembers());
            }
            if (missedDeadline(view, views)) {
                if (anyInTime && doubtful.contains(view.endpoint())) {
                    known.add(view.endpoint(), clock.elapsed());
                }
            } else if (!isDeadEndpoint(view)) {
                // "No route to host" may come in time, but is no sign of life.
                known.remove(view.endpoint());
            }
        }
        return views;
    }

    /// Returns zero if there is no second try. If all are late, the bot itself may have stalled.
    private Duration retryDeadline(List<Url> doubtful, List<Url> all, List<HostRead> reads)
            throws InterruptedException {
        if (doubtful.isEmpty() || mode == Mode.DECISION || doubtful.size() == all.size()) {
            return doubtful.isEmpty() ? Duration.ZERO : ENDPOINT_DEADLINE;
        }
        var hosts = BatchRunner.awaitAll(reads.stream()
                .filter(read -> doubtful.stream().anyMatch(url -> url.address().equals(read.host())))
                .map(HostRead::view)
                .toList());
        if (hosts.stream().anyMatch(host -> host.seen().isPresent())) {
            return ENDPOINT_DEADLINE;
        }
        return hosts.size() == doubtful.size() && hosts.stream().allMatch(TimeoutPolicy::isUnreachable)
                ? Duration.ZERO
                : RETRY_DEADLINE;
    }

    /// Asks with a long deadline, and returns whether any of them answers. Those are known as slow from then on.
    boolean retrySlowEndpoints(List<Url> endpoints) throws InterruptedException {
        var views = BatchRunner.mapAllInParallel(
                endpoints, endpoint -> cluster.etcd().observe(endpoint, LONG_DEADLINE));
        var answering =
                views.stream().filter(EndpointView.Answered.class::isInstance).toList();
        answering.forEach(view -> {
            cluster.silences().silentEndpoints.remove(view.endpoint());
            cluster.silences().slowEndpoints.add(view.endpoint(), clock.elapsed());
        });
        return !answering.isEmpty();
    }

    private List<EndpointView> readOnce(List<Url> endpoints, Duration full) throws InterruptedException {
        var asked = new ArrayList<Future<EndpointView>>();
        for (var endpoint : endpoints) {
            var isKnown = cluster.silences().silentEndpoints.contains(endpoint, clock.elapsed());
            var deadline = isKnown && SHORT_DEADLINE.compareTo(full) < 0 ? SHORT_DEADLINE : full;
            var isSlow = !isKnown && cluster.silences().slowEndpoints.contains(endpoint, clock.elapsed());
            asked.add(threads.submit(() -> cluster.etcd().observe(endpoint, isSlow ? LONG_DEADLINE : deadline)));
        }
        var views = BatchRunner.awaitAll(asked);
        views.stream()
                .filter(view -> hasQuorumRead(view) && view.evidence().took().compareTo(ENDPOINT_DEADLINE) > 0)
                .forEach(view -> cluster.silences().slowEndpoints.add(view.endpoint(), clock.elapsed()));
        return views;
    }

    /// An endpoint that is late only at the second try keeps its first answer.
    private static List<EndpointView> mergeTries(List<EndpointView> first, List<EndpointView> second) {
        var views = new ArrayList<EndpointView>();
        for (var index = 0; index < first.size(); index++) {
            var onlyNow = missedDeadline(second.get(index), second) && !missedDeadline(first.get(index), first);
            views.add((onlyNow ? first : second).get(index));
        }
        return views;
    }

    /// A voter is late too if it has a leader and does not read, while another one proves that there is a quorum.
    private static boolean missedDeadline(EndpointView view, List<EndpointView> all) {
        return switch (view) {
            case EndpointView.Silent silent -> silent.kind() == EndpointView.Silence.TIMEOUT;
            case EndpointView.Answered answered ->
                !answered.status().learner()
                        && !answered.status().leader().equals(MemberId.NOBODY)
                        && !hasQuorumRead(answered)
                        && all.stream().anyMatch(TimeoutPolicy::hasQuorumRead);
        };
    }

    static boolean hasQuorumRead(EndpointView view) {
        return view instanceof EndpointView.Answered answered && answered.isServing();
    }

    /// The read of a host, which is under way while the endpoints are asked.
    record HostRead(Address host, Optional<HostFocus> focus, boolean brief, Future<HostView> view) {}

    HostRead startHostRead(Address host, Optional<HostFocus> focus) {
        var brief = cluster.silences().silentHosts.contains(host, clock.elapsed());
        var deadline = brief ? SHORT_DEADLINE : mode == Mode.ANSWER ? ENDPOINT_DEADLINE : HOST_DEADLINE;
        return new HostRead(
                host, focus, brief, threads.submit(() -> cluster.hosts().observe(host, focus, deadline)));
    }

    /// Waits for the hosts. One that was not reached in time, although its endpoint shows life, is read again.
    List<HostView> awaitHosts(List<HostRead> reads, List<EndpointView> endpoints) throws InterruptedException {
        return BatchRunner.mapAllInParallel(reads, read -> awaitHost(read, endpoints));
    }

    private HostView awaitHost(HostRead read, List<EndpointView> endpoints) throws InterruptedException {
        var host = read.host();
        var known = cluster.silences();
        var view = BatchRunner.await(read.view());
        if (!isUnreachable(view)) {
            known.silentHosts.remove(host);
            known.failedLogins.remove(host);
            return view;
        }
        if (isSilent(host, endpoints)) {
            if (!read.brief() && endpoints.stream().anyMatch(one -> !missedDeadline(one, endpoints))) {
                known.silentHosts.add(host, clock.elapsed());
            }
            return view;
        }
        known.silentHosts.remove(host);
        if (!read.brief() && known.failedLogins.contains(host, clock.elapsed())) {
            return view;
        }
        var second = cluster.hosts().observe(host, read.focus(), HOST_DEADLINE);
        if (isUnreachable(second)) {
            known.failedLogins.add(host, clock.elapsed());
        }
        return second;
    }

    static boolean isUnreachable(HostView view) {
        return view instanceof HostView.Unreached unreached && UNREACHABLE_KINDS.contains(unreached.obstacle());
    }

    private static boolean isSilent(Address host, List<EndpointView> endpoints) {
        return endpoints.stream().anyMatch(view -> view.endpoint().address().equals(host) && isDeadEndpoint(view));
    }

    static boolean isDeadEndpoint(EndpointView view) {
        return view instanceof EndpointView.Silent silent && DEAD_ENDPOINT_KINDS.contains(silent.kind());
    }
}
