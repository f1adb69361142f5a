package dev.quorate.store;

import java.time.Duration;

/// Time that passes only when it is told to.
public final class SettableMonotonicClock implements MonotonicClock {
    private Duration passed = Duration.ZERO;

    void advance(Duration time) {
        passed = passed.plus(time);
    }

    Duration passed() {
        return passed;
    }

    @Override
    public Duration elapsedAtLeast() {
        return passed;
    }

    @Override
    public Duration elapsedAtMost() {
        return passed;
    }
}
