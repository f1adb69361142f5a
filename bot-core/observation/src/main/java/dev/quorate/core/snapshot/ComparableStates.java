package dev.quorate.core.snapshot;

import dev.quorate.core.changelog.SnapshotComparer.State;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.ChangeLogState.Position;
import dev.quorate.core.cluster.snapshots.RestorePoint;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.keys.RestoreComparer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The states of a cluster's keys that `changes` can compare.
record ComparableStates(SnapshotIndex index, Optional<ChangeLogJob> changeLog) {

    /// The newest comes first. The log's state before a gap is newer than any snapshot of it, so a difference from
    /// there has only the changes in the gap.
    List<State> list() {
        var catalog = index.catalogWithoutRecord();
        var live = index.ports().source().findLiveKeys().stream()
                .map(keys -> new State(Optional.empty(), Optional.empty(), Optional.empty(), keys));
        var snapshots = catalog.undamaged()
                .filter(one -> catalog.isOnDisk(one) && !one.isOfAnotherTool() && !one.isReplayed())
                .map(ComparableStates::ofSnapshot);
        var ends = changeLog.stream()
                .flatMap(job -> index.scheduleState().changeLog().spans().stream()
                        .filter(span -> !span.isGrowing())
                        .map(span -> ofEnd(span, job)));
        var newestFirst = Comparator.comparing(
                (State one) -> one.position().orElseThrow(),
                Comparator.comparing(Position::at)
                        .thenComparingLong(Position::revision)
                        .reversed());
        return Stream.concat(live, Stream.concat(snapshots, ends).sorted(newestFirst))
                .toList();
    }

    private static State ofSnapshot(Snapshot snapshot) {
        return new State(
                Optional.of(snapshot.fileName()),
                Optional.of(new Position(snapshot.revision(), snapshot.at())),
                snapshot.provenance().cluster(),
                RestoreComparer.keysIn(Path.of(snapshot.path()), snapshot.revision())
                        .source());
    }

    private static State ofEnd(ChangeLogState.Span span, ChangeLogJob job) {
        var end = new RestorePoint.AtRevision(span.last().revision());
        return new State(
                Optional.of(end.word()),
                Optional.of(span.last()),
                Optional.of(span.cluster()),
                (selection, collector) -> {
                    var read = job.readKnownKeys(end, keys -> {
                        keys.source().scan(selection, collector);
                        return keys;
                    });
                    if (read.isEmpty()) {
                        throw new IOException("my change log no longer has " + end.describe());
                    }
                });
    }
}
