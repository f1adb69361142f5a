package dev.quorate.core.runner;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.port.Clock;
import dev.quorate.core.run.LastingCause;
import dev.quorate.core.run.PodDrift;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.TransientOutageFinder;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// How long a run waits for a host, a member or the quorum to come back before it asks a person. The time does not end
/// with their return, because etcd needs a while after that. It ends at once for a [LastingCause].
final class AbsenceWait {
    static final Duration POLL_PAUSE = Duration.ofSeconds(2);
    /// Long enough for a server to boot.
    private static final Duration RETURN_TIMEOUT = Duration.ofMinutes(5);
    /// A run that has not begun has nothing to finish, and keeps a better plan from running.
    private static final Duration FIRST_STEP_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration DIAGNOSIS_INTERVAL = Duration.ofSeconds(10);

    /// How long a cause must last that may be a passing state.
    private static final Duration PASSING_STATE = Duration.ofSeconds(30);

    /// Reads the hosts as `diagnose` does.
    interface Diagnosis {
        Optional<LastingCause> findCause(RunProgress run) throws InterruptedException;
    }

    private final Diagnosis diagnosis;
    private Optional<PollTimer> nextDiagnosis = Optional.empty();
    private Optional<PollTimer> passingTimer = Optional.empty();
    private boolean isInVain;

    private final Clock clock;
    private final Consumer<String> reportProgress;
    private Optional<PollTimer> returnTimer = Optional.empty();
    private Optional<PollTimer> quorumTimer = Optional.empty();
    /// What this wait was said to be for. Once the quorum is back, a member may turn out to be missing.
    private final Set<String> announcedAbsent = new HashSet<>();

    AbsenceWait(Clock clock, Consumer<String> reportProgress, Diagnosis diagnosis) {
        this.diagnosis = diagnosis;
        this.clock = clock;
        this.reportProgress = reportProgress;
    }

    /// Checks whether a step that cannot go on after this observation is worth waiting for. The way back does not
    /// wait.
    boolean shouldWait(RunProgress run, ClusterState seen) throws InterruptedException {
        if (run.mark().isUndo() || PodDrift.findEndedHelper(run, seen).isPresent()) {
            return false;
        }
        var absent = TransientOutageFinder.findMissing(run, seen);
        if (absent.isEmpty()) {
            isInVain = false;
            nextDiagnosis = Optional.empty();
            passingTimer = Optional.empty();
        } else if (isInVain || needsPerson(run)) {
            isInVain = true;
            return false;
        }
        var isNews = announcedAbsent.addAll(absent);
        if (returnTimer.isEmpty() && !absent.isEmpty()) {
            announcedAbsent.retainAll(absent);
            var time = run.begun() + run.verified() == 0 ? FIRST_STEP_TIMEOUT : RETURN_TIMEOUT;
            returnTimer = Optional.of(new PollTimer(clock, time));
            reportProgress.accept(
                    "waiting up to " + Amounts.inWords(time) + " for " + String.join(", ", absent) + " to come back");
        } else if (isNews && returnTimer.filter(PollTimer::hasTimeLeft).isPresent()) {
            reportProgress.accept("waiting for " + String.join(", ", absent) + " to come back");
        }
        return returnTimer.filter(PollTimer::hasTimeLeft).isPresent();
    }

    private boolean needsPerson(RunProgress run) throws InterruptedException {
        // The first interval lets an election end.
        nextDiagnosis = nextDiagnosis.or(() -> Optional.of(new PollTimer(clock, StepRunner.DRIFT_GRACE)));
        if (nextDiagnosis.get().hasTimeLeft()) {
            return false;
        }
        var cause = diagnosis.findCause(run);
        nextDiagnosis = Optional.of(new PollTimer(clock, DIAGNOSIS_INTERVAL));
        passingTimer = cause.isEmpty()
                ? Optional.empty()
                : passingTimer.or(() -> Optional.of(new PollTimer(clock, PASSING_STATE)));
        return cause.isPresent()
                && (cause.get().isCertain() || !passingTimer.orElseThrow().hasTimeLeft());
    }

    /// Whether the last `shouldWait` has given up because the cause needs a person. No other time is worth waiting
    /// then.
    boolean isInVain() {
        return isInVain;
    }

    /// Whether every observation has missed the quorum for the whole time.
    boolean isQuorumOverdue(RunProgress run, ClusterState seen) {
        quorumTimer = TransientOutageFinder.findMissing(run, seen).contains(TransientOutageFinder.QUORUM_LABEL)
                ? quorumTimer.or(() -> Optional.of(new PollTimer(clock, RETURN_TIMEOUT)))
                : Optional.empty();
        return quorumTimer.filter(time -> isInVain || !time.hasTimeLeft()).isPresent();
    }

    /// Checks whether to wait for a host that has booted and is not ready yet. `obstacle` is a clause that says why.
    boolean shouldWaitForBoot(String obstacle) {
        returnTimer = returnTimer.or(() -> Optional.of(new PollTimer(clock, RETURN_TIMEOUT)));
        if (announcedAbsent.add(obstacle) && returnTimer.get().hasTimeLeft()) {
            reportProgress.accept("waiting up to " + Amounts.inWords(RETURN_TIMEOUT) + ", because " + obstacle);
        }
        return returnTimer.get().hasTimeLeft();
    }

    /// Starts the time anew: after a boot, disks are mounted and etcd reads its database.
    void restartAfterBoot() {
        returnTimer = Optional.of(new PollTimer(clock, RETURN_TIMEOUT));
    }

    /// Ends the wait once a step is proven with a quorum and everybody there.
    void onStepVerified(RunProgress run, ClusterState seen) {
        quorumTimer = Optional.empty();
        returnTimer = returnTimer.filter(time -> time.hasTimeLeft()
                && !(ClusterHealth.of(seen) instanceof ClusterHealth.Clear
                        && TransientOutageFinder.findMissing(run, seen).isEmpty()));
    }
}
