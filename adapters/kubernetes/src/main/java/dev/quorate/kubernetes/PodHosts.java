package dev.quorate.kubernetes;

import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.hosts.HostCertificates;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StatefulSetPod;
import dev.quorate.core.cluster.logs.WarningLog;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.cluster.pods.StatefulSetName;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.WalResult;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.KubernetesReader;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The pods of a StatefulSet as hosts. Thread-safe.
public final class PodHosts implements HostPort {
    private final KubernetesReader api;
    /// Only for the methods that act. Those that read have `inspector`.
    private final Optional<RepairAccess> repairs;

    private final Optional<PodInspector> inspector;
    private final StatefulSetName set;
    private final Clock clock;
    private final Redactor redaction;
    private final PodReader pods;
    private final PodObserver observer;
    private final Map<Address, Address> aliases = new ConcurrentHashMap<>();
    private final Map<String, PodTemplate> lastTemplates = new ConcurrentHashMap<>();

    /// - `repairs`: without it, every action is refused, and nothing is sent but GETs
    /// - `container`: the name of etcd's container; without it, the container is recognized
    /// - `context`: the context of kubectl, for the commands that are printed
    public PodHosts(
            KubernetesReader api,
            Optional<RepairAccess> repairs,
            StatefulSetName set,
            Optional<String> container,
            Optional<String> context,
            Clock clock,
            Redactor redaction) {
        this.api = api;
        this.repairs = repairs;
        this.inspector = repairs.map(PodInspector::new);
        this.set = set;
        this.clock = clock;
        this.redaction = redaction;
        this.pods = new PodReader(set, container, context, clock, redaction);
        this.observer = new PodObserver(pods, inspector, set.namespace(), clock);
    }

    /// Returns the name of the pod behind an endpoint, which is the first label of its host.
    public static String podOf(Url endpoint) {
        return podOf(endpoint.address());
    }

    private static String podOf(Address host) {
        return host.value().split("\\.", 2)[0];
    }

    /// Says in a clause why no port-forward can reach this endpoint, judged by the last observation of its pod.
    public Optional<String> findPortForwardObstacle(Url endpoint) {
        var listeners = Optional.ofNullable(lastTemplates.get(podOf(endpoint)))
                .flatMap(template -> template.setting("ETCD_LISTEN_CLIENT_URLS"))
                .stream()
                .flatMap(urls -> Arrays.stream(urls.split(",")))
                .flatMap(url -> Url.parse(url).stream())
                .filter(url -> url.port() == endpoint.port())
                .toList();
        return listeners.isEmpty()
                        || listeners.stream().anyMatch(url -> url.address().isLocal())
                ? Optional.empty()
                : Optional.of("etcd listens only on " + listeners.getFirst().host()
                        + ", and a port-forward arrives at 127.0.0.1");
    }

    @Override
    public HostView observe(Address host, Optional<HostFocus> focus, Duration deadline) {
        var started = clock.elapsed();
        try {
            var facts = observer.observe(nameOf(host), focus, startRequests(deadline));
            var view = new HostView.Reached(host, evidenceSince(started), facts);
            view.pod().ifPresent(pod -> lastTemplates.put(pod.name(), pod.template()));
            return view;
        } catch (KubernetesException e) {
            return new HostView.Unreached(
                    host, evidenceSince(started), HostView.Obstacle.KUBERNETES_API, e.why(), e.instead());
        }
    }

    private Evidence evidenceSince(Duration started) {
        return new Evidence(clock.now(), "Kubernetes", clock.elapsed().minus(started));
    }

    private String nameOf(Address host) {
        return podOf(aliases.getOrDefault(host, host));
    }

    private Requests startRequests(Duration deadline) {
        return new Requests(api, set.namespace(), clock, deadline);
    }

    @Override
    public Optional<HostExam> readDiagnostics(HostView.Reached host, Duration deadline) {
        return host.pod().map(pod -> new PodLogReader(api, clock, redaction).read(pod, deadline));
    }

