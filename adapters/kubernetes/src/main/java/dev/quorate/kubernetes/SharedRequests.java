package dev.quorate.kubernetes;

import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/// Lets callers who ask the same within `shareTime` share one request. Thread-safe.
final class SharedRequests<T> {
    private final Clock clock;
    private final Duration shareTime;
    private final Map<String, Started<T>> latest = new ConcurrentHashMap<>();

    private record Started<T>(Duration at, Future<T> answer) {}

    SharedRequests(Clock clock, Duration shareTime) {
        this.clock = clock;
        this.shareTime = shareTime;
    }

    Future<T> share(String key, Supplier<Future<T>> request) {
        var now = clock.elapsed();
        return latest.compute(
                        key,
                        (_, last) -> last != null && now.minus(last.at()).compareTo(shareTime) < 0
                                ? last
                                : new Started<>(now, request.get()))
                .answer();
    }

    /// The next caller gets a request of its own.
    void forget(String key) {
        latest.remove(key);
    }
}
