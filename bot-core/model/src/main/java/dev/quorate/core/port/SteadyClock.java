package dev.quorate.core.port;

import java.time.Instant;

/// A monotonic clock based on `elapsed`, for code that calculates with instants.
record SteadyClock(Clock clock) implements ForwardingClock {
    @Override
    public Instant now() {
        return Instant.EPOCH.plus(clock.elapsed());
    }
}
