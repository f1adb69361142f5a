package dev.quorate.core.snapshot;

import com.google.common.collect.Comparators;
import dev.quorate.core.assessment.backups.RestoreChoice;
import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.changelog.ChangeLogCatalog;
import dev.quorate.core.changelog.ChangeRecord;
import dev.quorate.core.cluster.keys.DeletedKeys.Caveat;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.RestorePoint;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.database.DatabaseEditor;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.gate.keys.PastKeys;
import dev.quorate.core.plan.LatestRestoreGuard;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.ChangeReplayer;
import dev.quorate.core.port.IoErrorText;
import dev.quorate.core.port.KeyChange;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes an ordinary snapshot of the moment that a restore names, by replaying the change log onto an earlier one.
final class PointInTimeRestorer {
    private static final Logger LOG = LoggerFactory.getLogger(PointInTimeRestorer.class);

    /// The person who asked may need to ask again, as for a host that is lost.
    private static final Duration UNUSED_LIFETIME = Duration.ofHours(1);

    private final ChangeLogIndex log;
    private final SnapshotIndex index;
    private final SnapshotPorts ports;
    private final SnapshotFetcher fetcher;
    private final Supplier<Set<String>> snapshotsInUse;
    private final Cancellation cancel;

    /// One replay at a time, since each needs the disk space of two snapshots.
    private final ReentrantLock replaying = new ReentrantLock();

    private volatile Optional<Made> lastMade = Optional.empty();

    private record Made(String fileName, Duration at, List<Remark> remarks) {}

    /// `time` is the one that was asked for, and `remarks` belong on the card.
    private record Target(ChangeLogCatalog.Stretch stretch, long revision, Instant time, List<Remark> remarks) {}

    PointInTimeRestorer(
            ChangeLogIndex log, SnapshotFetcher fetcher, Supplier<Set<String>> snapshotsInUse, Cancellation cancel) {
        this.log = log;
        this.fetcher = fetcher;
        this.snapshotsInUse = snapshotsInUse;
        this.cancel = cancel;
        index = log.snapshots();
        ports = index.ports();
    }

    /// `latest` never fails for the log's sake: the snapshot alone is better than no restore.
    SnapshotProvider.Result obtainLatest(
            ChangeLogReading reading, SnapshotProvider.Ready plain, Consumer<String> progress) {
        try {
            return reading.run(catalog -> {
                var seen = index.withoutObservation()
                        .withSchedule(index.scheduleState().withChangeLog(toState(catalog)));
                var question = LatestRestoreGuard.findRefusal(seen, Survey.chooseRestore(seen), Optional.empty());
                if (question.isPresent()) {
                    return new SnapshotProvider.Failed(question.get());
                }
                var best = Survey.chooseRestore(seen).map(RestoreChoice::best);
                var span = best.flatMap(one -> seen.schedule()
                        .changeLog()
                        .findSpanOf(one.snapshot())
                        .filter(own -> own.last().revision() == one.revision()));
                var stretch =
                        findStretches(catalog, span.stream().toList()).stream().findFirst();
                return stretch.isEmpty() || SnapshotCatalog.of(seen).latest().isEmpty()
                        ? new SnapshotProvider.Ready(
                                withProblems(plain.remarks(), reading),
                                Survey.findLatestFile(seen).map(Snapshot::fileName))
                        : replay(
                                reading,
                                catalog,
                                new Target(stretch.get(), stretch.get().end().revision(), Instant.MAX, plain.remarks()),
                                progress);
            });
        } catch (IOException e) {
            var warning = Remark.warning("I cannot replay the change log, so this restores only the snapshot: "
                    + IoErrorText.describe(e) + ". If you can fix that, ask again to lose less.");
            return new SnapshotProvider.Ready(
                    Stream.concat(Stream.of(warning), plain.remarks().stream()).toList(),
                    Survey.findLatestFile(index.withoutObservation()).map(Snapshot::fileName));
        }
    }

