package dev.quorate.kubernetes;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.DatabaseEnd;
import dev.quorate.core.cluster.Evidence;
import dev.quorate.core.cluster.HostCertificates;
import dev.quorate.core.cluster.HostExam;
import dev.quorate.core.cluster.HostFocus;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.LogEntry;
import dev.quorate.core.cluster.PodFacts;
import dev.quorate.core.cluster.PodTemplate;
import dev.quorate.core.cluster.Shared;
import dev.quorate.core.cluster.StatefulSetName;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.cluster.Version;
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
import java.util.regex.Pattern;

/// The pods of a StatefulSet as hosts. It only reads, and refuses every action. Thread-safe.
public final class PodHosts implements HostPort {
    private static final String REFUSAL_REASON = "this member runs in a pod, and I change nothing in Kubernetes";
    private static final String NO_FILES = "this member runs in a pod, whose files I cannot read";
    private static final Pattern VERSION_TAG = Pattern.compile("[^@]*:v?([23]\\.\\d++\\.\\d++)[^/:@]*+(?:@.*)?");

    private final KubernetesReader api;
    private final StatefulSetName set;
    private final Clock clock;
    private final PodReader pods;
    private final PodLogReader logs;
    private final Map<Address, Address> aliases = new ConcurrentHashMap<>();
    private final Map<String, PodTemplate> lastTemplates = new ConcurrentHashMap<>();

    /// - `container`: the name of etcd's container; without it, the container is recognized
    /// - `context`: the context of kubectl, for the commands that are printed
    public PodHosts(
            KubernetesReader api,
            StatefulSetName set,
            Optional<String> container,
            Optional<String> context,
            Clock clock,
            Redactor redaction) {
        this.api = api;
        this.set = set;
        this.clock = clock;
        this.pods = new PodReader(set, container, context, clock, redaction);
        this.logs = new PodLogReader(api, clock, redaction);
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
            var pod = pods.read(
                    podOf(aliases.getOrDefault(host, host)), new Requests(api, set.namespace(), clock, deadline));
            lastTemplates.put(pod.name(), pod.template());
            return new HostView.Reached(host, evidenceSince(started), toFacts(pod));
        } catch (KubernetesException e) {
            return new HostView.Unreached(
                    host, evidenceSince(started), HostView.Obstacle.KUBERNETES_API, e.why(), e.instead());
        }
    }

    private Evidence evidenceSince(Duration started) {
        return new Evidence(clock.now(), "Kubernetes", clock.elapsed().minus(started));
    }

    private static HostView.Facts toFacts(PodFacts pod) {
        var tag = VERSION_TAG.matcher(pod.template().image());
        return new HostView.Facts(
                pod.claim().map(PodFacts.Claim::uid).orElse(""),
                pod.status().map(PodFacts.Status::uid).orElse(""),
                pod.name(),
                Duration.ZERO,
                new HostView.Pod(pod),
                Optional.empty(),
                0,
                0,
                tag.matches() ? Version.parse(tag.group(1)) : Optional.empty(),
                List.of());
    }

    @Override
    public Optional<HostExam> readDiagnostics(HostView.Reached host, Duration deadline) {
        return host.pod().map(pod -> new HostExam(logs.read(pod, deadline)));
    }

    @Override
    public void addAlias(Address name, Address configured) {
        aliases.put(name, configured);
    }

    @Override
    public CallOutcome execute(Action.OnHost action, Duration deadline) {
        return new CallOutcome.Refused(REFUSAL_REASON);
    }

    @Override
    public ActionResult executeAndObserve(Action.OnHost action, HostFocus focus, Duration deadline) {
        return ActionResult.withoutView(execute(action, deadline));
    }

    @Override
    public WalResult readWal(Address host, String dataDirectory, Duration deadline) {
        return new WalResult.NotRead(NO_FILES);
    }

    @Override
    public WalResult readWalInUse(Address host, String dataDirectory, Duration deadline) {
        return new WalResult.NotRead(NO_FILES);
    }

    @Override
    public Optional<HostCertificates> readCertificates(
            HostView.Reached host, List<Url> peers, boolean callsItself, Duration deadline) {
        return Optional.empty();
    }

    @Override
    public Shared hasWalEntry(Address host, String dataDirectory, LogEntry entry, Duration deadline) {
        return Shared.UNKNOWN;
    }

    @Override
    public Optional<DatabaseEnd> readSetAsideDatabase(Address host, String directory, Duration deadline) {
        return Optional.empty();
    }

    @Override
    public Map<Probe, Probe.Result> probe(Address host, List<Probe> probes, Duration deadline) {
        return Map.of();
    }

    @Override
    public void prefetchDatabase(Address host, String dataDirectory, Duration deadline) {}

    @Override
    public JournalTail followJournal(Address host, String unit, Consumer<String> line) {
        return JournalTail.NONE;
    }
}
