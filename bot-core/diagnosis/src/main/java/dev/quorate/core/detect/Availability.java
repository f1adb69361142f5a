package dev.quorate.core.detect;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.members.ClientAccess;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.detect.bot.SlowBotDetector;
import dev.quorate.core.detect.members.ListDifference;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import java.util.List;

/// What clients get from a cluster now. Only [#of] decides that: the chat words this value, and the metric, the page
/// and the post-mortem map it.
public sealed interface Availability {
    /// Reads and writes work. `isHealthy`: all voters are up, and nothing is wrong with etcd.
    record Serving(ClusterHealth.Clear health, boolean isHealthy) implements Availability {}

    /// An alarm is raised.
    record RefusingWrites(ClusterHealth.Clear health) implements Availability {}

    /// It has a quorum, but its Service has no endpoint.
    record NoReadyPod(ClusterHealth.Clear health) implements Availability {}

    /// It has a quorum, but a new client gets into no majority of the voters.
    record MajorityClosed(ClusterHealth.Clear health) implements Availability {}

    /// No client accepts what most ports show. The quorum behind them is unknown.
    record NoValidCertificate() implements Availability {}

    /// No member takes the bot's connections, and nothing points to a fault of the bot. The quorum is unknown.
    record Unreachable() implements Availability {}

    /// A majority is being defragmented, so requests wait.
    record Defragmenting() implements Availability {}

    record NoQuorum() implements Availability {}

    /// The members serve as one cluster, but do not list the same members.
    record ListsDiffer() implements Availability {}

    /// The members have different cluster ids, leaders or data.
    record Split() implements Availability {}

    /// The observation says nothing about the cluster, because the fault may be the bot's.
    record Unseen() implements Availability {}

    static Availability of(ClusterState seen) {
        return of(seen, Findings.detect(seen));
    }

    static Availability of(ClusterState seen, List<Finding> findings) {
        return switch (ClusterHealth.of(seen)) {
            case ClusterHealth.Clear clear -> withQuorum(clear, seen, findings);
            case ClusterHealth.NoQuorum _ -> withoutSeenQuorum(seen, findings);
            case ClusterHealth.Blind _ -> withoutAgreement(seen, findings);
        };
    }

    private static Availability withoutAgreement(ClusterState seen, List<Finding> findings) {
        if (isHiddenByBotFault(seen, findings)
                || seen.endpoints().stream().anyMatch(view -> view.isSilent(EndpointView.Silence.DENIED))) {
            return new Unseen();
        }
        return ListDifference.in(seen)
                .filter(lists -> !lists.hasDifferentData())
                .map(lists -> withQuorum(lists.health(), seen, findings))
                .map(state -> state instanceof Serving ? new ListsDiffer() : state)
                .orElseGet(Split::new);
    }

    private static Availability withQuorum(ClusterHealth.Clear clear, ClusterState seen, List<Finding> findings) {
        var access = new ClientAccess(seen);
        if (access.hasNoReadyPod()) {
            return new NoReadyPod(clear);
        }
        if (!clear.alarms().isEmpty()) {
            return new RefusingWrites(clear);
        }
        return access.isOutage() ? new MajorityClosed(clear) : new Serving(clear, Findings.areHealthy(seen, findings));
    }

    private static Availability withoutSeenQuorum(ClusterState seen, List<Finding> findings) {
        if (Findings.isPausedByDefrag(seen, findings)) {
            return new Defragmenting();
        }
        var lacksCertificates = new ClientAccess(seen).lacksValidCertificates();
        if (!lacksCertificates && (isHiddenByBotFault(seen, findings) || isAllUnreachable(seen))) {
            return new Unseen();
        }
        if (!Findings.isQuorumUnknown(seen, findings)) {
            return new NoQuorum();
        }
        return lacksCertificates ? new NoValidCertificate() : new Unreachable();
    }

    /// A run of the bot's own really stops members, while its other faults only hide them.
    private static boolean isHiddenByBotFault(ClusterState seen, List<Finding> findings) {
        return !isMajorityRefusing(seen)
                && findings.stream()
                        .anyMatch(one -> one.layer() == Layer.BOT && one.matters() && !Findings.isAboutOpenRun(one));
    }

    /// A slow bot misses answers, but a refused connection is no matter of time.
    private static boolean isMajorityRefusing(ClusterState seen) {
        var refusing = seen.endpoints().stream()
                .filter(view -> view.isSilent(EndpointView.Silence.REFUSED))
                .count();
        return SlowBotDetector.missedAnyAnswer(seen)
                && 2 * refusing > seen.endpoints().size();
    }

    private static boolean isAllUnreachable(ClusterState seen) {
        return seen.endpoints().stream()
                        .allMatch(view -> view instanceof EndpointView.Silent silent
                                && silent.kind() != EndpointView.Silence.REFUSED)
                && seen.hosts().stream().allMatch(host -> host.seen().isEmpty());
    }
}
