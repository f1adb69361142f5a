package dev.quorate.etcd.snapshot;

import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.file.PrivateFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A snapshot that is being written, readable by us alone. Closing it without keeping it deletes it.
public final class PartialSnapshot extends OutputStream {

    /// The number of bytes between two checks of the free disk space.
    private static final long SPACE_CHECK_BYTES = 16L << 20;

    private final Path partFile;
    private final Path target;
    private final SnapshotDirectory directory;
    private final FileChannel file;
    private final SpaceCheck space;
    private final SnapshotChecksum checksum = new SnapshotChecksum();
    private volatile long bytesWritten;
    private long nextSpaceCheck;
    private @Nullable Thread syncThread;
    private volatile @Nullable IOException failure;

    private PartialSnapshot(
            Path partFile, Path target, SnapshotDirectory directory, FileChannel file, SpaceCheck space) {
        this.directory = directory;
        this.partFile = partFile;
        this.target = target;
        this.file = file;
        this.space = space;
    }

    /// Tells whether the disk has space for more of the snapshot.
    interface SpaceCheck {
        boolean hasSpace() throws IOException;
    }

    static PartialSnapshot open(Path target, SnapshotDirectory directory, SpaceCheck space) throws IOException {
        var partFile = target.resolveSibling(target.getFileName() + PrivateFiles.PARTIAL_SUFFIX);
        Files.deleteIfExists(partFile);
        return new PartialSnapshot(partFile, target, directory, PrivateFiles.openNew(partFile), space);
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        var left = ByteBuffer.wrap(bytes, offset, length);
        try {
            checkDiskSpace();
            while (left.hasRemaining()) {
                file.write(left);
            }
            checksum.update(bytes, offset, length);
            bytesWritten = file.position();
        } catch (IOException e) {
            failure = e;
            throw e;
        }
    }

    /// Returns the bytes written so far. Any thread may call this.
    long bytesWritten() {
        return bytesWritten;
    }

    /// Checks the free space regularly, because the member decides the snapshot's length and may never stop.
    private void checkDiskSpace() throws IOException {
        if (bytesWritten >= nextSpaceCheck) {
            nextSpaceCheck = bytesWritten + SPACE_CHECK_BYTES;
            if (!space.hasSpace()) {
                throw new IOException("the remaining disk space is reserved for the audit record");
            }
            syncInBackground();
        }
    }

    /// Syncs in the background while more data arrives. Syncing gigabytes at the end would take seconds and would
    /// stall an etcd on the same disk.
    private synchronized void syncInBackground() {
        if (bytesWritten > 0 && (syncThread == null || !syncThread.isAlive())) {
            syncThread = Thread.ofPlatform().daemon().name("snapshot-sync").start(() -> {
                try {
                    file.force(false);
                } catch (IOException e) {
                    failure = e;
                }
            });
        }
    }

    /// Waits for the background sync. Linux reports a failed write to only one sync, so no result may be missed.
    private synchronized void awaitSync() throws InterruptedException {
        if (syncThread != null) {
            syncThread.join();
        }
    }

    /// Rethrows a failure of a write or sync, which run on other threads.
    void rethrowFailure() throws IOException {
        var last = failure;
        if (last != null) {
            throw last;
        }
    }

    /// Makes the file a snapshot if its checksum matches. Writes the metadata to disk first and renames the file
    /// last.
    Optional<Snapshot> commit(SnapshotDirectory.Origin origin) throws IOException, InterruptedException {
        var sum = verifiedSha256();
        if (sum.isEmpty()) {
            return Optional.empty();
        }
        var earlier = directory.listWithMetadata();
        var sequence = Provenance.Sequence.next(earlier, origin.at(), sum.get());
        // Clients may have written before the stream began, and a replay cannot start earlier than the file ends.
        var stored = SnapshotAlarmCache.readDatabaseEnd(partFile).map(DatabaseEnd::revision);
        var revision = Math.max(origin.revision(), stored.orElse(0L));
        var snapshot = Snapshot.of(origin.at(), target.toString(), file.size(), sum.get(), revision)
                .withProvenance(Provenance.OF_A_PLAN.from(origin.cluster()).withSequence(sequence));
        commit(snapshot, Optional.of(origin.endpoint().toString()));
        return Optional.of(snapshot);
    }

    /// Returns the SHA-256 of all that was written. Empty unless that ends with the checksum of its content.
    Optional<String> verifiedSha256() throws IOException, InterruptedException {
        awaitSync();
        rethrowFailure();
        return checksum.verifiedSha256();
    }

    void commit(Snapshot snapshot, Optional<String> endpoint) throws IOException {
        file.force(true);
        SnapshotMetadataFile.write(snapshot, endpoint);
        PrivateFiles.rename(partFile, target);
    }

    @Override
    public void close() throws IOException {
        file.close();
        Files.deleteIfExists(partFile);
        if (!Files.exists(target)) {
            Files.deleteIfExists(SnapshotMetadataFile.pathFor(target));
        }
    }
}
