package dev.quorate.core.watch;

import dev.quorate.core.watch.polling.FaultKeys;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Tracks since when each fault of one topic has been seen without a break, and how often it has come and gone.
final class FaultTimer {
    /// A member that is never away for long, but again and again, is in a crash loop.
    private static final int CRASH_LOOP_COUNT = 4;
    private static final Duration CRASH_LOOP_WINDOW = Duration.ofMinutes(5);

    /// A restart can show as two absences: the process is gone, and later it has yet to catch up.
    private static final Duration RESTART_SPAN = Duration.ofSeconds(15);

    /// By the monotonic clock, and by the wall's.
    private record Onset(Duration elapsed, Instant at) {}

    private final Map<String, Onset> currentOnsets = new HashMap<>();
    private final Map<String, List<Duration>> recentOnsets = new HashMap<>();
    private final Map<String, Duration> lastSeen = new HashMap<>();
    /// When each fault that keeps returning began to.
    private final Map<String, Duration> crashLoops = new HashMap<>();

    private final Duration startedAt;
    private Duration now;

    FaultTimer(Duration startedAt) {
        this.startedAt = startedAt;
        now = startedAt;
    }

    /// Takes over a fault that has been there since before this timer. The next update drops it if it is gone.
    void resume(String faultKey, Instant since, Instant at) {
        currentOnsets.put(faultKey, new Onset(now.minus(Duration.between(since, at)), since));
    }

    void update(Set<String> faultKeys, Duration elapsed, Instant at) {
        now = elapsed;
        var kinds = faultKeys.stream().map(FaultKeys::kindOf).toList();
        currentOnsets.keySet().retainAll(kinds);
        lastSeen.values().removeIf(time -> isOlderThan(time, FaultEscalator.RECURRENCE_WINDOW));
        recentOnsets.values().forEach(times -> times.removeIf(time -> isOlderThan(time, CRASH_LOOP_WINDOW)));
        recentOnsets.values().removeIf(List::isEmpty);
        for (var kind : kinds) {
            lastSeen.put(kind, elapsed);
            // Each election of a rolling restart is an outage of a second.
            if (currentOnsets.putIfAbsent(kind, new Onset(elapsed, at)) == null && !FaultKeys.isOutage(kind)) {
                var times = recentOnsets.computeIfAbsent(kind, _ -> new ArrayList<>());
                if (times.isEmpty() || isOlderThan(times.getLast(), RESTART_SPAN)) {
                    times.add(elapsed);
                }
                if (times.size() >= CRASH_LOOP_COUNT) {
                    crashLoops.putIfAbsent(kind, times.getFirst());
                }
            }
        }
        // A loop at just this rate has one absence less for a part of each turn.
        crashLoops
                .keySet()
                .removeIf(kind -> recentOnsets.getOrDefault(kind, List.of()).size() < CRASH_LOOP_COUNT - 1);
    }

    /// Returns the keys of the faults that have lasted, or keep returning.
    List<String> lastingFaults(ActiveFault fault) {
        return fault.marks().entrySet().stream()
                .filter(mark -> age(mark.getKey()).compareTo(mark.getValue()) >= 0
                        || isInCrashLoop(mark.getKey(), mark.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /// For a delayed call, the loop has to last as long as one absence would.
    private boolean isInCrashLoop(String faultKey, Duration grace) {
        if (faultKey.startsWith(FaultKeys.OVERDUE)) {
            var since = crashLoops.get(faultKey);
            return since != null && now.minus(since).compareTo(grace) >= 0;
        }
        return recentOnsets.getOrDefault(faultKey, List.of()).size() >= CRASH_LOOP_COUNT
                && grace.compareTo(FaultFinder.LONG_GRACE) < 0;
    }

    /// Returns how long until the next fault has lasted long enough; empty if all have.
    Optional<Duration> timeUntilDue(ActiveFault fault) {
        return fault.marks().entrySet().stream()
                .map(mark -> mark.getValue().minus(age(mark.getKey())))
                .filter(Duration::isPositive)
                .min(Duration::compareTo);
    }

    /// Returns when the first of these faults had lasted long enough, by the monotonic clock.
    Duration earliestDueTime(ActiveFault fault, List<String> faultKeys) {
        return faultKeys.stream()
                .map(mark -> now.minus(age(mark)).plus(fault.marks().getOrDefault(mark, Duration.ZERO)))
                .min(Duration::compareTo)
                .orElse(now);
    }

    Optional<Instant> earliestOnset(List<String> faultKeys) {
        return faultKeys.stream()
                .flatMap(mark -> onset(mark).stream())
                .map(Onset::at)
                .min(Instant::compareTo);
    }

    /// Whether the fault has not been seen for so long that its return would be another incident.
    boolean isLongGone(String mark) {
        return isOlderThan(lastSeen.getOrDefault(FaultKeys.kindOf(mark), startedAt), FaultEscalator.RECURRENCE_WINDOW);
    }

    boolean isEmpty() {
        return currentOnsets.isEmpty() && recentOnsets.isEmpty();
    }

    Duration age(String mark) {
        return onset(mark).map(onset -> now.minus(onset.elapsed())).orElse(Duration.ZERO);
    }

    private Optional<Onset> onset(String mark) {
        return Optional.ofNullable(currentOnsets.get(FaultKeys.kindOf(mark)));
    }

    private boolean isOlderThan(Duration time, Duration span) {
        return now.minus(time).compareTo(span) > 0;
    }
}
