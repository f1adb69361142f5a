package dev.quorate.core.notice;

import dev.quorate.core.approval.ApprovalEligibility;
import dev.quorate.core.approval.Vote;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.fingerprint.FingerprintReader;
import dev.quorate.core.notice.Notice.StepState;
import dev.quorate.core.plan.Effects;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PodTarget;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Turns an event into notices: one line for the thread, and the updated card. Pure.
public final class EventNotices {
    private EventNotices() {}

    /// `now` and `checkpoint` are the progress and the record's checkpoint after the event. `via` is the endpoint that
    /// the listed commands point at.
    public static List<Notice> of(RunEvent event, RunProgress now, Url via, AuditCheckpoint checkpoint) {
        var notices = new ArrayList<>(threadNotices(event, now, checkpoint));
        if (!isHostOutput(event) && !(event instanceof RunEvent.VoteRefused)) {
            notices.add(new Notice.CardShown(Card.of(now, via)));
        }
        return notices;
    }

    private static List<Notice> threadNotices(RunEvent event, RunProgress now, AuditCheckpoint checkpoint) {
        return switch (event) {
            case RunEvent.Proposed _, RunEvent.KeysDeleted _ -> List.of();
            case RunEvent.Voted(var vote, _) -> List.of(voteNotice(now, vote));
            case RunEvent.VoteRefused(var person, var account, var refusal) ->
                List.of(new Notice.VoteCast(
                        now.run(),
                        shortDigest(now),
                        person.isEmpty() ? account : person,
                        false,
                        refusal.text(),
                        Notice.Audience.ROOM,
                        refusal.code()));
            case RunEvent.VoteLapsed(var person, _, var why) ->
                List.of(new Notice.VoteCast(
                        now.run(),
                        shortDigest(now),
                        person,
                        false,
                        why + " The plan waits for another vote.",
                        Notice.Audience.ROOM,
                        RefusalCode.UNSPECIFIED));
            case RunEvent.Permitted(var by) -> runNotice(now, "running: approved by " + String.join(", ", by) + ".");
            case RunEvent.Intended(var mark) -> stepNotice(now, mark, StepState.STARTED, stepTitle(now, mark));
            case RunEvent.Acted(var mark, var notes) ->
                notes.isEmpty() ? List.of() : stepNotice(now, mark, StepState.ACTED, describeAction(now, mark, notes));
            // The card shows this and is edited in place.
            case RunEvent.Advanced _ -> List.of();
            case RunEvent.Deferred(var mark, var why, var pause) ->
                stepNotice(
                        now,
                        mark,
                        StepState.DEFERRED,
                        "not yet: " + Sentences.withFullStop(why) + " Next try in "
                                + Amounts.duration(Duration.ofSeconds(Math.ceilDiv(pause.toMillis(), 1000))) + ".");
            case RunEvent.Unknown(var mark, var why) ->
                stepNotice(
                        now,
                        mark,
                        StepState.UNKNOWN,
                        "outcome unknown: " + Sentences.withFullStop(why) + " I am checking whether it happened.");
            case RunEvent.NotDone(var mark, var proof) ->
                stepNotice(now, mark, StepState.NOT_DONE, introduceNotDone(now) + proof);
            case RunEvent.Verified verified -> verifiedNotices(now, verified);
            case RunEvent.Failed(var mark, var why, var acted) ->
                stepNotice(now, mark, StepState.FAILED, introduceFailure(now, mark, acted) + why);
            case RunEvent.Repeated(var mark, var step) ->
                stepNotice(
                        now,
                        mark,
                        StepState.WAITING,
                        "Before this step, step " + step + " runs again, because its result no longer holds: "
                                + stepTitle(now, Mark.forward(step)));
            case RunEvent.Diagnosed(var findings) ->
                List.of(new Notice.Reported(
                        now.run().value(), HaltedRunText.reportCauses(findings), Notice.Audience.ROOM));
            case RunEvent.Rebooted(_, var host, _) ->
                runNotice(
                        now, "running: " + host + " rebooted. Its state still matches the plan, so the run continues.");
            case RunEvent.NeedsPerson(var why, var choices) ->
                runNotice(now, "needs a person: " + why + (why.endsWith("`") ? "" : describeNextCommand(choices)));
            case RunEvent.Heard output -> List.of(hostLines(now, output));
            case RunEvent.Spilled(var last, var slice) -> List.of(new Notice.HostSpill(hostLines(now, last), slice));
            case RunEvent.StopAsked(var person, var account) ->
                runNotice(now, describeStop(now, Vote.voterLabel(person, account)));
            case RunEvent.Stopped(var left) -> runNotice(now, "stopped: " + left);
            case RunEvent.Resumed(var person, var account) ->
                runNotice(
                        now,
                        describeResumeOrRetry(now, Vote.voterLabel(person, account), "The run continues.", "resume"));
            case RunEvent.RetryAsked(var person, var account) ->
                runNotice(
                        now,
                        describeResumeOrRetry(
                                now,
                                Vote.voterLabel(person, account),
                                "I am trying " + (now.mark().isUndo() ? "the " : "") + now.mark() + " again.",
                                "retry"));
            case RunEvent.AbortAsked abort
            when abort.equals(RunEvent.AbortAsked.BY_QUORATE) ->
                runNotice(
                        now,
                        "running: This plan no longer fits the cluster, so I am aborting it and undoing its steps.");
            case RunEvent.AbortAsked(var person, var account) ->
                runNotice(
                        now,
                        "running: " + Vote.voterLabel(person, account)
                                + " said `abort`. I am undoing the steps that can be undone.");
            case RunEvent.Skipped(var mark) ->
                runNotice(now, "running: I am skipping the " + mark + ": " + Sentences.withFullStop(now.last()));
            case RunEvent.Parked(var left) ->
                runNotice(
                        now, "paused: Quorate is shutting down. The run continues when Quorate starts again. " + left);
            case RunEvent.Recovered(var where) -> runNotice(now, now.state().label() + ": " + where);
            case RunEvent.Closed(_, var summary) ->
                runNotice(now, now.stateLabel() + ": " + withCheckpoint(summary, checkpoint));
        };
    }

