package dev.quorate.core.runner;

import com.google.common.collect.Comparators;
import dev.quorate.core.port.Clock;
import java.time.Duration;

/// Polls quickly at first and more slowly later, until a deadline. Setting the wall clock does not move it.
public final class PollTimer {
    private static final Duration MIN_PAUSE = Duration.ofMillis(20);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(2);

    private final Clock clock;
    private final Duration timeout;
    private Duration deadline;
    private Duration pause = MIN_PAUSE;

    public PollTimer(Clock clock, Duration timeout) {
        this.clock = clock;
        this.timeout = timeout;
        this.deadline = clock.elapsed().plus(timeout);
    }

    public boolean hasTimeLeft() {
        return clock.elapsed().compareTo(deadline) < 0;
    }

    /// Restarts the deadline, because there was progress.
    void resetDeadline() {
        deadline = clock.elapsed().plus(timeout);
    }

    public void pause() throws InterruptedException {
        clock.pause(nextPause());
    }

    /// Returns the next pause, for a caller that waits itself.
    Duration nextPause() {
        var next = pause;
        var longer = pause.multipliedBy(3).dividedBy(2);
        pause = Comparators.min(longer, MAX_PAUSE);
        return next;
    }
}
