package dev.quorate.core.cluster;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The copies of a cluster's data that no member uses: snapshots, data that was set aside, and what the bot saw last.
public record KeptCopies(ClusterState seen) {
    private static final int MAX_SNAPSHOTS = 2;
    private static final String PLAN_MARKER = "quorate-";
    private static final String COPY_SUFFIX = "-copy";

    /// Ends the name under which the data of a lone start is set aside when that start is undone.
    public static final String LONE = "-forced";

    /// Begins each clause of `stranded`.
    public static final String STRANDED = "writes that clients made during an aborted recovery may be only in ";

    /// Returns a clause for each undone lone start whose data may hold acknowledged writes that are nowhere else.
    public List<String> stranded() {
        return seen.aside().stream()
                .filter(AsideCopy::stranded)
                .map(copy -> STRANDED + copy.path() + " on " + copy.host()
                        + " (" + describeStranded(copy) + ")"
                        + "; I repeat this until that directory is moved away")
                .toList();
    }

    private String describeStranded(AsideCopy copy) {
        if (seen.hasV2Keys()) {
            return "it may hold v2 keys";
        }
        return copy.revision() == 0 ? "I cannot read its revision" : "revision " + copy.revision();
    }

    /// The snapshots that go beyond this revision under any cluster id, the furthest first.
    public List<Snapshot> snapshotsBeyond(long revision) {
        return snapshotsAheadOf(atRevision(revision));
    }

    /// The snapshots that have more than this copy, alone or with the change log. The furthest comes first.
    public List<Snapshot> snapshotsAheadOf(Copy kept) {
        return restoresAheadOf(kept).stream().map(RestoreReach::snapshot).toList();
    }

    /// The restores that give more than this copy has, the furthest first.
    public List<RestoreReach> restoresAheadOf(Copy kept) {
        return restoresAheadOf(kept, _ -> true);
    }

    /// A replayed snapshot is soon deleted. A span's older snapshots lead no further than its newest, unless keys
    /// were lost between them.
    private List<RestoreReach> restoresAheadOf(Copy kept, Predicate<Snapshot> among) {
        var catalog = seen.catalog();
        var spans = new HashSet<ChangeLogState.Span>();
        var ahead = new ArrayList<RestoreReach>();
        for (var snapshot : catalog.undamaged()
                .filter(among)
                .filter(one -> !one.isReplayed())
                .toList()) {
            var isNewest = seen.schedule()
                    .changeLog()
                    .findSpanOf(snapshot)
                    .map(spans::add)
                    .orElse(true);
            if (isNewest || snapshot.provenance().keysLost().isPresent()) {
                var reach = RestoreReach.of(snapshot, seen);
                if (reach.toCopy(seen.lineage()).isAheadOf(kept) && !catalog.isOfEmptiedCluster(snapshot, kept)) {
                    ahead.add(reach);
                }
            }
        }
        return Copy.furthestFirst(ahead, reach -> Optional.of(reach.toCopy(seen.lineage()))).stream()
                .limit(MAX_SNAPSHOTS)
                .toList();
    }

    /// The newest snapshot that certainly has writes which the cluster has lost in an open break.
    public Optional<Snapshot> findSnapshotOfLostData() {
        return seen.catalog().findOfLostHistory();
    }

    /// Whether the snapshot holds the data that a restore has replaced.
    public boolean wasReplaced(Snapshot one) {
        return seen.catalog().wasReplacedByRestore(one);
    }

    private Copy atRevision(long revision) {
        return Copy.atRevision(Optional.empty(), revision, seen.lineage());
    }

    /// Lists each set-aside directory with its host.
    public List<String> setAside() {
        return seen.hosts().stream()
                .flatMap(host -> pathsOn(host).stream().map(path -> path + " on " + host.address()))
                .toList();
    }

    /// The `member` directories that were set aside or copied on this host.
    public static List<String> pathsOn(HostView host) {
        return host.data().stream()
                .flatMap(data -> data.entries().stream()
                        .filter(name ->
                                name.startsWith("member.") && !name.endsWith(".cksum") && !name.endsWith(".sha256"))
                        .map(name -> data.path() + "/" + name))
                .toList();
    }

    /// Returns warnings for a plan after which the cluster continues from this revision at most.
    public List<String> warnings(long revision) {
        return warnings(atRevision(revision));
    }

