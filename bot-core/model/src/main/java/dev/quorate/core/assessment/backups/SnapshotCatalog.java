package dev.quorate.core.assessment.backups;

import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.keys.KeyFall;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.past.RecordedSnapshotUses.NoticedDeletion;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.MemberAgreement;
import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.RestorePoint;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotList;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Every snapshot of one cluster, on the bot's disk or off-site. It alone decides which of them are from before a
/// loss that is still open, from the stored break and the evidence of [DataLossFinder]. Pure.
///
/// It is stored nowhere. It is made from the listings of both, so a note cannot claim a file or a copy that is gone.
public final class SnapshotCatalog {
    /// After this time on the lesser data, going back is only advised if nine tenths are still missing.
    private static final Duration RECENT_LOSS_AGE = Duration.ofDays(7);

    private final Lineage lineage;
    private final IntendedDeletions intended;
    private final ChangeLogState log;
    private final Set<String> namesOnDisk = new HashSet<>();
    private final Map<String, Integer> positions = new HashMap<>();
    private final List<Snapshot> all;
    private final List<Snapshot> heldSnapshots;
    private final Set<String> namesToKeep;
    private final Instant settled;

    /// Why a snapshot is not `latest`, however new it is.
    public enum Flaw {
        DAMAGED("it is damaged"),
        OTHER_CLUSTER("it has a cluster id that I do not expect"),
        BEFORE_RESTORE("it is the backup that I saved just before a restore, so it holds the data that was replaced"),
        REPLACED("a restore has replaced its data"),
        BAD_DATA("a plan saved it after the data was lost or corrupted"),
        EMPTY("it has no keys");

        private final String clause;

        Flaw(String clause) {
            this.clause = clause;
        }

        public String clause() {
            return clause;
        }
    }

    public SnapshotCatalog(
            List<Snapshot> files,
            Optional<SnapshotScheduleState.OffSiteListing> offSite,
            ChangeLogState log,
            Lineage lineage,
            Instant now) {
        this.lineage = lineage;
        this.log = log;
        intended = new IntendedDeletions(lineage);
        files.forEach(file -> namesOnDisk.add(file.fileName()));
        var ordered = new SnapshotOrder(lineage, now)
                .newestFirst(offSite.map(listed -> mergeWithOffSite(files, listed)).orElse(files).stream()
                        .map(this::withPurpose)
                        .toList());
        var losses = new DataLossFinder(
                ordered.reversed().stream()
                        .filter(SnapshotCatalog::isTrustworthy)
                        .map(intended::subtractFrom)
                        .toList(),
                log,
                now);
        settled = Stream.concat(
                        Stream.of(lineage.snapshots().settled()),
                        ordered.stream().map(one -> one.provenance().history().settled()))
                .flatMap(Optional::stream)
                .filter(at -> !Snapshot.isInFuture(at, now))
                .max(Instant::compareTo)
                .orElse(Instant.MIN);
        var lastBeforeBreak = ordered.stream()
                .filter(one -> isTrustworthy(one) && Copy.of(one, lineage).timeline() == HistoryBreak.Timeline.LOST)
                .findFirst();
        all = ordered.stream()
                .map(losses::withHold)
                .map(one -> lastBeforeBreak.equals(Optional.of(one))
                        ? one.withProvenance(
                                one.provenance().heldBeforeBreak("the cluster lost data that this snapshot has"))
                        : one)
                .toList();
        heldSnapshots = all.stream()
                .filter(one -> isTrustworthy(one) && one.provenance().held().isPresent())
                .toList();
        namesToKeep = losses.namesToKeep();
        IntStream.range(0, all.size()).forEach(at -> positions.put(all.get(at).fileName(), at));
    }

    private List<Snapshot> mergeWithOffSite(List<Snapshot> files, SnapshotScheduleState.OffSiteListing listed) {
        var byName = new LinkedHashMap<String, Snapshot>();
        listed.copies()
                .forEach(copy -> byName.put(
                        copy.fileName(), copy.withProvenance(copy.provenance().copiedTo(listed.place()))));
        for (var file : files) {
            var copy = byName.get(file.fileName());
            if (copy == null || copy.is(Proof.Kind.DAMAGED) || !copy.sha256().equals(file.sha256())) {
                byName.put(
                        file.fileName(), file.withProvenance(file.provenance().withoutCopy()));
            } else if (file.is(Proof.Kind.DAMAGED) && file.provenance().maker() != Provenance.Maker.FETCH) {
                // It was sound when it was copied, and has rotted here since.
                byName.put(
                        file.fileName(), copy.withProvenance(copy.provenance().fillGapsFrom(file.provenance())));
                namesOnDisk.remove(file.fileName());
            } else {
                byName.put(
                        file.fileName(),
                        file.withProvenance(
                                file.provenance().copiedTo(listed.place()).fillGapsFrom(copy.provenance())));
            }
        }
        return List.copyOf(byName.values());
    }

