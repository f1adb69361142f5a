package dev.quorate.store.file;

import dev.quorate.core.file.PrivateFiles;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Exclusive write access to a store, held as a lock on a file next to it, because SQLite itself admits two
/// processes. The kernel releases the lock however the process ends.
public final class WriterLock implements AutoCloseable {
    /// The locks that this process holds. With POSIX locks, closing any channel to a file drops all of the process's
    /// locks on it. So a second open in this process must be refused without touching the file.
    private static final Set<Path> HELD_LOCKS = ConcurrentHashMap.newKeySet();

    private final Path lockFile;
    private final FileChannel channel;

    private WriterLock(Path lockFile, FileChannel channel) {
        this.lockFile = lockFile;
        this.channel = channel;
    }

    public static WriterLock acquire(Path store) throws IOException {
        var lockFile = lockPath(store);
        if (!HELD_LOCKS.add(lockFile)) {
            throw inUseException(store);
        }
        var held = false;
        try {
            PrivateFiles.createIfMissing(lockFile);
            var channel = FileChannel.open(lockFile, StandardOpenOption.WRITE);
            held = channel.tryLock() != null;
            if (!held) {
                channel.close();
                throw inUseException(store);
            }
            return new WriterLock(lockFile, channel);
        } finally {
            if (!held) {
                HELD_LOCKS.remove(lockFile);
            }
        }
    }

    /// Resolves links, so that a file with two names has one lock.
    private static Path lockPath(Path store) throws IOException {
        var real = Files.exists(store)
                ? store.toRealPath()
                : StoreFile.parentOf(store).toRealPath().resolve(store.getFileName());
        return real.resolveSibling(real.getFileName() + ".lock");
    }

    private static StoreException inUseException(Path store) {
        return new StoreException("the store " + store
                + " is in use by another Quorate; stop that one first, because both would execute the same runs");
    }

    @Override
    public void close() throws IOException {
        channel.close();
        HELD_LOCKS.remove(lockFile);
    }
}
