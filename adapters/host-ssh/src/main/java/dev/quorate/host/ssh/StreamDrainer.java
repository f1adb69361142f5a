package dev.quorate.host.ssh;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Drains a stream on its own thread and keeps only its start. A stream that is not drained would block the other
/// stream too, and one that never ends must not fill our memory.
public final class StreamDrainer {
    /// Reads from the stream first, on the reading thread. The rest is then drained.
    public interface PrefixReader {
        void readFrom(InputStream stream) throws IOException;
    }

    private final InputStream stream;
    private final PrefixReader prefixReader;
    private final int maxBytes;
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    private final Thread reader;
    private final CountDownLatch dataArrived = new CountDownLatch(1);
    private volatile boolean ended;

    public StreamDrainer(InputStream stream, int maxBytes) {
        this(stream, _ -> {}, maxBytes);
    }

    StreamDrainer(InputStream stream, PrefixReader prefixReader, int maxBytes) {
        this.stream = stream;
        this.prefixReader = prefixReader;
        this.maxBytes = maxBytes;
        this.reader = Thread.ofVirtual().name("ssh-gulp").start(this::drain);
    }

    /// Waits up to `time` for data or the stream's end after the prefix, and returns whether either came.
    boolean awaitData(Duration time) throws InterruptedException {
        return dataArrived.await(time.toNanos(), TimeUnit.NANOSECONDS);
    }

    /// Waits up to `time` and returns whether the other side ended the stream properly.
    boolean awaitEnd(Duration time) throws InterruptedException {
        return reader.join(time) && ended;
    }

    String text() {
        return buffer.toString(StandardCharsets.UTF_8);
    }

    private void drain() {
        var bytes = new byte[16 * 1024];
        try {
            prefixReader.readFrom(stream);
            for (var n = stream.read(bytes); n >= 0; n = stream.read(bytes)) {
                buffer.write(bytes, 0, Math.min(n, maxBytes - buffer.size()));
                dataArrived.countDown();
            }
            ended = true;
        } catch (IOException e) {
            // The connection broke, so `ended` stays false.
        } finally {
            dataArrived.countDown();
        }
    }
}
