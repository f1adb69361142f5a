package dev.quorate.deploy.store;

import dev.quorate.core.port.Clock;
import dev.quorate.core.testing.WallClock;
import java.time.Duration;
import java.time.Instant;

/// Runs as the real clock does, on the day of an old bot.
public record ShiftedClock(Duration by) implements Clock {
    public static Clock startingAt(Instant start) {
        return new ShiftedClock(Duration.between(Instant.now(), start));
    }

    @Override
    public Instant now() {
        return Instant.now().plus(by);
    }

    @Override
    public void pause(Duration time) throws InterruptedException {
        new WallClock().pause(time);
    }
}
