package dev.quorate.core.question;

import dev.quorate.core.advice.Advisor;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.StaticPod;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.detect.bot.KubernetesAccessDetector;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.detect.reboot.NodeRebootCheck;
import dev.quorate.core.detect.reboot.RebootCode;
import dev.quorate.core.detect.reboot.RebootReason;
import dev.quorate.core.detect.reboot.RebootVerdict;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Report.Row;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.OpenRun;
import dev.quorate.core.settings.ShellWords;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.TextEscaper;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Words a [RebootVerdict]: yes or no, the reasons, and last the one thing to do.
public record RebootText(RebootVerdict verdict, ClusterState seen) {
    public Report toReport(Planner planner) {
        var rows = new ArrayList<>(List.of(Row.headline(headline())));
        verdict.reasons().forEach(reason -> rows.add(Row.text(describe(reason))));
        var advisor = new Advisor(planner, seen);
        var cures = verdict.isYes()
                ? adviseHandover(advisor)
                : adviseOn(verdict.reasons().getFirst(), advisor);
        if (verdict.isYes() && verdict.has(RebootCode.KEEPS_QUORUM) && !verdict.has(RebootCode.ALREADY_DOWN)) {
            rows.add(Row.text("To keep me from calling people about this member meanwhile, say `quiet member "
                    + memberName() + " 30m`."));
        }
        if (!cures.isEmpty()) {
            rows.add(Row.GAP);
        }
        for (var cure : cures) {
            cure.introduction().lines().map(Row::text).forEach(rows::add);
            cure.lines().forEach(line -> rows.add(Row.command(line)));
        }
        var findings = verdict.reasons().stream()
                .flatMap(reason ->
                        reason instanceof RebootReason.Found(_, var finding) ? Stream.of(finding) : Stream.empty())
                .toList();
        var buttons =
                cures.stream().limit(1).filter(Cure.Command.class::isInstance).flatMap(cure -> cure.lines().stream());
        return Report.of(rows)
                .judging(verdict.isYes())
                .about(advisor.adviseOn(findings).findings())
                .offering(buttons.toList());
    }

    String headline() {
        if (verdict.isYes()) {
            var isChecked =
                    verdict.reasons().stream().allMatch(reason -> reason.code().weight() == RebootCode.Weight.NOTE);
            return "Yes, you can reboot " + host() + " now" + (isChecked ? "." : ", but I could not check everything.");
        }
        return verdict.allowingUnchecked().isYes()
                ? "No. I cannot confirm that it is safe to reboot " + host() + "."
                : "No, do not reboot " + host() + " now.";
    }

    /// Returns one reason in whole sentences.
    public String describe(RebootReason reason) {
        return switch (reason) {
            case RebootReason.Plain plain -> describePlain(plain);
            case RebootReason.Votes votes -> describeVotes(votes);
            case RebootReason.Leader _ ->
                host() + " is the leader. Writes will pause until the others have elected a new one.";
            case RebootReason.OpenPlan(var run) -> describePlan(run);
            case RebootReason.StoreUnreadable(var why) ->
                "I cannot tell whether a plan is open: " + why.replaceFirst("\\.?$", ".");
            case RebootReason.RaisedAlarm(var kind) ->
                kind == Alarm.Kind.NOSPACE
                        ? "The alarm NOSPACE is raised, so etcd refuses writes. A reboot does not change that."
                        : "The alarm " + kind + " is raised, so no member's data can be trusted.";
            case RebootReason.Found(var code, var finding) ->
                finding.summary()
                        + (code == RebootCode.ONLY_COPY
                                ? " It may be the only copy, and a start of etcd would overwrite it."
                                : "");
            case RebootReason.NotEnabled(var unit) ->
                unit + " on " + host() + " is not enabled, so a boot would not start etcd.";
            case RebootReason.InMemory(var disk) ->
                "etcd's data on " + host() + " is in memory, below " + mountPoint(disk) + ". A reboot would erase it.";
            case RebootReason.UnsafeStart(var why) ->
                "A boot would start etcd on " + host() + ", and that is not safe. " + why;
            case RebootReason.NotInspected(var why) ->
                "I cannot tell whether etcd would come back, because I cannot inspect " + host() + ": " + why + ".";
            case RebootReason.StartUnchecked unchecked -> describeGap(unchecked);
            case RebootReason.AlreadyDown(var staysDown) ->
                "etcd on " + host() + " is already down"
                        + (staysDown
                                ? ", and a boot will not start it."
                                : ". I cannot tell whether a reboot will bring it back.");
            case RebootReason.VersionChanges(var from, var to, var endsUpgrade) ->
                "The next start changes etcd from " + from + " to " + to + "."
                        + (endsUpgrade ? " That makes the upgrade final, so save a snapshot first." : "");
        };
    }

