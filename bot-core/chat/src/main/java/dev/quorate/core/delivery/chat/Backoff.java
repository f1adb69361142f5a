package dev.quorate.core.delivery.chat;

import com.google.common.collect.Comparators;
import java.time.Duration;

/// A pause that doubles with each failure in a row, from `first` up to `longest`.
public record Backoff(Duration first, Duration longest) {
    /// Enough to reach any `longest`, and too few to overflow.
    private static final int MAX_DOUBLINGS = 30;

    public Duration pauseAfter(int failures) {
        return Comparators.min(first.multipliedBy(1L << Math.clamp(failures - 1L, 0, MAX_DOUBLINGS)), longest);
    }
}
