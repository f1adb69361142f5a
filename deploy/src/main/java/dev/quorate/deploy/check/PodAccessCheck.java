package dev.quorate.deploy.check;

import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.port.HostReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Says whether Kubernetes hands out a pod, and all that a diagnosis reads about it.
record PodAccessCheck(ClusterName cluster, HostReader pods) {
    List<CheckLine> run(Address host, Duration deadline) {
        var name = "pod " + host.value().split("\\.", 2)[0] + " of " + cluster + ": ";
        var half = deadline.dividedBy(2);
        return switch (pods.observe(host, Optional.empty(), half)) {
            case HostView.Unreached(_, _, _, var why, var instead) ->
                List.of(CheckLine.fail(name + why, instead));
            case HostView.Reached reached -> describe(name, reached, half);
        };
    }

    private List<CheckLine> describe(String name, HostView.Reached reached, Duration deadline) {
        var pod = reached.pod().orElseThrow();
        var lines = new ArrayList<CheckLine>();
        if (pod.status().isEmpty()) {
            lines.add(CheckLine.warn(name + "it does not exist", "run `quorate diagnose` to find the cause"));
        } else {
            lines.add(CheckLine.ok(
                    name + "I can read it, " + reached.evidence().took().toMillis() + " ms"));
            findLogFailure(reached, deadline)
                    .ifPresent(why -> lines.add(CheckLine.warn(
                            name + why, "if that is a missing right, allow `get` on pods/log in my Role")));
        }
        for (var why : pod.unread()) {
            lines.add(CheckLine.warn(
                    name + "a diagnosis would be incomplete: " + why,
                    "if that is a missing right, compare my Role with the one that `quorate init` writes"));
        }
        return lines;
    }

    /// A log that cannot be read has no line of etcd, and its last line says why.
    private Optional<String> findLogFailure(HostView.Reached reached, Duration deadline) {
        return pods.readDiagnostics(reached, deadline)
                .map(HostExam::log)
                .filter(log -> !log.isEmpty())
                .filter(log -> log.stream().allMatch(line -> line.source() == LogLine.Source.KUBELET))
                .map(log -> log.getLast().text());
    }
}
