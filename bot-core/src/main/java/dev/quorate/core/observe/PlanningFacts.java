package dev.quorate.core.observe;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.MemberData;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.port.Clock;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;

/// Reads the facts that a runbook asks for, for a command that somebody has typed and for one that the bot advises.
public record PlanningFacts(ClusterReader cluster, Clock clock) {
    private static final Set<Detail> COSTLY = Set.of(Detail.RESTART, Detail.ELECTION);

    /// Without a quorum, each port takes seconds. They decide which steps a renewal has, and hardly whether it runs.
    private static final Set<Detail> OF_PORTS = Set.of(Detail.CERTIFICATES, Detail.RENEWAL_PORTS);

    /// How much load advice may put on the cluster.
    public enum Effort {
        /// For `diagnose`: all that the typed command would read, except the hashes of a large database,
        /// and the certificates at the ports.
        FULL,
        /// For what scripts repeat, such as `health`. It also leaves out the contents of a large database, and the
        /// members' next start.
        LIGHT
    }

    /// Takes the look that planning begins with.
    public ClusterState look(Runbook runbook) throws InterruptedException {
        var details = EnumSet.of(Detail.ALL_STORED_DATA, Detail.CAUSES);
        details.addAll(ofFirstLook(runbook));
        return new Observer(cluster, clock).look(details);
    }

    /// Adds the costly facts to that look, once it is known to be of the right cluster.
    public ClusterState completed(Runbook runbook, ClusterState seen) throws InterruptedException {
        return new Hashes(cluster, clock).before(runbook, withData(runbook, seen, true));
    }

    /// Adds the same facts to a look that was taken for something else, and has the stored data and the causes.
    public ClusterState forAdvice(Runbook runbook, ClusterState seen, Effort effort) throws InterruptedException {
        var details = ofFirstLook(runbook).stream()
                .filter(detail -> !OF_PORTS.contains(detail))
                .filter(detail -> effort == Effort.FULL || !COSTLY.contains(detail))
                .collect(Collectors.toSet());
        var isSmall = seen.health() instanceof ClusterHealth.Clear health
                && MemberData.of(seen, health).stream().allMatch(one -> one.bytes() <= Checkups.MOST_BYTES);
        var read = withData(
                runbook, new DetailedLook(cluster, clock).with(details, seen), effort == Effort.FULL || isSmall);
        return isSmall && seen.hashes().isEmpty() ? new Hashes(cluster, clock).before(runbook, read) : read;
    }

    private ClusterState withData(Runbook runbook, ClusterState seen, boolean readsUsage) throws InterruptedException {
        return new AsideCopies(cluster.hosts()).in(new DatabaseLook(cluster).before(runbook, seen, readsUsage));
    }

    /// Hashes come later, and only where they can help.
    private static Set<Detail> ofFirstLook(Runbook runbook) {
        return runbook.details().stream()
                .filter(detail -> detail != Detail.HASHES)
                .collect(Collectors.toSet());
    }
}
