package dev.quorate.core.detect.survey;

import dev.quorate.core.assessment.backups.RestoreChoice;
import dev.quorate.core.assessment.backups.RestoreReach;
import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.AsideCopy;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.detect.survey.Candidate.Condition;
import dev.quorate.core.detect.survey.Candidate.History;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Every copy of a cluster's data in one observation, and the one decision on which to go on with. Pure.
///
/// The decision goes from the mildest repair to the harshest: the serving cluster, a member, a restore, and a backup on
/// a host. A later one wins only if it certainly has more. A copy that nobody has read is read before a lesser one is
/// used, and where each of two copies has writes that the other lacks, people choose. A deletion is no reason to go
/// back: the newest data comes first, and `restore keys` follows it.
///
/// It takes three rankings as given: [Copy] compares two copies, [RestoreChoice] knows which snapshots are from before
/// a loss, and [SplitBrain] sorts the sides of a split by their keys.
public final class Survey {
    private final ClusterState seen;
    private final Optional<RestoreChoice> choice;
    private final Optional<RestoreReach> beyondDeletion;
    private final Optional<Candidate> serving;
    private final List<Candidate> members;
    private final List<Candidate> restores;
    private final List<Candidate> backups;
    private final List<Candidate> folders;

    private Survey(ClusterState seen) {
        this.seen = seen;
        var lister = new CandidateLister(seen);
        choice = chooseRestore(seen);
        serving = lister.findServing();
        members = lister.listMembers();
        beyondDeletion = choice.flatMap(known -> known.findBeyondDeletion(seen));
        restores = lister.listRestores(choice, beyondDeletion);
        backups = lister.listBackups();
        folders = lister.listFolders();
    }

    public static Survey of(ClusterState seen) {
        return new Survey(seen);
    }

    /// What `latest` means, and the newer restore that people may want instead. Data from before a loss is no
    /// choice once the cluster has had all of it again. This needs no look at the hosts.
    public static Optional<RestoreChoice> chooseRestore(ClusterState seen) {
        return RestoreChoice.of(seen)
                .map(choice -> choice.afterLoss()
                        .filter(newest -> new CandidateLister(seen).isShared(choice.best()))
                        .map(newest -> new RestoreChoice(newest, Optional.empty(), false))
                        .orElse(choice));
    }

    /// The snapshot that `latest` starts from. If the best one could not be fetched, it is the best on the bot's disk.
    public static Optional<Snapshot> findLatestFile(ClusterState seen) {
        var choice = chooseRestore(seen).filter(known -> known.afterLoss().isEmpty());
        return choice.map(known -> known.best().snapshot())
                .filter(one -> SnapshotCatalog.of(seen).isOnDisk(one)
                        && SnapshotCatalog.of(seen).findFlaw(one).isEmpty())
                .or(() -> SnapshotCatalog.of(seen).latestToRestore());
    }

    /// The snapshot that a restore means by this name, or by `latest`.
    public static Optional<Snapshot> findFile(ClusterState seen, String word) {
        return word.equalsIgnoreCase("latest")
                ? findLatestFile(seen)
                : SnapshotCatalog.of(seen).findByName(word);
    }

    public ClusterState seen() {
        return seen;
    }

    public List<Candidate> all() {
        return Stream.of(serving.stream().toList(), members, restores, backups, folders)
                .flatMap(List::stream)
                .toList();
    }

    /// One for each host, the furthest first.
    public List<Candidate> members() {
        return members;
    }

    public WayOut wayOut() {
        var way = ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                ? besideQuorum(new Copies(seen, health))
                : withoutQuorum();
        for (var backup : backups) {
            if (backup.condition() == Condition.SET_ASIDE_BY_HAND && hasMoreThan(backup, way)) {
                return preferFolders(new WayOut.AskAboutBackup(backup, way));
            }
        }
        return preferFolders(way);
    }

