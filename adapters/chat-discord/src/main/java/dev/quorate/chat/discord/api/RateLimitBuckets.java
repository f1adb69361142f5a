package dev.quorate.chat.discord.api;

import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import okhttp3.Headers;
import org.jspecify.annotations.Nullable;

/// Tracks the remaining calls that Discord reports in its responses. Each route and channel has a bucket whose size
/// only Discord knows. All calls together stay below 20 a second; Discord allows 50. Source: discord-api-docs,
/// developers/topics/rate-limits.mdx.
final class RateLimitBuckets {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final int CALLS_PER_SECOND = 19;
    private static final int MAX_BUCKETS = 10_000;

    /// - `calls`: the capacity of a full bucket; zero until Discord reports it
    /// - `window`: the longest time to a reset that Discord has reported
    private record Capacity(int calls, Duration window) {
        static final Capacity UNKNOWN = new Capacity(0, Duration.ZERO);

        Capacity merge(Capacity other) {
            return new Capacity(other.calls, window.compareTo(other.window) > 0 ? window : other.window);
        }
    }

    /// The calls left until `reset`. After that the bucket is full again, however many calls have been waiting.
    private record Bucket(int left, Instant reset, Capacity size) {
        Optional<Bucket> refill(Instant now) {
            return size.calls > 0 ? Optional.of(new Bucket(size.calls, now.plus(size.window), size)) : Optional.empty();
        }

        Bucket minusOneCall() {
            return new Bucket(left - 1, reset, size);
        }
    }

    private final Clock clock;
    private final Map<String, String> bucketNames = new HashMap<>();
    private final Map<String, Bucket> buckets = new HashMap<>();
    private final List<Instant> recentCalls = new ArrayList<>();
    private Instant allBlockedUntil = Instant.MIN;

    RateLimitBuckets(Clock clock) {
        this.clock = clock.monotonic();
    }

    /// Counts a call if Discord would accept it immediately. Otherwise returns how long it must wait.
    synchronized Optional<Duration> takeOrDelay(RestCall call) {
        var now = clock.now();
        if (now.isBefore(allBlockedUntil) && !call.isOpen()) {
            return Optional.of(Duration.between(now, allBlockedUntil));
        }
        var key = bucketKey(call);
        var bucket = buckets.get(key);
        if (bucket == null) {
            return Optional.empty();
        }
        if (!now.isBefore(bucket.reset())) {
            bucket.refill(now)
                    .ifPresentOrElse(full -> buckets.put(key, full.minusOneCall()), () -> buckets.remove(key));
            return Optional.empty();
        }
        if (bucket.left() <= 0) {
            return Optional.of(Duration.between(now, bucket.reset()));
        }
        buckets.put(key, bucket.minusOneCall());
        return Optional.empty();
    }

    /// Counts the call toward the limit per second, and returns how long it must wait for its turn.
    synchronized Duration reserveGlobalTurn(RestCall call) {
        if (call.isOpen()) {
            return Duration.ZERO;
        }
        var now = clock.now();
        recentCalls.removeIf(at -> !at.plus(SECOND).isAfter(now));
        var at = recentCalls.size() < CALLS_PER_SECOND
                ? now
                : recentCalls.get(recentCalls.size() - CALLS_PER_SECOND).plus(SECOND);
        recentCalls.addLast(at);
        return Duration.between(now, at);
    }

    /// Reads the rate limit headers of a response, whatever its status.
    synchronized void readHeaders(RestCall call, Headers headers) {
        var name = headers.get("X-RateLimit-Bucket");
        var left = parseNumber(headers.get("X-RateLimit-Remaining"));
        var resetAfter = parseNumber(headers.get("X-RateLimit-Reset-After")).map(RateLimitBuckets::toDuration);
        var calls = parseNumber(headers.get("X-RateLimit-Limit")).orElse(0d).intValue();
        if (name != null) {
            bucketNames.put(call.name(), name);
        }
        if (left.isPresent() && resetAfter.isPresent()) {
            var reset = clock.now().plus(resetAfter.get());
            updateBucket(call, left.get().intValue(), reset, new Capacity(calls, resetAfter.get()));
        }
    }

    /// Updates the bucket. Responses may arrive out of order, so the lower remaining count is the newer one.
    private void updateBucket(RestCall call, int left, Instant reset, Capacity told) {
        var key = bucketKey(call);
        var known = buckets.get(key);
        if (buckets.size() > MAX_BUCKETS) {
            buckets.values().removeIf(bucket -> !clock.now().isBefore(bucket.reset()));
        }
        var capacity = known == null ? told : told.calls() > 0 ? known.size().merge(told) : known.size();
        if (known == null || !clock.now().isBefore(known.reset())) {
            buckets.put(key, new Bucket(left, reset, capacity));
        } else {
            var later = known.reset().isAfter(reset) ? known.reset() : reset;
            buckets.put(key, new Bucket(Math.min(left, known.left()), later, capacity));
        }
    }

    /// Blocks the bucket, or all calls, after Discord refused a call as too fast.
    synchronized void block(RestCall call, Duration pause, boolean isGlobal) {
        var until = clock.now().plus(pause);
        if (isGlobal) {
            allBlockedUntil = until.isAfter(allBlockedUntil) ? until : allBlockedUntil;
        } else {
            updateBucket(call, 0, until, Capacity.UNKNOWN);
        }
    }

    private String bucketKey(RestCall call) {
        return bucketNames.getOrDefault(call.name(), call.name()) + " " + call.majorParameter();
    }

    /// Parses the number of a rate limit. Empty if the text is not such a number.
    static Optional<Double> parseNumber(@Nullable String text) {
        return text != null && text.matches("[0-9]{1,9}(\\.[0-9]{1,9})?")
                ? Optional.of(Double.valueOf(text))
                : Optional.empty();
    }

    static Duration toDuration(double seconds) {
        return Duration.ofMillis((long) Math.ceil(seconds * 1_000));
    }
}
