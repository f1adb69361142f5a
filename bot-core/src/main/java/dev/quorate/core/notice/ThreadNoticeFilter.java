package dev.quorate.core.notice;

import dev.quorate.core.approval.Vote;
import dev.quorate.core.cluster.Quorum;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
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
            case RunEvent.Voted(var vote) ->
                vote instanceof Vote.Yes
                                && now.votes().size() < now.request().rule().approvals()
                        ? lines
                        : List.<Notice>of();
            case RunEvent.Deferred _ -> now.deferrals() == 1 ? lines : List.<Notice>of();
            case RunEvent.Permitted _ ->
                EventNotices.runNotice(now, "running: approved by " + new RunSummary(now).approvers() + ".");
            case RunEvent.Verified(var mark, _, _, _, _, _) -> verifiedNotices(mark, before, now);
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
                    RunEvent.Parked _,
                    RunEvent.Recovered _ -> lines;
        };
        return Stream.concat(kept.stream(), notices.stream().filter(Notice.CardShown.class::isInstance))
                .toList();
    }

    /// Returns all that is `notices`, each line of the run with what a thread shows in its place. Votes stay as they
    /// are, because they answer whoever typed them. The end keeps its checkpoint, since a terminal gets no file.
    public static List<Notice> abridgeForTerminal(
            RunEvent event, RunProgress before, RunProgress now, AuditCheckpoint checkpoint, List<Notice> notices) {
        var thread = select(event, before, now, "", notices);
        Function<Notice, String> brief = line ->
                event instanceof RunEvent.Closed ? EventNotices.withCheckpoint(line.text(), checkpoint) : line.text();
        Function<Notice, Notice> abridged = whole -> {
            var shown = thread.stream().filter(whole.getClass()::isInstance).findFirst();
            return new Notice.Abridged(whole, shown.map(brief).orElse(""));
        };
        return notices.stream()
                .map(one -> thread.contains(one) || one instanceof Notice.VoteCast ? one : abridged.apply(one))
                .toList();
    }

    private static List<Notice> verifiedNotices(Mark mark, RunProgress before, RunProgress now) {
        var step = now.plan().step(mark.step());
        var forGood = step.pointOfNoReturn() && !mark.isUndo();
        var quorum = describeQuorum(now.quorum());
        if (!forGood && quorum.equals(describeQuorum(before.quorum()))) {
            return List.of();
        }
        var text = mark + " of " + now.stepCount() + ": "
                + (mark.isUndo() ? step.undo().words() : step.title()) + (forGood ? " (cannot be undone)" : "")
                + ". Now " + quorum + ".";
        return List.of(new Notice.StepChanged(now.run(), now.digest().brief(), mark, Notice.StepState.VERIFIED, text));
    }

    /// Describes the quorum, and warns explicitly if one more failure would lose the cluster.
    public static String describeQuorum(Quorum quorum) {
        return quorum.failureTolerance() == 0
                ? quorum.tally() + ", and one more failure stops the cluster"
                : quorum.words();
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
                now.stateLabel() + ": " + now.plan().title() + ", in " + end.describeDuration() + ". Approved by "
                        + end.approvers() + ". Asked by " + Sentences.withFullStop(facts.getOrDefault("Asked by", "")),
                "Before: " + facts.get("Before") + ".",
                "Result: " + facts.get("Result"),
                end.findRemainingWork().orElse(""));
    }
}
