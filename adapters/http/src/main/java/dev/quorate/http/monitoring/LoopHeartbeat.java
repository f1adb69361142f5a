package dev.quorate.http.monitoring;

import dev.quorate.core.port.Clock;
import java.time.Duration;

/// Tracks when a loop last ended a round, and when it last did so without an exception.
public final class LoopHeartbeat {

    private final Clock clock;
    private volatile Duration lastEndAt;
    private volatile Duration lastSuccessAt;

    public LoopHeartbeat(Clock clock) {
        this.clock = clock;
        lastEndAt = clock.elapsed();
        lastSuccessAt = lastEndAt;
    }

    /// Runs one round of the loop.
    public void runRound(Runnable round) {
        try {
            round.run();
            lastSuccessAt = clock.elapsed();
        } finally {
            lastEndAt = clock.elapsed();
        }
    }

    boolean endedWithin(Duration time) {
        return clock.elapsed().minus(lastEndAt).compareTo(time) <= 0;
    }

    boolean succeededWithin(Duration time) {
        return clock.elapsed().minus(lastSuccessAt).compareTo(time) <= 0;
    }
}
