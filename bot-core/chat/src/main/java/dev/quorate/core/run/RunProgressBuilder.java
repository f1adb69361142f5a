package dev.quorate.core.run;

import dev.quorate.core.approval.ApprovalEligibility;
import dev.quorate.core.approval.PlanSupporters;
import dev.quorate.core.approval.Request;
import dev.quorate.core.approval.Vote;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.fingerprint.FingerprintReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The mutable accumulator that folds a run's events into a [RunProgress].
final class RunProgressBuilder {
    private final RunId run;
    private final Request request;
    private final Place place;
    private final List<Place> mirrorPlaces;
    private final List<Vote> votes = new ArrayList<>();
    private PlanSupporters support;
    private RunState state = RunState.WAITING;
    private Mark mark = Mark.forward(1);
    private RunProgress.StepPhase phase = RunProgress.StepPhase.UNTOUCHED;
    private int verifiedStep;
    private int lastBegunStep;
    private Fingerprint baseline;
    private int deferrals;
    private int triesWithoutEffect;
    private boolean stopAsked;
    private final List<Integer> left = new ArrayList<>();
    private List<String> offeredCommands = List.of();
    private String statusText = "";
    private Instant permittedAt = Instant.EPOCH;
    private Instant updatedAt;
    private long sequence;
    private Quorum quorum;
    private final Map<Integer, RunEvent.Checks> checks = new HashMap<>();

    RunProgressBuilder(RunEntry first, RunEvent.Proposed proposed) {
        run = first.run();
        request = proposed.request();
        support = PlanSupporters.of(request);
        place = proposed.place();
        mirrorPlaces = proposed.mirrors();
        baseline = request.plan().fingerprint();
        updatedAt = first.at();
        sequence = first.sequence();
        quorum = request.plan().start().quorum();
    }

    RunProgressBuilder(RunProgress from) {
        run = from.run();
        request = from.request();
        place = from.place();
        mirrorPlaces = from.mirrors();
        votes.addAll(from.votes());
        support = from.support();
        state = from.state();
        mark = from.mark();
        phase = from.phase();
        verifiedStep = from.verified();
        lastBegunStep = from.begun();
        baseline = from.baseline();
        deferrals = from.deferrals();
        triesWithoutEffect = from.misses();
        stopAsked = from.stopAsked();
        left.addAll(from.left());
        offeredCommands = from.choices();
        statusText = from.last();
        permittedAt = from.permitted();
        updatedAt = from.updated();
        sequence = from.sequence();
        quorum = from.quorum();
        checks.putAll(from.checks());
    }

    void apply(RunEntry entry) {
        if (entry.sequence() != sequence + 1) {
            throw new IllegalArgumentException(
                    "event " + entry.sequence() + " of " + run + " does not follow " + sequence);
        }
        sequence = entry.sequence();
        updatedAt = entry.at();
        switch (entry.event()) {
            case RunEvent.Proposed _ -> throw new IllegalArgumentException(run + " was proposed twice");
            case RunEvent.Voted(var vote, _) -> {
                if (vote instanceof Vote.Yes) {
                    // An approval from the terminal replaces the same person's approval from a chat.
                    votes.removeIf(earlier ->
                            earlier instanceof Vote.Yes && earlier.person().equals(vote.person()));
                }
                votes.add(vote);
                support = vote instanceof Vote.Yes
                        ? support.withPerson(vote.person(), vote.account())
                        : support.withoutPerson(vote.person());
            }
            case RunEvent.VoteLapsed(var person, _, _) -> {
                votes.removeIf(vote -> vote.person().equals(person));
                support = support.withoutPerson(person);
            }
            case RunEvent.VoteRefused _, RunEvent.Heard _, RunEvent.Spilled _, RunEvent.Repeated _ -> {}
            case RunEvent.Permitted _ -> {
                resumeRunning();
                permittedAt = entry.at();
            }
            case RunEvent.Intended(var at) -> applyIntended(at);
            case RunEvent.Acted(var at, _) -> moveTo(at, RunProgress.StepPhase.ACTED);
            case RunEvent.Advanced(_, var how) -> statusText = how;
            case RunEvent.Unknown(var at, var why) -> failAt(at, RunProgress.StepPhase.UNKNOWN, why);
            case RunEvent.NotDone(var at, var proof) -> {
                failAt(at, RunProgress.StepPhase.UNTOUCHED, proof);
                triesWithoutEffect++;
            }
            case RunEvent.Deferred(var at, var why, _) -> {
                failAt(at, RunProgress.StepPhase.UNTOUCHED, why);
                deferrals++;
            }
            case RunEvent.Verified event -> applyVerified(event);
            case RunEvent.Failed(var at, var why, var acted) ->
                failAt(at, acted ? RunProgress.StepPhase.ACTED_IN_VAIN : RunProgress.StepPhase.FAILED, why);
            case RunEvent.Diagnosed _, RunEvent.KeysDeleted _ -> {}
            case RunEvent.Rebooted(_, var host, var boot) -> applyReboot(host, boot);
            case RunEvent.NeedsPerson(var why, var offered) -> haltIn(RunState.NEEDS_PERSON, why, offered);
            case RunEvent.StopAsked(var person, var account) -> {
                stopAsked = true;
                support = account.isEmpty() || hasChangedAnything() ? support : support.withoutPerson(person);
            }
            case RunEvent.Stopped(var left) -> haltIn(RunState.STOPPED, left, List.of("resume", "abort"));
            case RunEvent.Skipped _ -> skipUndo();
            case RunEvent.Parked(var left) -> {
                state = RunState.PAUSED;
                statusText = left;
            }
            case RunEvent.Recovered _ -> state = state == RunState.PAUSED ? RunState.RUNNING : state;
            case RunEvent.Resumed(var person, var account) -> {
                if (recordSupportToContinue(person, account)) {
                    resumeRunning();
                }
            }
            case RunEvent.RetryAsked(var person, var account) -> {
                if (recordSupportToContinue(person, account)) {
                    retryStep();
                }
            }
            case RunEvent.AbortAsked _ -> beginRollback();
            case RunEvent.Closed(var end, var summary) -> haltIn(end, summary, List.of());
        }
    }

