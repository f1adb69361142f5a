package dev.quorate.core.detect.host;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import java.util.List;

/// A member that is up and about to run out of disk space.
public final class LowDiskDetector implements Detector {
    public static final Code CODE = new Code("disk-almost-full", Layer.HOST, Severity.WARNING);

    @Override
    public List<Finding> in(ClusterState seen) {
        return ObservedHost.all(seen)
                .filter(ObservedHost::isUp)
                .flatMap(host -> host.disks().stream()
                        .filter(LowDiskDetector::isAlmostFull)
                        .limit(1)
                        .map(disk -> toFinding(host, disk)))
                .toList();
    }

    static boolean isAlmostFull(HostExam.FileSystem disk) {
        return disk.freeBytes() < 2 * FullDiskCause.WAL_FILE_BYTES || FullDiskCause.lacksInodes(disk);
    }

    /// Space is needed at once, so a cleanup comes before what needs a restart.
    private static Finding toFinding(ObservedHost host, HostExam.FileSystem disk) {
        var usage = new DiskUsage(host, disk);
        return CODE.on(host.address(), "The disk for etcd's data on " + host.address() + " is almost full.")
                .shownBy(FullDiskCause.describeUsage(disk, host))
                .shownBy(usage.describeShares())
                .meaning("etcd is still working there, but will crash when the disk is full."
                        + usage.explainLargeWal().map(" "::concat).orElse(""))
                .curedBy(usage.cleanup())
                .curedBy(usage.firstCures().stream()
                        .filter(cure -> !cure.equals(usage.cleanup()))
                        .toList());
    }
}
