package dev.quorate.core.snapshot;

import dev.quorate.core.changelog.ChangeLogCatalog;
import dev.quorate.core.changelog.UninterruptibleWrite;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.database.DatabaseEditor;
import dev.quorate.core.database.FileByteSource;
import dev.quorate.core.database.SnapshotInspector;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.IoErrorText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replays the log from one snapshot up to the next, and compares the hash with the one that a member gave then.
record ChangeLogReplayTester(ChangeLogIndex log, OffSiteCaller calls) {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeLogReplayTester.class);

    /// Tests the newest scheduled snapshot once. The attempt is noted first, because the kernel may kill the bot.
    void testNewest(Cancellation cancel) throws IOException {
        var index = log.snapshots();
        var newest = index.diskCatalog().all().stream()
                .filter(Snapshot::isScheduled)
                .findFirst()
                .filter(one -> one.proof().isPresent() && !one.is(Proof.Kind.DAMAGED));
        var hash = newest.flatMap(one -> one.provenance().hash());
        var before = log.notes().lastTested();
        if (hash.isEmpty() || before.equals(newest.get().fileName()) || !hasReached(newest.get())) {
            return;
        }
        // What kept etcd from the snapshot alone, such as a lack of memory, would stop a replay too.
        if (!newest.get().is(Proof.Kind.RESTORED)) {
            log.setFault(ChangeLogState.Fault.REPLAY_TEST, newest.get().proof().map(Proof::detail));
            return;
        }
        log.setFault(ChangeLogState.Fault.REPLAY_TEST, Optional.empty());
        try (var reading = new ChangeLogReading(log, calls, cancel)) {
            log.notes().noteTested(newest.get().fileName());
            var _ = reading.run(catalog -> {
                test(reading, catalog, newest.get(), hash.get(), cancel);
                return true;
            });
        } catch (IOException e) {
            // A shutdown also shows as a failed write.
            if (e instanceof Cancellation.Preempted || Thread.currentThread().isInterrupted()) {
                UninterruptibleWrite.run(() -> log.notes().noteTested(before));
                throw new Cancellation.Preempted(IoErrorText.describe(e));
            }
            LOG.warn("the replay up to {} did not finish", newest.get().path(), e);
            log.setFault(ChangeLogState.Fault.REPLAY_TEST, Optional.of(IoErrorText.describe(e)));
        }
    }

    /// Returns whether the log has got as far as this snapshot. If it never does, the next one is tested.
    private boolean hasReached(Snapshot snapshot) {
        return log.recorder()
                .progress()
                .unsealed()
                .filter(end -> end.last() >= snapshot.revision())
                .isPresent();
    }

    /// Two versions of etcd may hash the same data differently, and a false mismatch would take a span away.
    private static boolean haveDifferentVersions(Snapshot base, Snapshot next) throws IOException {
        try (var before = new FileByteSource(Path.of(base.path()));
                var after = new FileByteSource(Path.of(next.path()))) {
            var version = SnapshotInspector.readVersion(before);
            return version.isPresent() && !version.equals(SnapshotInspector.readVersion(after));
        }
    }

    private void test(
            ChangeLogReading reading,
            ChangeLogCatalog catalog,
            Snapshot next,
            DataHash.Hashed theirs,
            Cancellation cancel)
            throws IOException {
        var index = log.snapshots();
        var onDisk = index.diskCatalog();
        var stretch = catalog.stretches().reversed().stream()
                .filter(one ->
                        one.bases().stream().anyMatch(base -> base.fileName().equals(next.fileName())))
                .findFirst();
        var base = stretch.stream()
                .flatMap(one -> one.bases().stream())
                .filter(one -> onDisk.isOnDisk(one) && one.revision() < theirs.revision())
                .findFirst();
        if (base.isEmpty() || haveDifferentVersions(base.get(), next)) {
            return;
        }
        var ending = DatabaseEditor.readEnding(Path.of(base.get().path()));
        if (ending.revision() >= theirs.revision()) {
            return;
        }
        if (reading.continues(stretch.orElseThrow(), ending)) {
            var changes = reading.supply(stretch.get(), ending.revision(), theirs.revision());
            // The replayed file is about as large as the next snapshot, and etcd restores a copy of it.
            index.ports().requireSpace(2 * next.bytes() + SnapshotVerifier.WAL_BYTES);
            var guarded = index.ports().cancelIfDiskLow(0, cancel);
            var ours = log.ports().replayer().hash(base.get(), changes, theirs.compactRevision(), guarded);
            if (ours.equals(theirs)) {
                LOG.info("a replay from {} has the same hash as {}", base.get().fileName(), next.fileName());
                log.notes().noteProven(index.clock().now());
                return;
            }
            if (ours.compactRevision() != theirs.compactRevision()) {
                throw new IOException("the hashes cannot be compared, because the compactions differ");
            }
        }
        LOG.warn("a replay from {} differs from {}", base.get().fileName(), next.fileName());
        log.notes()
                .noteMismatch(new ChangeLogCatalog.Mismatch(
                        stretch.get().timeline().number(),
                        new ChangeLogState.Position(
                                base.get().revision(), base.get().at()),
                        next.revision(),
                        index.clock().now()));
    }
}
