package dev.quorate.core.snapshot;

import dev.quorate.core.cluster.Proof;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.SnapshotCatalog;
import java.time.Duration;
import java.util.Collection;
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
    /// Returns the file names of the own snapshots that nothing needs.
    Set<String> findExpired(SnapshotCatalog catalog) {
        var own = catalog.all().stream().filter(isOwn).toList();
        var needed = new HashSet<>(schedule.keep().select(own));
        // Damaged or empty snapshots, and those of a stranger, push out no others.
        var flawless =
                own.stream().filter(one -> catalog.findFlaw(one).isEmpty()).toList();
        needed.addAll(schedule.keep().select(flawless));
        needed.addAll(selectLogStarts(flawless));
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
