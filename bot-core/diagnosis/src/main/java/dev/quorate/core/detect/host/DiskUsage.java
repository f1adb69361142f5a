package dev.quorate.core.detect.host;

import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostExam.DataPart;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.settings.ShellWords;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.TextEscaper;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What takes the space on one disk of a member, and what would give it back.
public record DiskUsage(ObservedHost host, HostExam.FileSystem disk) {
    /// A smaller share of the disk is not worth anybody's work.
    private static final int MIN_SHARE_PERCENT = 10;

    /// `name` and `remedy` are a few words for a table. `cures` are empty where little would be gained.
    public record Share(String name, long bytes, String remedy, List<Cure> cures) {}

    /// Returns the shares, the largest first. They add up to the used space. There are none if etcd's files were not
    /// measured, because all would seem to be other files.
    public List<Share> shares() {
        if (!isMeasured()) {
            return List.of();
        }
        var shares = new ArrayList<Share>();
        disk.dataParts().keySet().forEach(part -> shares.add(toShare(part)));
        var other = Math.max(
                0, disk.usedBytes() - shares.stream().mapToLong(Share::bytes).sum());
        shares.add(new Share(
                "other files", other, "a cleanup", isFilling() ? ifWorthIt(other, List.of(cleanup())) : List.of()));
        shares.sort(Comparator.comparingLong(Share::bytes).reversed());
        return shares;
    }

    /// A measurement that came too late for one part would put that part among the other files.
    private boolean isMeasured() {
        return host.disks().stream()
                        .flatMap(one -> one.dataParts().keySet().stream())
                        .distinct()
                        .count()
                == DataPart.values().length;
    }

    /// Whether it is mostly full, or will be full soon.
    public boolean isFilling() {
        return LowDiskDetector.isAlmostFull(disk) || DiskFillingDetector.isFilling(this);
    }

    Cure cleanup() {
        return new Cure.ByHand(
                "On " + host.address() + ", " + FullDiskCause.adviseCleanup(disk, host) + ".",
                FullDiskCause.usageCommand(disk));
    }

    /// Returns the shares as one piece of evidence, or none.
    List<Clue> describeShares() {
        var text = shares().stream()
                .filter(share -> share.bytes() > 0)
                .map(share -> share.name() + " " + Amounts.bytes(share.bytes()))
                .collect(Collectors.joining(", "));
        return text.isEmpty() ? List.of() : List.of(host.evidence("In use: " + text + "."));
    }

    /// Returns the cures of the largest share that has any.
    public List<Cure> firstCures() {
        return shares().stream()
                .map(Share::cures)
                .filter(cures -> !cures.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /// `/var/lib/etcd is 80% full, with 190 MiB of 1.0 GiB free`.
    public String describeFill() {
        return TextEscaper.sanitizeName(disk.mountPoint()) + " is " + disk.usedPercent() + "% full, with "
                + Amounts.bytes(disk.freeBytes()) + " of " + Amounts.bytes(disk.bytes()) + " free";
    }

    /// Returns the largest files that are not the member's, where the disk is full enough to be searched.
    public List<Clue> largestOtherFiles() {
        return FullDiskCause.listLargestFiles(disk, host);
    }

    /// Returns why the write-ahead log on this disk is large, in whole sentences, if it is.
    public Optional<String> explainLargeWal() {
        var wal = new WalAdvice(host);
        var isLarge = wal.canShrink() && 100 * disk.bytesOf(DataPart.WAL) >= MIN_SHARE_PERCENT * disk.bytes();
        return isLarge
                ? Optional.of("The write-ahead log takes " + Amounts.bytes(wal.bytes()) + ". " + wal.explain())
                : Optional.empty();
    }

    private Share toShare(DataPart part) {
        var bytes = disk.bytesOf(part);
        var wal = new WalAdvice(host);
        return switch (part) {
            case DATABASE -> new Share("database", bytes, "compacting, defragmenting", List.of());
            case WAL ->
                new Share(
                        "write-ahead log",
                        bytes,
                        wal.canShrink() ? "a lower " + wal.limitingFlag() : "nothing; its usual size",
                        explainLargeWal().isPresent() ? wal.cures() : List.of());
            case RAFT_SNAPSHOTS ->
                new Share("Raft snapshots", bytes, "a lower max-snapshots", ifWorthIt(bytes, adviseOnSnapshots()));
            case SET_ASIDE ->
                new Share("data set aside", bytes, "moving it elsewhere", ifWorthIt(bytes, adviseOnSetAside()));
        };
    }

    private List<Cure> ifWorthIt(long bytes, List<Cure> cures) {
        return 100 * bytes >= MIN_SHARE_PERCENT * disk.bytes() ? cures : List.of();
    }

    private List<Cure> adviseOnSnapshots() {
        var directory = host.data().map(data -> data.path() + "/member/snap").orElse("member/snap");
        return List.of(new Cure.ByHand(
                "On " + host.address() + ", see what lies beside the database. etcd keeps as many *.snap and"
                        + " *.snap.db files as max-snapshots says, and all if that is 0. A db.tmp.* is from a"
                        + " defragmentation, and the next start deletes it. Never delete db or the newest *.snap.",
                "ls -lhS " + ShellWords.quote(directory)));
    }

    /// It may be what an `abort` needs, or hold writes that no member has.
    private List<Cure> adviseOnSetAside() {
        var paths = Stream.concat(
                        host.data().map(data -> ShellWords.quote(data.path() + "/member") + "?*").stream(),
                        host
                                .unit()
                                .flatMap(HostView.UnitFacts::walDirectory)
                                .map(wal -> ShellWords.quote(wal) + ".*")
                                .stream())
                .collect(Collectors.joining(" "));
        return List.of(
                host.isClusterSettled()
                        ? new Cure.ByHand(
                                "On " + host.address()
                                        + ", move the data that was set aside to another disk or machine."
                                        + " etcd does not use it. Delete it only if you are sure that the cluster lacks"
                                        + " nothing, because it may hold writes that no member has.",
                                "du -sh " + paths)
                        : new Cure.ByHand("Keep the data that was set aside on " + host.address()
                                + " until the cluster is healthy and no plan is open. A repair may need it."));
    }
}
