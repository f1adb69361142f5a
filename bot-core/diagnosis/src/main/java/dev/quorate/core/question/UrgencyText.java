package dev.quorate.core.question;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.DataComparison;
import dev.quorate.core.assessment.members.ClientAccess;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.detect.Availability;
import dev.quorate.core.detect.ClientImpact;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.bot.KubernetesAccessDetector;
import dev.quorate.core.detect.bot.SlowBotDetector;
import dev.quorate.core.detect.facts.LostWritesCheck;
import dev.quorate.core.detect.host.StoppedUnitCause;
import dev.quorate.core.detect.pod.DownPodDetector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.remedy.OpenRun;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The line below the headline during an incident: whether reads and writes work, and whether the repair can wait. It
/// leaves out what [StatusHeadline] has said.
public record UrgencyText(ClusterState seen, List<Finding> findings) {
    private static final String URGENT = "This cannot wait.";

    /// Returns no row if nothing is wrong with the cluster.
    public List<Report.Row> rows() {
        var text = switch (Availability.of(seen, findings)) {
            case Availability.Serving(var clear, var isHealthy) ->
                isHealthy ? "" : describeService(clear) + " " + describeUrgency(clear);
            case Availability.RefusingWrites(var clear) ->
                (clear.isCorrupt() ? "Reads may fail too. " : "Reads and deletions work. ") + unlessRepairing(URGENT);
            case Availability.NoReadyPod(var clear) ->
                (clear.isCorrupt()
                                ? "Reads may fail too. "
                                : "Only clients that connect to the pods' own names still get an answer. ")
                        + unlessRepairing(URGENT);
            case Availability.MajorityClosed _,
                    Availability.NoValidCertificate _,
                    Availability.Unreachable _,
                    Availability.NoQuorum _ -> unlessRepairing(URGENT);
            case Availability.ListsDiffer _ ->
                "Reads and writes work. "
                        + unlessRepairing(
                                "Do not leave it for long, because I refuse most repairs until the lists agree.");
            case Availability.Split _ ->
                "Clients may get different data from different members, and their writes may be lost. "
                        + unlessRepairing(URGENT);
            case Availability.Defragmenting _ -> "";
            case Availability.Unseen _ -> "I cannot tell whether reads and writes work. Check that from a client now.";
        };
        var rows = new ArrayList<Report.Row>();
        if (!text.isBlank()) {
            rows.add(Report.Row.text(text.strip()));
        }
        rows.addAll(clientRows());
        return rows;
    }

    /// Returns a row for each program that is known to use the cluster, unless clients can write.
    public List<Report.Row> clientRows() {
        var impact = assessImpact();
        if (impact.interruption().allowsWrites()) {
            return List.of();
        }
        return impact.remarks().stream().map(Remark::text).map(Report.Row::text).toList();
    }

    /// What this means for the programs that use etcd, for somebody who asks about them.
    public List<Report.Row> describeClients(boolean namesClients) {
        var impact = assessImpact();
        return impact.isMoot() && !namesClients ? rows() : List.of(Report.Row.text(impact.describe()));
    }

    private ClientImpact assessImpact() {
        var interruption = ClientImpact.Interruption.of(seen, findings);
        return new ClientImpact(seen.lineage().clients(), interruption, ClientImpact.Rollback.NONE);
    }

    private String describeService(ClusterHealth.Clear clear) {
        if (isDataInDoubt(clear)) {
            return "Reads and writes work, but clients may get old or wrong data.";
        }
        var works = anyFault(finding -> finding.layer() == Layer.LOAD)
                ? "Reads and writes work, but may be slow"
                : "Reads and writes work";
        var unusable = unusableHosts(clear);
        return unusable.isEmpty() || mayMissMembers()
                ? works + "."
                : works + ", except for clients that use only " + Amounts.list(unusable)
                        + (anyFault(Findings::isMassDeletion) ? "." : ". " + describeLostWrites());
    }

    private String describeLostWrites() {
        return LostWritesCheck.judge(seen) instanceof Verdict.Holds
                ? "I see no lost writes."
                : "I have not checked for lost writes.";
    }

    private String describeUrgency(ClusterHealth.Clear clear) {
        if (mayMissMembers()) {
            return "";
        }
        if (isDataInDoubt(clear)
                || anyFault(Findings::isMassDeletion)
                || anyFault(finding -> finding.severity() == Severity.CRITICAL && finding.layer() != Layer.BOT)) {
            return unlessRepairing(URGENT);
        }
        if (anyFault(DownPodDetector::isPodStarting) && !anyFault(finding -> !DownPodDetector.isPodStarting(finding))) {
            return "";
        }
        var unusable = unusableHosts(clear);
        if (!unusable.isEmpty()
                && seen.lineage().stops().keySet().containsAll(unusable)
                && !anyFault(finding -> !finding.code().equals(StoppedUnitCause.START_LOCKED))) {
            return "The stop is planned.";
        }
        var left = new Quorum(
                clear.voters().size(),
                clear.voters().size() - unusableVoters(clear).size());
        if (!unusable.isEmpty() && left.failureTolerance() < 1) {
            return unlessRepairing("The repair should not wait, because no other member may go down until then.");
        }
        if (anyFault(
                finding -> finding.layer() != Layer.BOT && unusable.stream().noneMatch(finding::isOn))) {
            return unlessRepairing("This is no outage yet, but it can become one. Do not leave it for long.");
        }
        return unusable.isEmpty()
                ? ""
                : unlessRepairing("The repair can wait for some hours, because the cluster can lose another member.");
    }

    private boolean mayMissMembers() {
        return SlowBotDetector.missedAnyAnswer(seen) || KubernetesAccessDetector.hidesMembers(findings);
    }

    /// A running plan stops members on purpose, and asks nothing of people.
    private String unlessRepairing(String urgency) {
        return seen.exam()
                        .underWay()
                        .filter(run -> run.state() == OpenRun.State.RUNNING)
                        .isPresent()
                ? ""
                : urgency;
    }

    private boolean isDataInDoubt(ClusterHealth.Clear clear) {
        return LostWritesCheck.judge(seen) instanceof Verdict.Not
                || DataComparison.of(seen, clear) instanceof DataComparison.Different
                || anyFault(Findings::isLostData);
    }

    private List<Member> unusableVoters(ClusterHealth.Clear clear) {
        return Stream.concat(clear.downVoters().stream(), new ClientAccess(seen).unreachableVoters(clear).stream())
                .distinct()
                .toList();
    }

    private List<Address> unusableHosts(ClusterHealth.Clear clear) {
        return unusableVoters(clear).stream()
                .map(Member::address)
                .distinct()
                .sorted()
                .toList();
    }

    private boolean anyFault(Predicate<Finding> test) {
        return findings.stream().filter(Findings::affectsHealth).anyMatch(test);
    }
}
