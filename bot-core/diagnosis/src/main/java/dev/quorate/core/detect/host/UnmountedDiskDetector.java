package dev.quorate.core.detect.host;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.hosts.BesideDisk;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import java.util.List;

/// Healthy members that run on the directory below their unmounted disk.

public final class UnmountedDiskDetector implements Detector {
    private static final Code MEMBER_UNMOUNTED = new Code("runs-beside-disk", Layer.HOST, Severity.WARNING);
    public static final Code MAJORITY_UNMOUNTED = new Code("majority-beside-disks", Layer.CLUSTER, Severity.CRITICAL);

    @Override
    public List<Finding> in(ClusterState seen) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)) {
            return List.of();
        }
        var beside = BesideDisk.in(seen, health);
        return beside.isMajority()
                ? List.of(majorityFinding(beside, seen))
                : beside.hosts().stream().map(host -> memberFinding(host, seen)).toList();
    }

    private static Finding memberFinding(HostView.Reached host, ClusterState seen) {
        var mount = firstAbsentMount(host);
        return MEMBER_UNMOUNTED
                .on(host.address(), "etcd runs on " + host.address() + ", but the disk for its data is not mounted.")
                .shownBy(Clue.read(seen.at(), UnmountedDiskCause.describeMount(mount)))
                .meaning("etcd is writing to the directory below the mount point. The next mount or reboot will"
                        + " hide that data.")
                .curedBy(
                        new Cure.ByHand("Do not mount the disk while etcd runs. If the disk is not used any more, take "
                                + mount.directory() + " out of " + mount.source() + " on " + host.address() + "."));
    }

    private static Finding majorityFinding(BesideDisk beside, ClusterState seen) {
        var first = beside.hosts().getFirst();
        var summary = "Most members are running without their data disks: etcd's data disk is not mounted on "
                + beside.addresses() + ".";
        var evidence = beside.hosts().stream()
                .map(host -> host.address() + ": " + UnmountedDiskCause.describeMount(firstAbsentMount(host)));
        return MAJORITY_UNMOUNTED
                .inCluster(summary)
                .shownBy(evidence.map(text -> Clue.read(seen.at(), text)).toList())
                .meaning("These members may have started with empty data directories. The cluster's real data may"
                        + " be on the unmounted disks.")
                .curedBy(new Cure.ByHand("On " + first.address()
                        + ", mount that disk read-only at another place, and look for member/snap/db on it."))
                .curedBy(new Cure.ByHand(
                        "If the data is there, stop etcd on every host, mount the disks and start etcd again. The"
                                + " cluster will then lack everything written since the reboot. That data stays hidden"
                                + " below the mount points."))
                .curedBy(new Cure.ByHand("If it is not there, take the disks out of "
                        + firstAbsentMount(first).source() + "."));
    }

    private static Symptoms.AbsentMount firstAbsentMount(HostView.Reached host) {
        return host.facts().symptoms().absentMounts().getFirst();
    }
}
