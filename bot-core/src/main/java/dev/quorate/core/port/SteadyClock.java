package dev.quorate.core.port;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;

/// A monotonic clock based on `elapsed`, for code that calculates with instants.
record SteadyClock(Clock clock) implements Clock {
    @Override
    public Instant now() {
        return Instant.EPOCH.plus(clock.elapsed());
    }

    @Override
    public Duration elapsed() {
        return clock.elapsed();
    }

    @Override
    public String bootId() {
        return clock.bootId();
    }

    @Override
    public <T> Measured<T> measureStall(Supplier<T> wait) {
        return clock.measureStall(wait);
    }

    @Override
    public Duration recentStall() {
        return clock.recentStall();
    }

    @Override
    public boolean isRealTime() {
        return clock.isRealTime();
    }

    @Override
    public void pause(Duration time) throws InterruptedException {
        clock.pause(time);
    }
}
