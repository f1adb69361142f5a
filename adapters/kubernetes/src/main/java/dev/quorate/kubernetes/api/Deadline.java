package dev.quorate.kubernetes.api;

import dev.quorate.core.port.NetworkDeadline;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A point on the monotonic clock, `total` after the start of a call.
record Deadline(long nanos, Duration total) {
    static Deadline after(Duration time) {
        return afterExactly(NetworkDeadline.of(time));
    }

    /// For a time that normally runs out, or that the user of a socket has chosen.
    static Deadline afterExactly(Duration time) {
        return new Deadline(System.nanoTime() + time.toNanos(), time);
    }

    /// Is never zero, which some calls refuse and others take for "forever".
    Duration remaining() {
        return Duration.ofNanos(Math.max(1, nanos - System.nanoTime()));
    }

    boolean isOver() {
        return nanos - System.nanoTime() <= 0;
    }

    void sleep() throws InterruptedIOException {
        try {
            Thread.sleep(remaining());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    /// Throws the cause if the work has failed, and a `SocketTimeoutException` if it is late. It cancels nothing.
    <T> T await(Future<T> work) throws IOException {
        try {
            return work.get(remaining().toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
        } catch (TimeoutException _) {
            throw new SocketTimeoutException();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    /// Runs work that blocks on a thread of its own, so that the wait for it can end first.
    static <T> Future<T> start(Callable<T> work) {
        var task = new FutureTask<>(work);
        Thread.ofVirtual().name("kubernetes").start(task);
        return task;
    }
}
