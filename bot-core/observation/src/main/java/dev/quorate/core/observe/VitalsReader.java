package dev.quorate.core.observe;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.endpoints.Vitals.Part;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.MetricsUrls;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads from the endpoints what only a diagnosis needs: handshakes, metrics, the reason of a denial.
record VitalsReader(ClusterReader cluster, Clock clock) {
    /// Somebody waits for the first answer. What is late for it is asked again.
    private static final Duration FIRST_DEADLINE = Duration.ofMillis(900);

    private static final Duration RETRY_DEADLINE = Duration.ofSeconds(2);

    /// Long enough for several elections, and for a sync that stalls to end.
    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(5);

    private static final int USUAL_CLIENT_PORT = 2379;
    private static final int USUAL_PEER_PORT = 2380;

    /// Reads the certificates of these endpoints in parallel, and with `sampled` a first sample of their metrics.
    Map<Url, Vitals> readVitals(List<Url> endpoints, boolean sampled, ClusterState seen) throws InterruptedException {
        var views = seen.endpoints().stream()
                .filter(view -> endpoints.contains(view.endpoint()))
                .toList();
        return readEach(
                views,
                view -> cluster.etcd().readVitals(view.endpoint(), chooseParts(view, sampled, seen), FIRST_DEADLINE));
    }

    /// Waits until a second sample tells something, and takes it.
    Map<Url, Vitals> sampleAgain(ClusterState seen) throws InterruptedException {
        var views = seen.endpoints().stream().filter(view -> !isV2(view)).toList();
        var first = readEach(views, view -> readMissingVitals(view, seen));
        var newest = first.values().stream()
                .flatMap(vitals -> vitals.latest().stream())
                .map(Metrics::at)
                .max(Instant::compareTo);
        if (newest.isPresent()) {
            var left = SAMPLE_INTERVAL.minus(
                    Duration.between(newest.get(), clock.now()).abs());
            clock.pause(left.isPositive() ? left : Duration.ZERO);
        }
        var all = new HashMap<>(seen.exam().endpoints());
        all.putAll(readEach(views, view -> {
            var before = retryRefusedPort(view, Objects.requireNonNull(first.get(view.endpoint())));
            return before.latest()
                    .map(one -> Stream.concat(Stream.of(one), readMetrics(view.endpoint(), seen).stream()))
                    .map(both -> before.sampledAgain(both.toList(), before.peerPort()))
                    .orElse(before);
        }));
        return all;
    }

    /// etcd may have started again since it refused, and the other members' new samples would then show it alive.
    private Vitals retryRefusedPort(EndpointView view, Vitals known) {
        if (!(known.clientPort() instanceof Contact.Refused)) {
            return known;
        }
        var now = cluster.etcd().readVitals(view.endpoint(), Set.of(Part.CONNECTION), RETRY_DEADLINE);
        return now.clientPort() instanceof Contact.Open ? known.completedBy(now) : known;
    }

    /// Adds the handshakes that an observation with diagnostics still lacks.
    ClusterState withCertificates(ClusterState seen) throws InterruptedException {
        var diagnostics = seen.exam();
        var shaken = readEach(seen.endpoints(), view -> {
            var hasFile = diagnostics.of(view.endpoint().address()).stream()
                    .anyMatch(host -> host.certificates().containsKey(HostExam.Role.PEER));
            var known = withClientPort(view, seen);
            return hasFile || isUnreachable(view, known) ? known : known.withPeerPort(tryPeerPort(view, seen));
        });
        return seen.withExam(diagnostics.withEndpoints(shaken));
    }

    /// Adds how the members that answer were started, where no login can show it.
    ClusterState withLaunches(ClusterState seen) throws InterruptedException {
        var views = seen.endpoints().stream()
                .filter(view -> view instanceof EndpointView.Answered && !isV2(view))
                .filter(view -> seen.host(view.endpoint().address()).isPresent() && hasNoLogin(view, seen))
                .toList();
        if (views.isEmpty()) {
            return seen;
        }
        var all = new HashMap<>(seen.exam().endpoints());
        all.putAll(readEach(views, view -> {
            var read = cluster.etcd().readVitals(view.endpoint(), Set.of(Part.LAUNCH), RETRY_DEADLINE);
            return seen.exam().of(view.endpoint()).orElse(read).withLaunch(read.launch());
        }));
        return seen.withExam(seen.exam().withEndpoints(all));
    }

    private Set<Part> chooseParts(EndpointView view, boolean sampled, ClusterState seen) {
        var parts = EnumSet.noneOf(Part.class);
        switch (view) {
            case EndpointView.Answered answered -> {
                if (sampled && mayLackGateway(answered, seen)) {
                    parts.add(Part.GATEWAY);
                }
                if (isTls(view.endpoint())) {
                    parts.add(Part.HANDSHAKE);
                }
                if (sampled && !isV2(view)) {
                    parts.add(Part.METRICS);
                }
            }
            case EndpointView.Silent silent ->
                parts.addAll(
                        switch (silent.kind()) {
                            case TLS, OTHER -> Set.of(Part.HANDSHAKE);
                            case DENIED -> Set.of(Part.DENIAL);
                            case REFUSED -> Set.of(Part.CONNECTION);
                            case TUNNEL, BOT_LATE -> Set.<Part>of();
                            // Nobody waits again for a host that SSH has missed too.
                            case TIMEOUT ->
                                seen.facts(view.endpoint().address()).isPresent()
                                        ? Set.of(Part.CONNECTION, Part.METRICS)
                                        : hasNoLogin(view, seen) ? Set.of(Part.METRICS) : Set.<Part>of();
                        });
        }
        if (view instanceof EndpointView.Silent && RefusingMajority.isAmong(seen.endpoints(), cluster)) {
            parts.remove(Part.METRICS);
        }
        return parts;
    }

