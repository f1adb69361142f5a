package dev.quorate.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.port.HostReader.JournalTail;
import dev.quorate.core.redaction.LineRedactor;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.KubernetesReader;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Follows the log of what a step is about to start, by polling. `unit` is the prefix of an ephemeral
/// container, or the name of etcd's own, which is followed once a pod that is not held has taken the held one's place.
final class PodLogFollower implements JournalTail {
    private static final Duration POLL_PAUSE = Duration.ofMillis(250);
    private static final Duration POLL_DEADLINE = Duration.ofSeconds(3);

    /// Of a flood between two polls, only so many lines arrive.
    private static final int MAX_LINES = 2000;

    private final KubernetesReader api;
    private final String podPath;
    private final String unit;
    private final LineRedactor redaction;
    private final CountDownLatch closed = new CountDownLatch(1);
    private Consumer<String> lines = _ -> {};
    private Optional<Instant> since = Optional.empty();

    /// Kubernetes takes `sinceTime` in whole seconds, so each answer repeats the end of the last one.
    private Set<String> lastAnswer = Set.of();

    private final Set<String> failedStarts = new HashSet<>();
    private boolean isTool;

    private PodLogFollower(KubernetesReader api, String podPath, String unit, Redactor redaction) {
        this.api = api;
        this.podPath = podPath;
        this.unit = unit;
        this.redaction = new LineRedactor(redaction);
    }

    static JournalTail start(
            KubernetesReader api, String podPath, String unit, Redactor redaction, Consumer<String> lines) {
        var follower = new PodLogFollower(api, podPath, unit, redaction);
        follower.skipAndDeliverTo(lines);
        Thread.ofVirtual().name("log of " + unit).start(follower::pollUntilClosed);
        return follower;
    }

    /// Skips what has been logged so far by reading it, because the node's clock may differ from ours.
    /// A tool runs only once, so all of its log belongs to the step, even if it has failed while the bot was down.
    private synchronized void skipAndDeliverTo(Consumer<String> receiver) {
        poll();
        if (isTool) {
            since = Optional.empty();
            lastAnswer = Set.of();
            failedStarts.clear();
        }
        lines = receiver;
    }

    private void pollUntilClosed() {
        try {
            while (!closed.await(POLL_PAUSE.toMillis(), TimeUnit.MILLISECONDS)) {
                poll();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public synchronized boolean catchUp() {
        var isComplete = poll();
        if (isComplete) {
            close();
        }
        return isComplete;
    }

    @Override
    public void close() {
        closed.countDown();
    }

    /// Returns false if Kubernetes did not hand out the log, as for a container that has not started yet.
    private synchronized boolean poll() {
        try {
            var pod = api.get(podPath, POLL_DEADLINE);
            var container = findContainer(pod);
            if (container.isPresent()) {
                var status = Fields.findItem(pod.at("/status/ephemeralContainerStatuses"), "name", container.get());
                isTool = status.isObject() && !unit.startsWith(PodRepairFacts.JOIN_PREFIX);
                reportFailedStart(container.get(), status.at("/state/terminated"));
                var from = since.map(at -> "&sinceTime=" + at.truncatedTo(ChronoUnit.SECONDS))
                        .orElse("");
                accept(api.getText(
                        podPath + "/log?container=" + container.get() + "&timestamps=true&tailLines=" + MAX_LINES
                                + from,
                        POLL_DEADLINE));
            }
            return true;
        } catch (KubernetesException _) {
            return false;
        }
    }

    /// A container whose program is not in the image has no log. The runtime's message is in its status.
    private void reportFailedStart(String container, JsonNode exit) {
        var message = Fields.text(exit.path("message"));
        if (exit.path("exitCode").asInt() != 0
                && !message.isBlank()
                && closed.getCount() > 0
                && failedStarts.add(container)) {
            message.lines().forEach(line -> lines.accept(redaction.redactNext("Error: " + line)));
        }
    }

    private Optional<String> findContainer(JsonNode pod) {
        var own = Fields.findItem(pod.at("/spec/containers"), "name", unit);
        if (own.isObject()) {
            return Fields.findName(own.path("name"))
                    .filter(_ ->
                            !PodTemplate.HELD_IMAGE.equals(own.path("image").asText()));
        }
        return Fields.items(pod.at("/spec/ephemeralContainers"))
                .flatMap(one -> Fields.findName(one.path("name")).stream())
                .filter(name -> name.startsWith(unit))
                .reduce((_, later) -> later);
    }

    /// A line without its end is still being written. One without a time is kubelet's excuse for a missing log.
    private void accept(String log) {
        var answer = new HashSet<String>();
        for (var text : log.substring(0, log.lastIndexOf('\n') + 1).lines().toList()) {
            RunLogParser.parseLine(text).ifPresent(line -> {
                answer.add(text);
                since = Optional.of(since.filter(line.at()::isBefore).orElse(line.at()));
                if (!lastAnswer.contains(text) && closed.getCount() > 0) {
                    lines.accept(redaction.redactNext(line.text()));
                }
            });
        }
        lastAnswer = answer.isEmpty() ? lastAnswer : answer;
    }
}
