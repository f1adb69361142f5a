package dev.quorate.core.backup;

import dev.quorate.core.cluster.Alarm;
import dev.quorate.core.cluster.Proof;
import dev.quorate.core.cluster.Provenance;
import dev.quorate.core.cluster.Snapshot;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Decides which snapshots may go. Pure.
///
/// A cluster that has lost its data is snapshotted like any other, and would push out the snapshots that matter. So
/// the last one before a loss is held for good. A higher revision is not enough: the new data may overtake it.
final class Retention {
    /// The newest first.
    private final List<Snapshot> all;

    Retention(List<Snapshot> all) {
        this.all = List.copyOf(all);
    }

    /// Returns the snapshots that must be held from now on, each with its reason.
    List<Snapshot> toHold() {
        var own = sound().filter(one -> one.provenance().maker() != Provenance.Maker.OTHER_TOOL)
                .toList();
        return IntStream.range(1, own.size())
                .filter(at -> canBeHeld(own.get(at)))
                .mapToObj(at -> loss(own.get(at), own.subList(0, at).reversed()).map(why -> held(own.get(at), why)))
                .flatMap(Optional::stream)
                .toList();
    }

    static boolean canBeHeld(Snapshot snapshot) {
        return snapshot.provenance().held().isEmpty()
                && (snapshot.isScheduled() || snapshot.provenance().maker() == Provenance.Maker.FETCH);
    }

    static Snapshot held(Snapshot snapshot, String why) {
        return snapshot.with(snapshot.provenance().heldBecause(why));
    }

    /// `later` begins with the next snapshot, whose keys may not be counted yet.
    private static Optional<String> loss(Snapshot before, List<Snapshot> later) {
        var after = later.getFirst();
        if (after.revision() < before.revision()) {
            return Optional.of("the revision fell from " + before.revision() + " to " + after.revision());
        }
        var ids = Stream.of(before, after).flatMap(one -> one.provenance().cluster().stream());
        if (ids.distinct().count() > 1) {
            return Optional.of("the cluster id changed");
        }
        if (isCorrupt(after) && !isCorrupt(before)) {
            return Optional.of("a CORRUPT alarm was raised");
        }
        return before.keyCount()
                .flatMap(had -> later.stream()
                        .flatMap(one -> one.keyCount().stream())
                        .findFirst()
                        .filter(had::isDeletedAt)
                        .map(has -> "the number of keys fell from " + had.keys() + " to " + has.keys()));
    }

    private static boolean isCorrupt(Snapshot snapshot) {
        return snapshot.alarms().stream().anyMatch(alarm -> alarm.kind() == Alarm.Kind.CORRUPT);
    }

    /// Returns the scheduled snapshots beyond the newest `keep` that nothing needs. `inUse` has the paths that open
    /// plans name.
    List<Snapshot> expired(int keep, Set<String> inUse) {
        var needed = Stream.of(
                        lastOwn(one -> one.is(Proof.Kind.RESTORED)),
                        lastOwn(one -> one.proof().isPresent()),
                        lastOwn(one -> one.copy().isPresent()),
                        // Of equals this is the first, which is the newest.
                        sound().max(Comparator.comparingLong(Snapshot::revision)))
                .flatMap(Optional::stream)
                .toList();
        return all.stream()
                .filter(Snapshot::isScheduled)
                .skip(keep)
                .filter(one ->
                        !needed.contains(one) && one.provenance().held().isEmpty() && !inUse.contains(one.path()))
                .toList();
    }

    /// Another tool's file may be of any age, and of any cluster.
    private Optional<Snapshot> lastOwn(Predicate<Snapshot> wanted) {
        return sound().filter(one -> one.provenance().maker() != Provenance.Maker.OTHER_TOOL)
                .filter(wanted)
                .findFirst();
    }

    private Stream<Snapshot> sound() {
        return all.stream().filter(one -> !one.is(Proof.Kind.DAMAGED));
    }
}
