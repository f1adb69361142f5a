package dev.quorate.core.snapshot;

import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.Clock;
import dev.quorate.core.text.Amounts;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Gives calls to the off-site storage a deadline. Nothing can end a call into a mount that hangs, so each runs on a
/// thread of its own and is left behind. Until it returns, further calls fail at once and take no more threads.
final class OffSiteCaller {
    /// For everything but a transfer. The first listing reads every note.
    static final Duration CALL_TIMEOUT = Duration.ofMinutes(10);

    private static final Duration MAX_SILENCE = Duration.ofSeconds(30);
    private static final long SLOWEST_BYTES_A_SECOND = 128 << 10;
    private static final long POLL_MILLIS = 50;

    private final Executor threads;
    private final Clock clock;
    private final Set<Watchdog> runningCalls = ConcurrentHashMap.newKeySet();

    interface Call<T> {
        T run(Cancellation watched) throws IOException;
    }

    OffSiteCaller(Executor threads, Clock clock) {
        this.threads = threads;
        this.clock = clock;
    }

    static Duration transferDeadline(Snapshot snapshot) {
        return CALL_TIMEOUT.plusSeconds(snapshot.bytes() / SLOWEST_BYTES_A_SECOND);
    }

    <T> T call(Duration timeout, Cancellation cancel, Call<T> call) throws IOException {
        cancel.throwIfCanceled();
        if (runningCalls.stream().anyMatch(earlier -> earlier.isAbandoned)) {
            throw new IOException("an earlier request to it still hangs. Check its server and its mount");
        }
        var watchdog = new Watchdog(timeout, cancel);
        runningCalls.add(watchdog);
        var task = new FutureTask<>(() -> {
            try {
                return call.run(watchdog);
            } finally {
                runningCalls.remove(watchdog);
            }
        });
        threads.execute(task);
        try {
            while (true) {
                try {
                    return task.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
                } catch (TimeoutException _) {
                    watchdog.requireProgress();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new SnapshotScheduler.ShuttingDown();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw new IllegalStateException("a call to the off-site storage broke off", e);
        } finally {
            watchdog.isAbandoned = true;
        }
    }

    /// A call that makes progress checks for cancellation all the time.
    private final class Watchdog implements Cancellation {
        private final Duration timeout;
        private final Cancellation cancel;
        private final Duration startedAt = clock.elapsed();
        private volatile Duration lastProgressAt = startedAt;
        private volatile boolean isAbandoned;

        Watchdog(Duration timeout, Cancellation cancel) {
            this.timeout = timeout;
            this.cancel = cancel;
        }

        @Override
        public void throwIfCanceled() throws IOException {
            lastProgressAt = clock.elapsed();
            if (isAbandoned) {
                throw new Preempted("nobody waits for this any more");
            }
            cancel.throwIfCanceled();
            requireProgress();
        }

        void requireProgress() throws IOException {
            var now = clock.elapsed();
            if (now.minus(lastProgressAt).compareTo(MAX_SILENCE) > 0) {
                throw new IOException(
                        "it has not answered for " + Amounts.roughly(MAX_SILENCE) + ". Check its server and its mount");
            }
            if (now.minus(startedAt).compareTo(timeout) > 0) {
                throw new IOException("it took more than " + Amounts.roughly(timeout));
            }
        }
    }
}
