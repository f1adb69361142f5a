package dev.quorate.backup;

import dev.quorate.core.port.Brake;
import java.io.IOException;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Limits the parts in memory over all clusters of a bot. Twenty uploads at once would fill its heap.
public final class UploadBuffers {
    static final int MOST = 4;

    private final Semaphore free = new Semaphore(MOST, true);

    private final Queue<byte[]> handedOn = new ArrayBlockingQueue<>(MOST);

    byte[] take(Brake brake) throws IOException {
        try {
            while (!free.tryAcquire(500, TimeUnit.MILLISECONDS)) {
                brake.check();
            }
            return Objects.requireNonNullElseGet(handedOn.poll(), () -> new byte[BucketShelf.PART_BYTES]);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new Brake.GaveWay("I am shutting down");
        }
    }

    boolean areWanted() {
        return free.hasQueuedThreads();
    }

    /// Keeps the buffer only for an upload that waits, so that an idle bot holds none.
    void giveBack(byte[] buffer) {
        if (areWanted()) {
            var _ = handedOn.offer(buffer);
        }
        free.release();
    }
}