    /// A folder has its log too, so it comes before a restore that has as much.
    private WayOut preferFolders(WayOut way) {
        var hasOriginal = bestMember()
                .filter(best -> serving.isEmpty()
                        ? best.history() != History.SINCE_LOSS
                        : best.history() == History.BEFORE_LOSS)
                .isPresent();
        var possible = listPossibleFolders()
                .filter(one -> findSource(way)
                        .filter(source -> !serving.equals(Optional.of(source)) && isAhead(source, one))
                        .isEmpty())
                .toList();
        if (possible.stream()
                .anyMatch(one -> one.isFit()
                        && (hasMoreThan(one, way) || (one.history() == History.BEFORE_LOSS && !hasOriginal)))) {
            return new WayOut.ReturnToFolders(possible, way);
        }
        return hasOriginal || possible.isEmpty() ? way : new WayOut.LookInFolders(possible, way);
    }

    private Stream<Candidate> listPossibleFolders() {
        return folders.stream()
                .filter(one -> one.condition() != Condition.EMPTY && one.history() != History.SINCE_LOSS);
    }

    /// The earlier folders and the backups on the hosts that have lost data, and the folders that may have it.
    public List<Candidate> listDirectoriesWithLostData() {
        var ofLostData = backups.stream().filter(one -> one.history() == History.BEFORE_LOSS);
        return Stream.concat(listPossibleFolders(), ofLostData).toList();
    }

    private boolean hasMoreThan(Candidate one, WayOut way) {
        return way instanceof WayOut.NothingLeft
                || findSource(way).filter(source -> isAhead(one, source)).isPresent();
    }

    /// The copy that this way prefers. Empty if there is none, or if more must be read first.
    private Optional<Candidate> findSource(WayOut way) {
        return switch (way) {
            case WayOut.KeepServing _ -> serving;
            case WayOut.ReturnToFolders(var best, _) -> Optional.of(best.getFirst());
            case WayOut.LookInFolders(_, var otherwise) -> findSource(otherwise);
            case WayOut.Rebuild _, WayOut.Choose _, WayOut.RestoreThenRevert _, WayOut.AskAboutBackup _ ->
                listRebuilds(way).findFirst().map(WayOut.Rebuild::source);
            case WayOut.ReadVolume _, WayOut.StopToRead _, WayOut.RestoreAgain _, WayOut.NothingLeft _ ->
                Optional.empty();
        };
    }

    /// Whether a plan that goes on from `kept` passes over a better copy. To go back before a deletion is a choice
    /// and no loss, and so is any plan for a cluster that serves all of its data.
    public boolean hasBetterCopyThan(Copy kept) {
        var way = wayOut();
        var advised = way instanceof WayOut.RestoreThenRevert both ? findSource(both.earlier()) : findSource(way);
        var isDown = ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum;
        return lossesOf(kept).stream()
                .anyMatch(one -> advised.equals(Optional.of(one))
                        ? !advised.equals(serving)
                                && (isDown
                                        || kept.lineage()
                                                .continuity()
                                                .openBreak()
                                                .isPresent())
                        : one.isFit() && one.copy().orElseThrow().isAcrossBreakFrom(kept));
    }

    private WayOut besideQuorum(Copies copies) {
        var cluster = serving.orElseThrow();
        var unique = copies.unique();
        var ahead = members.stream()
                .filter(one -> unique.contains(one.host().orElseThrow()) && one.history() != History.SECOND_CLUSTER)
                .toList();
        if (ahead.isEmpty() && !unreadVolumes().isEmpty()) {
            return new WayOut.ReadVolume(unreadVolumes().getFirst());
        }
        if (ahead.isEmpty() && !copies.runningWithLostData().isEmpty()) {
            return new WayOut.StopToRead(copies.runningWithLostData());
        }
        var member = ahead.stream().filter(one -> !one.isObstacle()).findFirst();
        // A member gives way only to the restore that is advised once it is out of the way.
        var restore = findRestoreOfLostData(cluster).filter(one -> member.isEmpty() || isAhead(one, member.get()));
        var kept = restore.or(() -> member).orElse(cluster);
        var best = findBackupAheadOf(kept).filter(one -> isAhead(one, cluster)).orElse(kept);
        if (best.equals(cluster)) {
            return new WayOut.KeepServing(ahead);
        }
        // No restore runs beside a member with data that the cluster lacks.
        var rebuild = new WayOut.Rebuild(best, best.reach().isPresent() ? ahead : listObstacles(best, ahead));
        return ahead.isEmpty() && isBeyondDeletion(best) ? restoreThenRevert(rebuild) : rebuild;
    }

