package dev.quorate.core.port;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// The end of a wait for a real connection, process or thread, `total` after its start. It is a point on the
/// monotonic clock, so moving the wall clock neither shortens nor prolongs the wait.
public record Deadline(long nanos, Duration total) {
    /// Passes the time through [NetworkDeadline].
    public static Deadline after(Duration time) {
        return afterExactly(NetworkDeadline.of(time));
    }

    /// For a time that normally runs out, or that the caller has chosen.
    public static Deadline afterExactly(Duration time) {
        return new Deadline(System.nanoTime() + time.toNanos(), time);
    }

    /// Returns this deadline, or one that is `time` away if that is sooner.
    public Deadline orSooner(Duration time) {
        var other = after(time);
        return nanos - other.nanos < 0 ? this : other;
    }

    public Deadline plus(Duration time) {
        return new Deadline(nanos + time.toNanos(), total.plus(time));
    }

    public Duration remaining() {
        return Duration.ofNanos(Math.max(0, nanos - System.nanoTime()));
    }

    /// Rounds up and returns at least 1, for calls that treat zero as "forever".
    public int remainingMillis() {
        return Math.clamp(remaining().toMillis() + 1, 1, Integer.MAX_VALUE);
    }

    public boolean isOver() {
        return remaining().isZero();
    }

    /// Throws the cause if the work has failed, and a `SocketTimeoutException` if it is late. It cancels nothing.
    public <T> T await(Future<T> work) throws IOException {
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

    /// Returns whether all work of these threads, which are shut down, has ended in time.
    public boolean awaitTermination(ExecutorService threads) {
        try {
            return threads.awaitTermination(remaining().toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return threads.isTerminated();
        }
    }

    /// Runs work that blocks on a thread of its own, so that the wait for it can end first.
    public static <T> Future<T> start(Callable<T> work) {
        var task = new FutureTask<>(work);
        Thread.ofVirtual().name("awaited").start(task);
        return task;
    }
}
