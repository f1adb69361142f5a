package dev.quorate.core.observe;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.port.Clock;
import java.util.concurrent.Executors;

/// Adds to an observation what may explain a fault. Hosts, ports and endpoints are read side by side, because
/// somebody waits.

record DiagnosticsReader(ClusterReader cluster, Clock clock) {

    interface ParallelRead {
        ClusterState addTo(ClusterState seen) throws InterruptedException;
    }

    /// With `all`, members that seem healthy are read too. So they are if another runs and does not serve, since
    /// the cause may lie with them. `meanwhile` adds to the same observation in parallel.
    ClusterState addDiagnostics(ClusterState seen, boolean all, ParallelRead meanwhile) throws InterruptedException {
        var alone = !all && !hasIsolatedMember(seen);
        var well = seen.answered().stream()
                .filter(view -> alone && view.isServing() && !(ClusterHealth.of(seen) instanceof ClusterHealth.Blind))
                .map(seen::nameOf)
                .toList();
        var hosts = seen.hosts().stream()
                .map(HostView::address)
                .filter(host -> !well.contains(host))
                .toList();
        var endpoints = seen.endpoints().stream()
                .filter(view -> !well.contains(seen.nameOf(view)))
                .map(EndpointView::endpoint)
                .toList();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var diagnostics = threads.submit(() -> new HostDiagnosticsReader(cluster).read(hosts, seen));
            var vitals = threads.submit(() -> new VitalsReader(cluster, clock).readVitals(endpoints, all, seen));
            var prober = new PeerPortProber(new PreflightRunner(cluster.etcd(), cluster.hosts()));
            var ports = threads.submit(() -> prober.findBlockedPorts(seen));
            var read = meanwhile.addTo(seen);
            var exam = seen.exam().withHosts(BatchRunner.await(diagnostics)).withEndpoints(BatchRunner.await(vitals));
            var examined = PeerPortProber.withBlockedPorts(read, BatchRunner.await(ports))
                    .withExam(exam);
            return PeerPortProber.withBlockedPorts(examined, prober.findPortsOfLostPeers(examined));
        }
    }

    private static boolean hasIsolatedMember(ClusterState seen) {
        return seen.endpoints().stream()
                .filter(view -> !(view instanceof EndpointView.Answered answered
                        && (answered.isServing() || answered.status().learner())))
                .flatMap(view -> seen.unit(view.endpoint().address()).stream())
                .anyMatch(HostView.UnitFacts::running);
    }
}
