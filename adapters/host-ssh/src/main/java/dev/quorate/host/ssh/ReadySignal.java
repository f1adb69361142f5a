package dev.quorate.host.ssh;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Waits until an action is ready to start. The script signals that with a NUL, which no login banner contains.
public final class ReadySignal implements StreamDrainer.PrefixReader {
    private final CountDownLatch readyOrEnded = new CountDownLatch(1);
    private volatile boolean hasCome;

    /// The end of stdout also counts as settled, because nothing reads our answer after that.
    public boolean awaitReady(Duration time) throws InterruptedException {
        return readyOrEnded.await(time.toNanos(), TimeUnit.NANOSECONDS);
    }

    public boolean hasCome() {
        return hasCome;
    }

    @Override
    public void readFrom(InputStream stream) throws IOException {
        try {
            var next = stream.read();
            while (next > 0) {
                next = stream.read();
            }
            hasCome = next == 0;
        } finally {
            readyOrEnded.countDown();
        }
    }
}
