package dev.quorate.core.runner;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.port.Clock;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.TransientOutageFinder;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// How long a run waits for a host, a member or the quorum to come back before it asks a person. The time does not end
/// with their return, because etcd needs a while after that.
final class AbsenceWait {
    static final Duration PAUSE = Duration.ofSeconds(2);
    /// Long enough for a server to boot.
    private static final Duration RETURN = Duration.ofMinutes(5);
    /// A run that has not begun has nothing to finish, and keeps a better plan from running.
    private static final Duration BEFORE_THE_FIRST_STEP = Duration.ofSeconds(30);

    private final Clock clock;
    private final Consumer<String> tell;
    private Optional<PollTimer> wait = Optional.empty();
    private Optional<PollTimer> withoutQuorum = Optional.empty();
    /// Whom this wait was said to be for. Once the quorum is back, a member may turn out to be missing.
    private final Set<String> named = new HashSet<>();

    AbsenceWait(Clock clock, Consumer<String> tell) {
        this.clock = clock;
        this.tell = tell;
    }

    /// Checks whether a step that cannot go on after this observation is worth waiting for. The way back does not
    /// wait.
    boolean shouldWait(RunProgress run, ClusterState seen) {
        if (run.mark().isUndo()) {
            return false;
        }
        var absent = TransientOutageFinder.findMissing(run, seen);
        var isNews = named.addAll(absent);
        if (wait.isEmpty() && !absent.isEmpty()) {
            named.retainAll(absent);
            var time = run.begun() + run.verified() == 0 ? BEFORE_THE_FIRST_STEP : RETURN;
            wait = Optional.of(new PollTimer(clock, time));
            tell.accept("waiting up to " + time.toSeconds() + " s for " + String.join(", ", absent) + " to come back");
        } else if (isNews && wait.filter(PollTimer::hasTimeLeft).isPresent()) {
            tell.accept("waiting for " + String.join(", ", absent) + " to come back");
        }
        return wait.filter(PollTimer::hasTimeLeft).isPresent();
    }

    /// Whether every observation has missed the quorum for the whole time.
    boolean isQuorumOverdue(RunProgress run, ClusterState seen) {
        withoutQuorum = TransientOutageFinder.findMissing(run, seen).contains(TransientOutageFinder.QUORUM)
                ? withoutQuorum.or(() -> Optional.of(new PollTimer(clock, RETURN)))
                : Optional.empty();
        return withoutQuorum.filter(time -> !time.hasTimeLeft()).isPresent();
    }

    /// Checks whether to wait for a host that has booted and is not ready yet.
    boolean shouldWaitForBoot() {
        wait = wait.or(() -> Optional.of(new PollTimer(clock, RETURN)));
        return wait.get().hasTimeLeft();
    }

    /// Starts the time anew: after a boot, disks are mounted and etcd reads its database.
    void restartAfterBoot() {
        wait = Optional.of(new PollTimer(clock, RETURN));
    }

    /// Ends the wait once a step is proven with a quorum and everybody there.
    void onStepVerified(RunProgress run, ClusterState seen) {
        withoutQuorum = Optional.empty();
        wait = wait.filter(time -> time.hasTimeLeft()
                && !(seen.health() instanceof ClusterHealth.Clear
                        && TransientOutageFinder.findMissing(run, seen).isEmpty()));
    }
}