    private WayOut withoutQuorum() {
        var member = bestMember();
        var restore = member.isEmpty() ? restores.stream().findFirst() : findRestoreAheadOf(member.get());
        var lacksWrites = member.isEmpty() || member.get().history() == History.SINCE_LOSS || restore.isPresent();
        var unread = unreadVolumes().stream()
                .filter(host -> restore.isEmpty()
                        || !ObservedPod.at(host, seen).orElseThrow().hasOnlyDataSinceLoss())
                .findFirst();
        if (lacksWrites && unread.isPresent()) {
            return new WayOut.ReadVolume(unread.get());
        }
        var again = findRestoreToRepeat(member, restore);
        if (again.isPresent()) {
            return again.get();
        }
        var kept = restore.or(() -> member);
        var backup = kept.isPresent()
                ? findBackupAheadOf(kept.get())
                : backups.stream()
                        .filter(one ->
                                one.isFit() && one.copy().orElseThrow().extent().revision() > 1)
                        .findFirst();
        if (backup.isPresent()) {
            return new WayOut.Rebuild(backup.get(), listObstacles(backup.get(), members));
        }
        return restore.map(this::restoreOrChoose)
                .or(() -> member.map(this::recoverOrChoose))
                .orElseGet(WayOut.NothingLeft::new);
    }

    private WayOut restoreOrChoose(Candidate best) {
        var first = new WayOut.Rebuild(best, List.of());
        if (isBeyondDeletion(best)) {
            return restoreThenRevert(first);
        }
        var newest = choice.filter(known -> known.isInDoubt() && best.reach().equals(Optional.of(known.best())))
                .flatMap(RestoreChoice::afterLoss);
        return restores.stream()
                .filter(one -> one.reach().equals(newest))
                .findFirst()
                .<WayOut>map(second -> new WayOut.Choose(first, new WayOut.Rebuild(second, List.of())))
                .orElse(first);
    }

    private boolean isBeyondDeletion(Candidate one) {
        return beyondDeletion.isPresent() && one.reach().equals(beyondDeletion);
    }

    /// A member that stopped before the deletion may have more of the deleted keys than any snapshot.
    private WayOut restoreThenRevert(WayOut.Rebuild newest) {
        var withKeys = choice.orElseThrow().best();
        var restore = restores.stream()
                .filter(one -> one.reach().equals(Optional.of(withKeys)))
                .findFirst()
                .orElseThrow();
        var lost = withKeys.snapshot()
                .provenance()
                .keysLost()
                .map(Provenance.KeysLost::revision)
                .orElse(0L);
        var earlier = bestMember()
                .filter(one -> serving.isEmpty()
                        && !withKeys.usesLog()
                        && isAhead(one, restore)
                        && one.copy().orElseThrow().extent().revision() < lost)
                .orElse(restore);
        return new WayOut.RestoreThenRevert(newest, withKeys, new WayOut.Rebuild(earlier, List.of()));
    }

    /// After diverged histories, even the furthest member can be behind another.
    private WayOut recoverOrChoose(Candidate best) {
        var first = new WayOut.Rebuild(best, listObstacles(best, members));
        var rival = members.stream()
                .filter(other -> other.isFit()
                        && (isAhead(other, best)
                                || (best.history() == History.BEFORE_LOSS && other.history() == History.SINCE_LOSS)))
                .findFirst();
        if (rival.isPresent()) {
            return new WayOut.Choose(first, new WayOut.Rebuild(rival.get(), listObstacles(rival.get(), members)));
        }
        return mayBeBehindWhileRunning(best)
                ? new WayOut.StopToRead(List.of(best.host().orElseThrow()))
                : first;
    }

    /// The log of a member that runs is not read, and its database lags behind that log.
    private boolean mayBeBehindWhileRunning(Candidate member) {
        var known = member.copy().orElse(null);
        return known != null
                && known.source() == Copy.Source.DATABASE
                && seen.unit(member.host().orElseThrow())
                        .filter(unit -> !unit.stopped())
                        .isPresent()
                && Stream.concat(
                                backups.stream().filter(Candidate::isFit),
                                restores.stream().limit(1))
                        .anyMatch(rival -> rival.copy().orElseThrow().mayBeAheadOf(known));
    }

