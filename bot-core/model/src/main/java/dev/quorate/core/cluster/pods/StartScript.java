package dev.quorate.core.cluster.pods;

import dev.quorate.core.cluster.logs.LogLine;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// How far Bitnami's start script has come in a pod. Before it hands over to etcd for good, it starts and stops etcd
/// up to twice, with the output hidden. Such an etcd answers clients, and the pod may even be ready.
///
/// - `log`: that of the pod, with its last two runs
public record StartScript(PodFacts pod, List<LogLine> log) {
    private static final String HANDOVER = "** Starting etcd **";

    /// A line in one of etcd's formats, unless etcdctl has logged it.
    private static final Pattern LINE_OF_ETCD = Pattern.compile(
            "(?:\\{\"level\":|\\S+\\t[a-z]+\\t|\\S+ \\S+ [A-Z] \\| )(?!.*(?:retry_interceptor|ETCDCTL_))");

    /// The script's own calls to the other members end sooner.
    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(40);

    public StartScript {
        log = List.copyOf(log);
    }

    /// Whether the etcd that runs now is the one that stays.
    public boolean hasHandedOver() {
        return findRunStart()
                .filter(since -> hasHandedOver(listLines(since, Instant.MAX)))
                .isPresent();
    }

    /// Returns the last line of a script that has then fallen silent, in this run of the container or in the last.
    public Optional<LogLine> findLastLineBeforeHang(Instant now) {
        if (!pod.template().isStartedByBitnami() || hasHandedOver()) {
            return Optional.empty();
        }
        return findRunStart()
                .flatMap(since -> findHang(since, now))
                .or(() -> pod.lastExit().flatMap(last -> findHang(last.started(), last.ended())));
    }

    private Optional<LogLine> findHang(Instant from, Instant until) {
        var lines = listLines(from, until);
        if (lines.isEmpty() || hasHandedOver(lines)) {
            return Optional.empty();
        }
        return Optional.of(lines.getLast())
                .filter(last -> last.at().plus(LONGEST_SILENCE).isBefore(until));
    }

    /// With `BITNAMI_DEBUG` the script shows what its own starts of etcd log. etcd soon pushes the script's lines out
    /// of the part of the log that is read.
    private boolean hasHandedOver(List<LogLine> lines) {
        var isVerbose = pod.template().isSwitchedOn("BITNAMI_DEBUG");
        var ofEtcd = lines.stream()
                .filter(line -> LINE_OF_ETCD.matcher(line.text()).lookingAt())
                .count();
        return lines.stream().anyMatch(line -> line.text().contains(HANDOVER))
                || (ofEtcd > 0 && (!isVerbose || ofEtcd == lines.size()));
    }

    private Optional<Instant> findRunStart() {
        return pod.status().map(PodFacts.Status::state).orElse(null) instanceof PodFacts.Running(var since)
                ? Optional.of(since)
                : Optional.empty();
    }

    /// Kubernetes gives the start of a container in whole seconds, so the end of the run before may lie in that second.
    private List<LogLine> listLines(Instant from, Instant until) {
        var lastEnd = pod.status().flatMap(PodFacts.Status::lastExit).map(PodFacts.Exited::ended);
        var start = lastEnd.equals(Optional.of(from)) ? from.plusSeconds(1) : from;
        return log.stream()
                .filter(line -> line.source() == LogLine.Source.ETCD)
                .filter(line -> !line.at().isBefore(start) && !line.at().isAfter(until))
                .toList();
    }
}
