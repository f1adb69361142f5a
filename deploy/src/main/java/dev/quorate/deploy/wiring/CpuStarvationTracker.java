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

    private static final Duration LATELY = Duration.ofMinutes(1);

    private final Supplier<Duration> queued;
    /// The loss of each recent window that was mostly lost, by its end.
    private final NavigableMap<Duration, Duration> starved = new TreeMap<>();

    private Duration total = Duration.ZERO;
    private Duration windowBegun = Duration.ZERO;
    private Duration overslept = Duration.ZERO;
    private Duration due = Duration.ZERO;
    private boolean hasTicked;

    /// `queued` returns how long threads have waited for a CPU since it was last called.
    CpuStarvationTracker(Supplier<Duration> queued) {
        this.queued = queued;
    }

    /// Begins to expect ticks. The time since the last one does not count.
    void start(Duration now) {
        windowBegun = now;
        overslept = Duration.ZERO;
        due = now.plus(FIRST_TICK);
        hasTicked = false;
    }

    /// Returns when the next tick is due. One that comes early does not count.
    Duration tick(Duration now) {
        if (now.compareTo(due) < 0) {
            return due;
        }
        overslept = overslept.plus(tickDelay(now));
        due = now.plus(TICK);
        var window = now.minus(windowBegun);
        if (!hasTicked) {
            hasTicked = true;
            var _ = queued.get();
        } else if (window.compareTo(WINDOW) >= 0) {
            var lost = Collections.min(List.of(window, Collections.max(List.of(overslept, queued.get()))));
            total = total.plus(lost);
            starved.headMap(now.minus(LATELY)).clear();
            if (lost.multipliedBy(2).compareTo(window) > 0) {
                starved.put(now, lost);
            }
            windowBegun = now;
            overslept = Duration.ZERO;
        }
        return due;
    }

    /// Only the difference between two values since the same `start` has a meaning.
    Duration totalLost(Duration now) {
        return total.plus(overslept).plus(tickDelay(now));
    }

    /// Leaves out the small delays that every machine has.
    Duration recentlyLost(Duration now) {
        return starved.tailMap(now.minus(LATELY)).values().stream().reduce(Duration.ZERO, Duration::plus);
    }

    private Duration tickDelay(Duration now) {
        return now.compareTo(due) > 0 ? now.minus(due) : Duration.ZERO;
    }
}
