package dev.quorate.host.ssh;

import dev.quorate.core.port.Deadline;
import dev.quorate.core.port.NetworkDeadline;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import net.schmizz.sshj.connection.channel.direct.Session;

/// Writes a command's stdin within the SSH window that the host grants.
///
/// sshj gives up on a full window after three seconds, although the cause may only be a slow disk. It also silently
/// drops its buffer if the stream is closed while the window is full. So this class does the waiting, up to the
/// deadline, and flushes before it closes.
final class StdinWriter extends OutputStream {
    private static final long POLL_NANOS = 1_000_000;

    /// A slow disk shows up as a full window. A write that the network blocks for this long reaches nobody, and sshj's
    /// keepalives are stuck behind it.
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(10);

    private final Session.Command process;
    private final OutputStream stdin;
    private final Runnable disconnect;
    private final Deadline deadline;
    private final int packetBytes;
    private final long minWindowBytes;
    private boolean broken;

    /// `disconnect` closes the connection. The operating system would give up on it only after 15 minutes.
    StdinWriter(Session.Command process, Runnable disconnect, Deadline deadline) {
        this.process = process;
        this.stdin = process.getOutputStream();
        this.disconnect = disconnect;
        this.deadline = deadline;
        this.packetBytes = process.getRemoteMaxPacketSize();
        // Space for sshj's buffer and one of our pieces, or less if the whole window is barely larger.
        this.minWindowBytes = Math.min(2L * packetBytes, process.getRemoteWinSize() / 2);
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (var done = 0; done < length; done += packetBytes) {
            var from = offset + done;
            var count = Math.min(packetBytes, length - done);
            awaitWindow();
            writeWithTimeout(() -> stdin.write(bytes, from, count));
        }
    }

    @Override
    public void flush() throws IOException {
        awaitWindow();
        writeWithTimeout(stdin::flush);
    }

    @Override
    public void close() throws IOException {
        awaitWindow();
        writeWithTimeout(() -> {
            stdin.flush();
            stdin.close();
        });
    }

    private void awaitWindow() throws IOException {
        while (process.getRemoteWinSize() < minWindowBytes) {
            if (!process.isOpen() || deadline.isOver()) {
                throw new IOException("nobody reads");
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private interface Write {
        void run() throws IOException;
    }

    /// After one failure the stream is never used again, not even to close it. sshj would throw the same exception
    /// instance, which cannot suppress itself in Java, or fail on a packet that it has encrypted in place.
    private void writeWithTimeout(Write writing) throws IOException {
        if (broken) {
            throw new IOException("it broke before");
        }
        broken = true;
        var task = Deadline.start(() -> {
            writing.run();
            return true;
        });
        try {
            broken = !task.get(NetworkDeadline.of(WRITE_TIMEOUT).toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            disconnect.run();
            throw new IOException("the network takes nothing", e);
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }
}
