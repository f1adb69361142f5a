package dev.quorate.core.runner;

import dev.quorate.core.port.Clock;
import java.time.Duration;

/// Polls quickly at first and more slowly later, until a deadline. Setting the wall clock does not move it.
public final class PollTimer {
    private static final Duration SHORTEST = Duration.ofMillis(20);
    private static final Duration LONGEST = Duration.ofSeconds(2);

    private final Clock clock;
    private final Duration atMost;
    private Duration deadline;
    private Duration pause = SHORTEST;

    public PollTimer(Clock clock, Duration atMost) {
        this.clock = clock;
        this.atMost = atMost;
        this.deadline = clock.elapsed().plus(atMost);
    }

    public boolean hasTimeLeft() {
        return clock.elapsed().compareTo(deadline) < 0;
    }

    /// Restarts the deadline, because there was progress.
    void resetDeadline() {
        deadline = clock.elapsed().plus(atMost);
    }

    public void pause() throws InterruptedException {
        clock.pause(pause);
        var longer = pause.multipliedBy(3).dividedBy(2);
        pause = longer.compareTo(LONGEST) > 0 ? LONGEST : longer;
    }
}
