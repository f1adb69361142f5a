package dev.quorate.core.detect.host;

import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.logs.LogLine.Source;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.HostCures;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.settings.ShellWords;
import java.util.List;
import java.util.Optional;

/// The disk under the data is read-only or fails, or the unit's sandbox forbids writing to it.
public final class UnwritableDiskCause implements HostCause {
    private static final LogPattern READ_ONLY_LINE = LogPattern.of("(?i)(/[\\w./@:+-]{1,200}): read-only file system");
    private static final LogPattern IO_ERROR_LINE = LogPattern.of("input/output error")
            .orFrom("Go v1.26.8 syscall/zerrors_linux_amd64.go", "structure needs cleaning");
    private static final LogPattern KERNEL_ERROR_LINE =
            LogPattern.from("the kernel", "I/O error", "-fs error", "filesystem read-only", "^XFS");
    private static final String FSCK_ADVICE =
            "copy etcd's data to another disk if you can. Then check the disk, and run fsck on it while it is"
                    + " unmounted";

    private static final Code READ_ONLY = new Code("disk-read-only", Layer.HOST, Severity.WARNING);
    private static final Code DISK_FAILING = new Code("disk-failing", Layer.HOST, Severity.WARNING);

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        return host.disks().stream()
                .filter(HostExam.FileSystem::readOnly)
                .findFirst()
                .map(disk -> readOnlyFinding(host, disk))
                .or(() -> detectIoErrors(host).or(() -> detectReadOnlySandbox(host)));
    }

    private static Finding readOnlyFinding(ObservedHost host, HostExam.FileSystem disk) {
        var errors = findKernelErrors(host);
        var cures = new HostCures(host);
        var remount = "mount -o remount,rw " + ShellWords.quote(disk.mountPoint());
        var repair = errors.isEmpty()
                ? cures.repairByHand("make the disk writable again, unless dmesg shows disk errors", remount)
                : cures.repairByHand(FSCK_ADVICE, "dmesg --level=err,crit");
        return READ_ONLY
                .on(host.address(), "etcd is down on " + host.address() + " because its disk is read-only.")
                .shownBy(host.lastStart().findEvidence(READ_ONLY_LINE))
                .shownBy(errors)
                .shownBy(host.evidence(disk.device() + " is mounted read-only at " + disk.mountPoint() + "."))
                .meaning("The kernel does that after disk errors, to protect the data. A new member could not write"
                        + " there either.")
                .curedBy(repair);
    }

    private static Optional<Finding> detectIoErrors(ObservedHost host) {
        var at = host.address();
        return host.lastStart().find(IO_ERROR_LINE).flatMap(line -> {
            var finding = DISK_FAILING
                    .on(at, "etcd is down on " + at + " because its disk is failing.")
                    .shownBy(line.toEvidence())
                    .shownBy(findKernelErrors(host))
                    .meaning("Its data may be damaged. A new member on that disk would be at the same risk.")
                    .curedBy(new HostCures(host).repairByHand(FSCK_ADVICE, "dmesg --level=err,crit"));
            return new LoggedFaultCheck(host)
                    .confirmFinding(line.line(), finding, "etcd on " + at + " exited because its disk failed.");
        });
    }

    /// The host may write there and etcd may not, so its own view of the file system differs. A unit that has failed
    /// may only have met a disk that is writable again.
    private static Optional<Finding> detectReadOnlySandbox(ObservedHost host) {
        var etcd = "etcd on " + host.address();
        var line = host.lastStart().find(READ_ONLY_LINE).orElse(null);
        if (line == null || host.hasUnit(UnitFacts::stopped)) {
            return Optional.empty();
        }
        var finding = READ_ONLY
                .on(host.address(), etcd + " sees " + line.group(1) + " as read-only.")
                .shownBy(line.toEvidence())
                .meaning(HostCures.DATA_IS_FINE)
                .curedBy(new HostCures(host)
                        .editSettings(settings -> host.hasUnit(
                                        unit -> unit.container().isPresent())
                                ? settings.locateDirective("ExecStart=").edit("make the container's mount writable")
                                : settings.locateDirective("ProtectSystem=")
                                        .edit("correct ProtectSystem= or ReadWritePaths=")));
        return new LoggedFaultCheck(host)
                .confirmFinding(line.line(), finding, etcd + " saw " + line.group(1) + " as read-only.");
    }

    private static List<Clue> findKernelErrors(ObservedHost host) {
        var lines = host.logLines().stream().filter(line -> line.source() == Source.KERNEL);
        return new StartLog(lines.toList()).findEvidence(KERNEL_ERROR_LINE);
    }
}