    /// Returns warnings for a plan after which the cluster continues from this copy.
    public List<String> warnings(Copy kept) {
        return warnings(kept, _ -> true);
    }

    /// Of the snapshots, it names only the `alternatives`.
    public List<String> warnings(Copy kept, Predicate<Snapshot> alternatives) {
        var start = kept.extent().atMost() == Long.MAX_VALUE || seen.hasV2Keys()
                ? "WARNING: This plan keeps only the writes of its source, but "
                : "WARNING: This plan keeps no writes after revision "
                        + kept.extent().atMost() + ", but ";
        var warnings = new ArrayList<String>();
        restoresAheadOf(kept, alternatives)
                .forEach(reach -> warnings.add(start
                        + (reach.usesLog()
                                ? "my change log"
                                : "the snapshot of "
                                        + Copies.formatTime(reach.snapshot().at(), seen))
                        + " has " + describeRevision(reach.toCopy(seen.lineage()), kept) + ". " + reach.command()
                        + " may lose fewer writes."));
        Copy.furthestFirst(seen.aside(), copy -> Optional.of(Copy.of(copy, seen.lineage()))).stream()
                .filter(copy -> Copy.of(copy, seen.lineage()).isAheadOf(kept))
                .findFirst()
                .ifPresent(copy -> warnings.add(start + copy.path() + " on " + copy.host() + " has "
                        + describeRevision(Copy.of(copy, seen.lineage()), kept)
                        + ". To use that copy instead, stop etcd on every host, and move each existing `member`"
                        + " directory aside. Then rename the copy to `member`, and ask "
                        + BotCommand.recover(copy.host()) + "."));
        seen.before()
                .filter(then -> mayHaveMore(Copy.of(then, seen.lineage()), kept))
                .ifPresent(then -> warnings.add(start + "I saw " + describeRevision(Copy.of(then, seen.lineage()), kept)
                        + " at "
                        + Copies.formatTime(then.at(), seen)
                        + ". Those newer writes will be missing."
                        + (setAside().isEmpty()
                                ? ""
                                : " First check whether one of these backups has newer data: "
                                        + String.join(", ", setAside()) + ".")));
        if (kept.timeline() == Copy.Timeline.LOST) {
            seen.lineage()
                    .continuity()
                    .openBreak()
                    .filter(open -> !open.currentWrites().isEmpty())
                    .ifPresent(_ -> warnings.add(
                            "WARNING: Clients have written to the cluster since it lost its data. Those writes"
                                    + " will not be in the recovered cluster."));
        }
        return warnings;
    }

    /// A copy that cannot be placed may well lack the lost writes, and this plan would end the report of that loss.
    private static boolean mayHaveMore(Copy sighting, Copy kept) {
        return sighting.isAheadOf(kept)
                || (sighting.timeline() == Copy.Timeline.LOST && kept.timeline() != Copy.Timeline.LOST);
    }

    /// A restore may have let revisions go back, so a later copy can have the lower one.
    private static String describeRevision(Copy ahead, Copy kept) {
        var whose = ahead.timeline() == Copy.Timeline.LOST ? " of the data that was lost" : " of the restored cluster";
        return (ahead.hasOnlyV2Keys() ? "v2 keys" : "revision " + ahead.extent().revision())
                + (ahead.extent().revision() > kept.extent().atMost() ? "" : whose);
    }

    /// The directories to rebuild from. A high revision may be of another history, so these are only a recovery's copy
    /// of its survivor and the last data of a host, and neither if a restore has come since.
    public Stream<AsideCopy> recoverableCopies() {
        return seen.aside().stream().filter(this::isOfThisHistory);
    }

    /// A restore that never served has added nothing. But after a loss, what it has set aside may be the emptied
    /// cluster's data.
    private boolean hasNoDataOfItsOwn(Address host) {
        return seen.host(host).flatMap(Lineage::logOn).isEmpty()
                || (seen.holdsUnusedRestore(host)
                        && seen.lineage().continuity().openBreak().isEmpty());
    }

    /// A plan's suffixes sort by time.
    private boolean isOfThisHistory(AsideCopy aside) {
        var suffix = aside.suffix();
        return suffix.startsWith(PLAN_MARKER)
                && (suffix.endsWith(COPY_SUFFIX) || hasNoDataOfItsOwn(aside.host()))
                && seen.lineage().setAside().keySet().stream()
                        .allMatch(restore -> suffix.compareTo(restore) > 0 && !suffix.startsWith(restore));
    }
}
