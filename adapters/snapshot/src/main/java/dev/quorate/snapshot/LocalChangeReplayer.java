package dev.quorate.snapshot;

import dev.quorate.core.cluster.DataHash;
import dev.quorate.core.cluster.Sha256;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.database.DatabaseEditor;
import dev.quorate.core.database.FileByteSource;
import dev.quorate.core.database.SnapshotInspector;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.ChangeReplayer;
import dev.quorate.core.port.KeyChange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;

/// Replays changes with the etcd programs of this machine, in the scratch folders of the restore test.
///
/// etcd's API takes one revision at a time, which is no faster than the clients were, and leases would expire
/// meanwhile. So the records are appended to a copy of the database, which has no leases for now. etcd then opens
/// that copy, compacts it and writes it anew. A long log takes several rounds, so that the copy stays small.
///
/// Every etcd 3 stores these records alike, so after an upgrade the programs of another version will do. The copy
/// names no version meanwhile, and the result gets that of the base.
public record LocalChangeReplayer(LocalRestoreTester machine, long roundBytes) implements ChangeReplayer {

    /// etcd keeps about this much in memory for each change, until it is compacted.
    private static final int CHANGE_OVERHEAD_BYTES = 200;

    private static final int BUFFER_BYTES = 256 << 10;

    public LocalChangeReplayer(LocalRestoreTester machine) {
        this(machine, ROUND_BYTES);
    }

    private interface Work<T> {
        T run(Replay replay) throws IOException, InterruptedException;
    }

    @Override
    public int replay(Snapshot base, ChangeSupply changes, SnapshotReceiver receiver, Cancellation cancellation)
            throws IOException {
        return withCopy(base, changes, cancellation, replay -> {
            replay.applyAll(Long.MAX_VALUE).kill();
            var database = replay.etcd.database();
            var unknownLeases = restoreLeasesAndAuth(database, Path.of(base.path()), changes);
            var sha256 = appendChecksum(database, cancellation);
            try (var content = Files.newInputStream(database)) {
                receiver.receive(Files.size(database), sha256, content);
            }
            return unknownLeases;
        });
    }

    @Override
    public DataHash.Hashed hash(Snapshot base, ChangeSupply changes, long compactRevision, Cancellation cancellation)
            throws IOException {
        return withCopy(base, changes, cancellation, replay -> {
            var _ = replay.applyAll(compactRevision);
            return replay.etcd
                    .readHash(replay.revision, replay.revision)
                    .orElseThrow(() -> new IOException("etcd did not hash the replayed data"));
        });
    }

    private <T> T withCopy(Snapshot base, ChangeSupply changes, Cancellation cancellation, Work<T> work)
            throws IOException {
        var limited = machine.limitTimeAndMemory(
                base.bytes() * (1 + changes.bytes() / roundBytes) + changes.bytes(), cancellation);
        try (var scratch = new ScratchFolder(machine.home())) {
            var etcd = new ScratchEtcd(scratch, findToolset(base), limited);
            var restoring = etcd.restore(Path.of(base.path()));
            if (!restoring.awaitSuccess(limited)) {
                throw new IOException(LocalRestoreTester.describeFailure(restoring));
            }
            etcd.disableAuth();
            return work.run(new Replay(etcd, changes));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new Cancellation.Preempted("I am shutting down");
        }
    }

    private EtcdPrograms.Toolset findToolset(Snapshot base) throws IOException, InterruptedException {
        try (var file = new FileByteSource(Path.of(base.path()))) {
            var version = SnapshotInspector.readVersion(file);
            var wanted =
                    version.map(one -> " " + one.major() + "." + one.minor()).orElse("");
            return machine.programs()
                    .findNearestToolset(version)
                    .orElseThrow(() -> new IOException(
                            "my machine lacks the programs of etcd" + wanted + "; see `quorate check`"));
        }
    }

    private final class Replay {
        private final ScratchEtcd etcd;
        private final ChangeSupply changes;
        private long revision;

        Replay(ScratchEtcd etcd, ChangeSupply changes) {
            this.etcd = etcd;
            this.changes = changes;
        }

        /// Returns the etcd that has all changes. With `Long.MAX_VALUE` it keeps the history of the last revision,
        /// because some releases would otherwise forget a deletion there, and with it the revision.
        ScratchFolder.ChildProcess applyAll(long compactRevision) throws IOException, InterruptedException {
            var next = changes.next();
            while (true) {
                next = appendRound(next);
                var ending = DatabaseEditor.readEnding(etcd.database());
                revision = ending.revision();
                var member = etcd.start(Files.size(etcd.database()));
                var served = etcd.awaitRevision(member);
                if (served.isEmpty()) {
                    member.throwIfOutOfMemory();
                    throw new IOException(LocalRestoreTester.describeFailure(member));
                }
                if (served.getAsLong() != revision) {
                    throw new IOException(
                            "the replayed data has revision " + served.getAsLong() + " instead of " + revision);
                }
                var upTo = next.isEmpty() && compactRevision == revision
                        ? revision
                        : Math.min(compactRevision, revision - 1);
                if (upTo > ending.compactRevision()) {
                    etcd.compactAndDefragment(upTo);
                }
                if (next.isEmpty()) {
                    return member;
                }
                member.kill();
            }
        }

        /// Returns the first change that is left for the next round.
        private Optional<KeyChange> appendRound(Optional<KeyChange> first) throws IOException {
            var next = first;
            try (var editor = new DatabaseEditor(etcd.database())) {
                editor.replaceLeases(Map.of());
                editor.removeVersions();
                var bytes = 0L;
                for (var isFull = false; next.isPresent() && !isFull; next = changes.next()) {
                    var change = next.get();
                    editor.append(change.revision(), change.isDeletion(), change.stored());
                    bytes += change.stored().remaining() + CHANGE_OVERHEAD_BYTES;
                    isFull = change.endsRevision() && bytes >= roundBytes;
                }
                editor.commit();
            }
            return next;
        }
    }

    /// Returns the number of leases whose time to live is a guess. The end of a lease is no change of its own, so one
    /// of the snapshot's may come back without keys, and expires again.
    private static int restoreLeasesAndAuth(Path database, Path base, ChangeSupply changes) throws IOException {
        var used = DatabaseEditor.findUsedLeases(database);
        var ttls = DatabaseEditor.readLeaseTtls(base);
        if (!used.isEmpty()) {
            ttls.putAll(changes.readLeaseTtls(used));
        }
        used.removeAll(ttls.keySet());
        used.forEach(lease -> ttls.put(lease, DEFAULT_LEASE_SECONDS));
        try (var editor = new DatabaseEditor(database)) {
            editor.replaceLeases(ttls);
            editor.copyAuthSwitchAndVersions(base);
            editor.commit();
        }
        return used.size();
    }

    /// A snapshot is the database and its SHA-256. Returns that of both together.
    private static String appendChecksum(Path database, Cancellation cancellation) throws IOException {
        var inner = Sha256.newDigest();
        var outer = Sha256.newDigest();
        try (var in = Files.newInputStream(database)) {
            var buffer = new byte[BUFFER_BYTES];
            for (var count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                cancellation.throwIfCanceled();
                inner.update(buffer, 0, count);
                outer.update(buffer, 0, count);
            }
        }
        var checksum = inner.digest();
        Files.write(database, checksum, StandardOpenOption.APPEND);
        outer.update(checksum);
        return Sha256.toHex(outer);
    }
}