    /// With flags or variables the gateway is on unless they name it. Before 3.4 it has other paths.
    private static boolean mayLackGateway(EndpointView.Answered view, ClusterState seen) {
        return view.status().version().isAtLeast(3, 4, 0)
                && seen.unit(view.endpoint().address())
                        .map(unit -> unit.configFile().isPresent()
                                || unit.setting("ETCD_ENABLE_GRPC_GATEWAY").isPresent())
                        .orElse(true);
    }

    private static boolean hasNoLogin(EndpointView view, ClusterState seen) {
        return seen.host(view.endpoint().address()).stream()
                .allMatch(host -> host.pod().isPresent()
                        || (host instanceof HostView.Unreached gone
                                && gone.obstacle() == HostView.Obstacle.NOT_CONFIGURED));
    }

    /// Adds what the first answer could not wait for. A member that defragments serves its metrics and nothing else.
    private Vitals readMissingVitals(EndpointView view, ClusterState seen) {
        var endpoint = view.endpoint();
        var known = withClientPort(view, seen);
        if (isUnreachable(view, known)) {
            return known;
        }
        // etcd logs each handshake at its peer port as a rejected connection, so the host's files are preferred.
        var peer = seen.unit(endpoint.address()).isPresent() ? known.peerPort() : tryPeerPort(view, seen);
        return known.sampledAgain(known.samples().isEmpty() ? readMetrics(endpoint, seen) : known.samples(), peer);
    }

    private Vitals withClientPort(EndpointView view, ClusterState seen) {
        var first = seen.exam().of(view.endpoint()).orElse(Vitals.NONE);
        var missing = missingParts(view, first);
        return missing.isEmpty()
                ? first
                : first.completedBy(cluster.etcd().readVitals(view.endpoint(), missing, RETRY_DEADLINE));
    }

    private static boolean isUnreachable(EndpointView view, Vitals known) {
        return known.clientPort() instanceof Contact.Unreachable && view instanceof EndpointView.Silent;
    }

    private Contact tryPeerPort(EndpointView view, ClusterState seen) {
        return findPeerUrl(view, seen)
                .map(url -> cluster.etcd()
                        .readVitals(url, Set.of(Part.HANDSHAKE), RETRY_DEADLINE)
                        .clientPort())
                .orElseGet(Contact.Untried::new);
    }

    private static Set<Part> missingParts(EndpointView view, Vitals first) {
        var untried = first.clientPort() instanceof Contact.Untried;
        var unfinished = untried || first.clientPort() instanceof Contact.Open;
        var wanted = switch (view) {
            case EndpointView.Answered _ -> unfinished && isTls(view.endpoint());
            case EndpointView.Silent silent ->
                switch (silent.kind()) {
                    case TLS, OTHER -> unfinished;
                    case TIMEOUT, REFUSED -> untried;
                    case DENIED -> first.denial().isEmpty();
                    case TUNNEL, BOT_LATE -> false;
                };
        };
        var denied = view.isSilent(EndpointView.Silence.DENIED);
        return wanted ? Set.of(denied ? Part.DENIAL : Part.HANDSHAKE) : Set.of();
    }

    private List<Metrics> readMetrics(Url endpoint, ClusterState seen) {
        var urls = new ArrayList<>(List.of(endpoint));
        seen.unit(endpoint.address())
                .ifPresent(unit -> urls.addAll(MetricsUrls.of(unit).reachedAt(endpoint.host())));
        for (var url : urls) {
            var samples = cluster.etcd()
                    .readVitals(url, Set.of(Part.METRICS), RETRY_DEADLINE)
                    .samples();
            if (!samples.isEmpty()) {
                return samples;
            }
        }
        return List.of();
    }

    /// The host is always the endpoint's own. Of several members on one host, the one that answers there counts.
    private static Optional<Url> findPeerUrl(EndpointView at, ClusterState seen) {
        var endpoint = at.endpoint();
        var listed = seen.answered().stream()
                .flatMap(view -> view.listedMembers().stream())
                .filter(member -> !(at instanceof EndpointView.Answered own)
                        || own.status().memberId().equals(member.id()))
                .flatMap(member -> member.peerUrls().stream())
                .toList();
        if (listed.isEmpty() && endpoint.port() == USUAL_CLIENT_PORT && isTls(endpoint)) {
            return Optional.of(new Url(endpoint.scheme(), endpoint.host(), USUAL_PEER_PORT));
        }
        var here = listed.stream()
                .filter(url -> url.host().equals(endpoint.host()))
                .distinct()
                .toList();
        return here.size() == 1 ? Optional.of(here.getFirst()).filter(VitalsReader::isTls) : Optional.empty();
    }

    private static boolean isTls(Url url) {
        return url.scheme().equals("https");
    }

    private static boolean isV2(EndpointView view) {
        return view instanceof EndpointView.Answered answered
                && answered.status().version().generation() == Generation.V2;
    }

    private static Map<Url, Vitals> readEach(List<EndpointView> views, Function<EndpointView, Vitals> read)
            throws InterruptedException {
        return BatchRunner.mapAllInParallel(views, view -> Map.entry(view.endpoint(), read.apply(view))).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (one, _) -> one));
    }
}