    /// Keys are written in many transactions, some of which may have been applied.
    private static String introduceNotDone(RunProgress now) {
        return now.plan().restoresKeys() ? "not finished: " : "the action had no effect: ";
    }

    private static String introduceFailure(RunProgress now, Mark mark, boolean acted) {
        var title = quoteTitle(now, mark);
        if (acted) {
            return (mark.isUndo() ? "The undo of " : "") + title + " was carried out, but its verification failed: ";
        }
        return mark.isUndo()
                ? HaltedRunText.introduceFailedUndo(title, now.plan().step(mark.step()))
                : title + " failed: ";
    }

    private static String describeStop(RunProgress now, String who) {
        if (now.state() != RunState.RUNNING) {
            return now.state().label() + ": " + who + " said `stop`, and no longer agrees to continue.";
        }
        return who + " asked to stop: "
                + (isSavingSnapshot(now) ? "I am canceling the snapshot." : "I will stop after the current step.");
    }

    private static boolean isSavingSnapshot(RunProgress now) {
        return now.phase() == RunProgress.StepPhase.INTENDED
                && now.plan().step(now.mark().step()).effects().pace() == Effects.Pace.DOWNLOADS_DATA;
    }

    /// Before the first change, one person's command may not be enough to continue.
    private static String describeResumeOrRetry(RunProgress now, String who, String effect, String word) {
        return now.state() == RunState.RUNNING
                ? "running: " + who + " said `" + word + "`. " + effect
                : now.state().label() + ": " + who + " wants to continue. "
                        + ApprovalEligibility.describeMissingConsent(now.request(), now.support()) + "\nTo agree, say `"
                        + word + "`.";
    }

    /// Adds the checkpoint for `--json` and the whole journal, so that a script can keep a copy that the record's owner
    /// cannot change. What is left to do stays at the end.
    private static String withCheckpoint(String summary, AuditCheckpoint checkpoint) {
        var parts = summary.split("\n", 2);
        return checkpoint.equals(AuditCheckpoint.EMPTY)
                ? summary
                : Sentences.joinLines(
                        parts[0],
                        "Checkpoint of the record: " + checkpoint.toShortText() + ".",
                        parts.length > 1 ? parts[1] : "");
    }

