package dev.quorate.core.assessment.backups;

import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.assessment.health.RestoredData;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.AsideCopy;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.Snapshot;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The copies of a cluster's data that no member uses: snapshots, data that was set aside, and what the bot saw last.
public record KeptCopies(ClusterState seen) {
    private static final int MAX_RANKED = 200;
    private static final String PLAN_MARKER = "quorate-";
    private static final String COPY_SUFFIX = "-copy";

    /// Ends the name under which the data of a lone start is set aside when that start is undone.
    public static final String LONE = "-forced";

    /// Ends the name of data that a recovery has set aside because people chose another copy over it.
    public static final String DISPLACED = "-displaced";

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

    /// Lists what can be restored, the furthest first. A replayed snapshot is soon deleted. A span's older snapshots
    /// lead no further than its newest, unless keys were lost between them. Ranking compares each pair, so of very
    /// many snapshots only the newest count, and those from before a loss.
    public List<RestoreReach> restores() {
        var spans = new HashSet<ChangeLogState.Span>();
        var found = new ArrayList<RestoreReach>();
        for (var snapshot : SnapshotCatalog.of(seen)
                .undamaged()
                .filter(one -> !one.isReplayed())
                .toList()) {
            var isNewest = seen.schedule()
                    .changeLog()
                    .findSpanOf(snapshot)
                    .map(spans::add)
                    .orElse(true);
            var isRanked =
                    found.size() < MAX_RANKED || snapshot.provenance().held().isPresent();
            if ((isNewest && isRanked) || snapshot.provenance().keysLost().isPresent()) {
                found.add(RestoreReach.of(snapshot, seen));
            }
        }
        return Copy.furthestFirst(found, reach -> Optional.of(reach.toCopy(seen.lineage())));
    }

    /// The newest snapshot that certainly has writes which the cluster has lost in an open break.
    public Optional<Snapshot> findSnapshotOfLostData() {
        return SnapshotCatalog.of(seen).findOfLostHistory();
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

    /// The folders of a host that etcd does not use now: the data-dir of a container that has no volume there, and
    /// the folder from which the member last served.
    public List<String> listEarlierFolders(HostView host) {
        var present = host.dataFolder();
        if (present.isEmpty() || host.pod().isPresent()) {
            return List.of();
        }
        var unmounted = host.unit().filter(_ -> present.get().isEmpty()).flatMap(unit -> unit.setting("ETCD_DATA_DIR"));
        var former = Optional.ofNullable(seen.lineage().trail().folders().get(host.address()));
        return Stream.concat(unmounted.stream(), former.stream())
                .filter(folder -> !folder.equals(present.get()))
                .distinct()
                .toList();
    }

    /// What was read of a `member` directory that etcd does not use.
    public Optional<AsideCopy> findAt(Address host, String path) {
        return seen.aside().stream()
                .filter(copy -> copy.host().equals(host) && copy.path().equals(path))
                .findFirst();
    }

    /// The directories to rebuild from. A high revision may be of another history, so these are only a recovery's copy
    /// of its survivor and the last data of a host, and neither if a restore has come since. While a loss is open,
    /// each one counts in which a plan has set lost writes aside.
    public Stream<AsideCopy> recoverableCopies() {
        return seen.aside().stream()
                .filter(aside -> aside.suffix().startsWith(PLAN_MARKER))
                .filter(aside -> isOfThisHistory(aside)
                        || (!isSettled(aside)
                                && Copy.of(aside, seen.lineage()).timeline() == HistoryBreak.Timeline.LOST));
    }

    /// A restore that never served has added nothing. But after a loss, what it has set aside may be the emptied
    /// cluster's data.
    private boolean hasNoDataOfItsOwn(Address host) {
        return seen.host(host).flatMap(Lineage::logOn).isEmpty()
                || (new RestoredData(seen).holdsUnusedRestore(host)
                        && seen.lineage().continuity().openBreak().isEmpty());
    }

    /// A plan's suffixes sort by time.
    private boolean isOfThisHistory(AsideCopy aside) {
        var suffix = aside.suffix();
        return !suffix.endsWith(DISPLACED)
                && (suffix.endsWith(COPY_SUFFIX) || (hasNoDataOfItsOwn(aside.host()) && !wasGivenUp(aside)))
                && seen.lineage().setAside().keySet().stream()
                        .allMatch(restore -> suffix.compareTo(restore) > 0 && !suffix.startsWith(restore));
    }

    /// Whether it was set aside before people last chose the data to go on with.
    private boolean isSettled(AsideCopy aside) {
        return seen.lineage()
                .snapshots()
                .settled()
                .map(time -> PLAN_MARKER + V2Backups.NAME_TIME.format(time.atOffset(ZoneOffset.UTC)))
                .filter(suffix -> aside.suffix().compareTo(suffix) <= 0)
                .isPresent();
    }

    /// Whether it is from before that choice, and does not fit what has served since.
    private boolean wasGivenUp(AsideCopy aside) {
        var lineage = seen.lineage();
        if (!isSettled(aside) || lineage.continuity().openBreak().isPresent()) {
            return false;
        }
        var settled = lineage.snapshots().settled().orElseThrow();
        var hasOtherKeys = aside.database()
                .filter(stored -> stored.contradicts(lineage.oldestKeys(), List.of()))
                .isPresent();
        return seen.before()
                .filter(then -> then.at().isAfter(settled) && (hasOtherKeys || aside.revision() > then.revision()))
                .isPresent();
    }
}
