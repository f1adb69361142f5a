package dev.quorate.core.watch;

import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Shares the bot's processor among the clusters. Without it, a start or a short stall would begin thousands of looks
/// at
/// once. They would all miss their deadlines, lose their connections, and begin again with handshakes. With it, a bot
/// that is short of time looks later, and blames no cluster.
final class Pacing {
    /// A member's metrics need a handshake, and are a hundred times the size of all else that is read.
    private static final int SAMPLES_A_SECOND = 5;

    private static final int SAMPLES_AT_ONCE = 60;
    private static final int LOOKS_BETWEEN_SAMPLES = 3;
    private static final int CONNECTED_AT_ONCE = 48;
    private static final int CONNECTING_AT_ONCE = 2;
    private static final int EXAMINATIONS_AT_ONCE = 3;

    /// A look that takes longer is waiting for the network, and lets the next one begin.
    private static final Duration TURN = Duration.ofSeconds(1);

    interface Work<T> {
        T result() throws InterruptedException;
    }

    /// Each kind of look waits only for its own kind.
    enum Look {
        FIRST,
        CONNECTED,
        AFTER_SILENCE,
        /// At a cluster whose connection has just broken, or whose trouble is not yet told.
        SUSPECT,
        /// Finds out why a cluster has no quorum. That must not wait for the hosts of clusters that still serve.
        OUTAGE
    }

    private final Semaphore first = new Semaphore(CONNECTING_AT_ONCE, true);
    private final Semaphore connected = new Semaphore(CONNECTED_AT_ONCE, true);
    private final Semaphore afterSilence = new Semaphore(CONNECTING_AT_ONCE, true);
    private final Semaphore suspect = new Semaphore(CONNECTED_AT_ONCE, true);
    private final Semaphore outage = new Semaphore(CONNECTING_AT_ONCE, true);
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

    /// Returns when the cluster at this share of the list takes its first sample.
    Duration firstSample(int index, int of) {
        return forAllSamples.multipliedBy(index).dividedBy(of);
    }

    /// Waits for the look's turn.
    <T> T looking(Look kind, Work<T> look) throws InterruptedException {
        var turns = switch (kind) {
            case FIRST -> first;
            case CONNECTED -> connected;
            case AFTER_SILENCE -> afterSilence;
            case SUSPECT -> suspect;
            case OUTAGE -> outage;
        };
        turns.acquire();
        return inTurn(turns, look);
    }

    /// For reading the metrics of these many members. Empty if that has to wait, because looks come first.
    <T> Optional<T> sampling(int members, Work<T> sample) throws InterruptedException {
        // Unlike `tryAcquire()`, this does not pass those that wait.
        if (connected.hasQueuedThreads() || !first.tryAcquire(0, TimeUnit.SECONDS)) {
            return Optional.empty();
        }
        if (!maySample(members)) {
            first.release();
            return Optional.empty();
        }
        return Optional.of(inTurn(first, sample));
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

    private synchronized boolean maySample(int members) {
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

    private static <T> T inTurn(Semaphore turns, Work<T> work) throws InterruptedException {
        var over = new CompletableFuture<Boolean>().completeOnTimeout(true, TURN.toMillis(), TimeUnit.MILLISECONDS);
        var _ = over.thenRun(turns::release);
        try {
            return work.result();
        } finally {
            over.complete(true);
        }
    }
}