    private boolean hasChangedAnything() {
        return RunProgress.changesAnything(request.plan(), lastBegunStep);
    }

    /// Before the first change, continuing takes as many people as the approval did, and someone other than the asker
    /// must give the command. A command without a recorded account has let the run continue by itself.
    private boolean recordSupportToContinue(String person, String account) {
        if (account.isEmpty() || hasChangedAnything()) {
            return true;
        }
        support = support.withPerson(person, account)
                .withMayContinue(support.onward() || !person.equals(request.asker()));
        return support.onward()
                && ApprovalEligibility.hasEnoughPeople(request, support.people().keySet());
    }

    private void moveTo(Mark at, RunProgress.StepPhase now) {
        mark = at;
        phase = now;
    }

    private void failAt(Mark at, RunProgress.StepPhase now, String why) {
        moveTo(at, now);
        statusText = why;
    }

    /// A step that begins while an earlier one has no result yet runs beside it. The mark stays at the earlier one.
    private void applyIntended(Mark at) {
        var isConcurrent = phase == RunProgress.StepPhase.INTENDED && !at.isUndo() && at.step() > mark.step();
        if (!isConcurrent) {
            moveTo(at, RunProgress.StepPhase.INTENDED);
        }
        lastBegunStep = Math.max(lastBegunStep, at.step());
    }

    private void applyVerified(RunEvent.Verified event) {
        var at = event.mark();
        if (at.isUndo()) {
            moveTo(Mark.back(at.step() - 1), RunProgress.StepPhase.UNTOUCHED);
        } else {
            verifiedStep = at.step();
            event.checks().ifPresent(made -> checks.put(at.step(), made));
            var hasNextBegun = lastBegunStep > at.step();
            moveTo(
                    Mark.forward(at.step() + 1),
                    hasNextBegun ? RunProgress.StepPhase.INTENDED : RunProgress.StepPhase.UNTOUCHED);
        }
        baseline = StateDrift.nextBaseline(request.plan(), lastBegunStep, baseline, event.seen());
        deferrals = 0;
        triesWithoutEffect = 0;
        statusText = event.proof();
        quorum = event.quorum();
    }

    /// What the step under way did on that host may be gone, so its outcome is unknown again.
    private void applyReboot(Address host, String boot) {
        baseline = new FingerprintReader(baseline).withBootId(host, boot);
        triesWithoutEffect = 0;
        if (phase == RunProgress.StepPhase.ACTED
                && request.plan().step(mark.step()).action().effects().host().equals(Optional.of(host))) {
            phase = RunProgress.StepPhase.UNKNOWN;
            statusText = host + " rebooted";
        }
    }

    private void haltIn(RunState now, String why, List<String> offered) {
        state = now;
        statusText = why;
        offeredCommands = offered;
        stopAsked = false;
        support = support.withMayContinue(false);
    }

    private void resumeRunning() {
        state = RunState.RUNNING;
        support = support.withMayContinue(true);
        offeredCommands = List.of();
        stopAsked = false;
        deferrals = 0;
        triesWithoutEffect = 0;
    }

    /// Retries a step: a failed one starts over, a successful action is only verified again, and an unknown outcome is
    /// resolved first.
    private void retryStep() {
        resumeRunning();
        phase = switch (phase) {
            case FAILED, UNTOUCHED, GIVEN_UP -> RunProgress.StepPhase.UNTOUCHED;
            case ACTED, ACTED_IN_VAIN -> RunProgress.StepPhase.ACTED;
            case INTENDED, UNKNOWN -> RunProgress.StepPhase.UNKNOWN;
        };
    }

    /// Starts to undo steps, beginning with the one that may have had an effect. A second abort skips what
    /// cannot be undone, so that a host that is gone cannot block the cluster.
    private void beginRollback() {
        if (mark.isUndo() && state == RunState.NEEDS_PERSON) {
            skipUndo();
        } else {
            moveTo(Mark.back(build().firstStepToUndo()), RunProgress.StepPhase.UNTOUCHED);
        }
        resumeRunning();
    }

    /// Skips the undo of the failed step, or of all remaining steps if the obstacle blocks each of them.
    private void skipUndo() {
        if (phase == RunProgress.StepPhase.UNTOUCHED || phase == RunProgress.StepPhase.GIVEN_UP) {
            phase = RunProgress.StepPhase.GIVEN_UP;
        } else {
            left.add(mark.step());
            moveTo(Mark.back(mark.step() - 1), RunProgress.StepPhase.UNTOUCHED);
        }
    }

    RunProgress build() {
        return new RunProgress(
                run,
                request,
                place,
                mirrorPlaces,
                state,
                votes,
                support,
                mark,
                phase,
                verifiedStep,
                lastBegunStep,
                baseline,
                deferrals,
                triesWithoutEffect,
                stopAsked,
                left,
                offeredCommands,
                statusText,
                permittedAt,
                updatedAt,
                sequence,
                quorum,
                checks);
    }
}
