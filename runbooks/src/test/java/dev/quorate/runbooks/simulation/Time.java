package dev.quorate.runbooks.simulation;

import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;

/// Simulated time and its schedule. Events at the same moment happen in the order in which they were added.
public final class Time {
    private static final Instant START = Instant.parse("2026-11-22T02:11:40Z");

    private record Due(Duration at, long number, Runnable effect) {}

    private final PriorityQueue<Due> agenda =
            new PriorityQueue<>(Comparator.comparing(Due::at).thenComparingLong(Due::number));
    private Duration elapsed = Duration.ZERO;
    private long numbers;
    /// The offset of the bot's wall clock from true time.
    Duration skew = Duration.ZERO;

    public Duration elapsed() {
        return elapsed;
    }

    Instant truth() {
        return START.plus(elapsed);
    }

    Instant wall() {
        return truth().plus(skew);
    }

    public void in(Duration wait, Runnable effect) {
        agenda.add(new Due(elapsed.plus(wait), numbers++, effect));
    }

    /// Runs the next event. Returns false if there is none.
    boolean goOn() {
        var next = agenda.poll();
        if (next != null) {
            elapsed = next.at();
            next.effect().run();
        }
        return next != null;
    }

    /// Runs the next event if it is due by the deadline. Otherwise moves on to the deadline, and returns false.
    public boolean goOn(Duration deadline) {
        if (!agenda.isEmpty() && agenda.element().at().compareTo(deadline) <= 0) {
            return goOn();
        }
        elapsed = deadline;
        return false;
    }

    /// Parks the calling thread until this much simulated time has passed.
    void pause(Duration wait) throws InterruptedException {
        var over = new AtomicBoolean();
        var sleeper = Thread.currentThread();
        in(wait, () -> {
            over.set(true);
            LockSupport.unpark(sleeper);
        });
        while (!over.get()) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            LockSupport.park();
        }
    }

    /// A clock that shows the true time. `actual` says how long a pause really takes.
    public Clock clock(UnaryOperator<Duration> actual) {
        return new Clock() {
            @Override
            public Instant now() {
                return truth();
            }

            @Override
            public void pause(Duration wait) throws InterruptedException {
                Time.this.pause(actual.apply(wait));
            }
        };
    }
}
