package dev.quorate.core.cluster;

import java.time.Duration;
import java.util.Locale;

/// Sizes and pauses as people read them.
public final class Amounts {
    private Amounts() {}

    public static String bytes(long bytes) {
        if (bytes >= 1L << 30) {
            return String.format(Locale.ROOT, "%.1f GiB", bytes / (double) (1L << 30));
        }
        return bytes >= 1L << 20 ? Math.round(bytes / (double) (1L << 20)) + " MiB" : (bytes >> 10) + " KiB";
    }

    public static String seconds(Duration time) {
        return String.format(Locale.ROOT, time.toSeconds() < 10 ? "%.1f s" : "%.0f s", time.toMillis() / 1000.0);
    }
}
