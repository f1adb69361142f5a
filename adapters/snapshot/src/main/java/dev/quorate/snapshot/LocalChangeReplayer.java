package dev.quorate.snapshot;

import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.database.DatabaseEditor;
import dev.quorate.core.database.FileByteSource;
import dev.quorate.core.database.SnapshotInspector;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.ChangeReplayer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/// Replays changes in the scratch folders of the restore test. [DatabaseEditor] writes the result, for a restore and
/// for a hash alike, so the hash tests the code that a restore uses.
public record LocalChangeReplayer(LocalRestoreTester machine) implements ChangeReplayer {
    private static final int BUFFER_BYTES = 256 << 10;
    private static final String REPLAYED_FILE = "replayed.db";

    /// The result keeps the history of the last revision. Without a deletion there, etcd's tools would read an earlier
    /// revision from the file, and raise the revision from that one.
    @Override
    public int replay(Snapshot base, ChangeSupply changes, SnapshotReceiver receiver, Cancellation cancellation)
            throws IOException {
        cancellation.throwIfCanceled();
        try (var scratch = new ScratchFolder(machine.home());
                var bytes = new FileByteSource(Path.of(base.path()))) {
            var file = scratch.folder().resolve(REPLAYED_FILE);
            int unknownLeases;
            try (var editor = new DatabaseEditor(new LocalRestoreTester.CancelableBytes(bytes, cancellation), file)) {
                var used = editor.writeKeys(
                        watch(changes, cancellation), new DatabaseEditor.Compaction(changes.last() - 1, true));
                unknownLeases = restoreLeases(editor, used, changes);
                editor.commit();
            }
            var sha256 = DatabaseEditor.appendChecksum(file, cancellation::throwIfCanceled);
            try (var content = Files.newInputStream(file)) {
                receiver.receive(Files.size(file), sha256, content);
            }
            return unknownLeases;
        }
    }

    /// The file gets no leases, because they would expire in the scratch etcd and move its revision.
    @Override
    public DataHash.Hashed hash(Snapshot base, ChangeSupply changes, long compactRevision, Cancellation cancellation)
            throws IOException {
        var limited = machine.limitTimeAndMemory(2 * (base.bytes() + changes.bytes()), cancellation);
        try (var scratch = new ScratchFolder(machine.home());
                var bytes = new FileByteSource(Path.of(base.path()))) {
            var toolset = machine.programs()
                    .findNearestToolset(SnapshotInspector.readVersion(bytes))
                    .orElseThrow(() -> new IOException("my machine lacks the programs of etcd; see `quorate check`"));
            var file = scratch.folder().resolve(REPLAYED_FILE);
            try (var editor = new DatabaseEditor(new LocalRestoreTester.CancelableBytes(bytes, limited), file)) {
                var _ = editor.writeKeys(
                        watch(changes, limited), new DatabaseEditor.Compaction(compactRevision, false));
                editor.replaceLeases(Map.of());
                editor.commit();
            }
            var _ = DatabaseEditor.appendChecksum(file, limited::throwIfCanceled);
            return readHash(new ScratchEtcd(scratch, toolset, limited), file, changes.last());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new Cancellation.Preempted("I am shutting down");
        }
    }

    private static DataHash.Hashed readHash(ScratchEtcd etcd, Path file, long revision)
            throws IOException, InterruptedException {
        var restoring = etcd.restore(file);
        if (!restoring.awaitSuccess(etcd.cancellation())) {
            throw new IOException(LocalRestoreTester.describeFailure(restoring));
        }
        etcd.disableAuth();
        var member = etcd.start(Files.size(file));
        var served = etcd.awaitRevision(member);
        if (served.isEmpty()) {
            member.throwIfOutOfMemory();
            throw new IOException(LocalRestoreTester.describeFailure(member));
        }
        if (served.getAsLong() != revision) {
            throw new IOException("the replayed data has revision " + served.getAsLong() + " instead of " + revision);
        }
        return etcd.readHash(revision, revision)
                .orElseThrow(() -> new IOException("etcd did not hash the replayed data"));
    }

    /// Checks the cancellation after so many bytes, because a check asks the disk for its free space.
    private static DatabaseEditor.Changes watch(ChangeSupply changes, Cancellation cancellation) {
        var unchecked = new AtomicLong();
        return visitor -> changes.forEach(change -> {
            if (unchecked.addAndGet(change.stored().remaining()) > BUFFER_BYTES) {
                unchecked.set(0);
                cancellation.throwIfCanceled();
            }
            visitor.visit(change.revision(), change.isDeletion(), change.stored());
        });
    }

    /// Returns the number of leases whose time to live is a guess. The end of a lease is no change of its own, so one
    /// of the snapshot's may come back without keys, and expires again.
    private static int restoreLeases(DatabaseEditor editor, Set<Long> used, ChangeSupply changes) throws IOException {
        var ttls = editor.readLeaseTtls();
        if (!used.isEmpty()) {
            ttls.putAll(changes.readLeaseTtls(used));
        }
        used.removeAll(ttls.keySet());
        used.forEach(lease -> ttls.put(lease, DEFAULT_LEASE_SECONDS));
        editor.replaceLeases(ttls);
        return used.size();
    }
}
