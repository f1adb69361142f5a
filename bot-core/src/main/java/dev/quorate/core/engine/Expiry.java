package dev.quorate.core.engine;

import dev.quorate.core.approval.Request;
import dev.quorate.core.port.Clock;
import dev.quorate.core.run.Progress;
import dev.quorate.core.run.RunId;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/// Until when a plan may be decided: until its card says so, and no longer than that time has really passed since
/// it was posted. Neither a wall clock that somebody sets back nor a restart gives it more; a plan from later than
/// now is over.
final class Expiry {
    private final Clock clock;
    private final Map<RunId, Duration> ends = new HashMap<>();

    Expiry(Clock clock) {
        this.clock = clock;
    }

    /// Forgets all but these, and fixes the end of each of them: whoever sets the clock back later gives a run that
    /// stands still no more time.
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

    /// Where the machine has not been started anew since, it knows how much time has passed. Otherwise there is
    /// only the wall clock.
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
