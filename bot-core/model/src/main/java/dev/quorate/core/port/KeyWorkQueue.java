package dev.quorate.core.port;

import dev.quorate.core.keyvalue.KeyNameSet;
import dev.quorate.core.keyvalue.ReadDeadline;
import dev.quorate.core.text.Amounts;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// The bot's one queue for the jobs that read all keys of a cluster, a snapshot or a change log.
///
/// - One job runs at a time, and its tables hold at most [KeyNameSet#MAX_KEYS] keys. That is the budget of memory.
/// - It runs on a platform thread. A virtual one is not preempted, and would keep a core from votes and the watch.
/// - It has a [ReadDeadline], and waits for its turn at most as long.
///
/// In simulated time, each job runs at once on its caller's thread, because the time would race ahead of another one.
public final class KeyWorkQueue implements AutoCloseable {
    static final int MAX_WAITING = 5;
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    private final Clock clock;
    private final Semaphore turn = new Semaphore(1, true);
    private final Semaphore waitingPlaces = new Semaphore(MAX_WAITING);
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofPlatform().daemon().name("key-work").factory());

    public interface Job<T> {
        T run() throws IOException, InterruptedException;
    }

    /// The job has not begun. The message is a clause for people.
    public static final class Busy extends IOException {
        private static final long serialVersionUID = 1;

        Busy(String why) {
            super(why);
        }
    }

    /// Somebody who has jobs for the queue. Whoever cannot be told of a wait does not wait.
    public record Asker(KeyWorkQueue queue, Optional<Consumer<String>> tell) {
        public <T> T run(Duration limit, Job<T> job) throws IOException, InterruptedException {
            return queue.run(limit, tell, job);
        }
    }

    public KeyWorkQueue(Clock clock) {
        this.clock = clock;
    }

    /// `tell` gets a sentence as soon as a job has to wait.
    public Asker forPerson(Consumer<String> tell) {
        return new Asker(this, Optional.of(tell));
    }

    /// For work that nobody has asked for, which can be left out.
    public Asker ifIdle() {
        return new Asker(this, Optional.empty());
    }

    private <T> T run(Duration limit, Optional<Consumer<String>> tell, Job<T> job)
            throws IOException, InterruptedException {
        if (!clock.isRealTime()) {
            return runWithin(limit, job);
        }
        // Unlike the call without a time, this one does not overtake those who wait.
        if (!turn.tryAcquire(0, TimeUnit.SECONDS)) {
            awaitTurn(limit, tell.orElseThrow(() -> new Busy("I am reading all keys for another request")));
        }
        try {
            return runBeside(() -> runWithin(limit, job));
        } finally {
            turn.release();
        }
    }

    private void awaitTurn(Duration limit, Consumer<String> tell) throws Busy, InterruptedException {
        if (!waitingPlaces.tryAcquire()) {
            throw new Busy("I read all keys for one request at a time, and " + MAX_WAITING + " others are waiting");
        }
        try {
            tell.accept("I am reading all keys for another request. Yours waits for its turn.");
            if (!turn.tryAcquire(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new Busy("I have been reading all keys for other requests for " + Amounts.inWords(limit));
            }
        } finally {
            waitingPlaces.release();
        }
    }

    private <T> T runWithin(Duration limit, Job<T> job) throws IOException, InterruptedException {
        var end = clock.elapsed().plus(limit);
        try {
            return new ReadDeadline(limit, () -> clock.elapsed().compareTo(end) > 0).applyTo(job::run);
        } catch (Exception e) {
            throw toIoException(e);
        }
    }

    /// Runs a job on a platform thread without a turn or a deadline. That is for a repair, which waits for nobody.
    public <T> T runBeside(Job<T> job) throws IOException, InterruptedException {
        if (!clock.isRealTime()) {
            return job.run();
        }
        try {
            return threads.submit(job::run).get();
        } catch (RejectedExecutionException _) {
            throw new InterruptedException("the queue is closed");
        } catch (ExecutionException e) {
            throw toIoException(Objects.requireNonNull(e.getCause()));
        }
    }

    /// Throws any other failure.
    private static IOException toIoException(Throwable failure) throws InterruptedException {
        return switch (failure) {
            case IOException e -> e;
            case InterruptedException e -> throw e;
            case RuntimeException e -> throw e;
            default -> throw new IllegalStateException(failure);
        };
    }

    /// Ends the jobs, and waits for them, so that none is reading a file or the store when those are closed.
    @Override
    public void close() {
        threads.shutdownNow();
        var _ = Deadline.after(STOP_TIMEOUT).awaitTermination(threads);
    }
}
