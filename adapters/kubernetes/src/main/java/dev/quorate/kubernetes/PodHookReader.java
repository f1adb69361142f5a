package dev.quorate.kubernetes;

import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Reads the script that the preStop hook of a pod runs, in etcd's own container. A file of the image is read once for
/// each pod. Thread-safe.
final class PodHookReader {
    /// After this time, a file on a volume is read again, and so is one that could not be read.
    private static final Duration MAX_AGE = Duration.ofMinutes(1);

    private final Clock clock;
    private final Map<String, Copy> copies = new ConcurrentHashMap<>();

    private record Copy(String podUid, Duration read, Optional<String> text) {}

    PodHookReader(Clock clock) {
        this.clock = clock;
    }

    /// Empty if the hook runs no file, or that was never read in this pod.
    Optional<String> read(PodInspector inspector, PodObject pod, Requests requests) {
        var template = pod.facts().template();
        var file = template.findHookFile().orElse(null);
        if (file == null) {
            return Optional.empty();
        }
        var last = Optional.ofNullable(copies.get(pod.name()))
                .filter(copy -> copy.podUid().equals(pod.uid()));
        var known = last.flatMap(Copy::text);
        var isLasting = known.isPresent() && template.findMountPath(file).isEmpty();
        var isRecent =
                last.isPresent() && clock.elapsed().minus(last.get().read()).compareTo(MAX_AGE) < 0;
        if (isLasting || isRecent || !pod.facts().isRunning() || pod.facts().isNodeSilent()) {
            return known;
        }
        var text = inspector.readIn(pod, template.container(), requests).readHook(file);
        copies.put(pod.name(), new Copy(pod.uid(), clock.elapsed(), text));
        return text;
    }
}