    static Optional<SnapshotProvider.Failed> refuseFuture(RestorePoint point, Instant now, SnapshotFetcher fetcher) {
        if (!(point instanceof RestorePoint.AtTime(var time)) || !time.isAfter(now)) {
            return Optional.empty();
        }
        return Optional.of(fetcher.refusal(
                Utc.day(time) + " is in the future. A time without a zone is in UTC, where it is now " + Utc.clock(now)
                        + ".",
                "Ask again with your zone or the day, as in `15:25 CET` or `yesterday 15:25`, or like `30"
                        + " minutes ago`."));
    }

    /// Opens the keys of a moment without making a snapshot of it. Empty if the log does not reach it.
    Optional<PastKeys> openKeys(
            ChangeLogReading reading, ChangeLogCatalog catalog, RestorePoint point, Consumer<String> progress)
            throws IOException {
        var stretches = findStretches(catalog, point);
        if (stretches.isEmpty()) {
            return Optional.empty();
        }
        if (point instanceof RestorePoint.AtRevision(var revision) && isAmbiguous(reading, stretches, revision)) {
            throw PastKeysFinder.toException(refuseAmbiguous(reading, stretches, revision));
        }

        var target = findTarget(reading, stretches.getLast(), point);
        var base = findBase(reading, target, progress);
        var source = new LoggedKeySource(
                reading, target.stretch(), Path.of(base.file().path()), base.revision(), target.revision());
        // A revision's data lasted until the next change.
        var at = point instanceof RestorePoint.AtTime(var time)
                ? Optional.of(time)
                : reading.readFirstChange(target.stretch(), target.revision() + 1)
                        .map(ChangeRecord.Received::at);
        var caveats = target.remarks().stream()
                .map(one -> new Caveat(one.isWarning(), one.words()))
                .toList();
        return Optional.of(new PastKeys(target.revision(), at, "my change log", caveats, source));
    }

    SnapshotProvider.Result obtain(ChangeLogReading reading, RestorePoint point, Consumer<String> progress) {
        var future = refuseFuture(point, index.clock().now(), fetcher);
        if (future.isPresent()) {
            return future.get();
        }
        try {
            return reading.run(catalog -> {
                var stretches = findStretches(catalog, point);
                if (stretches.isEmpty()) {
                    return refuseUnrestorable(reading, catalog, point);
                }
                if (point instanceof RestorePoint.AtRevision(var revision)
                        && isAmbiguous(reading, stretches, revision)) {
                    return refuseAmbiguous(reading, stretches, revision);
                }
                return replay(reading, catalog, findTarget(reading, stretches.getLast(), point), progress);
            });
        } catch (IOException e) {
            return fetcher.refusal(
                    "I cannot replay the change log up to " + point.describe() + ": " + IoErrorText.describe(e) + ".",
                    adviseWithoutReplay(point));
        }
    }

    /// The newest snapshot may be from after the loss, so the one to fall back on is named.
    private Remedy adviseWithoutReplay(RestorePoint point) {
        var spans = log.state().findSpansMeantBy(point);
        if (spans.size() != 1) {
            return Remedy.byHand("Fix that and ask again, or name one of the snapshots that `snapshots` lists.");
        }
        var base = spans.getFirst().findBase(point);
        return Remedy.byHand("Fix that and ask again.")
                .orCommand(
                        "If you cannot, restore this earlier snapshot. That loses all writes after "
                                + Utc.day(base.at()) + ".",
                        BotCommand.restore(base));
    }

    /// A time after the very end of the log means that end, as when the cluster has been down since.
    private List<ChangeLogCatalog.Stretch> findStretches(ChangeLogCatalog catalog, RestorePoint point) {
        var beyondEnd = catalog.stretches().reversed().stream()
                .limit(1)
                .flatMap(one -> one.toSpan(false).stream())
                .filter(span -> point instanceof RestorePoint.AtTime(var time)
                        && time.isAfter(span.last().at()));
        return findStretches(
                catalog,
                Stream.concat(toState(catalog).findSpansMeantBy(point).stream(), beyondEnd)
                        .toList());
    }

