package dev.quorate.kubernetes;

import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.WarningLog;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.port.Clock;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import dev.quorate.kubernetes.api.KubernetesReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Reads the log of a pod's etcd, also of its previous run and of a repair's failed start, with the pod's events.
record PodLogReader(KubernetesReader api, Clock clock, Redactor redaction) {
    /// Enough to reach back over the stack traces of a crash. `limitBytes` is of no use, because it cuts off the end.
    private static final int TAIL_LINES = 2000;

    /// The API server waits half a minute for a node that is gone.
    private static final Duration LOST_NODE_DEADLINE = Duration.ofMillis(500);

    HostExam read(PodFacts pod, Duration deadline) {
        var runs = readRuns(pod, deadline);
        var events = pod.events().stream().map(PodLogReader::toLine);
        var lines = Stream.concat(runs.log().stream(), events).distinct().sorted(Comparator.comparing(LogLine::at));
        return HostExam.ofLog(lines.toList()).lacking(runs.unread());
    }

    /// Reads the same number of lines as `read`, and keeps all that are recent.
    Optional<WarningLog> readWarnings(PodFacts pod, Duration deadline) {
        var status = pod.status().filter(known -> known.node().isPresent());
        if (status.isEmpty() || pod.isNodeSilent()) {
            return Optional.empty();
        }
        var requests = new Requests(api, pod.set().name().namespace(), clock, deadline);
        var path = toLogPath(pod, pod.template().container());
        var current = requests.startText(path + "&sinceSeconds=" + WarningLog.WINDOW.toSeconds());
        var before = status.get().restarts() > 0 ? readEndedRun(requests, path + "&previous=true") : List.<LogLine>of();
        try {
            var log = requests.await(current);
            var lines = Stream.concat(before.stream(), new RunLogParser(redaction).parseWhole(log).stream());
            return Optional.of(WarningLog.of(lines.toList(), log.lines().count() < TAIL_LINES));
        } catch (KubernetesException _) {
            return Optional.empty();
        }
    }

    private HostExam readRuns(PodFacts pod, Duration deadline) {
        if (pod.status().flatMap(PodFacts.Status::node).isEmpty()) {
            return HostExam.ofLog(List.of(
                    explain(pod, pod.status().isEmpty() ? "the pod does not exist" : "the pod is not scheduled")));
        }
        var status = pod.status().orElseThrow();
        var isLost = pod.isNodeSilent();
        var limit = isLost && deadline.compareTo(LOST_NODE_DEADLINE) > 0 ? LOST_NODE_DEADLINE : deadline;
        var requests = new Requests(api, pod.set().name().namespace(), clock, limit);
        var path = toLogPath(pod, pod.template().container());
        var current = requests.startText(path);
        var lines = new ArrayList<LogLine>();
        if (status.restarts() > 0) {
            lines.addAll(readEndedRun(requests, path + "&previous=true"));
        }
        pod.repair()
                .findFailedJoin()
                .ifPresent(join -> lines.addAll(readEndedRun(requests, toLogPath(pod, join.name()))));
        try {
            var log = requests.await(current);
            var run = new RunLogParser(redaction).parse(log);
            // If the container is gone, kubelet says so in place of the log.
            var isGone = log.startsWith("unable to retrieve") || log.startsWith("failed to try resolving");
            lines.addAll(isGone ? List.of(explain(pod, "kubelet no longer has it")) : run);
        } catch (KubernetesException e) {
            var isSilent = isLost && e.kind() == Kind.UNAVAILABLE;
            lines.add(
                    explain(pod, isSilent ? "its node " + status.node().orElseThrow() + " does not answer" : e.why()));
            if (!isLost && e.kind() == Kind.UNAVAILABLE) {
                return HostExam.ofLog(lines).lacking(Set.of(HostExam.Part.LOG));
            }
        }
        return HostExam.ofLog(lines);
    }

    private static String toLogPath(PodFacts pod, String container) {
        return "pods/" + pod.name() + "/log?container=" + container + "&timestamps=true&tailLines=" + TAIL_LINES;
    }

    /// kubelet may have deleted that log, which is no fault.
    private List<LogLine> readEndedRun(Requests requests, String path) {
        try {
            return new RunLogParser(redaction).parse(requests.await(requests.startText(path)));
        } catch (KubernetesException _) {
            return List.of();
        }
    }

    private LogLine explain(PodFacts pod, String why) {
        return LogLine.parse(
                clock.now(),
                LogLine.Source.KUBELET,
                redaction.redactLine("The log of " + pod.name() + " cannot be read: " + why + "."));
    }

    private static LogLine toLine(PodFacts.Event event) {
        var times = event.count() > 1 ? " (" + event.count() + " times)" : "";
        return LogLine.parse(event.at(), LogLine.Source.KUBELET, event.reason() + ": " + event.message() + times);
    }
}
