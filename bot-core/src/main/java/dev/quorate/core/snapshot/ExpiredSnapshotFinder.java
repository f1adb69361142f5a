package dev.quorate.core.snapshot;

import dev.quorate.core.changelog.ChangeLogCatalog;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Proof;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.SnapshotCatalog;
import dev.quorate.core.detect.survey.Survey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides which snapshots may go. Pure.
///
/// - `isOwn`: whether this bot's schedule took it
/// - `inUse`: the paths that open plans name
record ExpiredSnapshotFinder(SnapshotSchedule schedule, Predicate<Snapshot> isOwn, Set<String> inUse) {
    /// So long after a restore, people can still go back further.
    private static final Duration WAY_BACK = ChangeLogCatalog.MAX_AGE;

    /// Returns the file names of the own snapshots that nothing needs.
    Set<String> findExpired(ClusterState known) {
        return findUnneeded(known, schedule.keep());
    }

    /// Like `findExpired`, but also those that only a tier such as `daily` keeps. They may go if the disk is short.
    Set<String> findDispensable(ClusterState known) {
        return findUnneeded(known, RetentionPolicy.keepLast(schedule.keep().last()));
    }

    private Set<String> findUnneeded(ClusterState known, RetentionPolicy keep) {
        var catalog = known.catalog();
        var own = catalog.all().stream().filter(isOwn).toList();
        var needed =
                new HashSet<>(select(keep, own, one -> catalog.findFlaw(one).isEmpty()));
        for (var older : listBeforeRestores(catalog, known.at())) {
            needed.addAll(select(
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
        return own.stream()
                .filter(one -> !needed.contains(one) && !catalog.guardsAgainstLoss(one) && !inUse.contains(one.path()))
                // Its keys are not counted yet, and may be the last of their kind.
                .filter(one -> one.proof().isPresent() || !catalog.isOnDisk(one))
                .map(Snapshot::fileName)
                .collect(Collectors.toSet());
    }

    /// Damaged or empty snapshots, and those of a stranger, push out no others.
    private Set<Snapshot> select(RetentionPolicy keep, List<Snapshot> newestFirst, Predicate<Snapshot> isFlawless) {
        var flawless = newestFirst.stream().filter(isFlawless).toList();
        var kept = new HashSet<>(keep.select(newestFirst));
        kept.addAll(keep.select(flawless));
        kept.addAll(selectLogStarts(flawless));
        return kept;
    }

    /// Returns, for each restore of the last week, the own snapshots that there were before it. A restore gives the
    /// cluster another id.
    private List<List<Snapshot>> listBeforeRestores(SnapshotCatalog catalog, Instant now) {
        var taken = catalog.all().stream()
                .filter(one -> !one.isReplayed() && one.provenance().cluster().isPresent())
                .toList();
        var found = new ArrayList<List<Snapshot>>();
        for (var at = 1; at < taken.size(); at++) {
            var after = taken.get(at - 1);
            var before = taken.get(at);
            if (!after.provenance().cluster().equals(before.provenance().cluster())
                    && findRestoreTime(before, after).plus(WAY_BACK).isAfter(now)) {
                found.add(taken.stream().skip(at).filter(isOwn).toList());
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
                .orElseGet(() -> Collections.min(List.of(after.at(), before.at().plus(WAY_BACK))));
    }

    /// Early snapshots push out the older ones, where the change log begins. So up to three stay from the time that
    /// `keep` covers on schedule, and the log always reaches back about half of that time or more.
    private Collection<Snapshot> selectLogStarts(List<Snapshot> newestFirst) {
        var reach = schedule.every().multipliedBy(schedule.keep().last() - 1L);
        if (schedule.changeLog().isEmpty() || !reach.isPositive()) {
            return List.of();
        }
        var oldestByPeriod = new HashMap<Long, Snapshot>();
        for (var one : newestFirst) {
            var age = Duration.between(one.at(), newestFirst.getFirst().at());
            if (!age.isNegative() && age.compareTo(reach) <= 0) {
                oldestByPeriod.put(2 * one.at().toEpochMilli() / reach.toMillis(), one);
            }
        }
        return oldestByPeriod.values();
    }

    private static Optional<Snapshot> findFirst(List<Snapshot> snapshots, Predicate<Snapshot> wanted) {
        return snapshots.stream().filter(wanted).findFirst();
    }
}