    private String describePlain(RebootReason.Plain reason) {
        return switch (reason) {
            case CANNOT_SEE ->
                "I cannot see which members of " + seen.name() + " are up, so I cannot tell what a reboot would do.";
            case NO_QUORUM -> seen.name() + " has no quorum. Any host may hold the newest copy of the data.";
            case NOT_SERVING -> "etcd runs on " + host() + ", but does not serve new clients. It may not start again.";
            case NOT_A_MEMBER ->
                host() + " is not a member of " + seen.name() + ", so the quorum does not depend on it.";
            case LEARNER -> host() + " is a learner, so the quorum of " + seen.name() + " does not depend on it.";
            case START_CHECKED ->
                KubernetesAccessDetector.isStatefulSet(seen)
                        ? "etcd should come back with its data, also after a drain. I cannot see the node's own disks"
                                + " and its kubelet."
                        : seen.unit(host()).flatMap(StaticPod::of).isPresent()
                                ? "etcd should come back: I found nothing wrong with kubelet, or with its manifest,"
                                        + " files or data."
                                : "etcd should come back: it starts at boot, and I found nothing wrong with its"
                                        + " settings, files or data.";
            case NO_STORE -> "I cannot tell whether a plan is open, because I have no store of a bot here.";
        };
    }

    private String describeVotes(RebootReason.Votes votes) {
        var left = votes.left();
        var up = left.healthy() + " of " + Amounts.count(left.voters(), "member");
        var text = new StringBuilder(
                left.holds()
                        ? seen.name() + " keeps its quorum without it, with " + up + " up."
                                + (left.failureTolerance() == 0 ? " One more failure would stop it." : "")
                        : seen.name() + " would lose its quorum: " + up + " would be up, and a quorum needs "
                                + left.majority() + ".");
        if (votes.onHost() > 1) {
            text.append(" " + votes.onHost() + " voting members run on this host.");
        }
        votes.down().forEach(member -> text.append(" " + describeDown(member)));
        votes.closed()
                .forEach(member ->
                        text.append(" " + member.where() + " does not count, because it takes no new clients."));
        votes.behind()
                .forEach(member -> text.append(
                        " " + member.where() + " does not count yet, because it has just started or lags behind."));
        return text.toString();
    }

    private String describeDown(Member member) {
        if (seen.answeringAs(member.id()).isPresent()) {
            return member.where() + " runs, but is not in step with the others.";
        }
        return member.where()
                + (seen.asked(member) ? " does not answer." : " is not in my configuration, so I cannot count it.");
    }

    private static String describePlan(OpenRun run) {
        var plan = "Plan " + run.plan() + ", \"" + run.title() + "\", ";
        return plan
                + switch (run.state()) {
                    case WAITING -> "waits for approval. Do not approve it during the reboot.";
                    case RUNNING -> "is under way, at " + run.where() + ".";
                    case STOPPED -> "was stopped at " + run.where() + ".";
                    case HALTED, HALTED_AGAIN, STUCK -> "has halted at " + run.where() + ".";
                };
    }

    private String describeGap(RebootReason.StartUnchecked unchecked) {
        var why = switch (unchecked.gap()) {
            case NO_UNIT -> "I found no systemd unit or static pod that runs it";
            case SEVERAL_MEMBERS -> "several members run there, and I inspect only one";
            case STARTER_UNKNOWN -> "its unit is not enabled, and I do not see what starts it at boot";
            case DISK_UNKNOWN -> "I could not read which disk holds its data";
            case INCOMPLETE -> "I could not finish my checks there";
        };
        return ("I cannot tell what etcd would do after a boot of " + host() + ", because " + why + ". "
                        + String.join(" ", unchecked.details()))
                .strip();
    }

