package dev.quorate.core.question;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.ClientAccess;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copies;
import dev.quorate.core.cluster.DataComparison;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.Quorum;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.bot.KubernetesAccessDetector;
import dev.quorate.core.detect.bot.SlowBotDetector;
import dev.quorate.core.detect.members.MissingMembersDetector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import java.util.List;

/// The first line of `health` and `diagnose`: what clients get from the cluster now.
public final class StatusHeadline {
    private StatusHeadline() {}

    public static String of(ClusterState seen) {
        return of(seen, Findings.detect(seen));
    }

    public static String of(ClusterState seen, List<Finding> findings) {
        return switch (seen.health()) {
            case ClusterHealth.Clear clear -> seen.name() + of(seen, clear, findings);
            case ClusterHealth.NoQuorum _
            when Findings.isPausedByDefrag(seen, findings) ->
                seen.name() + " is being defragmented: reads and writes wait.";
            case ClusterHealth.NoQuorum _, ClusterHealth.Blind _
            when mayBeBotSideOutage(seen, findings) -> "I cannot see " + seen.name() + ". It may be healthy.";
            case ClusterHealth.NoQuorum _
            when Findings.isQuorumUnknown(seen, findings) ->
                seen.name()
                        + (new ClientAccess(seen).lacksValidCertificates()
                                ? " is down for new clients: its members show no valid certificate."
                                : " is unreachable: I cannot connect to any member, so new clients probably fail too.");
            case ClusterHealth.NoQuorum _ -> seen.name() + " is without quorum: reads and writes fail.";
            case ClusterHealth.Blind _ -> seen.name() + " is split: its members disagree about the cluster.";
        };
    }

    /// Whether an observation without a quorum says nothing about the cluster, since the fault may be the bot's.
    public static boolean mayBeBotSideOutage(ClusterState seen, List<Finding> findings) {
        if (seen.health() instanceof ClusterHealth.NoQuorum && new ClientAccess(seen).lacksValidCertificates()) {
            return false;
        }
        return (isBotFault(findings) && !isMajorityRefusing(seen))
                || (seen.health() instanceof ClusterHealth.NoQuorum && isAllUnreachable(seen));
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

    /// A run of the bot's own really stops members, while its other faults only hide them.
    private static boolean isBotFault(List<Finding> findings) {
        return findings.stream()
                .anyMatch(finding ->
                        finding.layer() == Layer.BOT && finding.matters() && !Findings.isAboutOpenRun(finding));
    }

    private static String of(ClusterState seen, ClusterHealth.Clear clear, List<Finding> findings) {
        var quorum = clear.quorum();
        var count = quorum.tally() + ".";
        var reserve = quorum.failureTolerance() > 0
                ? " It can lose " + quorum.failureTolerance() + "."
                : quorum.healthy() == quorum.voters() ? " One failure stops it." : " One more failure stops it.";
        var access = new ClientAccess(seen);
        if (access.hasNoReadyPod()) {
            return " is down for clients of its Service, because no pod is ready. It has a quorum"
                    + (clear.alarms().isEmpty()
                            ? ": "
                            : ", but writes are refused (alarm "
                                    + clear.alarms().getFirst().kind() + "): ")
                    + count;
        }
        if (!clear.alarms().isEmpty()) {
            return " is up, but writes are refused (alarm "
                    + clear.alarms().getFirst().kind() + "): " + count;
        }
        if (quorum.healthy() < quorum.voters() && SlowBotDetector.missedAnyAnswer(seen)) {
            return " has a quorum, and at least " + count + " My own machine is too slow to check the others.";
        }
        if (quorum.healthy() < quorum.voters() && KubernetesAccessDetector.hidesMembers(findings)) {
            return " has a quorum, and at least " + count + " Kubernetes does not let me check the others.";
        }
        var closed = access.closedHosts();
        if (!closed.isEmpty() && access.isOutage()) {
            return " is down for new clients: they cannot connect to "
                    + access.unreachableVoters(clear).size() + " of " + Amounts.count(quorum.voters(), "member")
                    + ". It has a quorum, and open connections still work.";
        }
        // A member has just read through a quorum, so some of the silent ones vote.
        if (!quorum.holds()) {
            return " has a quorum, but I reach only " + quorum.healthy() + " of its " + quorum.voters()
                    + " members. One more failure may stop it.";
        }
        var paused = Findings.defragmentingHosts(findings);
        if (paused.size() == 1
                && quorum.healthy() + 1 == quorum.voters()
                && findings.stream().noneMatch(Findings::affectsHealth)) {
            return " is up, and " + paused.getFirst()
                    + " is being defragmented. The other members are serving clients.";
        }
        return " is " + describeState(seen, clear, findings) + ": " + count + reserve
                + Quorum.noteLearners(clear.learners().size());
    }

    private static String describeState(ClusterState seen, ClusterHealth.Clear clear, List<Finding> findings) {
        var copies = new Copies(seen, clear);
        if (clear.quorum().healthy() < clear.quorum().voters()) {
            return copies.unique().isEmpty() && copies.lost().isEmpty()
                    ? "degraded"
                    : "degraded, and some of its data is missing";
        }
        if (copies.lost().isPresent() || !copies.unique().isEmpty()) {
            return "up, but some of its data is missing";
        }
        if (DataComparison.of(seen, clear) instanceof DataComparison.Different) {
            return "up, but its members hold different data";
        }
        var closed = new ClientAccess(seen).closedHosts();
        if (!closed.isEmpty()) {
            return "up, but new clients cannot connect to " + Amounts.list(closed);
        }
        if (findings.stream().anyMatch(finding -> finding.matters() && finding.layer() == Layer.LOAD)) {
            return "up, but slow";
        }
        if (findings.stream().anyMatch(finding -> finding.code().equals(MissingMembersDetector.FEW_MEMBERS))) {
            return "up, but has too few members";
        }
        if (!Findings.areHealthy(seen, findings)) {
            return "up, but needs attention";
        }
        return findings.stream().anyMatch(finding -> finding.matters() && Findings.isSnapshotWarning(finding))
                ? "healthy, but its snapshots need attention"
                : "healthy";
    }
}