    private static List<ChangeLogCatalog.Stretch> findStretches(
            ChangeLogCatalog catalog, List<ChangeLogState.Span> spans) {
        return catalog.stretches().stream()
                .filter(one -> one.toSpan(false).filter(spans::contains).isPresent())
                .toList();
    }

    /// The logs of two bots may have the same revision, and mean the same change.
    private static boolean isAmbiguous(ChangeLogReading reading, List<ChangeLogCatalog.Stretch> found, long revision)
            throws IOException {
        if (found.size() == 1) {
            return false;
        }
        var changes = new HashSet<Optional<KeyChange>>();
        for (var stretch : found) {
            changes.add(reading.readFirstChange(stretch, revision).map(ChangeRecord.Received::change));
        }
        return changes.size() > 1;
    }

    private SnapshotProvider.Failed refuseAmbiguous(
            ChangeLogReading reading, List<ChangeLogCatalog.Stretch> found, long revision) throws IOException {
        var times = new ArrayList<String>();
        for (var stretch : found) {
            var at = reading.readFirstChange(stretch, revision).map(ChangeRecord.Received::at);
            times.add("`"
                    + Comparators.max(
                            at.orElse(Instant.MIN), stretch.bases().getLast().at()) + "`");
        }
        return fetcher.refusal(
                "The cluster has had revision " + revision + " more than once, as after a rollback or a restore.",
                "Ask again with the time that you mean: " + String.join(" or ", times) + ".");
    }

    private SnapshotProvider.Result refuseUnrestorable(
            ChangeLogReading reading, ChangeLogCatalog catalog, RestorePoint point) {
        var state = toState(catalog);
        return fetcher.refusal(
                "I cannot restore " + point.describe() + ", because the change log does not reach it from a snapshot."
                        + reading.problems().stream()
                                .map(why -> " Also, " + why + ".")
                                .collect(Collectors.joining()),
                state.spans().isEmpty()
                        ? "Name one of the snapshots that `snapshots` lists."
                        : String.join(" ", state.describeSpans()) + " Ask again with one of these.");
    }

    private ChangeLogState toState(ChangeLogCatalog catalog) {
        var spans = catalog.stretches().stream()
                .flatMap(one -> one.toSpan(false).stream())
                .toList();
        return new ChangeLogState(
                true,
                spans,
                log.listInterruptions(catalog),
                Map.of(),
                log.state().deletions(),
                Optional.empty());
    }

    private static Target findTarget(ChangeLogReading reading, ChangeLogCatalog.Stretch stretch, RestorePoint point)
            throws IOException {
        return switch (point) {
            case RestorePoint.AtRevision(var revision) -> new Target(stretch, revision, Instant.MAX, List.of());
            case RestorePoint.AtTime(var time) -> findTarget(reading, stretch, time);
        };
    }

    private static Target findTarget(ChangeLogReading reading, ChangeLogCatalog.Stretch stretch, Instant time)
            throws IOException {
        var files = stretch.listFilesAround(time);
        var first = (files.isEmpty() ? stretch.files() : files).getFirst().first();
        var changes = reading.open(files, first);
        var revision = first - 1;
        var reached = Instant.EPOCH;
        var next = Optional.<ChangeRecord.Received>empty();
        for (var one = changes.nextChange(); one.isPresent(); one = changes.nextChange()) {
            var at = one.get().at();
            // A change with a date from a wrong clock counts only if a later one is known to be early enough.
            if (at.isAfter(time) || Snapshot.isInFuture(reached, at)) {
                next = next.isPresent() ? next : one;
            } else {
                revision = one.get().change().revision();
                reached = at;
                next = Optional.empty();
            }
        }
        var remarks = new ArrayList<Remark>();
        if (next.filter(ChangeRecord.Received::isLate).isPresent()) {
            remarks.add(Remark.warning("I received the changes after revision " + revision + " late, from "
                    + Utc.day(next.get().at()) + " on. Some may be from before " + Utc.clock(time)
                    + ", and this restore loses them. To keep them, name a revision; `changes` lists them."));
        }
        if (next.filter(change -> !change.at().isAfter(time)).isPresent()) {
            remarks.add(Remark.warning(
                    "My clock was set back after revision " + revision + ". Later changes may be from" + " before "
                            + Utc.clock(time) + ", and this restore loses them. To keep them, name a revision."));
        }
        if (time.isAfter(stretch.end().at().plusSeconds(5))) {
            remarks.add(Remark.warning("You asked for " + Utc.day(time) + ", but the change log ends at "
                    + Utc.day(stretch.end().at()) + "."));
        }
        return new Target(
                stretch,
                Math.clamp(
                        revision,
                        stretch.bases().getLast().revision(),
                        stretch.end().revision()),
                time,
                remarks);
    }