    private List<Cure> adviseHandover(Advisor advisor) {
        return verdict.reasons().stream()
                .flatMap(reason ->
                        reason instanceof RebootReason.Leader(var successor) ? successor.stream() : Stream.empty())
                .map(BotCommand::moveLeader)
                .filter(command -> advisor.findRefusal(command).isEmpty())
                .<Cure>map(command -> new Cure.Command("To avoid the election, move the leadership first.", command))
                .toList();
    }

    /// A cure for data is left to `diagnose`, which weighs all findings against each other.
    private List<Cure> adviseOn(RebootReason reason, Advisor advisor) {
        var diagnose = new Cure.Command("Find the cause first.", BotCommand.DIAGNOSE);
        var diagnoseHost = new Cure.Command("See what is wrong there first.", BotCommand.diagnose(host()));
        return switch (reason) {
            case RebootReason.OpenPlan _ -> List.of(new Cure.Command("That plan must end first.", BotCommand.STATUS));
            case RebootReason.Votes votes -> List.of(adviseOnVotes(votes));
            case RebootReason.Found(var code, var finding) -> {
                var isAboutData = code == RebootCode.ONLY_COPY || code == RebootCode.DATA_IN_DOUBT;
                var cures = isAboutData
                        ? List.<Cure>of()
                        : advisor.adviseOn(List.of(finding))
                                .findings()
                                .getFirst()
                                .plainCures();
                yield cures.isEmpty() ? List.of(diagnose) : cures;
            }
            case RebootReason.NotEnabled(var unit) ->
                List.of(new Cure.ByHand(
                        "On " + host() + ", enable the unit.", "systemctl enable " + ShellWords.quote(unit)));
            case RebootReason.InMemory _ -> List.of(new Cure.ByHand("Move the data to a disk first."));
            case RebootReason.UnsafeStart _ -> List.of(diagnoseHost);
            case RebootReason.NotInspected _, RebootReason.StartUnchecked _ ->
                List.of(new Cure.ByHand("Before you reboot " + host() + ", check yourself that etcd "
                        + (KubernetesAccessDetector.isStatefulSet(seen)
                                ? "can come back."
                                : "is enabled there and can start.")));
            case RebootReason.StoreUnreadable _ ->
                List.of(new Cure.Command("See whether a plan is open.", BotCommand.STATUS));
            case RebootReason.Plain plain -> List.of(plain == RebootReason.Plain.NOT_SERVING ? diagnoseHost : diagnose);
            case RebootReason.RaisedAlarm _,
                    RebootReason.Leader _,
                    RebootReason.AlreadyDown _,
                    RebootReason.VersionChanges _ -> List.of(diagnose);
        };
    }

    private static Cure adviseOnVotes(RebootReason.Votes votes) {
        if (votes.code() != RebootCode.LOSES_QUORUM) {
            return new Cure.ByHand("Add members on other hosts first, or plan for an outage.");
        }
        if (!votes.closed().isEmpty()) {
            var closed = votes.closed().getFirst().address();
            return new Cure.Command("Find out why " + closed + " takes no new clients.", BotCommand.diagnose(closed));
        }
        if (votes.down().isEmpty()) {
            return new Cure.ByHand("Wait a moment, and ask again.");
        }
        var down = votes.down().getFirst().address();
        return new Cure.Command(
                "Wait until " + down + " is back, or find out why it is down.", BotCommand.diagnose(down));
    }

    /// A node is no member.
    private String memberName() {
        return NodeRebootCheck.listPods(host(), seen).stream()
                .map(ObservedPod::name)
                .findFirst()
                .orElse(host().value());
    }

    private static String mountPoint(HostExam.FileSystem disk) {
        return TextEscaper.sanitizeName(disk.mountPoint());
    }

    private Address host() {
        return verdict.host();
    }
}