    /// The log of a backup is not compared, so any damaged log may turn out to be longer.
    private List<Candidate> listObstacles(Candidate source, List<Candidate> among) {
        var isBackup = source.location() instanceof Location.Backup;
        return among.stream()
                .filter(other ->
                        !other.host().equals(source.host()) && other.copy().isPresent())
                .filter(other -> other.isObstacle()
                        ? isBackup || members.indexOf(other) < members.indexOf(source) || isAhead(other, source)
                        : other.isFit() && isAhead(other, source))
                .toList();
    }

    /// Whoever has restored a file by hand wants that file's data, whatever else the bot has.
    private Optional<WayOut> findRestoreToRepeat(Optional<Candidate> member, Optional<Candidate> restore) {
        long kept = member.map(best ->
                        best.copy().map(copy -> copy.extent().revision()).orElse(Long.MAX_VALUE))
                .orElse(0L);
        var revisions = members.stream()
                .filter(one -> one.condition() == Condition.HALF_RESTORED)
                .map(one -> seen.database(one.host().orElseThrow())
                        .map(DatabaseEnd::revision)
                        .orElse(1L))
                .toList();
        if (revisions.stream().noneMatch(revision -> revision > kept)) {
            return Optional.empty();
        }
        var same = SnapshotCatalog.of(seen)
                .undamaged()
                .filter(one -> revisions.contains(one.revision()))
                .findFirst();
        return Optional.of(new WayOut.RestoreAgain(same, restore.flatMap(Candidate::reach)));
    }

    /// The member with the furthest data from which etcd can start. Where no other is certainly ahead,
    /// the higher revision in the database wins. One that was not measured comes last.
    public Optional<Candidate> bestMember() {
        var fit = members.stream().filter(Candidate::isFit).toList();
        return fit.stream()
                .min(Comparator.comparing((Candidate one) -> one.copy().isEmpty())
                        .thenComparingLong(one -> fit.stream()
                                .filter(other -> isAhead(other, one))
                                .count())
                        .thenComparingLong(one -> -one.copy()
                                .map(copy -> copy.extent().revision())
                                .orElse(0L)));
    }

    /// The hosts that certainly have more than this one, the furthest first.
    public List<Address> listMembersAheadOf(Address host) {
        return members.stream()
                .filter(own -> own.host().equals(Optional.of(host)))
                .flatMap(own -> members.stream().filter(other -> other.hasLog() && isAhead(other, own)))
                .map(other -> other.host().orElseThrow())
                .toList();
    }

    /// The hosts whose data a recovery from this member sets aside first. There are none unless the way out offers
    /// that recovery, so no request can pass over newer data by itself.
    public List<Address> listDisplacedBy(Address source) {
        return listDisplacedBy(
                one -> one instanceof Location.OnMember member && member.host().equals(source));
    }

    public List<Address> listDisplacedBy(AsideCopy source) {
        return listDisplacedBy(new Location.Backup(source)::equals);
    }

    private List<Address> listDisplacedBy(Predicate<Location> isSource) {
        return serving.isPresent()
                ? List.of()
                : listRebuilds(wayOut())
                        .filter(rebuild -> isSource.test(rebuild.source().location()))
                        .flatMap(rebuild -> rebuild.obstacles().stream())
                        .map(one -> one.host().orElseThrow())
                        .toList();
    }

    private Stream<WayOut.Rebuild> listRebuilds(WayOut way) {
        return switch (way) {
            case WayOut.Rebuild rebuild -> Stream.of(rebuild);
            case WayOut.Choose(var first, var second) -> Stream.of(first, second);
            case WayOut.RestoreThenRevert(var newest, _, var earlier) -> Stream.of(newest, earlier);
            case WayOut.ReturnToFolders(_, var otherwise) -> listRebuilds(otherwise);
            case WayOut.LookInFolders(_, var otherwise) -> listRebuilds(otherwise);
            case WayOut.AskAboutBackup(var backup, var otherwise) ->
                Stream.concat(
                        Stream.of(new WayOut.Rebuild(backup, listObstacles(backup, members))), listRebuilds(otherwise));
            case WayOut.KeepServing _,
                    WayOut.ReadVolume _,
                    WayOut.StopToRead _,
                    WayOut.RestoreAgain _,
                    WayOut.NothingLeft _ -> Stream.empty();
        };
    }

    public boolean offersBackupOn(Address host) {
        return listRebuilds(wayOut())
                .anyMatch(rebuild -> rebuild.source().location() instanceof Location.Backup(var aside)
                        && aside.host().equals(host));
    }