    private Snapshot withPurpose(Snapshot one) {
        var purpose = lineage.snapshots().saved().get(one.fileName());
        return purpose == null ? one : one.withProvenance(one.provenance().withPurpose(purpose));
    }

    /// Another tool's file may be of any age, and of any cluster. A replayed one comes and goes with people's
    /// requests, so no hold may depend on it.
    private static boolean isTrustworthy(Snapshot one) {
        return !one.is(Proof.Kind.DAMAGED) && !one.isOfAnotherTool() && !one.isReplayed();
    }

    /// The one that was taken last comes first.
    public List<Snapshot> all() {
        return all;
    }

    /// Those without known damage, in the same order.
    public Stream<Snapshot> undamaged() {
        return all.stream().filter(one -> !one.is(Proof.Kind.DAMAGED));
    }

    public Optional<Snapshot> findByName(String fileName) {
        return Optional.ofNullable(positions.get(fileName)).map(all::get);
    }

    /// False if it must first be fetched. All that is known of such a snapshot is what the note beside its copy says.
    public boolean isOnDisk(Snapshot one) {
        return namesOnDisk.contains(one.fileName());
    }

    /// The last one taken that has no flaw. It may be from after a loss, so advice asks the survey.
    public Optional<Snapshot> latest() {
        return latest(_ -> true);
    }

    /// An empty snapshot, or one with an unknown id, counts only where there is no other.
    private Optional<Snapshot> latest(Predicate<Snapshot> wanted) {
        var among = wanted.and(one -> !isOnlyPreviewed(one));
        return Stream.of(Optional.<Flaw>empty(), Optional.of(Flaw.OTHER_CLUSTER), Optional.of(Flaw.EMPTY))
                .flatMap(tolerated ->
                        all.stream().filter(among).filter(one -> findFlaw(one).equals(tolerated)))
                .findFirst();
    }

    /// A replayed snapshot counts only once it has been restored, because a mere preview makes one.
    private boolean isOnlyPreviewed(Snapshot one) {
        return one.isReplayed() && !lineage.snapshots().restored().equals(Optional.of(one.fileName()));
    }

    public Optional<Snapshot> latestOnDisk() {
        return latest(this::isOnDisk);
    }

    /// What `latest` stands for: the newest one, unless that is of a cluster that had lost its data or most of its
    /// keys.
    public Optional<Snapshot> bestToRestore() {
        return findBest(_ -> true);
    }

    /// Like `bestToRestore`, but it goes back before no deletion, only before a break in the history.
    Optional<Snapshot> bestAcrossDeletions() {
        return findBest(good -> good.provenance().keysLost().isEmpty()
                || good.provenance().history().precedesBreak());
    }

    /// Only the holds that `counts` accepts are a reason to go back.
    private Optional<Snapshot> findBest(Predicate<Snapshot> counts) {
        return latest().or(() ->
                        undamaged().filter(one -> !wasReplacedByRestore(one)).findFirst())
                .map(one -> findBeforeLoss(one, counts).orElse(one))
                .map(one -> findBeforeUnsettledBreak(one, counts));
    }

    /// New data can outgrow the lost data. Without the stored break, only the notes then tell of the loss.
    private Snapshot findBeforeUnsettledBreak(Snapshot one, Predicate<Snapshot> counts) {
        return heldSnapshots.stream()
                .filter(good ->
                        positionOf(good) > positionOf(one) && !leadsToNoKeys(good) && !isOfTransientCluster(good))
                .filter(good -> good.provenance().history().precedesBreak()
                        && !isSettled(good)
                        && !good.at().plus(RECENT_LOSS_AGE).isBefore(one.at()))
                .reduce((_, older) -> older)
                .map(good -> findBeforeFirstLoss(good, counts))
                .orElse(one);
    }

    /// Whether people have chosen the data to go on with since this snapshot was taken.
    public boolean isSettled(Snapshot one) {
        return one.at().isBefore(settled);
    }

    /// The newest that this bot has restored in a test.
    public Optional<Snapshot> lastRestoreTested() {
        return undamaged()
                .filter(one -> isOnDisk(one) && one.is(Proof.Kind.RESTORED))
                .findFirst();
    }

