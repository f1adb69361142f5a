package dev.quorate.core.watch;

import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/// Shares the bot's processor among the clusters. Without it, a start or the end of an outage would begin thousands of
/// handshakes at once. They would all miss their deadlines, and begin again.
final class Pacing {

    /// A member's metrics need a handshake, and are a hundred times the size of all else that is read.
    private static final int SAMPLES_A_SECOND = 8;
    private static final int SAMPLES_AT_ONCE = 60;
    private static final int LOOKS_BETWEEN_SAMPLES = 3;
    private static final int CONNECTING_AT_ONCE = 24;
    private static final int EXAMINATIONS_AT_ONCE = 8;

    interface Work<T> {
        T result() throws InterruptedException;
    }

    private final Semaphore connecting = new Semaphore(CONNECTING_AT_ONCE, true);
    private final Semaphore examining = new Semaphore(EXAMINATIONS_AT_ONCE);
    private final Duration forAllSamples;
    private final Duration every;
    private final Clock clock;
    private double samplesLeft = SAMPLES_AT_ONCE;
    private Duration counted;

    Pacing(long endpoints, Duration every, Clock clock) {
        // A fifth is left for the samples that a change asks for.
        forAllSamples = Duration.ofMillis(1250 * endpoints / SAMPLES_A_SECOND);
        this.every = every;
        this.clock = clock;
        counted = clock.elapsed();
    }

    Duration betweenSamples() {
        return Collections.max(List.of(forAllSamples, every.multipliedBy(LOOKS_BETWEEN_SAMPLES)));
    }

    /// Returns whether these many members may be sampled now.
    synchronized boolean maySample(int members) {
        var now = clock.elapsed();
        samplesLeft =
                Math.min(SAMPLES_AT_ONCE, samplesLeft + now.minus(counted).toMillis() * SAMPLES_A_SECOND / 1000.0);
        counted = now;
        if (samplesLeft <= 0) {
            return false;
        }
        samplesLeft -= members;
        return true;
    }

    /// Returns when the cluster at this share of the list takes its first sample.
    Duration firstSample(int index, int of) {
        return forAllSamples.multipliedBy(index).dividedBy(of);
    }

    /// For a look that has to open its connections. It waits for its turn.
    <T> T connecting(Work<T> look) throws InterruptedException {
        connecting.acquire();
        try {
            return look.result();
        } finally {
            connecting.release();
        }
    }

    /// For a look that logs in on hosts. Empty if too many are under way.
    <T> Optional<T> examining(Work<T> look) throws InterruptedException {
        if (!examining.tryAcquire()) {
            return Optional.empty();
        }
        try {
            return Optional.of(look.result());
        } finally {
            examining.release();
        }
    }
}