    /// A host with usable data that is ahead of this backup, unless the way out prefers the backup to it.
    public Optional<Address> findMemberInTheWayOf(Candidate backup) {
        return listRebuilds(wayOut()).anyMatch(rebuild -> rebuild.source().equals(backup))
                ? Optional.empty()
                : members.stream()
                        .filter(one -> one.isFit() && isAhead(one, backup))
                        .flatMap(one -> one.host().stream())
                        .findFirst();
    }

    /// The host for somebody who wants a recovery, whatever else may be better.
    public Optional<Address> findHostToRecover() {
        return wayOut() instanceof WayOut.ReadVolume(var pod)
                ? Optional.of(pod)
                : bestMember().flatMap(Candidate::host);
    }

    /// The member from which the way out rebuilds the cluster. Empty if it is anything else, or not as simple.
    public Optional<Address> findAdvisedMember() {
        return wayOut() instanceof WayOut.Rebuild(var source, var obstacles)
                        && obstacles.isEmpty()
                        && source.location() instanceof Location.OnMember member
                ? Optional.of(member.host())
                : Optional.empty();
    }

    /// The restore for somebody who wants one, whatever else may be better.
    public Optional<RestoreReach> findRestore() {
        return beyondDeletion.or(() -> choice.map(RestoreChoice::best));
    }

    /// The member whose database can still be read and has more than any restore, although etcd cannot use its log.
    /// Revisions rank only the data of one history, so data from after a loss must not outrank that from before it.
    public Optional<Address> findDatabaseToSalvage() {
        var restore = serving.isPresent()
                ? findRestoreOfLostData(serving.get())
                : restores.stream().findFirst();
        long restored =
                restore.flatMap(Candidate::reach).map(RestoreReach::revision).orElse(1L);
        var isOfLostData = restore.isPresent() && restore.get().history() == History.BEFORE_LOSS;
        return members.stream()
                .filter(one -> one.condition() == Condition.DATABASE_ONLY && one.history() != History.SECOND_CLUSTER)
                .filter(one -> !(isOfLostData && one.history() == History.SINCE_LOSS))
                .map(one -> one.host().orElseThrow())
                .filter(host -> seen.database(host).map(DatabaseEnd::revision).orElse(0L) > restored)
                .findFirst();
    }

    /// The pods whose volumes only a run can read, the likeliest first. A claim that is younger than the others was
    /// made for a pod that had lost its own.
    public List<Address> unreadVolumes() {
        var memberHosts = ObservedHost.all(seen)
                .filter(ObservedHost::isMember)
                .map(ObservedHost::address)
                .toList();
        return members.stream()
                .filter(one -> one.condition() == Condition.UNREAD)
                .sorted(Comparator.comparing((Candidate one) -> one.history() == History.SINCE_LOSS)
                        .thenComparing(one -> !memberHosts.contains(one.host().orElseThrow()))
                        .thenComparing(one -> ObservedPod.at(one.host().orElseThrow(), seen)
                                .filter(ObservedPod::hasDataFault)
                                .isPresent())
                        .thenComparing(one -> seen.pod(one.host().orElseThrow())
                                .flatMap(PodFacts::storageCreated)
                                .orElse(Instant.MAX)))
                .map(one -> one.host().orElseThrow())
                .toList();
    }

    private Optional<Candidate> findRestoreAheadOf(Candidate member) {
        return restores.stream()
                .filter(one -> member.history() == History.ABORTED_RESTORE || isAhead(one, member))
                .findFirst();
    }

    /// Revisions do not rank the data of several losses, so the order of preference is:
    /// 1. a snapshot from between the last sighting and the loss that the disks have shown to be from before it,
    /// 2. the restore that the snapshots point to, unless it may be from after the loss and has no more,
    /// 3. the furthest restore.
    private Optional<Candidate> findRestoreOfLostData(Candidate cluster) {
        var ahead = restores.stream().filter(one -> isAhead(one, cluster)).toList();
        var open = seen.lineage().continuity().openBreak().orElse(null);
        if (ahead.isEmpty() || open == null) {
            return ahead.stream().findFirst();
        }
        var unplaced = ahead.stream()
                .filter(one -> one.history() == History.BEFORE_LOSS && !open.isRepeated())
                .filter(one -> takenAt(one).isAfter(open.fork().notBefore())
                        && takenAt(one).isBefore(open.found().at()))
                .filter(one -> !followsBreak(one));
        var chosen = restores.stream()
                .limit(1)
                .filter(one -> one.history() != History.SHARED && one.history() != History.ABANDONED)
                .filter(one -> takenAt(one).isBefore(open.found().at()))
                .filter(one ->
                        ahead.contains(one) || !takenAt(one).isAfter(open.fork().notBefore()))
                .filter(one -> !lacksKeysThatAreServed(one));
        return Stream.of(unplaced, chosen, ahead.stream()).flatMap(some -> some).findFirst();
    }

