package dev.quorate.core.notice;

import dev.quorate.core.approval.TerminalApproval;
import dev.quorate.core.approval.Vote;
import dev.quorate.core.finding.Report;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.Utc;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// Selects the notices of an event for the thread of a chat with editable cards: one line for each change of state.
/// The card shows the steps in between; the record and `--json` have all of them.
public final class ThreadNoticeFilter {
    private ThreadNoticeFilter() {}

    /// `notices` is every notice of the event.
    public static List<Notice> select(
            RunEvent event, RunProgress before, RunProgress now, String chat, List<Notice> notices) {
        return select(event, before, now, chat, " ", notices);
    }

    /// `beforeHealth` stands between a verified step and the cluster's health after it.
    private static List<Notice> select(
            RunEvent event,
            RunProgress before,
            RunProgress now,
            String chat,
            String beforeHealth,
            List<Notice> notices) {
        var lines = notices.stream()
                .filter(notice -> !(notice instanceof Notice.CardShown))
                .toList();
        var kept = switch (event) {
            case RunEvent.Proposed _,
                    RunEvent.Intended _,
                    RunEvent.Acted _,
                    RunEvent.Advanced _,
                    RunEvent.NotDone _,
                    RunEvent.Repeated _,
                    RunEvent.Failed _ -> List.<Notice>of();
            // The voter already got an answer in their own chat. People in other chats see who tried.
            case RunEvent.VoteRefused(_, var account, _) ->
                account.startsWith(chat + ":") ? List.<Notice>of() : lines;
            case RunEvent.Voted(var vote, _) ->
                vote instanceof Vote.Yes
                                && now.votes().size() < now.request().rule().approvals()
                        ? lines
                        : List.<Notice>of();
            case RunEvent.Deferred _ -> now.deferrals() == 1 ? lines : List.<Notice>of();
            case RunEvent.Permitted _ -> startNotices(now, notices);
            case RunEvent.Verified verified -> verifiedNotices(verified, before, now, beforeHealth);
            case RunEvent.Closed _ -> EventNotices.runNotice(now, summarizeRun(now));
            case RunEvent.VoteLapsed _,
                    RunEvent.Unknown _,
                    RunEvent.Rebooted _,
                    RunEvent.Diagnosed _,
                    RunEvent.NeedsPerson _,
                    RunEvent.Heard _,
                    RunEvent.Spilled _,
                    RunEvent.StopAsked _,
                    RunEvent.Stopped _,
                    RunEvent.Resumed _,
                    RunEvent.RetryAsked _,
                    RunEvent.AbortAsked _,
                    RunEvent.Skipped _,
                    RunEvent.KeysDeleted _,
                    RunEvent.Parked _,
                    RunEvent.Recovered _ -> lines;
        };
        return Stream.concat(kept.stream(), notices.stream().filter(Notice.CardShown.class::isInstance))
                .toList();
    }

    private static List<Notice> startNotices(RunProgress now, List<Notice> notices) {
        var start = new ArrayList<>(EventNotices.runNotice(now, describeStart(now)));
        for (var notice : notices) {
            if (notice instanceof Notice.CardShown(var card)) {
                start.add(new Notice.PlanAttached(card));
            }
        }
        return start;
    }

    /// Returns what the channel itself is told of an event. A run that stands still keeps its cluster locked, and only
    /// those who follow its thread would learn of that.
    public static List<Notice> selectForChannel(RunEvent event, RunProgress now) {
        if (!(event instanceof RunEvent.NeedsPerson || event instanceof RunEvent.Stopped)) {
            return List.of();
        }
        var how = event instanceof RunEvent.Stopped ? " was stopped before " : " has halted at ";
        var headline = Utc.clock(now.updated()) + " Plan " + now.digest().brief() + how
                + (now.mark().isUndo() ? "the " : "") + EventNotices.clampedStepMark(now) + " of " + now.stepCount()
                + ": " + now.plan().title() + ".";
        var rows = List.of(
                Report.Row.headline(headline),
                Report.Row.text("Its thread says why, and its card shows how it stands and what you can do."));
        return List.of(new Notice.Reported(Report.of(rows)));
    }

    /// Returns all that is `notices`, each line of the run with what a thread shows in its place. The health gets a
    /// line of its own. Only the whole last line has the checkpoint.
    public static List<Notice> abridgeForTerminal(
            RunEvent event, RunProgress before, RunProgress now, List<Notice> notices) {
        var thread = select(event, before, now, TerminalApproval.ACCOUNT_KIND, "\nhealth: ", notices);
        Function<Notice, Notice> abridged = whole -> {
            var shown = thread.stream().filter(whole.getClass()::isInstance).findFirst();
            return new Notice.Abridged(whole, shown.map(Notice::text).orElse(""));
        };
        return notices.stream()
                .map(one -> thread.contains(one) ? one : abridged.apply(one))
                .toList();
    }

    private static List<Notice> verifiedNotices(
            RunEvent.Verified event, RunProgress before, RunProgress now, String beforeHealth) {
        var mark = event.mark();
        var isIrreversible = !mark.isUndo() && now.plan().isIrreversible(mark.step());
        if (!isIrreversible && now.quorum().words().equals(before.quorum().words())) {
            return List.of();
        }
        var text = describeVerifiedStep(event, now)
                + (isIrreversible ? " This step cannot be undone." : "")
                + beforeHealth
                + HealthText.describeAfterStep(event, now.plan());
        return List.of(new Notice.StepChanged(now.run(), now.digest().brief(), mark, Notice.StepState.VERIFIED, text));
    }

    private static String describeVerifiedStep(RunEvent.Verified event, RunProgress now) {
        var step = now.plan().step(event.mark().step());
        var position = event.mark().step() + " of " + now.stepCount();
        var proof = Sentences.withFullStop(event.proof());
        if (event.mark().isUndo()) {
            return "The rollback has passed step " + position + " (" + step.title() + "): " + proof;
        }
        if (event.checks().filter(checks -> !checks.passed()).isPresent()) {
            return "Step " + position + " is done, but not verified: " + proof;
        }
        if (event.already()) {
            return "Step " + position + " had nothing to change: " + proof;
        }
        return StepResultText.of(step.action(), now.plan())
                .map(result -> result + " (step " + position + ").")
                .orElse("The check in step " + position + " passed: " + proof);
    }

    /// Tells readers that the gaps between the step numbers are intended.
    private static String describeStart(RunProgress now) {
        return "running: approved by " + new RunSummary(now).approvers() + "."
                + (now.stepCount() == 1
                        ? ""
                        : " I report only the steps that change the cluster's health or cannot be undone.");
    }

    private static String summarizeRun(RunProgress now) {
        if (now.state() == RunState.EXPIRED
                && !now.updated().isBefore(now.request().posted())) {
            return "expired: it was not approved in time, and nothing was changed.";
        }
        if (now.state() != RunState.DONE && now.state() != RunState.FAILED) {
            return now.stateLabel() + ": " + now.last();
        }
        var end = new RunSummary(now);
        var facts = end.facts();
        return Sentences.joinLines(
                now.stateLabel() + ": " + now.plan().title() + (now.state() == RunState.DONE ? ", in " : ", after ")
                        + end.describeDuration() + ".",
                "Result: " + facts.get("Result"),
                "Asked by " + Sentences.withFullStop(facts.getOrDefault("Asked by", "")) + " Approved by "
                        + end.approvers() + ".",
                end.findRemainingWork().orElse(""));
    }
}
