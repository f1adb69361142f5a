package dev.quorate.deploy.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.PodTarget;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.ContainerShell;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.kubernetes.PodHosts;
import dev.quorate.kubernetes.RepairAccess;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import dev.quorate.kubernetes.api.KubernetesWriter;
import dev.quorate.kubernetes.api.Right;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/// Lets the recorded pod etcd-1 be changed as an API server would, and plays its kubelet on request.
public final class WritableKubernetes implements KubernetesWriter {
    static final Address HOST = RecordedKubernetes.addressOf("etcd-1");
    static final String HELPER = "quorate-helper-1";
    static final PodTarget TARGET = new PodTarget(HOST, "store", "etcd-1", "etcd", HELPER);
    static final HostFocus FOCUS = new HostFocus(HOST, HELPER, "/var/lib/etcd/data", "");
    static final String IMAGE = "localhost/etcd:v3.6.17";
    static final Duration DEADLINE = Duration.ofSeconds(30);
    static final String POD = "pod-etcd-1";

    final RecordedKubernetes recorded;
    final SettableClock clock;
    final RecordingVolumeScripts scripts = new RecordingVolumeScripts();
    final PodHosts hosts;

    /// Each change as `[dry] VERB RESOURCE UID [force]`.
    final List<String> sent = new CopyOnWriteArrayList<>();

    final List<JsonNode> patches = new CopyOnWriteArrayList<>();
    final List<Right> reviewed = new CopyOnWriteArrayList<>();
    final Set<String> deniedVerbs = ConcurrentHashMap.newKeySet();

    /// By the beginning of a request, such as `delete pods` or `review`.
    final Map<String, KubernetesException> failures = new ConcurrentHashMap<>();

    String webhookImagePrefix = "";

    public WritableKubernetes(String fault) {
        recorded = new RecordedKubernetes(fault);
        clock = new SettableClock(recorded.recordedAt());
        var access = Optional.of(new RepairAccess(this, scripts, "busybox:1.37"));
        hosts = new PodHosts(
                recorded, access, RecordedKubernetes.SET, Optional.empty(), Optional.empty(), clock, new Redactor());
    }

    HostView.Facts observe(Optional<HostFocus> focus) {
        return hosts.observe(HOST, focus, DEADLINE).seen().orElseThrow();
    }

    PodFacts pod() {
        return hosts.observe(HOST, Optional.empty(), DEADLINE).pod().orElseThrow();
    }

    String uid() {
        return pod().status().orElseThrow().uid();
    }

    CallOutcome act(Action.OnHost action) {
        return hosts.executeAndObserve(action, FOCUS, DEADLINE).outcome();
    }

    PodAction.AddShellContainer addHelper() {
        return new PodAction.AddShellContainer(TARGET, Optional.of(uid()), "busybox:1.37");
    }

    static PodAction.HoldPod hold() {
        return new PodAction.HoldPod(TARGET, Optional.empty());
    }

    static Url peerUrl() {
        return new Url("https", HOST.value(), 2380);
    }

    static PodAction.StartInPod start() {
        return new PodAction.StartInPod(
                TARGET,
                "join-1",
                IMAGE,
                peerUrl(),
                new TreeMap<>(),
                List.of("--initial-cluster-state=existing"),
                false,
                List.of());
    }

    /// The helper runs, and nothing counts as sent.
    WritableKubernetes withHelper() {
        assertThat(act(addHelper())).isInstanceOf(CallOutcome.Done.class);
        return report(HELPER, "running");
    }

    /// The helper runs, kubelet has seen the hold, and nothing counts as sent.
    WritableKubernetes held() {
        assertThat(withHelper().act(hold())).isInstanceOf(CallOutcome.Done.class);
        return report("etcd", "waiting");
    }

    /// kubelet reports this state of a container, for the current generation. Forgets what was sent.
    WritableKubernetes report(String container, String state) {
        sent.clear();
        recorded.edit(POD, pod -> {
            var status = pod.withObject("/status")
                    .put("observedGeneration", pod.at("/metadata/generation").asInt());
            var own = container.equals("etcd")
                    ? status.withObject("/containerStatuses/0")
                    : status.withArrayProperty("ephemeralContainerStatuses")
                            .insertObject(0)
                            .put("name", container);
            own.putObject("state").putObject(state);
        });
        return this;
    }

    void fail(String request, Kind kind, boolean mayHaveActed) {
        failures.put(
                request, new KubernetesException(kind, "Kubernetes answers " + kind, "Ask the admin.", mayHaveActed));
    }

    @Override
    public JsonNode patch(String path, JsonNode patch, boolean dryRun, Duration deadline) throws KubernetesException {
        receive(dryRun, "patch", path, patch.at("/metadata/uid").asText());
        patches.add(patch);
        var pod = (ObjectNode) recorded.get(path.replace("/ephemeralcontainers", ""), deadline);
        pod.withObject("/metadata")
                .put("generation", pod.at("/metadata/generation").asInt() + 1);
        if (patch.at("/metadata/annotations") instanceof ObjectNode annotations) {
            pod.withObject("/metadata/annotations").setAll(annotations);
        }
        patch.at("/spec/containers")
                .forEach(one -> pod.withObject("/spec/containers/0")
                        .put("image", webhookImagePrefix + one.path("image").asText()));
        patch.at("/spec/ephemeralContainers").forEach(pod.withArray("/spec/ephemeralContainers")::add);
        if (!dryRun) {
            recorded.replace(POD, pod.toString());
        }
        return pod;
    }

    @Override
    public void delete(String path, String uid, boolean force, boolean dryRun, Duration deadline)
            throws KubernetesException {
        receive(dryRun, "delete", path, uid + (force ? " force" : ""));
        if (!dryRun) {
            recorded.edit(
                    path.contains("/pods/") ? POD : "claim-etcd-1",
                    object -> object.withObject("/metadata")
                            .put("deletionTimestamp", clock.now().toString()));
        }
    }

    private void receive(boolean dryRun, String verb, String path, String rest) throws KubernetesException {
        var request = verb + " " + path.replace("/api/v1/namespaces/store/", "") + " " + rest;
        sent.add((dryRun ? "dry " : "") + request);
        failIfTold(request);
    }

    private void failIfTold(String request) throws KubernetesException {
        for (var failure : failures.entrySet()) {
            if (request.startsWith(failure.getKey())) {
                throw failure.getValue();
            }
        }
    }

    @Override
    public boolean isAllowed(Right right, Duration deadline) throws KubernetesException {
        reviewed.add(right);
        failIfTold("review");
        return !deniedVerbs.contains(right.verb());
    }

    @Override
    public ContainerShell shell(String namespace, String pod, String container) {
        return new RecordingVolumeScripts.NamedShell(container);
    }
}
