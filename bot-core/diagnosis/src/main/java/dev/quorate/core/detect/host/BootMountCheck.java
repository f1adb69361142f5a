package dev.quorate.core.detect.host;

import static dev.quorate.core.plan.HostShell.command;

import dev.quorate.core.cluster.hosts.BootFacts;
import dev.quorate.core.cluster.hosts.MountAtBoot;
import dev.quorate.core.cluster.hosts.MountAtBoot.Outcome;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.settings.ShellWords;
import dev.quorate.core.text.TextEscaper;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A mount that etcd's data needs, and that a boot is not known to bring back with the same disk.
public record BootMountCheck(ObservedHost host, BootFacts.Mount mount) {
    /// An earlier mount without an entry may be the work of something that runs at every boot, such as a cloud's agent.
    private static final Duration SURELY_BY_HAND_AFTER = Duration.ofMinutes(10);

    /// Nobody logs in and mounts a disk sooner.
    private static final Duration PERHAPS_BY_HAND_AFTER = Duration.ofMinutes(1);

    static final Code MOUNTED_BY_HAND = new Code("disk-mounted-by-hand", Layer.PROCESS, Severity.NOTE);
    static final Code OTHER_DISK = new Code("boot-mounts-other-disk", Layer.PROCESS, Severity.NOTE);
    static final Code UNKNOWN = new Code("boot-mount-unknown", Layer.PROCESS, Severity.NOTE);

    /// The certain faults come first. Data in memory has its own finding.
    public static Stream<BootMountCheck> listFaults(ObservedHost host) {
        var read = host.bootFacts().mounts();
        var unread = host.disks().stream()
                .filter(disk -> !disk.mountPoint().equals("/"))
                .filter(disk ->
                        read.stream().noneMatch(mount -> mount.mountPoint().equals(disk.mountPoint())))
                .map(disk -> new BootFacts.Mount(disk.mountPoint(), Instant.EPOCH, MountAtBoot.of(Outcome.NOT_READ)));
        var isInMemory = host.disks().stream().anyMatch(NextBootDetector::isInMemory);
        return Stream.concat(read.stream(), unread)
                .filter(mount -> !mount.isConfigured()
                        && !isInMemory
                        && host.view().pod().isEmpty())
                .map(mount -> new BootMountCheck(host, mount))
                .sorted(Comparator.comparing(fault -> !fault.isCertain()));
    }

    public boolean isCertain() {
        return !code().equals(UNKNOWN);
    }

    /// Whether to tell people who have not asked about a reboot.
    boolean isWorthTelling() {
        return isCertain() || (entry().line() == 0 && wasMountedAfter(PERHAPS_BY_HAND_AFTER));
    }

    public Finding toFinding() {
        var finding = code().on(host.address(), describeOutcome() + " " + describeCause())
                .curedBy(listRepairs())
                .curedBy(new Cure.ByHand("Then ask me `check reboot " + host.address() + "`."));
        return isCertain()
                ? finding.meaning("After a boot, etcd would fail, or would start with old data or none.")
                : finding;
    }

    private Code code() {
        return switch (entry().outcome()) {
            case OTHER_DISK, AMBIGUOUS -> OTHER_DISK;
            case NOT_WANTED, MASKED, REMOVED -> MOUNTED_BY_HAND;
            case NO_ENTRY, RUNTIME_UNIT -> wasMountedAfter(SURELY_BY_HAND_AFTER) ? MOUNTED_BY_HAND : UNKNOWN;
            case MOUNTED, UNCONFIRMED, NOT_READ -> UNKNOWN;
        };
    }

    private boolean wasMountedAfter(Duration sinceBoot) {
        return host.bootTime()
                .filter(booted -> mount.since().isAfter(booted.plus(sinceBoot)))
                .isPresent();
    }

    private String describeOutcome() {
        var disk = "the disk that etcd uses at " + TextEscaper.sanitizeName(mount.mountPoint()) + ".";
        return isCertain() && entry().outcome() != Outcome.AMBIGUOUS
                ? "A boot of " + host.address() + " would not mount " + disk
                : "I cannot tell whether a boot of " + host.address() + " would mount " + disk;
    }

    private String describeCause() {
        var entry = entry();
        var line = "Line " + entry.line() + " of " + entry.file();
        var names = line + " names " + entry.source();
        return switch (entry.outcome()) {
            case OTHER_DISK -> names + ", but " + entry.present() + " is mounted there now.";
            case AMBIGUOUS -> names + ", and that fits more than one disk.";
            case NOT_WANTED ->
                entry.isInFstab() ? line + " has the option noauto." : "Its unit " + entry.file() + " is not enabled.";
            case MASKED -> "Its unit " + entry.file() + " is masked.";
            case REMOVED -> entry.line() > 0 ? line + " is commented out." : "Its line is gone from /etc/fstab.";
            case RUNTIME_UNIT -> "Its mount unit is only in /run, which a boot empties.";
            case NO_ENTRY -> "It has no line in /etc/fstab, and no mount unit.";
            case UNCONFIRMED ->
                names + ", and I could not confirm that this leads to " + entry.present() + " after a boot.";
            case MOUNTED, NOT_READ -> "I could not read how it is mounted.";
        };
    }

    private List<Cure> listRepairs() {
        var entry = entry();
        var on = "On " + host.address() + ", ";
        var file = ShellWords.quote(entry.file());
        if (entry.outcome() == Outcome.MASKED) {
            return List.of(new Cure.ByHand(on + "remove the mask.", command("rm", file), "systemctl daemon-reload"));
        }
        if (entry.outcome() == Outcome.NOT_WANTED && !entry.isInFstab()) {
            // Unlike `enable`, this works without an [Install] section. It is also right for a network file system.
            var unit = entry.file().replaceFirst("^.*/([^/]+\\.mount)(\\.d/.*)?$", "$1");
            return List.of(new Cure.ByHand(
                    on + "let every boot start that unit.",
                    "systemctl add-wants multi-user.target " + ShellWords.quote(unit)));
        }
        var repairs = new ArrayList<Cure>();
        if (entry.correction().isEmpty()) {
            repairs.add(new Cure.ByHand(
                    on + "make sure that " + entry.file()
                            + " mounts this disk at every boot. This command shows the disk.",
                    "findmnt -o SOURCE,UUID,FSTYPE,TARGET -T " + ShellWords.quote(mount.mountPoint())));
        } else {
            repairs.add(new Cure.ByHand(on + describeEdit(), entry.correction()));
        }
        repairs.add(new Cure.ByHand("Let systemd read the change. That unmounts nothing.", "systemctl daemon-reload"));
        return repairs;
    }

    private String describeEdit() {
        var entry = entry();
        if (entry.line() == 0) {
            return "add this line to " + entry.file()
                    + (isCertain() ? ":" : ", unless a script mounts the disk at every boot:");
        }
        return entry.isInFstab()
                ? "replace line " + entry.line() + " of " + entry.file() + " with this one:"
                : "put these settings in the section [Mount] of " + entry.file() + ", in place of the old ones:";
    }

    private MountAtBoot entry() {
        return mount.atBoot();
    }
}
