package dev.quorate.kubernetes;

import dev.quorate.core.cluster.hosts.DependentUnits;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.VolumeScripts;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.Right;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.regex.Pattern;

/// Observes a pod as a host: its facts, whether the bot may repair it, its hook, and what a helper sees on its
/// volume. Thread-safe.
final class PodObserver {
    private static final Duration RIGHT_SHARE_TIME = Duration.ofSeconds(2);
    private static final Pattern VERSION_TAG = Pattern.compile("[^@]*:v?([23]\\.\\d++\\.\\d++)[^/:@]*+(?:@.*)?");

    private final PodReader pods;
    private final Optional<PodInspector> inspector;
    private final String namespace;
    private final SharedRequests<Boolean> reviews;
    private final PodHookReader hooks;
    private final Map<String, Boolean> mayPatch = new ConcurrentHashMap<>();

    PodObserver(PodReader pods, Optional<PodInspector> inspector, String namespace, Clock clock) {
        this.pods = pods;
        this.inspector = inspector;
        this.namespace = namespace;
        this.reviews = new SharedRequests<>(clock, RIGHT_SHARE_TIME);
        this.hooks = new PodHookReader(clock);
    }

    HostView.Facts observe(String name, Optional<HostFocus> focus, Requests requests) throws KubernetesException {
        var right = new Right(namespace, "patch", "pods", "", name);
        var review = inspector.map(access ->
                reviews.share(name, () -> requests.startCall(left -> access.isAllowed(right, left))));
        var pod = pods.read(name, requests);
        var look = inspector.flatMap(access -> lookAtVolume(access, pod, focus, requests));
        var isAllowed =
                review.filter(answer -> awaitReview(name, answer, requests)).isPresent();
        var unread = new ArrayList<>(pod.facts().unread());
        if (look.orElse(null) instanceof VolumeScripts.NotSeen(var why)) {
            unread.add("the volume of " + name + " cannot be read: " + why);
        }
        var allowed = isAllowed ? inspector : Optional.<PodInspector>empty();
        var read = pod.facts().repair();
        var repair = new PodRepairFacts(
                allowed.map(PodInspector::helperImage),
                read.usualImage(),
                read.isHoldSeen(),
                read.containers(),
                inspector.map(PodInspector::helperImage).orElse(read.shellImage()),
                allowed.flatMap(access -> hooks.read(access, pod, requests)));
        var facts = pod.facts().withRepair(repair).withUnread(unread);
        return toFacts(facts, look.filter(VolumeScripts.Seen.class::isInstance).map(VolumeScripts.Seen.class::cast));
    }

    /// Without an answer, the last one stands, so that a slow API server does not take repairs away in the middle.
    private boolean awaitReview(String name, Future<Boolean> review, Requests requests) {
        try {
            var answer = requests.await(review);
            mayPatch.put(name, answer);
            return answer;
        } catch (KubernetesException _) {
            return mayPatch.getOrDefault(name, false);
        }
    }

    private Optional<VolumeScripts.Look> lookAtVolume(
            PodInspector access, PodObject pod, Optional<HostFocus> focus, Requests requests) {
        var directory = focus.map(HostFocus::dataDirectory)
                .or(() -> pod.facts()
                        .template()
                        .setting("ETCD_DATA_DIR")
                        .filter(_ -> pod.supervisor().fenced())
                        .map(path -> path.replaceFirst("/+$", "")));
        return directory.flatMap(path -> pod.findHelper(focus.map(HostFocus::unit))
                .map(helper -> access.readIn(pod, helper, requests).look(path)));
    }

    private static HostView.Facts toFacts(PodFacts pod, Optional<VolumeScripts.Seen> volume) {
        var tag = VERSION_TAG.matcher(pod.repair().usualImage().orElse(""));
        return new HostView.Facts(
                pod.claim().map(PodFacts.Claim::uid).orElse(""),
                pod.status().map(PodFacts.Status::uid).orElse(""),
                pod.name(),
                Duration.ZERO,
                new HostView.Pod(pod),
                volume.map(VolumeScripts.Seen::data),
                volume.map(VolumeScripts.Seen::freeBytes).orElse(0L),
                volume.map(VolumeScripts.Seen::memberBytes).orElse(0L),
                tag.matches() ? Version.parse(tag.group(1)) : Optional.empty(),
                List.of(),
                Symptoms.NONE,
                Map.of(),
                DependentUnits.NONE);
    }
}
