package dev.quorate.core.detect.host;

import dev.quorate.core.assessment.hosts.EtcdCommand;
import dev.quorate.core.cluster.hosts.HostExam.DataPart;
import dev.quorate.core.detect.facts.AdvisedSetting;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.Optional;

/// Says why a member's write-ahead log is large. etcd deletes a file of it only when a Raft snapshot covers that
/// file, and more than `max-wals` files are left. Compacting and defragmenting change neither.
record WalAdvice(ObservedHost host) {
    private static final long DEFAULT_MAX_WALS = 5;

    /// Besides the files that it keeps, the directory has the one in use and one that is allocated in advance.
    private static final long USUAL_BYTES = (DEFAULT_MAX_WALS + 2) * FullDiskCause.WAL_FILE_BYTES;

    private static final long MIN_SNAPSHOT_COUNT = 100;

    long bytes() {
        return host.disks().stream()
                .mapToLong(disk -> disk.bytesOf(DataPart.WAL))
                .sum();
    }

    /// Whether it is larger than what etcd keeps in any case.
    boolean canShrink() {
        return bytes() > USUAL_BYTES;
    }

    /// The setting that decides its size, as a flag.
    String limitingFlag() {
        return findLimit().flag();
    }

    private AdvisedSetting findLimit() {
        var maxWals = readNumber("ETCD_MAX_WALS").orElse(DEFAULT_MAX_WALS);
        var isKept =
                maxWals == 0 || (maxWals > DEFAULT_MAX_WALS && bytes() / FullDiskCause.WAL_FILE_BYTES <= maxWals + 2);
        return isKept ? AdvisedSetting.MAX_WALS : AdvisedSetting.SNAPSHOT_COUNT;
    }

    /// Returns whole sentences.
    String explain() {
        if (limitingFlag().equals("max-wals")) {
            var maxWals = readNumber("ETCD_MAX_WALS").orElseThrow();
            return "max-wals is " + maxWals + ", so etcd "
                    + (maxWals == 0 ? "never deletes its old files." : "keeps that many of its files.");
        }
        return "etcd keeps every write in it until the next Raft snapshot, which it takes "
                + snapshotCount()
                        .map(count -> "after " + Amounts.groupThousands(count) + " writes (snapshot-count).")
                        .orElse("as often as snapshot-count says.")
                + " Compacting and defragmenting do not shrink it.";
    }

    List<Cure> cures() {
        var flag = limitingFlag();
        var setting = host.settings().locate(flag).withoutLines();
        var value = flag.equals("max-wals") ? DEFAULT_MAX_WALS : suggestSnapshotCount();
        var warning = "Never delete files of the write-ahead log: etcd would not start again.";
        if (!host.isClusterSettled()) {
            // The edit of a pod's manifest is a restart too.
            return List.of(new Cure.ByHand("Shrinking the write-ahead log needs a restart, so do not change " + flag
                    + " until the cluster is healthy and no plan is open. " + warning));
        }
        if (flag.equals("snapshot-count")
                && readNumber("ETCD_SNAPSHOT_COUNT").filter(set -> set <= value).isPresent()) {
            return List.of(new Cure.ByHand(setting.describe() + " is low already. If etcd on " + host.address()
                    + " has not been restarted since it was set, restart it. " + warning));
        }
        var edit = host.settings().setEverywhere(findLimit(), value);
        if (host.hasUnit(unit -> unit.supervisor().restartsOnEdit())) {
            return List.of(new Cure.ByHand("On every member, " + edit.toClause()
                    + ". kubelet restarts etcd as soon as the manifest changes, so edit one host at a time,"
                    + " and ask `health` in between. "
                    + warning));
        }
        return List.of(
                new Cure.ByHand("On every member, " + edit.toClause() + ". " + warning),
                new Cure.Command(
                        "Then restart the members. etcd deletes the old files within a minute of its next write.",
                        BotCommand.RESTART_MEMBERS));
    }

    /// Aims at a snapshot for each few files of the log, in powers of ten.
    private long suggestSnapshotCount() {
        var applied = host.seen()
                .findAnswerAt(host.address())
                .map(view -> view.status().appliedIndex())
                .filter(index -> index > 0);
        var entries = Math.min(applied.orElse(Long.MAX_VALUE), snapshotCount().orElse(100_000L));
        var fitting = (double) entries * (DEFAULT_MAX_WALS - 1) * FullDiskCause.WAL_FILE_BYTES / bytes();
        return Math.max(MIN_SNAPSHOT_COUNT, (long) Math.pow(10, Math.floor(Math.log10(fitting))));
    }

    /// Empty if a wrapper may set it.
    private Optional<Long> snapshotCount() {
        var version = host.seen()
                .findAnswerAt(host.address())
                .map(view -> view.status().version())
                .or(host::etcdVersion);
        var usual = EtcdCommand.findUnitShowing("snapshot-count", host.address(), host.seen())
                .flatMap(_ -> version)
                .map(known -> known.isAtLeast(3, 2, 0) && !known.isAtLeast(3, 6, 0) ? 100_000L : 10_000L);
        return readNumber("ETCD_SNAPSHOT_COUNT").filter(count -> count > 0).or(() -> usual);
    }

    private Optional<Long> readNumber(String variable) {
        return host.unit()
                .flatMap(unit -> unit.setting(variable))
                .filter(text -> text.matches("\\d{1,15}"))
                .map(Long::parseLong);
    }
}
