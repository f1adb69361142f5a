package dev.quorate.core.detect.host;

import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.HostCures;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.util.List;
import java.util.Optional;

/// The disk for the data is configured and not mounted, so etcd finds the empty directory below it.

public final class UnmountedDiskCause implements HostCause {
    private static final Code CODE = new Code("disk-not-mounted", Layer.HOST, Severity.WARNING);

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        return host.symptoms().absentMounts().stream()
                .findFirst()
                .map(mount -> CODE.on(
                                host.address(), "The disk for etcd's data is not mounted on " + host.address() + ".")
                        .shownBy(host.evidence(describeMount(mount)))
                        .meaning("Its data is probably still on that disk. Do not replace the member while the disk is"
                                + " unmounted: a later mount would hide the new data behind the old.")
                        .curedBy(adviseMount(host, mount)));
    }

    static String describeMount(Symptoms.AbsentMount mount) {
        return mount.source() + " says to mount " + mount.device() + " at " + mount.directory()
                + ", but nothing is mounted there.";
    }

    private static List<Cure> adviseMount(ObservedHost host, Symptoms.AbsentMount mount) {
        if (!mount.present()) {
            return List.of(new Cure.ByHand(
                    "The device " + mount.device() + " is missing. Attach it to " + host.address()
                            + ". If it is permanently lost, enter a new disk in " + mount.source()
                            + ", or remove " + mount.directory() + " from " + mount.source()
                            + ". To list the disks, in a shell on " + host.address() + ":",
                    "lsblk --fs"));
        }
        return host.isMember() && host.unit().isPresent()
                ? List.of(new Cure.Command("Mount the disk and start etcd.", BotCommand.mountDisk(host.address())))
                : new HostCures(host).repairByHand("mount the disk", mount.command());
    }
}
