package dev.quorate.runbooks.cure;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.hosts.BesideDisk;
import dev.quorate.core.assessment.hosts.StopAdvice;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.CureCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/// Mounts the data disk as the host itself has it configured, and starts the member from it. What is on the disk is
/// only known after the mount, so the run compares it then.
public final class MountDisk extends BuiltInRunbook {
    public MountDisk() {
        super("mount-disk", "mount disk on X:MEMBER", "mount the data disk, and start etcd");
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {

        return HostRepair.planOnTargetHost(ask, seen, "mount a disk", host -> {
            var refusal = refuseIfAllMounted(host)
                    .or(() -> refuseMissingDevice(host))
                    .or(() -> refuseDisklessMajority(host))
                    .or(() -> refuseUsedMountPoint(host));
            return refusal.isPresent() ? refusal.get() : plan(host);
        });
    }

    /// An outer mount would hide an inner one, so it comes first.
    private static List<Symptoms.AbsentMount> absentMounts(HostRepair host) {
        var byDirectory = new TreeMap<String, Symptoms.AbsentMount>();
        host.place().facts().symptoms().absentMounts().forEach(mount -> byDirectory.put(mount.directory(), mount));
        return List.copyOf(byDirectory.values());
    }

    private static Optional<Refusal> refuseIfAllMounted(HostRepair host) {
        var why = "Neither /etc/fstab nor a mount unit on " + host.address() + " has an unmounted disk for "
                + host.place().dataDirectory() + ".";
        return host.refusals()
                .refuseIf(
                        absentMounts(host).isEmpty(), RefusalCode.NOTHING_TO_DO, why, Remedy.diagnose(host.address()));
    }

    private static Optional<Refusal> refuseMissingDevice(HostRepair host) {
        return absentMounts(host).stream()
                .filter(mount -> !mount.present())
                .findFirst()
                .map(mount -> host.refusals()
                        .refuse(
                                RefusalCode.HOST_NOT_READY,
                                mount.source() + " mounts " + mount.device() + " at " + mount.directory() + ", but "
                                        + host.address() + " has no such device.",
                                "Attach or unlock the disk, then ask again. If it is lost for good, correct "
                                        + mount.source() + " and ask " + BotCommand.diagnose(host.address()) + "."));
    }

    private static Optional<Refusal> refuseDisklessMajority(HostRepair host) {
        return ClusterHealth.of(host.seen()) instanceof ClusterHealth.Clear health
                ? Optional.of(BesideDisk.in(host.seen(), health))
                        .filter(BesideDisk::isMajority)
                        .map(found -> host.refusals()
                                .refuse(
                                        RefusalCode.DATA_AT_RISK,
                                        "A majority of the members (" + found.addresses()
                                                + ") is running without its data disks."
                                                + " These members may have started with empty data directories, and"
                                                + " would overwrite the data on this disk.",
                                        "Mount nothing while etcd runs. If the disks hold the data that you"
                                                + " need, stop etcd on every host and ask `diagnose`."))
                : Optional.empty();
    }

    /// A member that has taken writes in the folder has acknowledged more than its disk knows.
    private static Optional<Refusal> refuseUsedMountPoint(HostRepair host) {
        var at = host.address();
        var mount = absentMounts(host).getFirst();
        var hasKeys = host.seen().presenceOn(at).hasData()
                || host.seen().answered().stream()
                        .anyMatch(view -> view.endpoint().address().equals(at)
                                && view.status().presence().hasData());
        var isOurs = Lineage.logOn(host.place().host())
                .filter(host.cluster()::equals)
                .isPresent();
        var why = "etcd on " + at + " has written data of this cluster to " + mount.directory()
                + " while the disk was not mounted. The mount would hide that data, and the disk may lack"
                + " those writes.";
        var instead =
                "If the disk is not used any more, take it out of " + mount.source() + ". To use it, go on as follows.";
        var remedy = Remedy.of(
                        new StopAdvice(at, host.seen()).before(instead, "mount the disk.", List.of(mount.command())))
                .thenByHand("Do not start etcd; ask " + BotCommand.diagnose(at) + ".");
        return host.refusals()
                .refuseIf(host.servesClients() || (hasKeys && isOurs), RefusalCode.DATA_AT_RISK, why, remedy);
    }

    private static Plan plan(HostRepair host) {
        var at = host.address();
        var steps = new ArrayList<>(List.of(host.holdStoppedStep()));
        var remarks = new ArrayList<Remark>();
        for (var mount : absentMounts(host)) {
            steps.add(host.repairStep(
                    "Mount " + mount.directory() + " on " + at,
                    new Action.Mount(at, mount.directory(), !mount.unit().isEmpty()),
                    new CureCheck.Mounted(at, mount.directory())));
            remarks.add(Remark.note(
                    "This plan mounts " + mount.device() + " at " + mount.directory() + ", as set in " + mount.source()
                            + ". Files that are in that directory now will be hidden by the mount, not deleted."
                            + " `abort` does not unmount the disk."));
        }
        steps.addAll(host.compareAndStartSteps());
        remarks.add(Remark.of(
                Remark.Kind.DETAIL,
                "After the mount, I check the data on the disk."
                        + " I do not start etcd if the disk is empty, belongs to another member, or has data that"
                        + " the cluster lacks."));
        return host.plan("mount disk on " + at, remarks, steps);
    }
}
