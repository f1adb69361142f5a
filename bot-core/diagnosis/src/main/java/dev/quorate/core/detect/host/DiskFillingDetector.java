package dev.quorate.core.detect.host;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.SteadyGrowth;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A disk that still has room for etcd, and will not have it for long. [LowDiskDetector] takes over at the very end.
public final class DiskFillingDetector implements Detector {
    public static final Code DISK_FILLING = new Code("disk-filling", Layer.HOST, Severity.NOTE);
    private static final Code LARGE_WAL = new Code("wal-large", Layer.HOST, Severity.NOTE);

    private static final int FULL_PERCENT = 80;

    /// A disk that has been full lately counts down to here, so that each rotation of a log ends no report.
    private static final int STILL_FULL_PERCENT = 75;

    /// Enough for the largest database that etcd recommends, its copy during a defragmentation, and the log.
    private static final long AMPLE_BYTES = 20L << 30;

    private static final Duration HORIZON = Duration.ofDays(2);

    /// Growth that has just begun counts only if it fills the disk before logs are next rotated.
    private static final int LATEST_READINGS = 4;

    private static final Duration SHORT_HORIZON = Duration.ofHours(12);

    @Override
    public List<Finding> in(ClusterState seen) {
        return ObservedHost.all(seen)
                .filter(ObservedHost::isUp)
                .flatMap(host -> host.disks().stream()
                        .filter(disk -> !LowDiskDetector.isAlmostFull(disk))
                        .map(disk -> new DiskUsage(host, disk))
                        .flatMap(usage -> detectFilling(usage).or(() -> detectLargeWal(usage)).stream())
                        .limit(1))
                .toList();
    }

    static boolean isFilling(DiskUsage usage) {
        return isMostlyFull(usage) || forecast(usage).isPresent();
    }

    private static Optional<Finding> detectFilling(DiskUsage usage) {
        var host = usage.host();
        var disk = usage.disk();
        var opening = "The disk for etcd's data on " + host.address();
        if (FullDiskCause.isShortOfInodes(disk)) {
            return Optional.of(DISK_FILLING
                    .on(host.address(), opening + " is running out of inodes.")
                    .shownBy(FullDiskCause.describeUsage(disk, host))
                    .meaning("etcd will crash when it cannot create a file.")
                    .curedBy(usage.cleanup()));
        }
        if (!isFilling(usage)) {
            return Optional.empty();
        }
        var summary = forecast(usage)
                .map(left -> " will be full in " + Amounts.roughly(left) + " at its present rate.")
                .orElse(" is " + disk.usedPercent() + "% full.");
        var cures = usage.firstCures();
        return Optional.of(DISK_FILLING
                .on(host.address(), opening + summary)
                .shownBy(host.evidence(usage.describeFill() + "."))
                .shownBy(usage.describeShares())
                .shownBy(usage.largestOtherFiles())
                .meaning("etcd will crash when the disk is full."
                        + usage.explainLargeWal().map(" "::concat).orElse(""))
                .curedBy(
                        cures.isEmpty()
                                ? List.of(new Cure.Command(
                                        "Enlarge the disk, or see whether the database can shrink.", BotCommand.SPACE))
                                : cures));
    }

    private static Optional<Finding> detectLargeWal(DiskUsage usage) {
        var host = usage.host();
        var wal = new WalAdvice(host);
        return usage.explainLargeWal()
                .map(_ -> LARGE_WAL
                        .on(
                                host.address(),
                                "The write-ahead log on " + host.address() + " takes " + Amounts.bytes(wal.bytes())
                                        + ".")
                        .shownBy(host.evidence(usage.describeFill() + "."))
                        .meaning(wal.explain())
                        .curedBy(wal.cures()));
    }

    private static boolean isMostlyFull(DiskUsage usage) {
        var disk = usage.disk();
        var wasFull = readings(usage).stream().anyMatch(reading -> reading.usedPercent() >= FULL_PERCENT);
        return disk.freeBytes() < AMPLE_BYTES && disk.usedPercent() >= (wasFull ? STILL_FULL_PERCENT : FULL_PERCENT);
    }

    /// Returns the time until the disk is full, if that is near, and nobody has cleaned up since the last reading.
    private static Optional<Duration> forecast(DiskUsage usage) {
        var readings = readings(usage);
        var free = usage.disk().freeBytes();
        if (readings.size() < LATEST_READINGS || free > readings.getLast().freeBytes() + FullDiskCause.WAL_FILE_BYTES) {

            return Optional.empty();
        }
        var latest = readings.subList(readings.size() - LATEST_READINGS, readings.size());
        return extrapolate(latest, free, SHORT_HORIZON).or(() -> extrapolate(readings, free, HORIZON));
    }

    private static Optional<Duration> extrapolate(List<Past.DiskReading> readings, long free, Duration horizon) {
        return SteadyGrowth.of(readings, Past.DiskReading::at, reading -> -reading.freeBytes())
                .filter(growth -> growth.canForesee(growth.timeFor(free)))
                .map(growth -> growth.timeFor(free))
                .filter(left -> left.compareTo(horizon) <= 0);
    }

    private static List<Past.DiskReading> readings(DiskUsage usage) {
        return usage.host().seen().exam().past().disks().stream()
                .filter(reading -> reading.host().equals(usage.host().address())
                        && reading.mountPoint().equals(usage.disk().mountPoint()))
                .toList();
    }
}
