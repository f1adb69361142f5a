package dev.quorate.core.snapshot;

import dev.quorate.core.cluster.keys.DeletedKeys.Caveat;
import dev.quorate.core.cluster.snapshots.RestorePoint;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.database.DatabaseEditor;
import dev.quorate.core.database.StoredKeys;
import dev.quorate.core.gate.keys.HistoryKeySource;
import dev.quorate.core.gate.keys.PastKeys;
import dev.quorate.core.keys.KeysUnavailable;
import dev.quorate.core.keyvalue.KeyNameSet;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.IoErrorText;
import dev.quorate.core.port.KeyRange;
import dev.quorate.core.port.KeyValueReader;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.text.Utc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Chooses where the keys of a moment are read: in the change log, else in etcd's own history, else in a snapshot.
record PastKeysFinder(
        SnapshotIndex index,
        SnapshotFetcher fetcher,
        Optional<ChangeLogJob> changeLog,
        SnapshotProvider.KeyRequest request,
        Cancellation cancel)
        implements PastKeys.Finder {

    @Override
    public <T> T read(String when, PastKeys.Reading<T> reading) throws IOException {
        var now = index.clock().now();
        var point = RestorePoint.parse(when, now).orElse(null);
        if (point == null || Files.exists(index.ports().folder().path().resolve(when))) {
            return reading.read(openNamedSnapshot(when));
        }
        var future = PointInTimeRestorer.refuseFuture(point, now, fetcher);
        if (future.isPresent()) {
            throw toException(future.get());
        }

        var problem = "";
        try {
            var logged = changeLog.isEmpty()
                    ? Optional.<T>empty()
                    : changeLog.get().readKeys(point, request.progress(), reading);
            if (logged.isPresent()) {
                return logged.get();
            }
        } catch (KeysUnavailable | KeyNameSet.TooManyKeys | KeyValueReader.Unanswered | Cancellation.Preempted e) {
            throw e;
        } catch (IOException e) {
            problem = "I cannot use my change log: " + IoErrorText.describe(e) + ". ";
        }
        return readWithoutLog(point, problem, reading);
    }

    /// `problem` is a sentence on the log, or empty.
    private <T> T readWithoutLog(RestorePoint point, String problem, PastKeys.Reading<T> reading) throws IOException {
        var history = openHistory(point);
        if (history.isPresent()) {
            try {
                // The reading may open a second moment, which must not be blamed for a compaction of this one.
                var _ = request.etcd()
                        .read(KeyRange.of(request.keys()).from(), history.get().revision());
                return reading.read(history.get());
            } catch (KeyValueReader.Compacted _) {
                // A snapshot may still have the keys.
            }
        }

        var snapshot = openSnapshotFor(point, problem);
        if (snapshot.isEmpty()) {
            throw new KeysUnavailable(
                    problem + "I cannot read the keys of " + point.describe()
                            + ". No change log and no snapshot has them, and "
                            + (history.isPresent() ? "etcd has compacted them." : "etcd's own history has no times."),
                    BotCommand.changes(request.keys()) + " lists the changes that I can still see, each with its"
                            + " command. To use a snapshot of your own, copy it into "
                            + index.ports().folder().path() + ", and ask again with its name.");
        }
        return reading.read(snapshot.get());
    }

    private Optional<PastKeys> openHistory(RestorePoint point) throws IOException {
        return switch (point) {
            case RestorePoint.AtRevision(var revision) -> {
                var now = request.etcd().readRevision();
                if (revision < 1 || revision > now) {
                    throw new KeysUnavailable(
                            "The cluster is at revision " + now + ", and I have no revision " + revision + " of it.",
                            "Ask again with an earlier revision, or with one of the snapshots that `snapshots` lists.");
                }
                yield Optional.of(inHistory(revision, Optional.empty(), List.of()));
            }
            case RestorePoint.AtTime(var time) ->
                request.revisionAt()
                        .apply(time)
                        .map(seen -> inHistory(
                                seen.revision(),
                                Optional.of(seen.at()),
                                List.of(Caveat.warning("etcd's history has no times. Revision " + seen.revision()
                                        + " is the last one that I noted before " + Utc.clock(time) + ", at "
                                        + Utc.clock(seen.at()) + ". Later writes to these keys do not come back."))));
        };
    }

    private PastKeys inHistory(long revision, Optional<Instant> at, List<Caveat> caveats) {
        return new PastKeys(revision, at, "etcd's history", caveats, new HistoryKeySource(request.etcd(), revision));
    }

    /// A snapshot has etcd's history since the last compaction, so the first one after a revision may have that too.
    private Optional<PastKeys> openSnapshotFor(RestorePoint point, String problem) throws IOException {
        var revision = point instanceof RestorePoint.AtRevision(var named) ? named : Long.MAX_VALUE;
        var own = listOwnSnapshots(point);

        var later = own.reversed().stream()
                .filter(one -> one.revision() >= revision && index.catalog().isOnDisk(one))
                .findFirst();
        if (later.isPresent()
                && DatabaseEditor.readEnding(Path.of(later.get().path())).compactRevision() <= revision) {
            return Optional.of(openSnapshot(later.get().fileName(), revision, List.of()));
        }

        var earlier = own.stream()
                .filter(one -> point instanceof RestorePoint.AtTime(var time)
                        ? !one.at().isAfter(time)
                        : one.revision() <= revision)
                .findFirst();
        if (earlier.isEmpty()) {
            return Optional.empty();
        }
        if (request.isExact() && earlier.get().revision() != revision) {
            throw new KeysUnavailable(
                    problem + "I no longer have the keys of " + point.describe()
                            + ". Before that, I have only the snapshot `"
                            + earlier.get().fileName() + "` of "
                            + Utc.day(earlier.get().at()) + ".",
                    BotCommand.changes(request.keys())
                            + " lists the changes that I can still undo. If you name that snapshot instead, I also"
                            + " undo all that happened in between.");
        }
        var warning = Caveat.warning(problem + "You asked for " + point.describe()
                + ", but I have only the snapshot of "
                + Utc.day(earlier.get().at()) + ". Keys come back with the values that they had then, also those that"
                + " were deleted on purpose since. Newer keys do not come back.");
        return Optional.of(openSnapshot(earlier.get().fileName(), revision, List.of(warning)));
    }

    /// The newest comes first. The revisions of a cluster with another id name other data, but its times do not.
    private List<Snapshot> listOwnSnapshots(RestorePoint point) {
        return index.catalog()
                .undamaged()
                .filter(one -> !one.isOfAnotherTool() && !one.isReplayed())
                .filter(one -> point instanceof RestorePoint.AtTime
                        || one.provenance().cluster().stream().allMatch(request.cluster()::equals))
                .toList();
    }

    private PastKeys openNamedSnapshot(String name) throws IOException {
        if (!name.equalsIgnoreCase("latest")) {
            return openSnapshot(name, Long.MAX_VALUE, List.of());
        }
        var latest = index.catalog()
                .latest()
                .orElseThrow(() -> new KeysUnavailable(
                        "I have no snapshot of this cluster.",
                        BotCommand.changes(request.keys()) + " lists the deletions that I can still see."));
        return openSnapshot(latest.fileName(), Long.MAX_VALUE, List.of());
    }

    /// Reads it at this revision, or at the nearest one that it has.
    private PastKeys openSnapshot(String name, long wanted, List<Caveat> caveats) throws IOException {
        if (fetcher.obtain(name, request.progress()) instanceof SnapshotProvider.Failed failed) {
            throw toException(failed);
        }
        var file = index.ports()
                .findSnapshot(name)
                .orElseThrow(() -> new KeysUnavailable(
                        "`" + name + "` is no time, no revision, and no snapshot in "
                                + index.ports().folder().path() + ".",
                        "Ask again with a time, a revision, or a name that `snapshots` lists."));
        var damage = index.ports().tester().findDamage(file, cancel);
        if (damage.isPresent()) {
            throw new KeysUnavailable(
                    "The snapshot `" + name + "` is damaged: " + damage.get() + ".",
                    "Ask again with another one that `snapshots` lists.");
        }

        var path = Path.of(file.path());
        var ending = DatabaseEditor.readEnding(path);
        var revision = Math.clamp(wanted, ending.compactRevision(), ending.revision());
        var all = new ArrayList<>(caveats);
        if (file.isOfAnotherTool() || !file.provenance().cluster().stream().allMatch(request.cluster()::equals)) {
            all.add(Caveat.warning(
                    "I cannot confirm that this snapshot is of the cluster that answers now. Check where it"
                            + " is from."));
        }
        var origin = "the snapshot `" + name + "`";
        var at = file.isOfAnotherTool() || revision < ending.revision()
                ? Optional.<Instant>empty()
                : Optional.of(file.at());
        return new PastKeys(
                revision,
                at,
                origin,
                all,
                (selection, collector) ->
                        StoredKeys.scan(path, revision, selection::matches, collector::offerWithValue));
    }

    static KeysUnavailable toException(SnapshotProvider.Failed failed) {
        return new KeysUnavailable(failed.refusal().why(), failed.refusal().instead());
    }
}
