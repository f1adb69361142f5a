package dev.quorate.core.picture;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;

/// Puts the time of a run between two x coordinates.
record TimeAxis(Instant from, Duration length, int left, int right) {
    private static final int MAX_TICKS = 4;
    private static final List<Long> STEPS_IN_SECONDS =
            List.of(1L, 2L, 5L, 10L, 20L, 30L, 60L, 120L, 300L, 600L, 1_200L, 1_800L, 3_600L, 7_200L, 21_600L, 43_200L);

    /// A run of less than a second, or one whose clock was set back, gets an axis of one second.
    static TimeAxis of(Instant from, Instant to, int left, int right) {
        var length = Duration.between(from, to);
        return new TimeAxis(from, length.toSeconds() < 1 ? Duration.ofSeconds(1) : length, left, right);
    }

    int toX(Instant at) {
        return left
                + Math.clamp(
                        Duration.between(from, at).toMillis() * (right - left) / length.toMillis(), 0, right - left);
    }

    List<TimelineLayout.Tick> ticks() {
        var seconds = length.toSeconds();
        long step = STEPS_IN_SECONDS.stream()
                .filter(one -> seconds / one <= MAX_TICKS)
                .findFirst()
                .orElse(Math.ceilDiv(seconds, 86_400L * MAX_TICKS) * 86_400);
        return LongStream.rangeClosed(0, seconds / step)
                .mapToObj(tick ->
                        new TimelineLayout.Tick(toX(from.plusSeconds(tick * step)), tickLabel(tick * step, step)))
                .toList();
    }

    private static String tickLabel(long seconds, long step) {
        if (seconds == 0) {
            return "0";
        }
        return step < 60 ? seconds + " s" : step < 3_600 ? seconds / 60 + " min" : seconds / 3_600 + " h";
    }
}