    /// Returns one line with the record's checkpoint and the run that ended there. Empty while the run is open, and
    /// for a record without hashes.
    public static Optional<String> checkpointLine(RunProgress now, AuditCheckpoint checkpoint) {
        if (!now.state().isOver() || checkpoint.equals(AuditCheckpoint.EMPTY)) {
            return Optional.empty();
        }
        return Optional.of("checkpoint " + checkpoint.toShortText() + " of the record: run " + now.run() + " on "
                + now.plan().ask().cluster() + " " + now.stateLabel() + ", its event " + now.sequence());
    }

    private static List<Notice> verifiedNotices(RunProgress now, RunEvent.Verified event) {
        var notices = new ArrayList<>(stepNotice(now, event.mark(), StepState.VERIFIED, describeProof(now, event)));
        if (event.mark().isUndo() || now.plan().step(event.mark().step()).changes()) {
            notices.add(new Notice.HealthSeen(
                    now.run().value(), areAllVotersHealthy(event), describeHealth(event, now.plan())));
        }
        return notices;
    }

    /// etcd's own answer to a change names members by their ids, so it is left to the audit record.
    private static String describeAction(RunProgress now, Mark mark, List<String> notes) {
        var step = now.plan().step(mark.step());
        var actions = mark.isUndo() && step.undo() instanceof Undo.By by ? by.actions() : List.of(step.action());
        var details = String.join("; ", notes);
        if (actions.size() != 1) {
            return details;
        }
        var action = actions.getFirst();
        // What etcd answers to a call only repeats the action. A host or a download has more to tell.
        var isRepeated = action.effects().host().isEmpty() && action.effects().pace() != Effects.Pace.DOWNLOADS_DATA;
        return StepResultText.of(action, now.plan())
                .map(result -> result + (isRepeated ? ". I am verifying the result." : ". For information: " + details))
                .orElse(details);
    }

    private static String describeProof(RunProgress now, RunEvent.Verified event) {
        var step = now.plan().step(event.mark().step());
        var title = quoteTitle(now, event.mark());
        if (event.mark().isUndo()) {
            return describeUndo(step, title, event);
        }
        if (event.already()) {
            return title + " was already done, so I changed nothing. Verified: " + event.proof();
        }
        var isChecked = event.checks().map(RunEvent.Checks::passed).orElse(true);
        var proof = (isChecked ? "Verified: " : "Not checked: ") + event.proof();
        return StepResultText.of(step.action(), now.plan())
                .map(result -> result + ". " + proof)
                .orElse(proof);
    }

    private static String describeUndo(Step step, String title, RunEvent.Verified event) {
        if (step.undo() instanceof Undo.NotNeeded) {
            return step.changes()
                    ? "The rollback leaves " + title + " as it is, because that step needs no undo."
                    : title + " changed nothing, so it needs no undo.";
        }
        // The start may have been refused, or etcd may still be starting. The proof says which.
        if (step.undo().restarts().stream().anyMatch(event.seen()::isDownOn)) {
            return "I undid " + title + " as far as I could. Result: " + event.proof();
        }
        return (event.already() ? title + " is already undone" : "Undid " + title) + ". Verified: " + event.proof();
    }

    private static String quoteTitle(RunProgress now, Mark mark) {
        return "\"" + now.plan().step(mark.step()).title() + "\"";
    }

    private static boolean areAllVotersHealthy(RunEvent.Verified event) {
        var quorum = event.quorum();
        return quorum.voters() > 0 && quorum.healthy() == quorum.voters();
    }

