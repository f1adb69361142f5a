package dev.quorate.core.notice;

import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.cluster.versions.VersionEffect;
import dev.quorate.core.detect.ClientImpact;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.CertificateCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The final message of a completed run: the result in one line, and what is left to do in a second one.
public final class CompletedRunText {
    static final String FULL_DATABASE =
            "The database is full (alarm NOSPACE), so etcd refuses writes. Ask " + BotCommand.FREE_SPACE + ".";

    private CompletedRunText() {}

    public static String describe(RunProgress progress, List<RunEntry> entries, Instant now) {
        var plan = progress.plan();
        var verified = entries.stream()
                .map(RunEntry::event)
                .filter(RunEvent.Verified.class::isInstance)
                .map(RunEvent.Verified.class::cast)
                .toList();
        var quorum = verified.isEmpty() || verified.getLast().seen().isSplit()
                ? ""
                : " " + HealthText.describeAtEnd(verified.getLast(), plan);
        var took = Duration.between(progress.permitted(), now);
        var done = plan.title() + (took.toSeconds() < 1 ? "" : ", in " + Amounts.duration(took)) + ".";
        var again = " This plan only " + (plan.onlyClears() ? "cleaned up" : "added the helpers")
                + ", so your own command has not run yet. To get a plan for it, say `ask again "
                + progress.digest().brief() + "`.";
        return Sentences.joinLines(
                KeyResultText.of(progress, entries).orElse(done)
                        + DefragmentResultText.of(plan, entries)
                        + quorum
                        + new ComparisonText(progress).describeForResult()
                        + DataLossText.describeResult(progress).map(" "::concat).orElse(""),
                SetAsideDataText.of(plan, entries)
                        + SetAsideDataText.describeStrandedWrites(plan)
                        + describeCertificates(plan, verified)
                        + warnOfFullDatabase(verified)
                        + KeyResultText.describeUndo(progress).map(" "::concat).orElse("")
                        + listFollowUps(plan)
                        + warnBeforeUpgrade(plan)
                        + (plan.onlyPrepares() ? again : adviseIfMembersAreDown(verified)));
    }

    /// Returns the hosts whose members the plan removes and adds again.
    public static List<String> listRejoinedHosts(Plan plan) {
        var after = plan.membersAfter(plan.steps().size()).seats();
        return plan.start().seats().stream()
                .filter(seat -> plan.actions(Action.RemoveMember.class)
                        .anyMatch(removal -> removal.member().equals(seat.id())))
                .filter(seat -> after.stream().anyMatch(later -> later.peerUrl().equals(seat.peerUrl())))
                .map(Arithmetic.Seat::where)
                .toList();
    }

    private static String adviseIfMembersAreDown(List<RunEvent.Verified> verified) {
        if (verified.isEmpty()) {
            return "";
        }
        var quorum = verified.getLast().quorum();
        if (!quorum.holds()) {
            return " Ask `diagnose` for the next step.";
        }
        var down = quorum.voters() - quorum.healthy();
        return down == 0
                ? ""
                : " " + Amounts.count(down, "member") + Amounts.plural(down, " is", " are")
                        + " still down. Ask `diagnose` for the next step.";
    }

    /// What the finished plan leaves to people, whatever state the cluster is in later.
    static Stream<String> listLastingWork(Plan plan) {
        return Stream.concat(
                        findFollowUps(plan),
                        Stream.of(SetAsideDataText.describeStrandedWrites(plan), warnBeforeUpgrade(plan)))
                .map(String::strip)
                .filter(text -> !text.isEmpty());
    }

    private static Stream<String> findFollowUps(Plan plan) {
        return Stream.concat(
                plan.remarks().forAfterwards().map(Remark::words), ClientImpact.listFollowUps(plan).stream());
    }

    private static String listFollowUps(Plan plan) {
        return findFollowUps(plan)
                .collect(Collectors.collectingAndThen(
                        Collectors.joining("\n"), text -> text.isEmpty() ? "" : " " + text));
    }

    /// Only the run knows when the certificates end that a program has made.
    private static String describeCertificates(Plan plan, List<RunEvent.Verified> verified) {
        return verified.stream()
                .filter(one -> plan.step(one.mark().step()).after() instanceof CertificateCheck.NewInPlace)
                .map(one -> " " + Character.toUpperCase(one.proof().charAt(0))
                        + one.proof().substring(1) + ".")
                .collect(Collectors.joining());
    }

    private static String warnOfFullDatabase(List<RunEvent.Verified> verified) {
        return !verified.isEmpty() && verified.getLast().seen().isRaised(Alarm.Kind.NOSPACE) ? " " + FULL_DATABASE : "";
    }

    /// Repeats the card's warning about what this run leaves behind for the next upgrade.
    private static String warnBeforeUpgrade(Plan plan) {
        return plan.steps().stream().anyMatch(step -> step.effects().quorum() instanceof Change.Promote)
                ? Version.parse(plan.versions())
                        .filter(VersionEffect.PROMOTION_NOT_SAVED::in)
                        .map(_ -> " The databases still list the new member as a learner. Before you upgrade to"
                                + " 3.6, ask `check upgrade 3.6`.")
                        .orElse("")
                : "";
    }
}