    /// The newest whose data a majority of the voters had.
    public Optional<Snapshot> lastMajorityAgreed() {
        return undamaged()
                .filter(one -> one.provenance()
                        .agreement()
                        .filter(MemberAgreement::isMajority)
                        .isPresent())
                .findFirst();
    }

    public Optional<Flaw> findFlaw(Snapshot one) {
        var purpose = one.provenance().purpose();
        if (one.is(Proof.Kind.DAMAGED)) {
            return Optional.of(Flaw.DAMAGED);
        }
        if (purpose == Provenance.Purpose.BEFORE_RESTORE
                && !lineage.snapshots().restored().equals(Optional.of(one.fileName()))) {
            return Optional.of(Flaw.BEFORE_RESTORE);
        }
        if (wasReplacedByRestore(one)) {
            return Optional.of(Flaw.REPLACED);
        }
        if (purpose == Provenance.Purpose.BEFORE_REPAIR
                && (findBeforeLoss(one).isPresent()
                        || (one.hasCorruptAlarm() && olderThan(one).anyMatch(older -> !older.hasCorruptAlarm())))) {
            return Optional.of(Flaw.BAD_DATA);
        }
        if (leadsToNoKeys(one)) {
            return Optional.of(Flaw.EMPTY);
        }
        return Optional.of(Flaw.OTHER_CLUSTER).filter(_ -> isOfAnotherCluster(one));
    }

    public boolean isOfAnotherCluster(Snapshot one) {
        return one.provenance()
                .cluster()
                .filter(id -> !lineage.accepts(id) && !lineage.knows(id))
                .isPresent();
    }

    /// Whether people have given up its data by restoring another snapshot, or by bringing earlier data back by hand.
    /// A plan names its snapshot and the data that it sets aside after the same moment.
    public boolean wasReplacedByRestore(Snapshot one) {
        var isRestored = lineage.snapshots().restored().equals(Optional.of(one.fileName()));
        if (lineage.trail().isInGap(one.at()) && !one.isOfAnotherTool() && !isRestored) {
            return true;
        }
        var restored = lineage.snapshots().restored().flatMap(this::findByName);
        if (restored.filter(source -> positionOf(one) == positionOf(source)).isPresent()) {
            return false;
        }
        return (restored.filter(source -> positionOf(one) < positionOf(source)).isPresent()
                        && hasSupersededClusterId(one))
                || (one.provenance().maker() == Provenance.Maker.PLAN
                        && lineage.setAside().keySet().stream()
                                .anyMatch(suffix ->
                                        one.fileName().endsWith(suffix.substring(suffix.indexOf('-') + 1) + ".db")));
    }

    private boolean hasSupersededClusterId(Snapshot one) {
        return one.provenance()
                .cluster()
                .flatMap(id -> lineage.current().filter(now -> lineage.supersedes(now, id)))
                .isPresent();
    }

    /// The change log may have all that clients have written since an empty snapshot.
    private boolean leadsToNoKeys(Snapshot one) {
        return isEmpty(one)
                && log.findSpanOf(one)
                        .filter(span -> span.last().revision() > one.revision())
                        .isEmpty();
    }

    private boolean isEmpty(Snapshot one) {
        return one.keyCount()
                .map(count -> count.keys() == 0)
                .orElseGet(() -> Copy.of(one, lineage).isEmpty());
    }

    /// Whether it is of an emptied cluster, and so no better than a copy that may be from before the loss.
    public boolean isOfEmptiedCluster(Snapshot one, Copy kept) {
        Predicate<Snapshot> isLostAfterKept = good -> good.provenance()
                .keysLost()
                .map(lost -> lost.revision() > kept.extent().revision())
                .orElse(true);
        return isEmpty(one)
                || findHeldBeforeLoss(one, true, _ -> true)
                        .filter(isLostAfterKept)
                        .isPresent();
    }

    /// Returns the snapshot from before a loss, if this one still lacks what was lost.
    public Optional<Snapshot> findBeforeLoss(Snapshot one) {
        return findBeforeLoss(one, _ -> true);
    }

    private Optional<Snapshot> findBeforeLoss(Snapshot one, Predicate<Snapshot> counts) {
        var acrossBreak = Copy.of(one, lineage).timeline() == HistoryBreak.Timeline.CURRENT
                ? findOfLostHistory()
                : Optional.<Snapshot>empty();
        return acrossBreak
                .or(() -> findHeldBeforeLoss(one, true, counts))
                .map(good -> findBeforeFirstLoss(good, counts));
    }