    private static String describeHealth(RunEvent.Verified event, Plan plan) {
        var facts = new FingerprintReader(event.seen());
        var down = facts.members().entrySet().stream()
                .filter(member -> !member.getValue().learner() && !facts.isHealthy(member.getKey()))
                .map(member -> DriftText.nameOfMember(
                        plan, event.seen(), member.getKey().hex()))
                .toList();
        if (event.quorum().voters() == 0) {
            return "health: " + HealthText.describeAfterStep(event, plan);
        }
        return "health: " + event.quorum().words()
                + "."
                + (down.isEmpty()
                        ? ""
                        : " " + Amounts.list(down) + Amounts.plural(down.size(), " is", " are") + " down.")
                + describeLeader(plan, event.seen());
    }

    private static String describeLeader(Plan plan, Fingerprint seen) {
        return new FingerprintReader(seen)
                .leader()
                .map(leader -> " The leader is " + DriftText.nameOfMember(plan, seen, leader.hex()) + ".")
                .orElse("");
    }

    private static boolean isHostOutput(RunEvent event) {
        return event instanceof RunEvent.Heard || event instanceof RunEvent.Spilled;
    }

    private static Notice.HostLines hostLines(RunProgress now, RunEvent.Heard output) {
        return new Notice.HostLines(
                now.run(), shortDigest(now), output.mark(), output.host(), unitName(now.plan()), output.lines());
    }

    private static Notice voteNotice(RunProgress now, Vote vote) {
        var text = switch (vote) {
            case Vote.Yes yes -> yes.voterLabel() + " approved " + shortDigest(now);
            case Vote.No no -> no.voterLabel() + " denied " + shortDigest(now) + " because " + no.reason();
        };
        return new Notice.VoteCast(
                now.run(), shortDigest(now), vote.person(), true, text, Notice.Audience.ROOM, RefusalCode.UNSPECIFIED);
    }

    static List<Notice> runNotice(RunProgress now, String text) {
        return List.of(new Notice.RunChanged(now.run(), shortDigest(now), now.state(), text, Optional.empty()));
    }

    private static List<Notice> stepNotice(RunProgress now, Mark mark, StepState state, String text) {
        var line = state.symbol() + mark + " of " + now.stepCount() + ": " + text;
        return List.of(new Notice.StepChanged(now.run(), shortDigest(now), mark, state, line));
    }

    private static String stepTitle(RunProgress now, Mark mark) {
        var step = now.plan().step(mark.step());
        return mark.isUndo() ? step.undo().words() : step.title();
    }

    /// Returns the one thing to do, on a line of its own. What `abort` would do stands before it. A halt that ends
    /// with a command has a better one.
    private static String describeNextCommand(List<String> choices) {
        return choices.contains("retry")
                ? "\nWhen you have fixed the cause, say `retry`."
                : describeChoices(choices).replaceFirst(" ", "\n");
    }

    /// Returns the offer with a leading space, or nothing if no command would change anything.
    static String describeChoices(List<String> choices) {
        return choices.isEmpty() ? "" : " Say `" + String.join("` or `", choices) + "`.";
    }

    /// In a pod, the focus names the helper, but the lines are those of etcd.
    private static String unitName(Plan plan) {
        return plan.focus().stream()
                .findFirst()
                .map(focus ->
                        plan.podOn(focus.address()).map(PodTarget::container).orElse(focus.unit()))
                .orElse("etcd");
    }

    private static String shortDigest(RunProgress now) {
        return now.digest().brief();
    }

    /// Clamps the mark to the plan's steps: it can be past the last one, or before the first in a rollback.
    static Mark clampedStepMark(RunProgress now) {
        return new Mark(
                Math.clamp(now.mark().step(), 1, now.stepCount()), now.mark().way());
    }

    /// One line for `status`.
    public static String statusLine(RunProgress now) {
        var plan = now.plan();
        return now.digest().brief() + "  " + now.run() + "  " + now.stateLabel() + "  " + plan.title()
                + "  asked by " + now.request().asker()
                + (now.state() == RunState.WAITING
                        ? ", " + now.request().describeNeededVotes(now.votes()) + ", expires "
                                + Utc.clock(now.request().expires())
                        : ", " + clampedStepMark(now) + " of " + now.stepCount()
                                + (now.last().isEmpty() ? "" : ": " + now.statusInOneLine()));
    }
}
