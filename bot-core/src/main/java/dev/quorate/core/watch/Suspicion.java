package dev.quorate.core.watch;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Since when each mark of one topic has been seen without a break, and how often it has come and gone.
final class Suspicion {

    /// A member that is never away for long, but again and again, is in a crash loop.
    private static final int TOO_OFTEN = 4;

    private static final Duration LATELY = Duration.ofMinutes(5);

    /// By the monotonic clock, and by the wall's.
    private record Onset(Duration elapsed, Instant at) {}

    private final Map<String, Onset> present = new HashMap<>();
    private final Map<String, List<Duration>> onsets = new HashMap<>();

    void see(Set<String> marks, Duration elapsed, Instant at) {
        present.keySet().retainAll(marks);
        onsets.values()
                .forEach(times -> times.removeIf(time -> elapsed.minus(time).compareTo(LATELY) > 0));
        onsets.values().removeIf(List::isEmpty);
        for (var mark : marks) {
            if (present.putIfAbsent(mark, new Onset(elapsed, at)) == null) {
                onsets.computeIfAbsent(mark, _ -> new ArrayList<>()).add(elapsed);
            }
        }
    }

    /// Returns the marks that have lasted, or keep returning.
    List<String> lasting(Trouble trouble, Duration elapsed) {
        return trouble.marks().entrySet().stream()
                .filter(mark -> age(mark.getKey(), elapsed).compareTo(mark.getValue()) >= 0
                        || (onsets.getOrDefault(mark.getKey(), List.of()).size() >= TOO_OFTEN
                                && mark.getValue().compareTo(Troubles.LASTING) < 0))
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Returns how long until the next mark has lasted; empty if all have.
    Optional<Duration> ripeIn(Trouble trouble, Duration elapsed) {
        return trouble.marks().entrySet().stream()
                .map(mark -> mark.getValue().minus(age(mark.getKey(), elapsed)))
                .filter(Duration::isPositive)
                .min(Duration::compareTo);
    }

    Optional<Instant> since(List<String> marks) {
        return marks.stream()
                .flatMap(mark -> Stream.ofNullable(present.get(mark)))
                .map(Onset::at)
                .min(Instant::compareTo);
    }

    boolean isEmpty() {
        return present.isEmpty() && onsets.isEmpty();
    }

    private Duration age(String mark, Duration elapsed) {
        return Optional.ofNullable(present.get(mark))
                .map(onset -> elapsed.minus(onset.elapsed()))
                .orElse(Duration.ZERO);
    }
}
