package dev.quorate.core.clienterror;

import dev.quorate.core.advice.Advisor;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.StaticPod;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.warnings.RecentWarnings;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What pasted errors mean for one cluster. The rows stand between the first lines of a diagnosis and its findings,
/// so a fault is named first, and its cure comes last.
///
/// - `findings`: those of that diagnosis
public record ErrorExplanation(ErrorPaste paste, ClusterState seen, List<Finding> findings, Planner planner) {
    /// Returns what can be said without a cluster. A cure needs one, since it is right only if no finding applies.
    public static List<Report.Row> meanings(ErrorPaste paste) {
        return paste.errors().stream().map(ErrorExplanation::meaning).toList();
    }

    /// Returns a paragraph for each error. During a fault only the first is checked, so that the fault's cure still
    /// fits into the message.
    public List<Report.Row> rows() {
        var rows = new ArrayList<Report.Row>();
        for (var error : paste.errors()) {
            var isChecked = rows.isEmpty() || Findings.areHealthy(seen, findings);
            rows.addAll(List.of(Report.Row.GAP, meaning(error)));
            if (isChecked) {
                rows.addAll(check(error));
            }
        }
        return rows;
    }

    private static Report.Row meaning(ClientError error) {
        return Report.Row.text("`" + error.name() + "`: " + error.meaning());
    }

    private List<Report.Row> check(ClientError error) {
        var cause = findCause(error);
        var isUrgent = !(ClusterHealth.of(seen) instanceof ClusterHealth.Clear)
                || findings.stream()
                        .anyMatch(
                                finding -> Findings.affectsHealth(finding) && finding.severity() == Severity.CRITICAL);
        if (cause.isEmpty() && isUrgent) {
            return List.of(Report.Row.text("Deal with the problem below first. If the error stays, paste it again."));
        }
        var rows = new ArrayList<Report.Row>();
        error.facts().stream()
                .filter(fact -> cause.isEmpty() || !error.followsOutage() || fact instanceof ClusterFact)
                .flatMap(fact -> fact.describe(seen, paste.dialed()).stream())
                .map(Report.Row::text)
                .forEach(rows::add);
        if (cause.isPresent()) {
            rows.add(Report.Row.text(
                    findings.size() == 1
                            ? "The problem below can cause this error."
                            : "This can cause the error: " + cause.get().summary()));
            return rows;
        }
        rows.add(Report.Row.text(describeVerdict(error) + error.cure()));
        if (!error.change().isEmpty()) {
            rows.addAll(adviseChange(error));
        }
        return rows;
    }

    private String describeVerdict(ClientError error) {
        if (error.kind() == ClientError.Kind.REQUEST) {
            return "That is no fault of the cluster. ";
        }
        if (!error.followsOutage() && error.codes().isEmpty()) {
            return "";
        }
        if (RecentWarnings.isAmong(findings)) {
            return "No fault that I know of causes it at this moment, but read etcd's warnings below. ";
        }
        return TrustedMemberList.voterHosts(seen).stream()
                        .allMatch(host -> seen.facts(host).isPresent())
                ? "I see no cause for it in the cluster now. "
                : "I see no cause for it in the cluster now, but I could not inspect every host. ";
    }

    /// An edit of a pod's manifest restarts etcd at once, so even the edit must wait until no member is missing.
    private List<Report.Row> adviseChange(ClientError error) {
        if (!Findings.areHealthy(seen, findings) || seen.exam().underWay().isPresent()) {
            return List.of(Report.Row.text("Do not change etcd's settings until the problem below is solved."));
        }
        var change = Report.Row.text(error.change());
        if (StaticPod.isOnAnyHost(seen.hosts())) {
            return List.of(
                    change,
                    Report.Row.text("kubelet restarts etcd as soon as its manifest changes. Edit one host at a time,"
                            + " and ask `health` in between."));
        }
        if (new Advisor(planner, seen).findRefusal(BotCommand.RESTART_MEMBERS).isPresent()) {
            return List.of(
                    change,
                    Report.Row.text("A setting takes effect with a restart. Restart one member at a time, and ask"
                            + " `check reboot` about each one first."));
        }
        var restart = new Cure.Command(
                "A setting takes effect with a restart, one member at a time.", BotCommand.RESTART_MEMBERS);
        return List.of(change, Report.Row.text(restart.introduction()), Report.Row.command(restart.command()));
    }

    private Optional<Finding> findCause(ClientError error) {
        return findings.stream()
                .filter(finding -> error.codes().contains(finding.code().id())
                        || (error.followsOutage() && isOutage(finding, error)))
                .filter(finding -> !error.facts().contains(ClusterFact.DIALED) || mayBeDialed(finding))
                .findFirst();
    }

    /// A member that is slow or does not serve. A fault of the bot says nothing about other clients.
    private boolean isOutage(Finding finding, ClientError error) {
        if (!Findings.affectsHealth(finding) || (finding.layer() == Layer.BOT && !Findings.isAboutOpenRun(finding))) {
            return false;
        }
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear)) {
            return true;
        }
        if (finding.layer() == Layer.LOAD) {
            return !error.facts().contains(ClusterFact.DIALED) || error.kind() == ClientError.Kind.VAGUE;
        }
        return finding.subject() instanceof Subject.Host(var host)
                ? clear.downVoters().stream().anyMatch(voter -> voter.isCalled(host))
                : Findings.isAboutOpenRun(finding) && !clear.downVoters().isEmpty();
    }

    private boolean mayBeDialed(Finding finding) {
        return paste.dialed().isEmpty()
                || !(finding.subject() instanceof Subject.Host(var host))
                || paste.dialed().stream().anyMatch(address -> address.mayBe(host, seen));
    }
}