    private SnapshotProvider.Result replay(
            ChangeLogReading reading, ChangeLogCatalog catalog, Target target, Consumer<String> progress)
            throws IOException {
        var base = findBase(reading, target, progress);
        var made = base.revision() == target.revision()
                ? new Made(
                        base.file().fileName(), Duration.ZERO, List.of(Remark.note(describeUnchanged(catalog, target))))
                : make(reading, target, base.file(), base.revision(), progress);
        var remarks = Stream.concat(target.remarks().stream(), made.remarks().stream());
        return new SnapshotProvider.Ready(withProblems(remarks.toList(), reading), Optional.of(made.fileName()));
    }

    /// If the nearest snapshot is unusable, an older one leads to the same data.
    private Base findBase(ChangeLogReading reading, Target target, Consumer<String> progress) throws IOException {
        var failure = new IOException("my oldest snapshot for it is later than revision " + target.revision());
        var bases = target.stretch().bases().stream()
                .filter(one -> one.revision() <= target.revision())
                // A later snapshot of an idle cluster has the same keys, and may have other users.
                .sorted(Comparator.comparing(one -> one.at().isAfter(target.time())))
                .limit(3)
                .toList();
        for (var listed : bases) {
            try {
                var base = openBase(reading, target, listed, progress);
                if (base.isPresent()) {
                    return base.get();
                }
            } catch (ChangeLogReading.FileUnusable | Cancellation.Preempted e) {
                throw e;
            } catch (IOException e) {
                LOG.warn("no replay from {}: {}", listed.fileName(), IoErrorText.describe(e));
                failure = e;
            }
        }
        throw failure;
    }

    private record Base(Snapshot file, long revision) {}

    /// A snapshot's note names a revision that it has at least, so only its file tells whether it is early enough.
    private Optional<Base> openBase(ChangeLogReading reading, Target target, Snapshot listed, Consumer<String> progress)
            throws IOException {
        if (!index.catalogWithoutRecord().isOnDisk(listed)) {
            fetcher.fetch(listed, progress);
        }
        var file = ports.findSnapshot(listed.fileName()).orElseThrow(() -> new NoSuchFileException(listed.fileName()));
        var damage = ports.tester().findDamage(file, cancel);
        if (damage.isPresent()) {
            throw new IOException("the snapshot " + file.fileName() + " is damaged: " + damage.get());
        }
        var ending = DatabaseEditor.readEnding(Path.of(file.path()));
        if (ending.revision() > target.revision()) {
            return Optional.empty();
        }
        if (!reading.continues(target.stretch(), ending)) {
            throw new IOException("the log does not continue the snapshot " + file.fileName());
        }
        return Optional.of(new Base(file, ending.revision()));
    }

    private String describeUnchanged(ChangeLogCatalog catalog, Target target) {
        var end = target.stretch().end();
        if (target.revision() != end.revision()) {
            return "This snapshot has exactly the data of the moment that you asked for.";
        }
        return target.stretch()
                .toSpan(false)
                .flatMap(toState(catalog)::describeLostEnd)
                .orElse("The change log ends at " + Utc.day(end.at()) + ", and has no change after this snapshot.");
    }

    private static List<Remark> withProblems(List<Remark> remarks, ChangeLogReading reading) {
        var warnings = reading.problems().stream()
                .limit(3)
                .map(why -> Remark.warning("A part of the change log may be missing: " + why + "."));
        return Stream.concat(warnings, remarks.stream()).toList();
    }

