package dev.quorate.core.run;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.fingerprint.FingerprintReader;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Why what a run waits for will not come back by itself, or comes back sooner with a repair that the run blocks.
///
/// - `isCertain`: false if it may be a passing state, such as a unit between its stop and its start
public record LastingCause(Finding finding, boolean isCertain) {
    /// `seen` must hold the causes on the hosts, and the run as an open one, so that its own work is no finding.
    public static Optional<LastingCause> find(RunProgress run, ClusterState seen) {
        var missing = TransientOutageFinder.findMissing(run, seen);
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        return Findings.detect(seen).stream()
                .filter(Finding::matters)
                .flatMap(finding -> judge(finding, run, seen, missing).stream())
                .max(Comparator.comparing(LastingCause::isCertain));
    }

    private static Optional<LastingCause> judge(
            Finding finding, RunProgress run, ClusterState seen, List<String> missing) {
        var lacksQuorum = missing.contains(TransientOutageFinder.QUORUM_LABEL);
        if (!(finding.subject() instanceof Subject.Host(var host))
                || seen.isServingAt(host)
                || !(lacksQuorum || missing.contains(host.value()))) {
            return Optional.empty();
        }
        var wasUp = run.startedHosts().containsKey(host)
                || run.plan().start().seats().stream()
                        .anyMatch(seat -> seat.healthy() && seat.address().equals(host));
        if (!wasUp) {
            // Its start would end the outage, however long the others stay away.
            return finding.cures().stream().anyMatch(cure -> cure.startsAnyOf(Set.of(host)))
                            && seen.unit(host).isPresent()
                            && oneStartGivesMajority(run, seen)
                    ? Optional.of(new LastingCause(finding, true))
                    : Optional.empty();
        }
        return switch (finding.layer()) {
            case DATA -> Optional.of(new LastingCause(finding, true));
            // Kubernetes mends a pod by itself, and a host that has booted needs its time.
            case PROCESS, HOST ->
                seen.unit(host).isPresent() && !hasRebooted(run, host, seen)
                        ? Optional.of(new LastingCause(finding, false))
                        : Optional.empty();
            case BOT, CLUSTER, LOAD, UNKNOWN -> Optional.empty();
        };
    }

    private static boolean oneStartGivesMajority(RunProgress run, ClusterState seen) {
        var start = run.plan().start();
        var answering = start.seats().stream()
                .filter(seat ->
                        seat.voter() && seen.findAnswerAt(seat.address()).isPresent())
                .count();
        return start.quorum().holds() && answering + 1 >= start.quorum().majority();
    }

    private static boolean hasRebooted(RunProgress run, Address host, ClusterState seen) {
        return !new FingerprintReader(Fingerprint.of(seen))
                .hasSameBootAs(run.plan().fingerprint(), host);
    }
}
