package dev.quorate.core.question;

import dev.quorate.core.advice.Advisor;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.reboot.RebootGate;
import dev.quorate.core.finding.Question;
import dev.quorate.core.finding.Report;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Target;
import dev.quorate.core.remedy.BotCommand;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Somebody asks in their own words about a reboot, a restart or a drain of these members, or of any if none is
/// named. For a member that is up, that is `check reboot`. For one that is down, they want to know whether it would
/// help.
public record TakeDownQuestion(List<Target> members) implements Question {
    public TakeDownQuestion {
        members = List.copyOf(members);
    }

    @Override
    public Phrase phrase() {
        return new RebootQuestion().phrase();
    }

    @Override
    public String summary() {
        return new RebootQuestion().summary();
    }

    @Override
    public Set<Detail> details() {
        var details = EnumSet.copyOf(RebootGate.DETAILS);
        details.addAll(new HealthQuestion().details());
        return details;
    }

    @Override
    public Report answer(Optional<Target> member, ClusterState seen, Planner planner) {
        var named = members.stream()
                .flatMap(target -> RebootQuestion.findHost(target, seen).stream())
                .distinct()
                .toList();
        if (named.isEmpty() && !members.isEmpty()) {
            return RebootQuestion.reportUnknownHost(members.getFirst(), List.of(seen));
        }
        var hosts = named.isEmpty()
                ? TrustedMemberList.voterHosts(seen).stream()
                        .distinct()
                        .sorted()
                        .toList()
                : named;
        var down = hosts.stream()
                .filter(host -> TrustedMemberList.voterHosts(seen).contains(host) && !RebootWarning.isUp(host, seen))
                .toList();
        if (hosts.size() == 1 && down.isEmpty()) {
            return toText(hosts.getFirst(), seen).toReport(planner);
        }
        var up = hosts.stream().filter(host -> !down.contains(host)).toList();
        var advisor = new Advisor(planner, seen);
        var rows = new ArrayList<>(judgeRunning(up, seen));
        down.forEach(host -> rows.addAll(judgeDown(host, seen, advisor)));
        var diagnosis = new BriefDiagnosis(seen, advisor.advise());
        rows.add(diagnosis.headline());
        var isYes =
                hosts.size() == 1 && RebootGate.judge(hosts.getFirst(), seen).isYes();
        return diagnosis.below(rows).judging(isYes);
    }

    /// Each verdict assumes that the other hosts stay up, so several are never a yes.
    private static List<Report.Row> judgeRunning(List<Address> hosts, ClusterState seen) {
        var rows = new ArrayList<Report.Row>();
        var targets = hosts.stream().map(host -> new Target(host.value())).toList();
        var warnings = RebootWarning.of(targets, seen);
        warnings.forEach(warning -> rows.addAll(warning.rows()));
        hosts.stream()
                .filter(host ->
                        warnings.stream().noneMatch(warning -> warning.hosts().contains(host)))
                .findFirst()
                .ifPresent(host -> rows.addAll(List.of(
                        Report.Row.headline("Take down only one host at a time."),
                        Report.Row.text("Before each one, ask `check reboot` with its address."),
                        Report.Row.GAP)));
        return rows;
    }

    private static List<Report.Row> judgeDown(Address host, ClusterState seen, Advisor advisor) {
        var rows = new ArrayList<Report.Row>();
        var text = toText(host, seen);
        var refusal = advisor.findRefusal(BotCommand.restart(host));
        refusal.ifPresent(found -> rows.addAll(List.of(
                Report.Row.headline("I would not restart etcd on " + host + "."), Report.Row.text(found.why()))));
        if (text.verdict().isYes()) {
            rows.add(Report.Row.text("etcd on " + host + " is down already, so a reboot of that host costs nothing"
                    + (refusal.isPresent() ? ". I do not expect it to help." : " more.")));
        } else {
            rows.add(Report.Row.headline(text.headline()));
            rows.add(Report.Row.text(text.describe(text.verdict().reasons().getFirst())));
        }
        rows.add(Report.Row.GAP);
        return rows;
    }

    private static RebootText toText(Address host, ClusterState seen) {
        return new RebootText(RebootGate.judge(host, seen), seen);
    }
}
