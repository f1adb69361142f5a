package dev.quorate.http.monitoring;

import dev.quorate.core.port.Clock;
import java.time.Duration;

/// Tracks when a loop last ended a round, and when it last did so without an exception.
public final class LoopHeartbeat {

    private final Clock clock;
    private volatile Duration ended;
    private volatile Duration succeeded;

    public LoopHeartbeat(Clock clock) {
        this.clock = clock;
        ended = clock.elapsed();
        succeeded = ended;
    }

    /// Runs one round of the loop.
    public void runRound(Runnable round) {
        try {
            round.run();
            succeeded = clock.elapsed();
        } finally {
            ended = clock.elapsed();
        }
    }

    boolean endedWithin(Duration time) {
        return clock.elapsed().minus(ended).compareTo(time) <= 0;
    }

    boolean succeededWithin(Duration time) {
        return clock.elapsed().minus(succeeded).compareTo(time) <= 0;
    }
}
