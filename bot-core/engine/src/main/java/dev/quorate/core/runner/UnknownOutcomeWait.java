package dev.quorate.core.runner;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.notice.HaltedRunText;
import dev.quorate.core.notice.Sentences;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.run.HaltCode;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.runner.StepDecision.Halt;
import dev.quorate.core.runner.StepDecision.Poll;
import dev.quorate.core.runner.StepDecision.RedoAfterReboot;
import dev.quorate.core.runner.StepDecision.Report;
import dev.quorate.core.runner.StepDecision.Verified;
import dev.quorate.core.runner.StepDecision.Yield;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// One wait for evidence of what has become of an action whose answer was lost.
final class UnknownOutcomeWait {
    /// How long to investigate before asking a person.
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /// How often a wait for a blocked member reports that its reason has changed.
    private static final int MAX_REPORTS = 5;

    private final StepContext run;
    private final StepAttempt attempt;
    private final PollTimer timer;
    /// Since when every observation could have shown the action's effect.
    private Optional<Duration> clearSince = Optional.empty();

    private int reports;

    UnknownOutcomeWait(StepContext run, StepAttempt attempt) {
        this.run = run;
        this.attempt = attempt;
        this.timer = new PollTimer(
                run.clock(),
                attempt.blocksMember() ? Duration.ofSeconds(attempt.step().waitSeconds()) : TIMEOUT);
    }

    StepDecision decide(ClusterState seen) throws InterruptedException {
        return switch (attempt.verify(seen)) {
            case Verdict.Holds(var words) -> new Verified(words, seen, false, true);
            case Verdict.Unchecked(var why) -> Verified.unchecked(why, seen);
            case Verdict.Not(var why, _) -> whileUnmet(seen, why);
        };
    }

    private StepDecision whileUnmet(ClusterState seen, String why) throws InterruptedException {
        var mark = attempt.mark();
        var progress = run.progress();
        if (RebootHandler.hasReboot(progress, seen)) {
            return new RedoAfterReboot();
        }
        var now = run.clock().elapsed();
        clearSince = attempt.canObserveEffect(seen) ? Optional.of(clearSince.orElse(now)) : Optional.empty();
        if (clearSince.isPresent() && now.minus(clearSince.get()).compareTo(attempt.noEffectTimeout(seen)) >= 0) {
            var started = attempt.describeStartedUnit(seen);
            return started.isPresent()
                    ? new Report(new RunEvent.Acted(mark, List.of(started.get())))
                    : run.retryOrFail(attempt, StepFailure.of(HaltCode.ACTION_WITHOUT_EFFECT), why);
        }
        if (run.isShuttingDown()) {
            return new Yield();
        }
        if (attempt.blocksMember() && clearSince.isEmpty() && !why.equals(progress.last()) && reports < MAX_REPORTS) {
            reports++;
            run.reportProgress(mark, why);
        }
        var awaitsReturn = !attempt.blocksMember() && run.absenceWait().shouldWait(progress, seen);
        var isInVain = run.absenceWait().isInVain() && clearSince.isEmpty();
        if (awaitsReturn || (timer.hasTimeLeft() && !isInVain)) {
            return new Poll(timer.nextPause());
        }
        var doubt = "I cannot tell whether " + mark + " happened: " + why + ".";
        return new Halt(HaltCode.OUTCOME_UNKNOWN, Sentences.joinLines(doubt, HaltedRunText.of(progress, seen)), true);
    }
}
