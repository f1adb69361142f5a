package dev.quorate.core.detect.facts;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
/// The rate at which a size keeps growing. One large import is no trend: each third of the history must have grown,
/// and the slowest one counts.

public record SteadyGrowth(double bytesPerSecond, Duration history) {
    private static final int SEGMENTS = 3;
    private static final Duration MIN_HISTORY = Duration.ofMinutes(5);

    /// Sizes grow for a while after each cleanup, so a short history tells only of a near end.
    private static final int MAX_EXTRAPOLATION = 12;

    /// `points` have the oldest first. Empty if they are too few, or do not grow.
    public static <T> Optional<SteadyGrowth> of(List<T> points, Function<T, Instant> time, ToLongFunction<T> bytes) {
        if (points.size() <= SEGMENTS) {
            return Optional.empty();
        }
        var history = Duration.between(time.apply(points.getFirst()), time.apply(points.getLast()));
        var slowest = Double.MAX_VALUE;
        for (var part = 0; part < SEGMENTS; part++) {
            var from = points.get((points.size() - 1) * part / SEGMENTS);
            var to = points.get((points.size() - 1) * (part + 1) / SEGMENTS);
            var seconds = Math.max(
                    1, Duration.between(time.apply(from), time.apply(to)).toSeconds());
            slowest = Math.min(slowest, (bytes.applyAsLong(to) - bytes.applyAsLong(from)) / (double) seconds);
        }
        return slowest > 0 && history.compareTo(MIN_HISTORY) >= 0
                ? Optional.of(new SteadyGrowth(slowest, history))
                : Optional.empty();
    }

    /// Returns how long it takes to grow by this much.
    public Duration timeFor(long bytes) {
        return Duration.ofSeconds((long) (Math.max(0, bytes) / bytesPerSecond));
    }

    /// Whether the history is long enough to look this far ahead.
    public boolean canForesee(Duration time) {
        return time.compareTo(history.multipliedBy(MAX_EXTRAPOLATION)) <= 0;
    }
}
