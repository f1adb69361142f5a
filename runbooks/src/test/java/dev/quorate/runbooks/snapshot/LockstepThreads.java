package dev.quorate.runbooks.snapshot;

import dev.quorate.core.port.Clock;
import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;

/// The threads and the clock of one process. One thread runs at a time, until it ends or pauses, so a seed repeats.
final class LockstepThreads implements Executor, Clock {
    private static final ScopedValue<Worker> CURRENT = ScopedValue.newInstance();

    private final SettableClock clock;
    private final List<Worker> workers = new ArrayList<>();

    LockstepThreads(SettableClock clock) {
        this.clock = clock;
    }

    @Override
    public Instant now() {
        return clock.now();
    }

    @Override
    public Duration elapsed() {
        return clock.elapsed();
    }

    /// Like the real clock's, it does not follow a jump ahead.
    @Override
    public Instant retentionTime() {
        return Collections.min(List.of(now(), Instant.EPOCH.plus(elapsed())));
    }

    @Override
    public void execute(Runnable task) {
        if (task instanceof Future<?>) {
            task.run();
            return;
        }
        var worker = new Worker(task);
        workers.add(worker);
        Thread.startVirtualThread(() -> ScopedValue.where(CURRENT, worker).run(worker::run));
        worker.takeTurn();
    }

    @Override
    public void pause(Duration time) {
        var worker = CURRENT.get();
        worker.isFrequent = time.toSeconds() == 0;
        worker.paused.release();
        worker.resumed.acquireUninterruptibly();
    }

    /// Ends each pause. A thread that polls often gets two turns, so that it has caught up with a leap of the clock.
    void wakeAll() {
        for (var worker : List.copyOf(workers)) {
            worker.takeTurn();
            if (worker.isFrequent && !worker.task.isDone()) {
                worker.takeTurn();
            }
        }
    }

    private final class Worker {
        private final Semaphore resumed = new Semaphore(0);
        private final Semaphore paused = new Semaphore(0);
        private final FutureTask<Boolean> task;
        private boolean isFrequent;

        Worker(Runnable work) {
            task = new FutureTask<>(work, true);
        }

        void run() {
            resumed.acquireUninterruptibly();
            task.run();
            workers.remove(this);
            paused.release();
        }

        void takeTurn() {
            resumed.release();
            paused.acquireUninterruptibly();
            if (task.state() == Future.State.FAILED) {
                throw new AssertionError(task.exceptionNow());
            }
        }
    }
}
