package dev.quorate.store.file;

import dev.quorate.core.file.PrivateFiles;
import dev.quorate.core.recording.StoreOutage;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A file beside the store that holds space for a start on a full disk. SQLite cannot even be read without room for
/// its native library and its index.
public record ReserveFile(Path folder) {
    private static final Logger LOG = LoggerFactory.getLogger(ReserveFile.class);
    private static final int SIZE = 3 << 20;
    private static final int BYTES_PER_START = 512 << 10;

    private Path file() {
        return folder.resolve("reserve");
    }

    /// Call it before the store is opened. It frees only a part, because whatever has filled the disk takes the rest,
    /// and the bot may be started again.
    public void releaseIfDiskFull() {
        var length = file().toFile().length();
        if (length > 0 && folder.toFile().getUsableSpace() < SIZE) {
            try (var reserve = new RandomAccessFile(file().toFile(), "rw")) {
                reserve.setLength(Math.max(0, length - BYTES_PER_START));
            } catch (IOException e) {
                LOG.warn("the space of {} cannot be freed", file(), e);
            }
        }
    }

    public void restoreIfMissing() {
        if (file().toFile().length() < SIZE) {
            var _ = tryWrite();
        }
    }

    /// Returns whether the disk has room to spare, and has taken the whole file.
    public boolean tryWrite() {
        if (folder.toFile().getUsableSpace() + file().toFile().length() < SIZE + StoreOutage.FULL_DISK_BYTES) {
            return false;
        }
        // Random bytes take their space on a file system that compresses, too.
        var bytes = new byte[SIZE];
        ThreadLocalRandom.current().nextBytes(bytes);
        try {
            PrivateFiles.createIfMissing(file());
            Files.write(file(), bytes, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            return true;
        } catch (IOException e) {
            LOG.debug("{} cannot be written", file(), e);
            return false;
        }
    }
}
