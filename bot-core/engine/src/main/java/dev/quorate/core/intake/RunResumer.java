package dev.quorate.core.intake;

import dev.quorate.core.approval.ApprovalDecision;
import dev.quorate.core.approval.ApprovalPolicy;
import dev.quorate.core.approval.Permit;
import dev.quorate.core.approval.Rule;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.HaltedRunText;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.recording.Notifier;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.run.HaltCode;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.Utc;
import java.util.List;
import java.util.Optional;

/// Resumes the open runs of the audit record after a start or a store failure. Each is reported in its room, checked
/// again, and continued unless a person must decide. Nothing is replayed; a run continues with an observation.
public record RunResumer(
        RoomDirectory rooms,
        RunRecorder recorder,
        VoteHandler votes,
        ApprovalPolicy policy,
        People people,
        Notifier notifier,
        PlanExpiry expiry,
        Clock clock) {
    private static final String AFTER_RESTART_TEXT = "Quorate was restarted or reloaded. ";
    private static final String WRITE_FAILED_TEXT = "I could not write to the audit record. ";

    /// Continues each open run that its recorded votes still permit. First, `handleStops` handles any `stop` that
    /// was sent while no bot was running.
    public void resumeAll(RecordContinuity continuity, Runnable handleStops) {
        if (continuity == RecordContinuity.WENT_BACK) {
            recorder.loadOpenRuns().forEach(this::closeAsOutdated);
            handleStops.run();
            return;
        }
        var resumable = recorder.loadOpenRuns().stream()
                .flatMap(found -> prepareResume(found).stream())
                .toList();
        handleStops.run();
        resumable.forEach(Runnable::run);
        // Start any plan that has all its approvals, because the crash may have come right after its last vote.
        votes.applyRecordedVotes();
        if (continuity == RecordContinuity.UNKNOWN) {
            votes.dropApprovals("I was restarted");
        }
    }

    /// Closes a run that was read from an older copy of the store, which lacks later votes and steps. It must not
    /// stay open, because `abort` would undo steps of a repair that may have long been finished.
    private void closeAsOutdated(RunProgress found) {
        var consequence = found.hasChangedAnything()
                ? " It may lack later steps of this run, so I neither continue nor undo it. Say `diagnose` to check"
                        + " the cluster."
                : " It may lack a later denial, `stop` or step of this plan. Say `diagnose`, and ask again if the plan"
                        + " is still needed.";
        var state = found.hasChangedAnything() ? RunState.FAILED : RunState.VOID;
        recorder.appendHalt(
                found.run(),
                new RunEvent.Closed(state, Card.OLDER_RECORD_PREFIX + consequence),
                HaltCode.RECORD_OUTDATED);
    }

    /// Resumes runs that are recorded as running but that nothing has executed since a write failed. Synchronized, so
    /// that two callers cannot pick the same run.
    public synchronized void resumeAbandoned() {
        for (var queue : rooms.queues()) {
            queue.findAbandonedRun()
                    .ifPresent(found -> permitOrCloseRun(found)
                            .ifPresent(permit ->
                                    queue.execute(permit, found.run(), continuedEvent(found, WRITE_FAILED_TEXT))));
        }
    }

    /// Reports the run's last state. Returns the task that continues it, if any.
    private Optional<Runnable> prepareResume(RunProgress found) {
        var queue = rooms.findQueue(found.plan().ask().cluster());
        var resumable = found.state() == RunState.RUNNING || found.state() == RunState.PAUSED;
        if (queue.isPresent() && resumable && !found.hasChangedAnything() && expiry.isExpired(found)) {
            var why =
                    "The plan's approval expired at " + Utc.day(found.request().expires())
                            + ", and nothing had been changed by then. To continue, somebody other than "
                            + found.request().asker() + " must agree.";
            markNeedsPerson(
                    recorder.append(found.run(), recoveredEvent(found, AFTER_RESTART_TEXT)),
                    HaltCode.APPROVAL_LAPSED,
                    why,
                    List.of("retry", "abort"));
            return Optional.empty();
        }
        if (queue.isPresent() && resumable) {
            return permitOrCloseRun(found).map(permit -> {
                recorder.append(found.run(), continuedEvent(found, AFTER_RESTART_TEXT));
                return () -> queue.get().execute(permit, found.run());
            });
        }
        if (found.state() == RunState.WAITING && found.begun() > 0) {
            // Only the stop of a returned host has steps without votes of its own. It stays owed.
            var why = AFTER_RESTART_TEXT + "This stop was interrupted. Say `diagnose` to see what it has left.";
            recorder.append(found.run(), new RunEvent.Closed(RunState.FAILED, why));
            return Optional.empty();
        }
        if (found.state() == RunState.WAITING) {
            reviewWaitingPlan(found);
            return Optional.empty();
        }
        var now = recorder.append(found.run(), recoveredEvent(found, AFTER_RESTART_TEXT));
        if (queue.isEmpty()) {
            var why = "The cluster of this run is not in my configuration. Add it again, and run `systemctl reload"
                    + " quorate`.";
            markNeedsPerson(now, HaltCode.CONFIGURATION_CHANGED, why, List.of());
        } else if (now.choices().isEmpty()) {
            var why = "The cluster of this run is in my configuration again." + HaltedRunText.describeAbort(now);
            markNeedsPerson(now, HaltCode.CONFIGURATION_CHANGED, why, List.of("retry", "abort"));
        }
        return Optional.empty();
    }

    private static RunEvent recoveredEvent(RunProgress found, String why) {
        return new RunEvent.Recovered(why + HaltedRunText.describeOpenRun(found));
    }

    private static RunEvent continuedEvent(RunProgress found, String why) {
        return new RunEvent.Recovered(why + HaltedRunText.describeOpenRun(found)
                + "\nI am checking the cluster, and will continue the run if that is safe.");
    }

    /// Closes a run that its votes do not permit. Nobody could act on it, so it must not hold the cluster.
    private Optional<Permit> permitOrCloseRun(RunProgress found) {
        if (ApprovalDecision.of(found.request(), found.votes(), clock.now())
                instanceof ApprovalDecision.Permitted(var permit)) {
            return Optional.of(permit);
        }
        var why = "The approvals in the audit record do not permit this run. I leave everything as it is. ";
        recorder.appendHalt(
                found.run(),
                new RunEvent.Closed(RunState.FAILED, why + HaltedRunText.of(found)),
                HaltCode.APPROVAL_LAPSED);
        return Optional.empty();
    }

    /// Voids a waiting plan whose rule has changed, because its card may promise what a stricter rule forbids. If the
    /// rule is the same, reviews the votes, because the configured people may have changed. Only a plan
    /// that stays open is said to be still waiting.
    private void reviewWaitingPlan(RunProgress found) {
        var hasNewRule =
                !findCurrentRule(found.plan()).demandsSameAs(found.request().rule());
        var waiting = recorder.append(
                found.run(),
                hasNewRule || expiry.isExpired(found)
                        ? new RunEvent.Recovered(AFTER_RESTART_TEXT.strip())
                        : recoveredEvent(found, AFTER_RESTART_TEXT));
        var risk = waiting.plan().risk();
        if (hasNewRule) {
            var why = "The approval rule for " + risk.word() + " plans changed while this plan waited. Nothing was"
                    + " changed. Ask again for a plan under the current rule.";
            recorder.appendHalt(waiting.run(), new RunEvent.Closed(RunState.VOID, why), HaltCode.CONFIGURATION_CHANGED);
        } else {
            votes.revalidateVotes(waiting);
        }
    }

    /// Counts the team again, so that a vote that was given as one of two never starts the plan alone.
    private Rule findCurrentRule(Plan plan) {
        return rooms.findQueue(plan.ask().cluster())
                .map(queue -> ApproverShortage.Speakers.of(queue.inventory(), people, notifier))
                .map(speakers -> speakers.fitRule(policy, plan))
                .orElseGet(() -> policy.ruleFor(plan));
    }

    private void markNeedsPerson(RunProgress progress, HaltCode code, String why, List<String> choices) {
        recorder.appendHalt(progress.run(), new RunEvent.NeedsPerson(why, choices), code);
    }
}
