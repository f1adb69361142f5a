package dev.quorate.core.notice;

import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.Locale;

/// The progress of a transfer, in one clause for people.
///
/// - `total`: the approximate final size; 0 if unknown
/// - `bytesASecond`: the recent rate
/// - `still`: how long no data has arrived
public record TransferProgressText(long bytes, long total, long bytesASecond, Duration still) {
    private static final long MIB = 1L << 20;
    /// A stall shorter than this many seconds is not reported.
    private static final int MIN_STALL_SECONDS = 5;

    /// `412 MiB of 1.3 GiB have arrived, 7.1 MiB/s, 2 minutes left`.
    public String describe() {
        if (total > 0 && bytes >= total) {
            return "all " + Amounts.bytes(bytes) + " have arrived and are being read";
        }
        var arrived = Amounts.bytes(bytes) + (total > 0 ? " of " + Amounts.bytes(total) : "") + " have arrived";
        if (still.toSeconds() >= MIN_STALL_SECONDS || bytesASecond <= 0) {
            return arrived + ", but no more data for " + Amounts.duration(Duration.ofSeconds(still.toSeconds()));
        }
        return arrived + String.format(Locale.ROOT, ", %.1f MiB/s", bytesASecond / (double) MIB) + describeTimeLeft();
    }

    private String describeTimeLeft() {
        if (total <= 0) {
            return "";
        }
        var seconds = (total - bytes) / bytesASecond + 1;
        return ", " + Amounts.roughly(Duration.ofSeconds(seconds)) + " left";
    }
}
