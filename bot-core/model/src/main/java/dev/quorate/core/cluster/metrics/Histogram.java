package dev.quorate.core.cluster.metrics;

import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// How long something took. `buckets` has, for each bound in seconds, how often it took no longer. It knows times
/// only by these bounds, so it tells what they were at least.
public record Histogram(NavigableMap<Double, Long> buckets) {

    public Histogram {
        buckets = new TreeMap<>(buckets);
    }

    public long count() {
        return buckets.isEmpty() ? 0 : buckets.lastEntry().getValue();
    }

    /// How many certainly took longer than this.
    public long slowerThan(Duration time) {
        var bucket = buckets.ceilingEntry(time.toMillis() / 1000.0);
        return bucket == null ? 0 : count() - bucket.getValue();
    }

    /// Returns the bound within which 99 of 100 stayed; the highest bound if more than that exceeded it.
    public Duration nearlyAllWithin() {
        var finite = buckets.headMap(Double.POSITIVE_INFINITY, false);
        var bound = finite.entrySet().stream()
                .filter(bucket -> 100 * bucket.getValue() >= 99 * count())
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(finite.isEmpty() ? 0.0 : finite.lastKey());
        return Duration.ofMillis(Math.round(bound * 1000));
    }

    /// Returns the longest time that more than half are known to have exceeded.
    public Duration mostExceed() {
        return buckets.entrySet().stream()
                .filter(bucket -> 2 * bucket.getValue() < count())
                .map(bucket -> Duration.ofMillis(Math.round(bucket.getKey() * 1000)))
                .reduce(Duration.ZERO, (_, longer) -> longer);
    }
}
