package dev.quorate.core.testing;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/// How a test waits for something that must happen. Each wait ends as soon as it has happened, and fails at the
/// deadline or at an interrupt.
public final class Await {
    /// The scripts read this line too.
    private static final String DEFAULT_SECONDS = "180";

    /// The one deadline of all tests. Only a test that fails waits this long, so it suits the slowest machine. Also
    /// hand it to the product for each timeout that the test does not want to expire.
    public static final Duration DEADLINE = Duration.ofSeconds(
            Long.parseLong(System.getenv().getOrDefault("QUORATE_TEST_WAIT_SECONDS", DEFAULT_SECONDS)));

    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(2);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(50);

    private Await() {}

    public static void until(String what, Callable<Boolean> condition) {
        var _ = value(what, () -> Optional.of(condition.call()).filter(Boolean::booleanValue));
    }

    /// Polls until there is a value. A long wait polls less often, which leaves the processors to the product.
    public static <T> T value(String what, Callable<Optional<T>> poll) {
        return poll(what, DEADLINE, LONGEST_PAUSE, poll);
    }

    /// Polls for a state that passes within milliseconds. That keeps a processor busy.
    public static <T> T moment(String what, Callable<Optional<T>> poll) {
        return poll(what, DEADLINE, SHORTEST_PAUSE, poll);
    }

    /// For what comes only after a known time, such as a timeout of the product. The deadline counts from then.
    public static void untilAfter(Duration delay, String what, Callable<Boolean> condition) {
        var _ = poll(
                what,
                delay.plus(DEADLINE),
                LONGEST_PAUSE,
                () -> Optional.of(condition.call()).filter(Boolean::booleanValue));
    }

    public static void latch(String what, CountDownLatch latch) {
        if (!call(what, () -> latch.await(DEADLINE.toNanos(), TimeUnit.NANOSECONDS))) {
            throw missed(what, DEADLINE);
        }
    }

    public static <T> T next(String what, BlockingQueue<T> queue) {
        return call(what, () -> Optional.ofNullable(queue.poll(DEADLINE.toNanos(), TimeUnit.NANOSECONDS)))
                .orElseThrow(() -> missed(what, DEADLINE));
    }

    public static <T> T result(String what, Future<T> future) {
        return call(what, () -> {
            try {
                return future.get(DEADLINE.toNanos(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException _) {
                throw missed(what, DEADLINE);
            } catch (ExecutionException e) {
                throw new AssertionError("failed: " + what, e.getCause());
            }
        });
    }

    /// Kills a process that has not ended by the deadline.
    public static int exitCode(String what, Process process) {
        if (!call(what, () -> process.waitFor(DEADLINE))) {
            process.destroyForcibly();
            throw missed(what, DEADLINE);
        }
        return process.exitValue();
    }

    static <T> T poll(String what, Duration within, Duration longestPause, Callable<Optional<T>> poll) {
        var began = System.nanoTime();
        while (true) {
            // Read before the poll, so that a test which was itself held up gets one more.
            var waited = System.nanoTime() - began;
            var found = call(what, poll);
            if (found.isPresent()) {
                return found.get();
            }
            if (waited > within.toNanos()) {
                throw missed(what, within);
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new AssertionError("interrupted while waiting for: " + what);
            }
            LockSupport.parkNanos(Math.clamp(waited / 20, SHORTEST_PAUSE.toNanos(), longestPause.toNanos()));
        }
    }

    private static <T> T call(String what, Callable<T> work) {
        try {
            return work.call();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting for: " + what, e);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new AssertionError("failed while waiting for: " + what, e);
        }
    }

    private static AssertionError missed(String what, Duration within) {
        return new AssertionError("did not see within " + within.toSeconds() + " s: " + what);
    }
}
