package dev.quorate.core.detect.host;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.hosts.StaticPod;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.settings.ShellWords;
import dev.quorate.core.text.TextEscaper;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Members that run, and that a boot of their host would not bring back. What any restart would fail over is left to
/// `RestartRiskDetector`.
public final class NextBootDetector implements Detector {
    /// The states of `systemctl is-enabled` in which `systemctl enable` is missing, or has not outlasted a boot.
    private static final Set<String> NOT_ENABLED_STATES =
            Set.of("disabled", "enabled-runtime", "linked", "linked-runtime", "transient");

    /// A bind mount has its directory in brackets.
    private static final Pattern MEMORY_DEVICE = Pattern.compile("(tmpfs|ramfs|shm|/dev/z?ram\\d+)(\\[.*)?");

    private static final Set<String> MEMORY_MOUNT_POINTS = Set.of("/run", "/dev/shm");

    private static final Code NOT_ENABLED = new Code("unit-not-enabled", Layer.PROCESS, Severity.NOTE);
    private static final Code DATA_IN_MEMORY = new Code("data-in-memory", Layer.PROCESS, Severity.NOTE);
    private static final Code BOOT_RACE = new Code("boot-race", Layer.PROCESS, Severity.NOTE);

    @Override
    public List<Finding> in(ClusterState seen) {
        return ObservedHost.all(seen)
                .filter(host -> host.isMember() && host.isUp())
                .flatMap(host -> Stream.of(
                        detectNotEnabled(host),
                        detectDataInMemory(host),
                        BootMountCheck.listFaults(host)
                                .filter(BootMountCheck::isWorthTelling)
                                .findFirst()
                                .map(BootMountCheck::toFinding),
                        detectBootRace(host)))
                .flatMap(Optional::stream)
                .toList();
    }

    public static Optional<Finding> detectBootRace(ObservedHost host) {
        return BootRace.find(host)
                .map(race -> BOOT_RACE
                        .on(host.address(), race.describe() + " The next boot can fail in the same way.")
                        .shownBy(Clue.logged(race.failure()))
                        .curedBy(race.prevention()));
    }

    /// Whether nothing starts etcd at boot. The detectors of restarts object to a mask, and to a missing manifest.
    public static boolean isNotEnabled(ObservedHost host, UnitFacts unit) {
        return (unit.supervisor() instanceof StaticPod && host.bootFacts().isKubeletDisabled())
                || (NOT_ENABLED_STATES.contains(unit.enablement()) && !isStartedByBoot(host, unit));
    }

    /// An enabled unit that requires etcd starts it too.
    public static boolean isStartedByBoot(ObservedHost host, UnitFacts unit) {
        return unit.enablement().equals("enabled")
                || host.view().facts().dependents().units().stream()
                        .anyMatch(other -> other.enabled() && other.startsEtcd());
    }

    public static boolean isInMemory(HostExam.FileSystem disk) {
        return MEMORY_DEVICE.matcher(disk.device()).matches() || MEMORY_MOUNT_POINTS.contains(disk.mountPoint());
    }

    private static Optional<Finding> detectNotEnabled(ObservedHost host) {
        var at = host.address();
        return host.unit()
                .filter(unit -> isNotEnabled(host, unit))
                .map(unit -> NOT_ENABLED
                        .on(at, unit.name() + " on " + at + " is not enabled, so a boot would not start etcd.")
                        .curedBy(new Cure.ByHand(
                                "On " + at + ", enable the unit, unless a cluster manager such as Pacemaker starts it."
                                        + " That restarts nothing.",
                                "systemctl enable " + ShellWords.quote(unit.name()))));
    }

    private static Optional<Finding> detectDataInMemory(ObservedHost host) {
        var at = host.address();
        return host.disks().stream()
                .filter(disk -> host.hasWal() && isInMemory(disk))
                .findFirst()
                .map(disk -> DATA_IN_MEMORY
                        .on(
                                at,
                                "etcd's data on " + at + " is in memory, below "
                                        + TextEscaper.sanitizeName(disk.mountPoint()) + ". A reboot would erase it.")
                        .curedBy(new Cure.ByHand("If the data matters, move it to a disk, one member at a time.")));
    }
}
