package dev.quorate.core.question;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.DataComparison;
import dev.quorate.core.assessment.members.ClientAccess;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.detect.Availability;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.bot.KubernetesAccessDetector;
import dev.quorate.core.detect.bot.SlowBotDetector;
import dev.quorate.core.detect.members.MissingMembersDetector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.text.Amounts;
import java.util.List;

/// The first line of `health` and `diagnose`: what clients get from the cluster now.
public final class StatusHeadline {
    private StatusHeadline() {}

    public static String of(ClusterState seen) {
        return of(seen, Findings.detect(seen));
    }

    public static String of(ClusterState seen, List<Finding> findings) {
        var name = seen.name();
        return switch (Availability.of(seen, findings)) {
            case Availability.Serving(var clear, _) -> name + describeServing(seen, clear, findings);
            case Availability.RefusingWrites(var clear) -> name + " is up" + describeAlarmAndCount(clear);
            case Availability.NoReadyPod(var clear) ->
                name + " is down for clients of its Service, because no pod is ready. It has a quorum"
                        + describeAlarmAndCount(clear);
            case Availability.MajorityClosed(var clear) -> name + describeClosed(new ClientAccess(seen), clear);
            case Availability.NoValidCertificate _ ->
                name + " is down for new clients: its members show no valid certificate.";
            case Availability.Unreachable _ ->
                name + " is unreachable: I cannot connect to any member, so new clients probably fail too.";
            case Availability.Defragmenting _ -> name + " is being defragmented: reads and writes wait.";
            case Availability.NoQuorum _ -> name + " is without quorum: reads and writes fail.";
            case Availability.ListsDiffer _ -> name + " is up, but its member lists differ.";
            case Availability.Split _ -> name + " is split: its members disagree about the cluster.";
            case Availability.Unseen _ -> "I cannot see " + name + ". It may be healthy.";
        };
    }

    private static String describeAlarmAndCount(ClusterHealth.Clear clear) {
        var alarm = clear.alarms().stream().findFirst();
        return alarm.map(one -> ", but writes are refused (alarm " + one.kind() + ")")
                        .orElse("") + ": " + clear.quorum().tally() + ".";
    }

    private static String describeClosed(ClientAccess access, ClusterHealth.Clear clear) {
        if (access.closedHosts().isEmpty()) {
            return " has a quorum, but I reach only " + clear.quorum().healthy() + " of its "
                    + clear.quorum().voters()
                    + " members. One more failure may stop it, and new clients probably fail at the others.";
        }
        return " is down for new clients: they cannot connect to "
                + access.unreachableVoters(clear).size() + " of "
                + Amounts.count(clear.quorum().voters(), "member")
                + ". It has a quorum, and open connections still work.";
    }

    private static String describeServing(ClusterState seen, ClusterHealth.Clear clear, List<Finding> findings) {
        var quorum = clear.quorum();
        var count = quorum.tally() + ".";
        var reserve = quorum.failureTolerance() > 0
                ? " It can lose " + quorum.failureTolerance() + "."
                : quorum.healthy() == quorum.voters() ? " One failure stops it." : " One more failure stops it.";
        if (quorum.healthy() < quorum.voters() && SlowBotDetector.missedAnyAnswer(seen)) {
            return " has a quorum, and at least " + count + " My own machine is too slow to check the others.";
        }
        if (quorum.healthy() < quorum.voters() && KubernetesAccessDetector.hidesMembers(findings)) {
            return " has a quorum, and at least " + count + " Kubernetes does not let me check the others.";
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
        if (findings.stream()
                .anyMatch(finding -> finding.matters() && finding.code().equals(MissingMembersDetector.FEW_MEMBERS))) {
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