    /// Disks that have come back look new, so a snapshot of the emptied cluster can seem to be from before the loss.
    private boolean followsBreak(Candidate restore) {
        var snapshot = restore.reach().orElseThrow().snapshot();
        return SnapshotCatalog.of(seen)
                .findBeforeLoss(snapshot)
                .filter(good -> good.provenance().history().precedesBreak() && good.revision() > snapshot.revision())
                .isPresent();
    }

    private static Instant takenAt(Candidate restore) {
        return restore.reach().orElseThrow().snapshot().at();
    }

    /// The restores that have data which the serving cluster lacks, the best first.
    public List<RestoreReach> listRestoresOfLostData() {
        return restores.stream()
                .filter(one -> serving.isPresent() && isAhead(one, serving.get()))
                .map(one -> one.reach().orElseThrow())
                .toList();
    }

    private Optional<Candidate> findBackupAheadOf(Candidate rival) {
        return backups.stream()
                .filter(one -> one.isFit() && isAhead(one, rival))
                .findFirst();
    }

    /// Whether the first certainly has more than the second. A copy that was not read is neither ahead nor behind.
    private boolean isAhead(Candidate first, Candidate second) {
        if (first.copy().isEmpty() || second.copy().isEmpty()) {
            return false;
        }
        if (first.history() == History.ABANDONED
                || (first.history() == History.SHARED && second.history() == History.SINCE_LOSS)) {
            return false;
        }
        var isFromFirstCluster =
                first.history() == History.BEFORE_LOSS && second.location() instanceof Location.Serving;
        return isFromFirstCluster
                ? !lacksKeysThatAreServed(first)
                : hasMoreThan(first, second.copy().get());
    }

    /// Whether it is a snapshot from after a mass deletion, and the cluster has gone back to before that deletion.
    private boolean lacksKeysThatAreServed(Candidate one) {
        var open = seen.lineage().continuity().openBreak();
        return open.isPresent()
                && one.reach()
                        .filter(reach -> !reach.usesLog())
                        .flatMap(reach -> SnapshotCatalog.of(seen).findBeforeLoss(reach.snapshot()))
                        .filter(full -> full.revision() <= open.get().fork().lastShared())
                        .flatMap(full -> full.provenance().keysLost())
                        .filter(lost -> lost.revision() > open.get().found().revision())
                        .isPresent();
    }

    /// A snapshot of an emptied cluster has no more than a copy that may be from before the loss, unless `restore keys`
    /// can make up for that.
    private boolean hasMoreThan(Candidate one, Copy kept) {
        return one.copy().filter(copy -> copy.isAheadOf(kept)).isPresent()
                && one.reach()
                        .filter(reach -> !isBeyondDeletion(one)
                                && SnapshotCatalog.of(seen).isOfEmptiedCluster(reach.snapshot(), kept))
                        .isEmpty();
    }

    /// Returns the copies that certainly have writes which a plan loses if it goes on from `kept`. Within each kind,
    /// the best comes first.
    public List<Candidate> lossesOf(Copy kept) {
        return all().stream()
                .filter(one -> one.history() != History.ABANDONED)
                .filter(one -> !(one.history() == History.SHARED && kept.timeline() == HistoryBreak.Timeline.CURRENT))
                .filter(one -> hasMoreThan(one, kept))
                .toList();
    }

    /// Whether the data on this host has a cluster id that gives way to that of another member. Logs under different
    /// ids cannot work together.
    public boolean hasOutdatedId(Address host) {
        return new ClusterIdRanking(seen, members, () -> listDisplacedBy(Location.OnMember.class::isInstance))
                .isOutdated(host);
    }
}
