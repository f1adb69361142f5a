package dev.quorate.core.observe;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.logs.WarningLog;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.observe.access.ClusterReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;

/// Reads from the hosts what only a diagnosis needs: logs, disks, memory, certificates.

record HostDiagnosticsReader(ClusterReader cluster) {
    private static final Duration DEADLINE = Duration.ofSeconds(3);

    /// Reads these hosts in parallel. One that the observation did not reach gets no entry.
    Map<Address, HostExam> read(List<Address> hosts, ClusterState seen) throws InterruptedException {
        return read(hosts, seen, DEADLINE);
    }

    Map<Address, HostExam> read(List<Address> hosts, ClusterState seen, Duration deadline) throws InterruptedException {
        var diagnostics = new ConcurrentHashMap<Address, HostExam>();
        var _ = BatchRunner.mapAllInParallel(
                hosts,
                host -> seen.host(host).orElse(null) instanceof HostView.Reached reached
                        ? cluster.hosts().readDiagnostics(reached, deadline).map(read -> diagnostics.put(host, read))
                        : Optional.empty());
        return diagnostics;
    }

    /// Reads the warnings of all hosts that the observation has reached, while `meanwhile` reads their diagnostics.
    ClusterState addWarnings(ClusterState seen, DiagnosticsReader.ParallelRead meanwhile) throws InterruptedException {
        var logs = new ConcurrentHashMap<Address, WarningLog>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var reading = threads.submit(() -> BatchRunner.mapAllInParallel(
                    seen.hosts(),
                    host -> host instanceof HostView.Reached reached
                            ? cluster.hosts().readWarnings(reached, DEADLINE).map(log -> logs.put(host.address(), log))
                            : Optional.empty()));
            var read = meanwhile.addTo(seen);
            var _ = BatchRunner.await(reading);
            var exam = read.exam();
            for (var log : logs.entrySet()) {
                exam = exam.withHost(
                        log.getKey(),
                        exam.hosts()
                                .getOrDefault(log.getKey(), HostExam.UNREAD)
                                .withWarnings(Optional.of(log.getValue())));
            }
            return read.withExam(exam);
        }
    }
}