    /// Returns the newest snapshot that has writes which the cluster has lost in an open break.
    public Optional<Snapshot> findOfLostHistory() {
        return undamaged()
                .filter(one -> !isOnlyPreviewed(one) && Copy.of(one, lineage).timeline() == HistoryBreak.Timeline.LOST)
                .findFirst();
    }

    /// A loss may come in several waves. Returns the snapshot from before the first, which may be this one. A drained
    /// backlog is no such wave.
    Snapshot findBeforeFirstLoss(Snapshot one) {
        return findBeforeFirstLoss(one, good -> !isBacklog(good));
    }

    private boolean isBacklog(Snapshot one) {
        return olderThan(one).limit(1).anyMatch(before -> KeyCountTrend.isBacklog(one, before));
    }

    private Snapshot findBeforeFirstLoss(Snapshot one, Predicate<Snapshot> counts) {
        return findHeldBeforeLoss(one, false, counts)
                .map(good -> findBeforeFirstLoss(good, counts))
                .orElse(one);
    }

    private Optional<Snapshot> findHeldBeforeLoss(Snapshot one, boolean ofAnyAge, Predicate<Snapshot> counts) {
        return listHeldBefore(one)
                .filter(counts)
                .filter(good -> lacksDataOf(intended.subtractFrom(one), intended.subtractFrom(good), ofAnyAge)
                        && !isExcused(good))
                .findFirst()
                .map(good -> KeyCountTrend.pickNewestFull(listHeldForSameLoss(good, one)));
    }

    private boolean lacksDataOf(Snapshot one, Snapshot good, boolean ofAnyAge) {
        var lost = good.provenance().keysLost();
        var isRecent = Duration.between(lost.map(Provenance.KeysLost::at).orElse(good.at()), one.at())
                        .compareTo(RECENT_LOSS_AGE)
                <= 0;
        var lacksKeys = good.keyCount()
                .flatMap(had -> one.keyCount()
                        .filter(has -> had.isMostlyGoneAt(has) && (isRecent || (ofAnyAge && had.isLostAt(has)))))
                .isPresent();
        var isAmidTheLoss = lost.filter(end -> good.revision() < one.revision() && one.revision() < end.revision())
                        .flatMap(_ -> one.keyCount())
                        .isPresent()
                && !KeyCountTrend.hasPercentOfKeys(one, 90, good);
        return lacksKeys
                || (isRecent && isAmidTheLoss)
                || (isRecent && lost.isEmpty() && Copy.of(good, lineage).isAheadOf(Copy.of(one, lineage)));
    }

    /// Whether what the cluster lacks of this held snapshot is no loss: it is given up or back, or was a queue.
    public boolean isExcused(Snapshot good) {
        var lost = good.provenance().keysLost();
        if (lineage.snapshots().isGivenUp(good.at(), good.revision()) || lost.isEmpty()) {
            return lost.isPresent() || isSettled(good);
        }
        var drain = good.keyCount()
                .map(all -> KeyFall.between(all, KeyCount.of(lost.get().revision(), 0)));
        if (isBacklog(good)
                && drain.filter(fall -> DeletionRules.isLoggedOneByOne(fall, log, lineage))
                        .isPresent()) {
            return true;
        }
        if (lineage.snapshots().noticed().stream().anyMatch(note -> isLoggedReturn(note, good, lost.get()))) {
            return true;
        }
        var had = intended.subtractFrom(good).keyCount();
        return !had.equals(good.keyCount())
                && newerThan(good).stream()
                        .filter(later -> later.revision() >= lost.get().revision())
                        .flatMap(later -> later.keyCount().stream())
                        .noneMatch(has -> had.orElseThrow().isMostlyGoneAt(has));
    }

    /// Within one span, the change log itself notes that keys are back. This is for those that came back after a
    /// restore.
    private boolean isLoggedReturn(NoticedDeletion note, Snapshot good, Provenance.KeysLost lost) {
        var back = note.returned().map(count -> new RestorePoint.AtRevision(count.revision()));
        return good.revision() <= note.fall().before().revision()
                && note.fall().before().revision() < lost.revision()
                && back.map(log::findSpansWith).orElse(List.of()).stream()
                        .anyMatch(span -> span.cluster().equals(note.cluster()) && !span.has(good));
    }

