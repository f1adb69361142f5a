package dev.quorate.kubernetes;

import dev.quorate.core.port.Clock;
import dev.quorate.kubernetes.api.KubernetesException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;

/// Reads the script that the preStop hook of a pod runs, in etcd's own container. A file of the image is read once for
/// each pod. A read that outlasts its observation goes on, and serves the next one. Thread-safe.
final class PodHookReader {
    private static final Duration DEADLINE = Duration.ofSeconds(20);
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(5);

    /// A file on a volume may change while the pod lives.
    private static final Duration MAX_AGE_ON_VOLUME = Duration.ofMinutes(1);

    private final Clock clock;
    private final Map<String, Read> latest = new ConcurrentHashMap<>();

    private record Read(String podUid, Duration started, Future<Optional<String>> text) {}

    PodHookReader(Clock clock) {
        this.clock = clock;
    }

    /// Empty if the hook runs no file, or that could not be read in this pod.
    Optional<String> read(PodInspector inspector, PodObject pod, Requests requests) {
        var template = pod.facts().template();
        var file = template.findHookFile().orElse(null);
        if (file == null) {
            return Optional.empty();
        }
        var read = latest.compute(pod.name(), (_, last) -> {
            var own = last != null && last.podUid().equals(pod.uid()) ? last : null;
            var canRun = pod.facts().isRunning() && !pod.facts().isNodeSilent();
            if (!canRun
                    || (own != null
                            && !isOutdated(own, template.findMountPath(file).isPresent()))) {
                return own;
            }
            var patient = requests.withDeadline(DEADLINE);
            var text = patient.startCall(
                    _ -> inspector.readIn(pod, template.container(), patient).readHook(file));
            return new Read(pod.uid(), clock.elapsed(), text);
        });
        try {
            return read == null ? Optional.empty() : requests.await(read.text());
        } catch (KubernetesException _) {
            return Optional.empty();
        }
    }

    private boolean isOutdated(Read read, boolean isOnVolume) {
        var age = clock.elapsed().minus(read.started());
        if (!read.text().isDone()) {
            return false;
        }
        if (read.text().state() == Future.State.SUCCESS
                && read.text().resultNow().isPresent()) {
            return isOnVolume && age.compareTo(MAX_AGE_ON_VOLUME) >= 0;
        }
        return age.compareTo(PAUSE_AFTER_FAILURE) >= 0;
    }
}