    private Made make(
            ChangeLogReading reading, Target target, Snapshot base, long baseRevision, Consumer<String> progress)
            throws IOException {
        var received = reading.readFirstChange(target.stretch(), target.revision())
                .orElseThrow(() -> new IOException("the log lacks revision " + target.revision()))
                .at();
        var at = Comparators.max(received, base.at().plusMillis(1));
        var name = ports.cluster() + "-replayed-" + Utc.forFileName(at) + "-r" + target.revision() + ".db";
        var changes = reading.supply(target.stretch(), baseRevision, target.revision());
        replaying.lock();
        try {
            var earlier = lastMade.filter(made -> made.fileName().equals(name));
            var remarks = earlier.map(Made::remarks).orElse(List.of());
            if (ports.findSnapshot(name)
                    .filter(one -> !one.is(Proof.Kind.DAMAGED))
                    .isEmpty()) {
                progress.accept("I am replaying " + Amounts.count(target.revision() - baseRevision, "change")
                        + " onto `" + base.fileName() + "`. I will post the plan afterwards.");
                deleteUnused();
                var origin = Provenance.by(Provenance.Maker.REPLAY)
                        .from(target.stretch().timeline().cluster())
                        .withHistory(new Provenance.History(false, Optional.empty(), Optional.of(base.at())));
                // The size of the result is not known yet, so only a disk that really runs short ends the replay.
                var guarded = ports.cancelIfDiskLow(0, cancel);
                var unknown = log.ports()
                        .replayer()
                        .replay(
                                base,
                                changes,
                                (bytes, sha256, content) -> ports.folder()
                                        .receive(
                                                Snapshot.of(at, name, bytes, sha256, target.revision())
                                                        .withProvenance(origin),
                                                content,
                                                guarded),
                                guarded);
                remarks = unknown == 0 ? List.of() : List.of(Remark.note(describeUnknownLeases(unknown)));
            }
            lastMade = Optional.of(new Made(name, index.clock().elapsed(), remarks));
            countKeys(name);
            return lastMade.orElseThrow();
        } finally {
            replaying.unlock();
        }
    }

    private static String describeUnknownLeases(int count) {
        return "I do not know the time to live of " + Amounts.count(count, "lease") + ". After the restore, the keys"
                + " of such a lease expire in " + ChangeReplayer.DEFAULT_LEASE_SECONDS
                + " s unless a client renews it.";
    }

    /// The card warns if an earlier snapshot has many more keys.
    private void countKeys(String name) {
        try {
            for (var file : ports
                    .findSnapshot(name)
                    .filter(one -> one.keyCount().isEmpty())
                    .stream()
                    .toList()) {
                index.countKeys(file, fetcher.withShortDeadline());
            }
        } catch (IOException e) {
            LOG.info("the keys of {} were not counted: {}", name, IoErrorText.describe(e));
        }
    }

    /// What the card of a request by name must say too.
    List<Remark> remarksOn(String fileName) {
        return lastMade.filter(made -> made.fileName().equals(fileName))
                .map(Made::remarks)
                .orElse(List.of());
    }

    /// Deletes the replayed snapshots that no plan uses or has restored, except for the last one while it is new.
    void deleteUnused() throws IOException {
        if (!replaying.tryLock()) {
            return;
        }
        try {
            ports.folder().deleteLeftovers(ports.cluster() + "-replayed-");
            var recent = lastMade.filter(
                    made -> index.clock().elapsed().minus(made.at()).compareTo(UNUSED_LIFETIME) < 0);
            for (var file : index.files()) {
                var name = Optional.of(file.fileName());
                if (file.isReplayed()
                        && !recent.map(Made::fileName).equals(name)
                        && !snapshotsInUse.get().contains(file.path())
                        && !index.lineage().snapshots().restored().equals(name)) {
                    index.delete(file);
                }
            }
        } finally {
            replaying.unlock();
        }
    }
}