    @Override
    public Optional<WarningLog> readWarnings(HostView.Reached host, Duration deadline) {
        return host.pod().flatMap(pod -> new PodLogReader(api, clock, redaction).readWarnings(pod, deadline));
    }

    @Override
    public void addAlias(Address name, Address configured) {
        aliases.put(name, configured);
    }

    @Override
    public CallOutcome execute(Action.OnHost action, Duration deadline) {
        return PodActionRunner.run(
                repairs, pods, nameOf(action.host()), action, Optional.empty(), startRequests(deadline));
    }

    /// kubelet acts only after the request has been answered, so a view from that moment would be of no use.
    @Override
    public ActionResult executeAndObserve(Action.OnHost action, HostFocus focus, Duration deadline) {
        return ActionResult.withoutView(PodActionRunner.run(
                repairs, pods, nameOf(action.host()), action, Optional.of(focus), startRequests(deadline)));
    }

    @Override
    public WalResult readWal(Address host, String dataDirectory, Duration deadline) {
        return inHelper(
                host,
                deadline,
                WalResult.NotRead::new,
                helper -> helper.pod().stopped()
                        ? helper.reader().readWal(host, dataDirectory)
                        : new WalResult.NotRead("etcd may be running, because "
                                + helper.pod().name() + " " + helper.pod().describeState()));
    }

    @Override
    public WalResult readWalInUse(Address host, String dataDirectory, Duration deadline) {
        return inHelper(
                host,
                deadline,
                WalResult.NotRead::new,
                helper -> helper.reader().readWalInUse(host, dataDirectory));
    }

    @Override
    public Shared hasWalEntry(Address host, String dataDirectory, LogEntry entry, Duration deadline) {
        return inHelper(
                host, deadline, _ -> Shared.UNKNOWN, helper -> helper.reader().hasWalEntry(dataDirectory, entry));
    }

    @Override
    public Optional<DatabaseEnd> readSetAsideDatabase(Address host, String directory, Duration deadline) {
        return inHelper(
                host, deadline, _ -> Optional.empty(), helper -> helper.reader().readSetAsideDatabase(directory));
    }

    private record VolumeAccess(StatefulSetPod pod, PodInspector.ContainerReader reader) {}

    /// `failed` gets a clause that says why no helper is at hand.
    private <T> T inHelper(
            Address host, Duration deadline, Function<String, T> failed, Function<VolumeAccess, T> read) {
        var name = nameOf(host);
        var noHelper = "I cannot read the files of " + name + ", because no helper container runs in it";
        if (inspector.isEmpty()) {
            return failed.apply(noHelper);
        }
        var requests = startRequests(deadline);
        try {
            var pod = pods.read(name, requests);
            return pod.findHelper(Optional.empty())
                    .map(helper -> inspector.get().readIn(pod, helper, requests))
                    .map(reader -> read.apply(new VolumeAccess(pod.supervisor(), reader)))
                    .orElseGet(() -> failed.apply(noHelper));
        } catch (KubernetesException e) {
            return failed.apply(e.why());
        }
    }

    @Override
    public Optional<HostCertificates> readCertificates(
            HostView.Reached host, List<Url> peers, boolean callsItself, Duration deadline) {
        return Optional.empty();
    }

    @Override
    public Map<Probe, Probe.Result> probe(Address host, List<Probe> probes, Duration deadline) {
        var known = probes.stream().filter(PodProber::isKnown).distinct().toList();
        if (inspector.isEmpty() || known.isEmpty()) {
            return Map.of();
        }
        var requests = startRequests(deadline);
        try {
            return new PodProber(inspector.get(), pods.read(nameOf(host), requests), requests).probe(known);
        } catch (KubernetesException e) {
            return known.stream().collect(Collectors.toMap(probe -> probe, _ -> new Probe.Result.Unreached(e.why())));
        }
    }

    @Override
    public void prefetchDatabase(Address host, String dataDirectory, Duration deadline) {}

    @Override
    public JournalTail followJournal(Address host, String unit, Consumer<String> line) {
        return PodLogFollower.start(
                api, Requests.pathOf(set.namespace(), "pods/" + nameOf(host)), unit, redaction, line);
    }
}
