package dev.quorate.core.snapshot;

import com.google.common.collect.Comparators;
import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.changelog.ChangeLogCatalog;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.detect.survey.Survey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides which snapshots may go. Pure.
///
/// - `isOwn`: whether this bot saved it
/// - `isScheduled`: whether a schedule took it. The note of an old off-site copy does not say
/// - `inUse`: the paths and the file names that open plans name
/// - `retentionTime`: the time by which ages are judged
record ExpiredSnapshotFinder(
        Predicate<Snapshot> isOwn, Predicate<Snapshot> isScheduled, Set<String> inUse, Instant retentionTime) {

    /// So long after a restore, people can still go back further.
    private static final Duration WAY_BACK = ChangeLogCatalog.MAX_AGE;

    /// These snapshots of plans stay however old they are.
    private static final SnapshotSchedule OF_PLANS =
            new SnapshotSchedule(Duration.ZERO, RetentionPolicy.keepLast(50), Optional.empty());

    private static final Duration BACKUP_LIFETIME = Duration.ofDays(90);
    private static final Duration REQUESTED_LIFETIME = Duration.ofDays(365);

    /// Returns the file names of the own snapshots that nothing needs. Without a schedule, only those of plans expire.
    Set<String> findExpired(ClusterState known, Optional<SnapshotSchedule> schedule) {
        var planName = Pattern.compile(Pattern.quote(known.name().value()) + "-\\d{8}T\\d{6}Z\\.db")
                .asMatchPredicate();
        // A file that somebody has renamed or copied is theirs.
        Predicate<Snapshot> isOfPlan =
                one -> one.provenance().maker() == Provenance.Maker.PLAN && planName.test(one.fileName());
        var ofPlans = findUnneeded(known, isOwn.and(isOfPlan), OF_PLANS, OF_PLANS.keep())
                .filter(this::hasOutlivedPurpose)
                .filter(one -> !known.lineage().snapshots().restored().equals(Optional.of(one.fileName())));
        var scheduled = schedule.stream().flatMap(one -> findUnneeded(known, isOwn.and(isScheduled), one, one.keep()));
        return Stream.concat(ofPlans, scheduled).map(Snapshot::fileName).collect(Collectors.toSet());
    }

    private boolean hasOutlivedPurpose(Snapshot one) {
        var lifetime = switch (one.provenance().purpose()) {
            case BEFORE_REPAIR, BEFORE_RESTORE -> BACKUP_LIFETIME;
            case REQUESTED, UNKNOWN -> REQUESTED_LIFETIME;
        };
        return one.at().plus(lifetime).isBefore(retentionTime);
    }

    /// Returns the scheduled ones that have expired, or that only a tier such as `daily` keeps. They may go if the
    /// disk is short.
    Set<String> findDispensable(ClusterState known, SnapshotSchedule schedule) {
        return findUnneeded(
                        known,
                        isOwn.and(isScheduled),
                        schedule,
                        RetentionPolicy.keepLast(schedule.keep().last()))
                .map(Snapshot::fileName)
                .collect(Collectors.toSet());
    }

    private Stream<Snapshot> findUnneeded(
            ClusterState known, Predicate<Snapshot> isOfKind, SnapshotSchedule schedule, RetentionPolicy keep) {
        var catalog = SnapshotCatalog.of(known);
        var own = catalog.all().stream().filter(isOfKind).toList();
        if (own.size() <= keep.last()) {
            return Stream.empty();
        }
        var needed = new HashSet<>(
                select(schedule, keep, own, one -> catalog.findFlaw(one).isEmpty()));
        for (var older : listBeforeRestores(catalog, isOfKind)) {
            needed.addAll(select(
                    schedule,
                    schedule.keep(),
                    older,
                    one -> catalog.findFlaw(one).stream().allMatch(SnapshotCatalog.Flaw.REPLACED::equals)));
        }
        Survey.chooseRestore(known).ifPresent(choice -> needed.add(choice.best().snapshot()));
        var sound = catalog.undamaged()
                .filter(one -> !one.isOfAnotherTool() && !one.isReplayed())
                .toList();
        Stream.of(
                        catalog.lastMajorityAgreed(),
                        findFirst(sound, one -> one.is(Proof.Kind.RESTORED)),
                        findFirst(sound, one -> one.proof().isPresent()),
                        findFirst(sound, one -> one.copy().isPresent()),
                        // Of equals this is the first, which is the newest.
                        sound.stream().max(Comparator.comparingLong(Snapshot::revision)))
                .flatMap(Optional::stream)
                .forEach(needed::add);
        // A date that is far ahead must not end the week for which a snapshot shows that lost keys were a backlog.
        var believed = SnapshotCatalog.of(known.withSnapshots(known.snapshots().stream()
                .filter(one -> !one.isDatedAfter(retentionTime))
                .toList()));
        return own.stream()
                .filter(one ->
                        !needed.contains(one) && !catalog.guardsAgainstLoss(one) && !believed.guardsAgainstLoss(one))
                .filter(one -> !inUse.contains(one.path()) && !inUse.contains(one.fileName()))
                // Its keys are not counted yet, and may be the last of their kind.
                .filter(one -> one.proof().isPresent()
                        || !catalog.isOnDisk(one)
                        || (!one.isScheduled() && one.keyCount().isPresent()));
    }

    /// Damaged or empty snapshots, and those of a stranger, push out no others.
    private Set<Snapshot> select(
            SnapshotSchedule schedule,
            RetentionPolicy keep,
            List<Snapshot> newestFirst,
            Predicate<Snapshot> isFlawless) {
        var flawless = newestFirst.stream().filter(isFlawless).toList();
        var kept = new HashSet<>(keep.select(newestFirst));
        kept.addAll(keep.select(flawless));
        kept.addAll(selectLogStarts(schedule, flawless));
        return kept;
    }

    /// Returns, for each restore of the last week, the own snapshots that there were before it. A restore gives the
    /// cluster another id.
    private List<List<Snapshot>> listBeforeRestores(SnapshotCatalog catalog, Predicate<Snapshot> isOfKind) {
        var taken = catalog.all().stream()
                .filter(one -> !one.isReplayed() && one.provenance().cluster().isPresent())
                .toList();
        var found = new ArrayList<List<Snapshot>>();
        for (var at = 1; at < taken.size(); at++) {
            var after = taken.get(at - 1);
            var before = taken.get(at);
            if (!after.provenance().cluster().equals(before.provenance().cluster())
                    && findRestoreTime(before, after).plus(WAY_BACK).isAfter(retentionTime)) {
                found.add(taken.stream().skip(at).filter(isOfKind).toList());
            }
        }
        return found;
    }

    /// A snapshot notes the time of the last restore by a plan. Otherwise that time lies between the two, and `after`
    /// may be a much later one, since the first has expired.
    private static Instant findRestoreTime(Snapshot before, Snapshot after) {
        return after.provenance()
                .history()
                .settled()
                .filter(before.at()::isBefore)
                .orElseGet(() -> Stream.of(after.at(), before.at().plus(WAY_BACK))
                        .filter(at -> !at.isBefore(before.at()))
                        .min(Instant::compareTo)
                        .orElseThrow());
    }

    /// Early snapshots push out the older ones, where the change log begins. So up to three stay from the time that
    /// `keep` covers on schedule, and the log always reaches back about half of that time or more. The newest
    /// snapshot does not set that time alone, because its date may be wrong.
    private Collection<Snapshot> selectLogStarts(SnapshotSchedule schedule, List<Snapshot> newestFirst) {
        var reach = schedule.every().multipliedBy(schedule.keep().last() - 1L);
        if (schedule.changeLog().isEmpty() || !reach.isPositive() || newestFirst.isEmpty()) {
            return List.of();
        }
        var earliestEnd = Comparators.min(newestFirst.getFirst().at(), retentionTime);
        var latestEnd = newestFirst.stream()
                .limit(schedule.keep().last())
                .map(Snapshot::at)
                .max(Instant::compareTo)
                .orElseThrow();
        var oldestByPeriod = new HashMap<Long, Snapshot>();
        for (var one : newestFirst) {
            if (Stream.of(earliestEnd, latestEnd)
                    .anyMatch(end ->
                            !one.at().isBefore(end.minus(reach)) && !one.at().isAfter(end))) {
                oldestByPeriod.put(2 * one.at().toEpochMilli() / reach.toMillis(), one);
            }
        }
        return oldestByPeriod.values();
    }

    private static Optional<Snapshot> findFirst(List<Snapshot> snapshots, Predicate<Snapshot> wanted) {
        return snapshots.stream().filter(wanted).findFirst();
    }
}
