package dev.quorate.core.detect.host;

import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostExam.SizedFile;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.detect.data.DamagedDataCause;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.HostCures;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.StartFailures;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.settings.ShellWords;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The disk under the data has no space or no inodes left.
public final class FullDiskCause implements HostCause {
    /// etcd allocates each file of its log in advance.
    static final long WAL_FILE_BYTES = 64L << 20;

    private static final int MIN_FREE_INODES = 10;
    private static final int FILES_SHOWN = 2;

    /// A file is named if it takes up this fraction of the disk.
    private static final int LARGE_FILE_DIVISOR = 50;

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        var logged = host.lastStart().findEvidence(StartFailures.NO_SPACE_LINE);

        return host.disks().stream()
                .filter(disk -> !disk.readOnly() && isFull(disk, !logged.isEmpty()))
                .filter(_ -> !logged.isEmpty() || !isEtcdRunning(host))
                .findFirst()
                .map(disk -> StartFailures.DISK_FULL
                        .on(host.address(), "etcd is down on " + host.address() + ", and its disk is full.")
                        .shownBy(logged)
                        .shownBy(describeUsage(disk, host))
                        .meaning(
                                DamagedDataCause.isDamaged(host) || !host.hasWal()
                                        ? "Its data is damaged or missing, too. Free the space first, because a new"
                                                + " member needs it too."
                                        : "I saw no damage to its data, so the member does not need to be replaced.")
                        .curedBy(new HostCures(host).repairByHand(adviseCleanup(disk, host), usageCommand(disk))));
    }

    /// A start that fails gives back what it had allocated, so after it the disk need not look quite full.
    static boolean isFull(HostExam.FileSystem disk, boolean afterFailure) {
        return disk.freeBytes() < (afterFailure ? 4 * WAL_FILE_BYTES : WAL_FILE_BYTES) || lacksInodes(disk);
    }

    private static boolean isEtcdRunning(ObservedHost host) {
        return host.unit()
                .map(unit -> unit.activeState().equals("active"))
                .orElseGet(() -> host.inspection().flatMap(HostExam::process).isPresent());
    }

    static boolean lacksInodes(HostExam.FileSystem disk) {
        return disk.inodes() > 0 && disk.freeInodes() < MIN_FREE_INODES;
    }

    /// Whether a tenth of its inodes or fewer are left, and those run out before its space.
    static boolean isShortOfInodes(HostExam.FileSystem disk) {
        return lacksInodes(disk)
                || (disk.inodes() > 0 && 10 * disk.freeInodes() <= disk.inodes() && disk.usedPercent() < 90);
    }

    static List<Clue> describeUsage(HostExam.FileSystem disk, ObservedHost host) {
        if (isShortOfInodes(disk)) {
            return List.of(host.evidence(
                    disk.mountPoint() + " has " + disk.freeInodes() + " of " + disk.inodes() + " inodes free."));
        }
        var free = host.evidence(disk.mountPoint() + " has " + Amounts.bytes(disk.freeBytes()) + " of "
                + Amounts.bytes(disk.bytes()) + " free.");
        return Stream.concat(Stream.of(free), listLargestFiles(disk, host).stream())
                .toList();
    }

    private static Stream<SizedFile> findLargestFiles(HostExam.FileSystem disk, ObservedHost host) {
        return disk.largest().stream()
                .filter(file -> file.bytes() >= disk.bytes() / LARGE_FILE_DIVISOR && !isEtcdFile(file, host))
                .limit(FILES_SHOWN);
    }

    static List<Clue> listLargestFiles(HostExam.FileSystem disk, ObservedHost host) {
        return findLargestFiles(disk, host)
                .map(file -> new Clue(host.seen().at(), file.path() + " takes " + Amounts.bytes(file.bytes()), true))
                .toList();
    }

    /// Named as a large file, etcd's own would invite their deletion.
    private static boolean isEtcdFile(SizedFile file, ObservedHost host) {
        return etcdDirectories(host).anyMatch(directory -> file.path().startsWith(directory));
    }

    private static Stream<String> etcdDirectories(ObservedHost host) {
        return Stream.concat(
                host.data().map(data -> data.path() + "/member").stream(),
                host.unit().flatMap(UnitFacts::walDirectory).stream());
    }

    static String adviseCleanup(HostExam.FileSystem disk, ObservedHost host) {
        return (isShortOfInodes(disk) ? "delete files that you do not need from " : "free space in ")
                + disk.mountPoint()
                + etcdDirectories(host)
                        .reduce((one, other) -> one + " or " + other)
                        .map(own -> ". Do not delete anything in " + own)
                        .orElse("")
                + (findLargestFiles(disk, host).anyMatch(FullDiskCause::isTextLog)
                        ? ". Empty a large log with `truncate -s 0`, and have it rotated: deleting it frees nothing"
                                + " while a program has it open"
                        : "");
    }

    static String usageCommand(HostExam.FileSystem disk) {

        return "du -x " + (isShortOfInodes(disk) ? "--inodes" : "-ah") + " " + ShellWords.quote(disk.mountPoint())
                + " | sort -rh | head -20";
    }

    /// A database's log or a journal must not be emptied, so only the usual places of text logs count.
    private static boolean isTextLog(SizedFile file) {
        return file.path().matches("/var/(log/(.*\\.(log|out)|syslog|messages)|lib/docker/containers/.*-json\\.log)");
    }
}
