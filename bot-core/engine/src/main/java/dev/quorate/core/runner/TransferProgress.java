package dev.quorate.core.runner;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.notice.TransferProgressText;
import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.Optional;

/// Decides when and how to report the progress of a transfer. A short one is not reported. A longer one is reported
/// often enough to show that it moves, and seldom enough to keep the audit record small.
public final class TransferProgress {
    private static final Duration FIRST_REPORT_DELAY = Duration.ofSeconds(5);
    private static final Duration EARLY_INTERVAL = Duration.ofSeconds(10);
    private static final Duration LATE_INTERVAL = Duration.ofSeconds(30);
    private static final Duration EARLY_PHASE = Duration.ofMinutes(10);
    private static final long NANOS_A_SECOND = 1_000_000_000L;

    private final Clock clock;
    private final Duration startedAt;
    private long bytes;
    private Duration lastProgressAt;
    private long reportedBytes;
    private Duration reportedAt;
    private Duration nextReportAt;

    TransferProgress(Clock clock) {
        this.clock = clock;
        startedAt = clock.elapsed();
        lastProgressAt = startedAt;
        reportedAt = startedAt;
        nextReportAt = startedAt.plus(FIRST_REPORT_DELAY);
    }

    /// The size of the largest database among the members that answer.
    public static long databaseBytes(ClusterState seen) {
        return seen.answered().stream()
                .mapToLong(view -> view.status().dbBytes())
                .max()
                .orElse(0);
    }

    /// Returns the report that is due now, if any. `total` is 0 if the size is unknown.
    Optional<String> reportIfDue(long arrived, long total) {
        var now = clock.elapsed();
        if (arrived != bytes) {
            bytes = arrived;
            lastProgressAt = now;
        }
        if (now.compareTo(nextReportAt) < 0 || bytes == 0) {
            return Optional.empty();
        }
        var words = describe(total);
        reportedBytes = bytes;
        reportedAt = now;
        nextReportAt = now.plus(now.minus(startedAt).compareTo(EARLY_PHASE) < 0 ? EARLY_INTERVAL : LATE_INTERVAL);
        return Optional.of(words);
    }

    String describe(long total) {
        var now = clock.elapsed();
        var nanos = Math.max(1, now.minus(reportedAt).toNanos());
        var rate = (long) ((double) Math.max(0, bytes - reportedBytes) * NANOS_A_SECOND / nanos);
        return new TransferProgressText(bytes, total, rate, now.minus(lastProgressAt)).describe();
    }
}
