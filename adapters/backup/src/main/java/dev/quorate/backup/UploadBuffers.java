package dev.quorate.backup;

import dev.quorate.core.port.Brake;
import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Limits the parts in memory over all clusters of a bot. Twenty uploads at once would fill its heap.
public final class UploadBuffers {
    static final int MOST = 4;

    private final Semaphore free = new Semaphore(MOST, true);

    byte[] take(Brake brake) throws IOException {
        try {
            while (!free.tryAcquire(500, TimeUnit.MILLISECONDS)) {
                brake.check();
            }
            return new byte[BucketShelf.PART_BYTES];
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new Brake.GaveWay("I am shutting down");
        }
    }

    boolean areWanted() {
        return free.hasQueuedThreads();
    }

    void giveBack() {
        free.release();
    }
}
