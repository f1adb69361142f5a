package dev.quorate.core.engine;

import dev.quorate.core.approval.Request;
import dev.quorate.core.port.Clock;
import dev.quorate.core.run.Progress;
import dev.quorate.core.run.RunId;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/// Decides when a plan expires: at the time on its card, or earlier if its time has really elapsed since it was
/// posted. Neither setting the wall clock back nor a restart extends it. A plan posted in the future is expired.
final class PlanExpiry {
    private final Clock clock;
    private final Map<RunId, Duration> ends = new HashMap<>();

    PlanExpiry(Clock clock) {
        this.clock = clock;
    }

    /// Forgets all other runs and pins the deadline of each of these, so that setting the clock back later gives a
    /// paused run no extra time.
    synchronized void keep(Collection<Progress> open) {
        ends.keySet().retainAll(open.stream().map(Progress::run).toList());
        open.forEach(this::end);
    }

    synchronized boolean isOver(Progress plan) {
        return !plan.request().isOpen(clock.now()) || clock.elapsed().compareTo(end(plan)) >= 0;
    }

    private Duration end(Progress plan) {
        return ends.computeIfAbsent(plan.run(), _ -> end(plan.request()));
    }

    /// Uses elapsed time if the machine has not rebooted since the plan was posted. Otherwise only the wall clock is
    /// available.
    private Duration end(Request request) {
        var origin = request.origin();
        var most = request.rule().expires();
        if (!origin.boot().isEmpty() && origin.boot().equals(clock.boot())) {
            return origin.elapsed().plus(most);
        }
        var left = Duration.between(clock.now(), request.expires());
        return clock.elapsed().plus(left.compareTo(most) < 0 ? left : most);
    }
}
