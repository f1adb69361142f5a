package dev.quorate.core.port;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;

/// Passes every call on to another clock, except `retentionTime` and `monotonic`, which follow this one.
public interface ForwardingClock extends Clock {
    Clock clock();

    @Override
    default Instant now() {
        return clock().now();
    }

    @Override
    default Duration elapsed() {
        return clock().elapsed();
    }

    @Override
    default String bootId() {
        return clock().bootId();
    }

    @Override
    default <T> Measured<T> measureStall(Supplier<T> wait) {
        return clock().measureStall(wait);
    }

    @Override
    default Duration recentStall() {
        return clock().recentStall();
    }

    @Override
    default boolean isRealTime() {
        return clock().isRealTime();
    }

    @Override
    default void pause(Duration time) throws InterruptedException {
        clock().pause(time);
    }
}
