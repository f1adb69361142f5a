package dev.quorate.core.layout;

import java.time.Duration;

/// Formats durations for people.
public final class Times {
    private Times() {}

    /// Formats a duration in the largest unit that loses no significant remainder.
    public static String words(Duration time) {
        var seconds = time.toSeconds();
        if (seconds < 1) {
            return "less than a second";
        }
        if (seconds < 120) {
            return several(seconds, "second");
        }
        return seconds < 7_200 ? several(time.toMinutes(), "minute") : several(time.toHours(), "hour");
    }

    static String several(long count, String unit) {
        return count + " " + unit + (count == 1 ? "" : "s");
    }
}
