package dev.quorate.etcd;

import dev.quorate.core.cluster.Provenance;
import dev.quorate.core.cluster.Snapshot;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A snapshot that is being written, readable by us alone. Closing it without keeping it deletes it.
final class PartialSnapshot extends OutputStream {
    static final String ENDING = ".part";

    /// The number of bytes between two checks of the free disk space.
    private static final long BETWEEN_LOOKS = 16L << 20;

    private final Path part;
    private final Path whole;
    private final FileChannel file;
    private final Space space;
    private final Checksum checksum = new Checksum();
    private volatile long written;
    private long lookAt;
    private @Nullable Thread syncing;
    private volatile @Nullable IOException failure;

    private PartialSnapshot(Path part, Path whole, FileChannel file, Space space) {
        this.part = part;
        this.whole = whole;
        this.file = file;
        this.space = space;
    }

    /// Tells whether the disk has space for more of the snapshot.
    interface Space {
        boolean isLeft() throws IOException;
    }

    static PartialSnapshot open(Path whole, Space space) throws IOException {
        var part = whole.resolveSibling(whole.getFileName() + ENDING);
        Files.deleteIfExists(part);
        return new PartialSnapshot(part, whole, create(part), space);
    }

    /// A new file that only we may read: a snapshot holds every secret of the cluster.
    static FileChannel create(Path path) throws IOException {
        return FileChannel.open(
                path,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        var left = ByteBuffer.wrap(bytes, offset, length);
        try {
            lookAtDisk();
            while (left.hasRemaining()) {
                file.write(left);
            }
            checksum.add(bytes, offset, length);
            written = file.position();
        } catch (IOException e) {
            failure = e;
            throw e;
        }
    }

    /// Returns the bytes written so far. Any thread may call this.
    long written() {
        return written;
    }

    /// Checks the free space regularly, because the member decides the snapshot's length and may never stop.
    private void lookAtDisk() throws IOException {
        if (written >= lookAt) {
            lookAt = written + BETWEEN_LOOKS;
            if (!space.isLeft()) {
                throw new IOException("the record needs what is left of the disk");
            }
            syncMeanwhile();
        }
    }

    /// Syncs in the background while more data arrives. Syncing gigabytes at the end would take seconds and would
    /// stall an etcd on the same disk.
    private synchronized void syncMeanwhile() {
        if (written > 0 && (syncing == null || !syncing.isAlive())) {
            syncing = Thread.ofPlatform().daemon().name("snapshot-sync").start(() -> {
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
        if (syncing != null) {
            syncing.join();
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
    Optional<Snapshot> keep(SnapshotDirectory.Origin origin) throws IOException, InterruptedException {
        var sum = sum();
        if (sum.isEmpty()) {
            return Optional.empty();
        }
        var snapshot = new Snapshot(origin.at(), whole.toString(), file.size(), sum.get(), origin.revision())
                .with(Provenance.OF_A_PLAN
                        .from(origin.cluster())
                        .withSequence(Provenance.Sequence.next(
                                new SnapshotDirectory(whole.resolveSibling(".")).noted(), origin.at(), sum.get())));
        keep(snapshot, Optional.of(origin.endpoint().toString()));
        return Optional.of(snapshot);
    }

    /// Returns the SHA-256 of all that was written. Empty unless that ends with the checksum of its content.
    Optional<String> sum() throws IOException, InterruptedException {
        awaitSync();
        rethrowFailure();
        return checksum.whole();
    }

    void keep(Snapshot snapshot, Optional<String> endpoint) throws IOException {
        file.force(true);
        SnapshotMetadata.write(snapshot, endpoint);
        Files.move(part, whole, StandardCopyOption.ATOMIC_MOVE);
        sync(whole.resolveSibling("."));
    }

    @Override
    public void close() throws IOException {
        file.close();
        Files.deleteIfExists(part);
        if (!Files.exists(whole)) {
            Files.deleteIfExists(SnapshotMetadata.beside(whole));
        }
    }

    static void sync(Path directory) throws IOException {
        try (var opened = FileChannel.open(directory, StandardOpenOption.READ)) {
            opened.force(true);
        }
    }
}
