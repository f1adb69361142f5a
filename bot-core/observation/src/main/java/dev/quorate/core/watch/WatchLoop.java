package dev.quorate.core.watch;

import com.google.common.collect.Comparators;
import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Repeats one job of the watch on a thread of its own, and knows how late it is.
final class WatchLoop implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(WatchLoop.class);

    /// Alerts and broken connections bring a round forward, but no closer to the last one.
    private static final Duration MIN_PAUSE = Duration.ofMillis(500);

    /// A round that is overdue by this much is reported.
    private static final Duration MAX_LAG = Duration.ofSeconds(30);

    /// No lag is reported this soon after the start. The first rounds of all clusters have their handshakes to make,
    /// and the second rounds of those that were quick wait for them.
    private static final Duration START_TIME = Duration.ofMinutes(2);

    interface Round {
        /// Returns how soon after its beginning the next is due.
        Duration run() throws InterruptedException;
    }

    private final String name;
    private final Round round;
    private final Duration pollInterval;
    private final BooleanSupplier isClosed;
    private final Clock clock;
    private final Semaphore wakeSignal = new Semaphore(0);
    private final Duration startEndsAt;
    private Duration nextRoundAt;
    /// When the oldest round that has not ended well was due. So a round that keeps failing shows as lag.
    private volatile Duration unseenSince;

    WatchLoop(String name, Round round, Duration first, Duration pollInterval, Clock clock, BooleanSupplier isClosed) {
        this.name = name;
        this.round = round;
        this.pollInterval = pollInterval;
        this.clock = clock;
        this.isClosed = isClosed;
        nextRoundAt = clock.elapsed().plus(first);
        unseenSince = nextRoundAt;
        startEndsAt = nextRoundAt.plus(START_TIME);
    }

    void wake() {
        wakeSignal.release();
    }

    /// Negative while the next round is not due yet.
    Duration lag() {
        return clock.elapsed().minus(unseenSince);
    }

    boolean isLate() {
        return lag().compareTo(MAX_LAG) > 0 && clock.elapsed().compareTo(startEndsAt) > 0;
    }

    @Override
    public void run() {
        try {
            while (!isClosed.getAsBoolean()) {
                if (wakeSignal.tryAcquire(nextRoundAt.minus(clock.elapsed()).toNanos(), TimeUnit.NANOSECONDS)) {
                    wakeSignal.drainPermits();
                }
                runRound(clock.elapsed());
                clock.pause(Comparators.min(MIN_PAUSE, pollInterval.dividedBy(10)));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void runRound(Duration began) throws InterruptedException {
        var failedBefore = !nextRoundAt.equals(unseenSince);
        try {
            nextRoundAt = Comparators.max(began.plus(round.run()), clock.elapsed());
            unseenSince = nextRoundAt;
        } catch (RuntimeException e) {
            nextRoundAt = began.plus(pollInterval);
            if (!failedBefore && !isClosed.getAsBoolean()) {
                LOG.error("the watch of {} fails, and tries again", name, e);
            }
        }
    }
}