    /// Data that people have given up by a restore does not count as lost.
    private Stream<Snapshot> listHeldBefore(Snapshot one) {
        return heldSnapshots.stream()
                .filter(good -> positionOf(good) > positionOf(one))
                .filter(good -> good.provenance().keysLost().isPresent()
                        || !(Copy.of(good, lineage).isOutdatedBy(Copy.of(one, lineage))
                                || isEmpty(good)
                                || isOfTransientCluster(good)));
    }

    /// Whether it is of another cluster that answered at the endpoints for a while. An unknown id before all known
    /// ones may be from before this bot's time.
    private boolean isOfTransientCluster(Snapshot one) {
        var olderIds = olderThan(one).flatMap(older -> older.provenance().cluster().stream());
        return isOfAnotherCluster(one) && olderIds.anyMatch(lineage::knows);
    }

    private List<Snapshot> listHeldForSameLoss(Snapshot good, Snapshot before) {
        var lost = good.provenance().keysLost();
        return lost.isEmpty()
                ? List.of(good)
                : listHeldBefore(before)
                        .filter(other -> other.provenance().keysLost().equals(lost))
                        .toList();
    }

    /// Returns the held snapshots that whoever restores this one must hear of: the better one, and those of the last
    /// loss.
    public List<Snapshot> listPreLossSnapshots(Snapshot one) {
        var last = listHeldBefore(one)
                .limit(1)
                .filter(good -> good.provenance().keysLost().isEmpty() || !isExcused(good))
                .flatMap(good -> listHeldForSameLoss(good, one).reversed().stream());
        return Stream.concat(findBeforeLoss(one).stream(), last).distinct().toList();
    }

    /// Returns the older snapshot with the most keys, if this one lacks over a tenth of them.
    public Optional<Snapshot> findWithMoreKeys(Snapshot one) {
        return olderThan(one)
                .filter(older -> one.keyCount().isPresent()
                        && !KeyCountTrend.hasPercentOfKeys(intended.subtractFrom(one), 90, intended.subtractFrom(older))
                        && findFlaw(older).isEmpty())
                .max(Comparator.comparingLong(KeyCountTrend::countUnleasedKeys));
    }

    /// Whether it is held, or has keys that may be vanishing.
    public boolean guardsAgainstLoss(Snapshot one) {
        return namesToKeep.contains(one.fileName())
                || isBesideReportedDeletion(one)
                || findByName(one.fileName())
                        .flatMap(known -> known.provenance().held())
                        .isPresent();
    }

    /// The last snapshot before a deletion has the keys, and the first one after it may have them in its history.
    private boolean isBesideReportedDeletion(Snapshot one) {
        var older = olderThan(one).findFirst().map(Snapshot::revision).orElse(0L);
        var newer = newerThan(one).reversed().stream().findFirst().map(Snapshot::revision);
        return lineage.snapshots().noticed().stream()
                .filter(note -> note.returned().isEmpty() && !intended.includes(note))
                .map(note -> note.fall().before().revision())
                .anyMatch(last -> older < last && last < newer.orElse(Long.MAX_VALUE));
    }

    public List<Snapshot> newerThan(Snapshot one) {
        return all.subList(0, Math.max(0, positionOf(one)));
    }

    private Stream<Snapshot> olderThan(Snapshot one) {
        return all.subList(positionOf(one) + 1, all.size()).stream().filter(SnapshotCatalog::isTrustworthy);
    }

    private int positionOf(Snapshot one) {
        return positions.getOrDefault(one.fileName(), -1);
    }

    /// Returns the span with the newest data. People have given up the rest of one that a restore has replaced.
    public Optional<ChangeLogState.Span> findLatestSpan(ChangeLogState log, Lineage lineage) {
        return latest().flatMap(log::findSpanOf)
                .filter(span -> lineage.current()
                        .filter(now -> lineage.supersedes(now, span.cluster()))
                        .isEmpty());
    }

    /// The snapshot that `latest` means, of those on the bot's disk.
    public Optional<Snapshot> latestToRestore() {
        return latestOnDisk()
                .map(newest -> bestToRestore().filter(this::isOnDisk).orElse(newest));
    }

    public static SnapshotCatalog of(ClusterState seen) {
        var offSite = seen.schedule().offSite();
        var changeLog = seen.schedule().changeLog();
        var files = SnapshotList.of(seen.snapshots());
        return files.remember(
                SnapshotCatalog.class,
                List.of(offSite, changeLog, seen.lineage(), seen.at()),
                () -> new SnapshotCatalog(files, offSite, changeLog, seen.lineage(), seen.at()));
    }
}
