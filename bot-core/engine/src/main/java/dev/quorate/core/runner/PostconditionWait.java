package dev.quorate.core.runner;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.run.HaltCode;
import dev.quorate.core.run.PodDrift;
import dev.quorate.core.runner.StepDecision.Fail;
import dev.quorate.core.runner.StepDecision.Poll;
import dev.quorate.core.runner.StepDecision.RedoAfterReboot;
import dev.quorate.core.runner.StepDecision.Verified;
import dev.quorate.core.runner.StepDecision.Yield;
import java.time.Duration;
import java.util.Optional;

/// One wait for the check after a step, whose action has succeeded or which only reads.
final class PostconditionWait {
    private final StepContext run;
    private final StepAttempt attempt;
    private final StepTimeout timeout;
    private Optional<Duration> holdsSince = Optional.empty();

    /// `first` is the observation with which the wait begins.
    PostconditionWait(StepContext run, StepAttempt attempt, ClusterState first) {
        this.run = run;
        this.attempt = attempt;
        this.timeout =
                new StepTimeout(attempt.step(), first, run.clock(), how -> run.reportProgress(attempt.mark(), how));
    }

    StepDecision decide(ClusterState seen) throws InterruptedException {
        return switch (attempt.verifyAfterSuccess(seen)) {
            case Verdict.Holds(var words) -> whileItHolds(seen, words);
            case Verdict.Unchecked(var why) -> Verified.unchecked(why, seen);
            case Verdict.Not unmet -> whileUnmet(seen, unmet);
        };
    }

    private StepDecision whileItHolds(ClusterState seen, String words) {
        var now = run.clock().elapsed();
        var since = holdsSince.orElse(now);
        holdsSince = Optional.of(since);
        if (now.minus(since).compareTo(attempt.requiredHoldTime()) >= 0) {
            return new Verified(words, seen, false, true);
        }
        return run.isStopRequested() ? new Yield() : new Poll(timeout.nextPause());
    }

    private StepDecision whileUnmet(ClusterState seen, Verdict.Not unmet) throws InterruptedException {
        holdsSince = Optional.empty();
        // A step that only reads leaves nothing half done, even after an hour's wait for a learner.
        if (attempt.isReadOnly() ? run.isStopRequested() : run.isShuttingDown()) {
            return new Yield();
        }
        var progress = run.progress();
        var podChanges = PodDrift.findBlocking(progress, Fingerprint.of(seen));
        if (!podChanges.isEmpty()) {
            return new StepDecision.Drift(seen, podChanges);
        }
        var awaitsReturn = run.absenceWait().shouldWait(progress, seen) && !progress.stopAsked();
        // A learner may take an hour to catch up, but not while nobody serves.
        var isOutage = (attempt.isReadOnly() || run.absenceWait().isInVain())
                && run.absenceWait().isQuorumOverdue(progress, seen);
        var isInVain = unmet.hopeless() || isOutage;
        var isOver = isInVain || (!timeout.hasTimeLeft(seen) && !awaitsReturn);
        if (RebootHandler.hasReboot(progress, seen) || (isOver && run.hasRebooted())) {
            return new RedoAfterReboot();
        }
        if (!isOver) {
            return new Poll(timeout.nextPause());
        }
        return new Fail(
                StepFailure.of(HaltCode.VERIFICATION_FAILED, unmet.hopeless()),
                isInVain ? unmet.why() : unmet.why() + timeout.describeTimeout(),
                attempt.step().changes());
    }
}
