package dev.quorate.core.intake;

import com.google.common.collect.Comparators;
import dev.quorate.core.approval.Request;
import dev.quorate.core.port.Clock;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/// Decides when a plan expires: at the time on its card, or earlier if its time has really elapsed since it was
/// posted. Neither setting the wall clock back nor a restart extends it. A plan posted in the future is expired.
public final class PlanExpiry {
    private static final Duration MIN_CLOCK_JUMP = Duration.ofSeconds(5);

    private final Clock clock;
    private final Map<RunId, Duration> deadlines = new HashMap<>();

    /// The time of day from which `elapsed` counts. It moves only if the wall clock is set.
    private volatile Instant origin;

    public PlanExpiry(Clock clock) {
        this.clock = clock;
        this.origin = clockOrigin();
    }

    /// Runs `work` if the wall clock has jumped since the last call. That is the only trace that a process has of
    /// being put back with its machine's memory. If `work` throws, the next call runs it again.
    void ifClockJumped(Runnable work) {
        var now = clockOrigin();
        if (Duration.between(origin, now).abs().compareTo(MIN_CLOCK_JUMP) > 0) {
            work.run();
        }
        origin = now;
    }

    private Instant clockOrigin() {
        return clock.now().minus(clock.elapsed());
    }

    /// Forgets all other runs and pins the deadline of each of these, so that setting the clock back later gives a
    /// paused run no extra time.
    synchronized void pinDeadlines(Collection<RunProgress> open) {
        deadlines.keySet().retainAll(open.stream().map(RunProgress::run).toList());
        open.forEach(this::deadline);
    }

    synchronized boolean isExpired(RunProgress plan) {
        return !plan.request().isOpen(clock.now()) || clock.elapsed().compareTo(deadline(plan)) >= 0;
    }

    private Duration deadline(RunProgress plan) {
        return deadlines.computeIfAbsent(plan.run(), _ -> deadline(plan.request()));
    }

    /// Uses elapsed time if the machine has not rebooted since the plan was posted. Otherwise only the wall clock is
    /// available.
    private Duration deadline(Request request) {
        var origin = request.origin();
        var most = request.rule().expires();
        if (!origin.boot().isEmpty() && origin.boot().equals(clock.bootId())) {
            return origin.elapsed().plus(most);
        }
        var left = Duration.between(clock.now(), request.expires());
        return clock.elapsed().plus(Comparators.min(left, most));
    }
}
