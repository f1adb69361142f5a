package dev.quorate.core.runner;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.observe.PreflightRunner;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Readiness;
import dev.quorate.core.port.Clock;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunProgress;
import java.time.Duration;
import java.util.Optional;

/// Tries the needs of a running plan's remaining steps again: before its first change, since the approval may have
/// taken minutes, and before its first step that cannot be undone.
final class PreflightGate {
    /// A preflight check that is younger than this stands for the point of no return, too.
    private static final Duration MAX_CHECK_AGE = Duration.ofSeconds(3);

    private final Plan plan;
    private final PreflightRunner preflight;
    private final Clock clock;
    private Optional<PassedCheck> passed = Optional.empty();

    private record PassedCheck(int step, Duration at) {}

    PreflightGate(Plan plan, PreflightRunner preflight, Clock clock) {
        this.plan = plan;
        this.preflight = preflight;
        this.clock = clock;
    }

    /// Whether a preflight check must come before this step.
    boolean isDue(RunProgress progress, Mark mark) {
        return !mark.isUndo()
                && !plan.bringsBack(mark.step())
                && (progress.isFirstChange(mark) || isFirstIrreversible(mark.step()))
                && passed.filter(last -> last.step() == mark.step()
                                || clock.elapsed().minus(last.at()).compareTo(MAX_CHECK_AGE) < 0)
                        .isEmpty();
    }

    Readiness checkFrom(Mark mark, ClusterState seen) throws InterruptedException {
        var readiness = preflight.check(plan, mark.step(), seen);
        passed = readiness.isReady() ? Optional.of(new PassedCheck(mark.step(), clock.elapsed())) : Optional.empty();
        return readiness;
    }

    private boolean isFirstIrreversible(int number) {
        return plan.step(number).pointOfNoReturn()
                && plan.steps().stream().limit(number - 1L).noneMatch(step -> step.pointOfNoReturn());
    }
}
