package dev.quorate.deploy.wiring;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/// Adds up the time in which this process could not run, from two signals. A tick that comes late shows that the whole
/// process stood still, as under a CPU quota, on a throttled virtual machine or while swapping. Under a high load
/// average a sleeping thread still wakes in time, and only the kernel's count of the waits shows the shortage.
///
/// All times are of the monotonic clock. Not thread-safe.
final class CpuStarvationTracker {
    /// Most answers come sooner, and then nothing is measured.
    private static final Duration FIRST_TICK = Duration.ofMillis(50);

    /// Well below the 100 ms period of a CPU quota.
    private static final Duration TICK = Duration.ofMillis(20);

    /// How often the kernel is asked.
    private static final Duration WINDOW = Duration.ofMillis(400);

    private static final Duration RECENT_PERIOD = Duration.ofMinutes(1);

    private final Supplier<Duration> runQueueWait;
    /// The loss of each recent window that was mostly lost, by its end.
    private final NavigableMap<Duration, Duration> lossByWindowEnd = new TreeMap<>();

    private Duration totalLoss = Duration.ZERO;
    private Duration windowStart = Duration.ZERO;
    private Duration lateTickTime = Duration.ZERO;
    private Duration nextTickAt = Duration.ZERO;
    private boolean hasTicked;

    /// `runQueueWait` returns how long threads have waited for a CPU since it was last called.
    CpuStarvationTracker(Supplier<Duration> runQueueWait) {
        this.runQueueWait = runQueueWait;
    }

    /// Begins to expect ticks. The time since the last one does not count.
    void start(Duration now) {
        windowStart = now;
        lateTickTime = Duration.ZERO;
        nextTickAt = now.plus(FIRST_TICK);
        hasTicked = false;
    }

    /// Returns when the next tick is due. One that comes early does not count.
    Duration tick(Duration now) {
        if (now.compareTo(nextTickAt) < 0) {
            return nextTickAt;
        }
        lateTickTime = lateTickTime.plus(tickLateness(now));
        nextTickAt = now.plus(TICK);
        var window = now.minus(windowStart);
        if (!hasTicked) {
            hasTicked = true;
            var _ = runQueueWait.get();
        } else if (window.compareTo(WINDOW) >= 0) {
            var lost = Collections.min(List.of(window, Collections.max(List.of(lateTickTime, runQueueWait.get()))));
            totalLoss = totalLoss.plus(lost);
            lossByWindowEnd.headMap(now.minus(RECENT_PERIOD)).clear();
            if (lost.multipliedBy(2).compareTo(window) > 0) {
                lossByWindowEnd.put(now, lost);
            }
            windowStart = now;
            lateTickTime = Duration.ZERO;
        }
        return nextTickAt;
    }

    /// Only the difference between two values since the same `start` has a meaning.
    Duration totalTimeLost(Duration now) {
        return totalLoss.plus(lateTickTime).plus(tickLateness(now));
    }

    /// Leaves out the small delays that every machine has.
    Duration recentTimeLost(Duration now) {
        return lossByWindowEnd.tailMap(now.minus(RECENT_PERIOD)).values().stream()
                .reduce(Duration.ZERO, Duration::plus);
    }

    private Duration tickLateness(Duration now) {
        return now.compareTo(nextTickAt) > 0 ? now.minus(nextTickAt) : Duration.ZERO;
    }
}
