package dev.quorate.core.watch;

import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Repeats one job of the watch on a thread of its own, and knows how late it is.
final class WatchLoop implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(WatchLoop.class);

    /// Alerts and broken connections bring a round forward, but no closer to the last one.
    private static final Duration MIN_PAUSE = Duration.ofMillis(500);

    /// A round that is overdue by this much is reported. The first ones have their handshakes to make.
    private static final Duration MAX_LAG = Duration.ofSeconds(30);

    private static final Duration MAX_FIRST_LAG = Duration.ofMinutes(2);

    interface Round {
        /// Returns how soon after its beginning the next is due.
        Duration run() throws InterruptedException;
    }

    private final String name;
    private final Round round;
    private final Watch.SharedParts sharedParts;
    private final Clock clock;
    private final Semaphore wakeSignal = new Semaphore(0);
    private Duration nextRoundAt;
    /// When the oldest round that has not ended well was due. So a round that keeps failing shows as lag.
    private volatile Duration unseenSince;

    private volatile Duration allowedLag = MAX_FIRST_LAG;

    WatchLoop(String name, Round round, Duration first, Watch.SharedParts sharedParts) {
        this.name = name;
        this.round = round;
        this.sharedParts = sharedParts;
        clock = sharedParts.clock();
        nextRoundAt = clock.elapsed().plus(first);
        unseenSince = nextRoundAt;
    }

    void wake() {
        wakeSignal.release();
    }

    /// Negative while the next round is not due yet.
    Duration lag() {
        return clock.elapsed().minus(unseenSince);
    }

    boolean isLate() {
        return lag().compareTo(allowedLag) > 0;
    }

    @Override
    public void run() {
        try {
            while (!sharedParts.threads().isShutdown()) {
                if (wakeSignal.tryAcquire(nextRoundAt.minus(clock.elapsed()).toNanos(), TimeUnit.NANOSECONDS)) {
                    wakeSignal.drainPermits();
                }
                runRound(clock.elapsed());
                clock.pause(Collections.min(
                        List.of(MIN_PAUSE, sharedParts.pollInterval().dividedBy(10))));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void runRound(Duration began) throws InterruptedException {
        var failedBefore = !nextRoundAt.equals(unseenSince);
        try {
            nextRoundAt = Collections.max(List.of(began.plus(round.run()), clock.elapsed()));
            unseenSince = nextRoundAt;
            allowedLag = MAX_LAG;
        } catch (RuntimeException e) {
            nextRoundAt = began.plus(sharedParts.pollInterval());
            if (!failedBefore && !sharedParts.threads().isShutdown()) {
                LOG.error("the watch of {} fails, and tries again", name, e);
            }
        }
    }
}
