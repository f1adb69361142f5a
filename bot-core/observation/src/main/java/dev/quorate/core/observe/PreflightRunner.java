package dev.quorate.core.observe;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.plan.Readiness;
import dev.quorate.core.plan.Trial;
import dev.quorate.core.port.EtcdReader;
import dev.quorate.core.port.HostReader;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Runs preflight checks: tries what plans need on the real hosts and at etcd, and changes nothing. It takes one SSH
/// session for each host, all in parallel.
public record PreflightRunner(EtcdReader etcd, HostReader hosts) {
    /// Enough to start a container for a tool.
    private static final Duration HOST_DEADLINE = Duration.ofSeconds(20);

    private static final Duration ENDPOINT_DEADLINE = Duration.ofSeconds(3);

    /// Tries the needs of the steps from number `first` on.
    public Readiness check(Plan plan, int first, ClusterState seen) throws InterruptedException {
        return check(List.of(new Trial(plan, first, seen))).getFirst();
    }

    /// Returns the result of each preflight check, and tries only once what they share. Whatever stands in the way
    /// is tried a second time, so that one lost packet refuses no plan.
    public List<Readiness> check(List<Trial> checks) throws InterruptedException {
        var results =
                probe(checks.stream().flatMap(check -> check.probes().stream()).toList());
        var rights = new HashMap<Url, Probe.Result>();
        probeAdminRights(checks, rights);
        var damaged = findDamagedSnapshots(checks);
        var first = evaluate(checks, results, rights, damaged);
        if (first.stream().allMatch(Readiness::isReady)) {
            return first;
        }
        // A reset counts only together with a listener, so that must be as young as the second reset.
        results.putAll(probe(results.entrySet().stream()
                .filter(one -> !isMet(one.getValue()) || one.getKey() instanceof Probe.Listener)
                .map(Map.Entry::getKey)
                .toList()));
        rights.values().removeIf(result -> !isMet(result));
        probeAdminRights(checks, rights);
        return evaluate(checks, results, rights, damaged);
    }

    private static boolean isMet(Probe.Result result) {
        return result instanceof Probe.Result.Met;
    }

    private static List<Readiness> evaluate(
            List<Trial> checks,
            Map<Probe, Probe.Result> results,
            Map<Url, Probe.Result> rights,
            List<Snapshot> damaged) {
        return checks.stream()
                .map(check -> check.judge(
                        results,
                        check.administration().map(rights::get),
                        check.snapshot().filter(damaged::contains)))
                .toList();
    }

    Map<Probe, Probe.Result> probe(List<Probe> probes) throws InterruptedException {
        var byHost = probes.stream()
                .distinct()
                .collect(Collectors.groupingBy(Probe::host, TreeMap::new, Collectors.toList()));
        var results = new HashMap<Probe, Probe.Result>();
        BatchRunner.mapAllInParallel(
                        byHost.entrySet(), host -> hosts.probe(host.getKey(), host.getValue(), HOST_DEADLINE))
                .forEach(results::putAll);
        return results;
    }

    /// Reads each snapshot through, once. `quorate check` may plan with a snapshot that does not exist.
    private List<Snapshot> findDamagedSnapshots(List<Trial> checks) {
        return checks.stream()
                .flatMap(check -> check.snapshot().stream())
                .distinct()
                .filter(snapshot ->
                        etcd.listSnapshots().stream().map(Snapshot::path).anyMatch(snapshot.path()::equals)
                                && !etcd.isIntact(snapshot))
                .toList();
    }

    /// Asks the leaders that have no result yet.
    private void probeAdminRights(List<Trial> checks, Map<Url, Probe.Result> rights) {
        checks.stream()
                .flatMap(check -> check.administration().stream())
                .forEach(leader ->
                        rights.computeIfAbsent(leader, _ -> etcd.probeAdminRights(leader, ENDPOINT_DEADLINE)));
    }
}
