package dev.quorate.core.watch.polling;

import com.google.common.collect.Comparators;
import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Shares the bot's processor among the clusters. Without it, a start or a short stall would begin thousands of
/// observations at once, which would all miss their deadlines. With it, a bot that is short of time polls later, and
/// blames no cluster.
public final class PollScheduler {
    /// A member's metrics need a handshake, and are a hundred times the size of all else that is read.
    private static final int SAMPLES_A_SECOND = 5;

    /// A new connection needs a full handshake, and gets the time that the polls leave. So the more clusters there
    /// are, the fewer get one each second: this number divided by theirs.
    private static final int NEW_CONNECTION_BUDGET = 5000;

    private static final int SUSPECT_CONNECTIONS_A_SECOND = 10;

    private static final int SAMPLES_AT_ONCE = 60;
    private static final int POLLS_BETWEEN_SAMPLES = 3;
    private static final int CONNECTED_AT_ONCE = 48;
    private static final int SUSPECTS_AT_ONCE = 24;
    private static final int CONNECTING_AT_ONCE = 2;
    private static final int DIAGNOSES_AT_ONCE = 3;
    private static final int HOST_CHECKS_AT_ONCE = 3;

    /// An observation that takes longer, not counting the time in which the bot had no CPU, is waiting for the
    /// network. It lets the next one begin.
    private static final Duration TURN_LENGTH = Duration.ofSeconds(1);

    /// So that observations of dead hosts cannot hold all turns of a starved bot.
    private static final int MAX_TURNS = 10;

    /// A bot that has lost this much of the last minute has to choose between its observations.
    private static final Duration STARVED_STALL = Duration.ofSeconds(10);

    private static final Duration MAX_YIELD = Duration.ofSeconds(2);

    interface Work<T> {
        T run() throws InterruptedException;
    }

    /// The place of one observation in its queue.
    static final class QueueTicket {
        private final CompletableFuture<Boolean> granted = new CompletableFuture<>();

        void prioritize() {
            granted.complete(false);
        }
    }

    /// Each kind of observation waits only for its own kind.
    enum Priority {
        FIRST,
        CONNECTED,
        AFTER_SILENCE,
        /// At a cluster whose connection has just broken, or whose fault is not yet told.
        SUSPECT,
        /// Finds out why a cluster has no quorum. That must not wait for the hosts of clusters that still serve.
        OUTAGE;

        boolean isUrgent() {
            return this == SUSPECT || this == OUTAGE;
        }
    }

    private final Semaphore firstPollTurns = new Semaphore(CONNECTING_AT_ONCE, true);
    private final Semaphore connectedTurns = new Semaphore(CONNECTED_AT_ONCE, true);
    private final Semaphore reconnectTurns = new Semaphore(CONNECTING_AT_ONCE, true);
    private final Semaphore suspectTurns = new Semaphore(SUSPECTS_AT_ONCE, true);
    private final Semaphore urgentSamples = new Semaphore(CONNECTING_AT_ONCE, true);
    private final Semaphore outageTurns = new Semaphore(CONNECTING_AT_ONCE, true);
    private final Semaphore diagnosisTurns = new Semaphore(DIAGNOSES_AT_ONCE);
    private final Semaphore hostCheckTurns = new Semaphore(HOST_CHECKS_AT_ONCE);

    /// The ends of the observations under way that are urgent, or have outlasted a turn.
    private final Set<CountDownLatch> urgentUnderWay = ConcurrentHashMap.newKeySet();

    private final Duration sampleCycle;
    private final Duration pollInterval;
    private final Clock clock;
    private final Duration connectionCycle;
    private final Budget samples;
    private final Budget suspectConnections;

    /// A rate, of which unused time saves up to `SAMPLES_AT_ONCE`.
    private static final class Budget {
        private final int perSecond;
        private final Clock clock;
        private double left = SAMPLES_AT_ONCE;
        private Duration refilledAt;

        Budget(int perSecond, Clock clock) {
            this.perSecond = perSecond;
            this.clock = clock;
            refilledAt = clock.elapsed();
        }

        synchronized boolean take(int count, int credit) {
            var now = clock.elapsed();
            left = Math.min(SAMPLES_AT_ONCE, left + now.minus(refilledAt).toMillis() * perSecond / 1000.0);
            refilledAt = now;
            if (left + credit <= 0) {
                return false;
            }
            left -= count;
            return true;
        }
    }

    public PollScheduler(int clusters, long endpoints, Duration pollInterval, Clock clock) {
        connectionCycle = Duration.ofSeconds(clusters).multipliedBy(clusters).dividedBy(NEW_CONNECTION_BUDGET);
        // A fifth is left for the samples that a change asks for.
        sampleCycle = Duration.ofMillis(1250 * endpoints / SAMPLES_A_SECOND);
        this.pollInterval = pollInterval;
        this.clock = clock;
        samples = new Budget(SAMPLES_A_SECOND, clock);
        suspectConnections = new Budget(SUSPECT_CONNECTIONS_A_SECOND, clock);
    }

    /// How long a cluster waits between two new connections. Half a poll is taken off, since the next poll opens it.
    Duration betweenNewConnections() {
        return Comparators.max(connectionCycle, pollInterval).minus(pollInterval.dividedBy(2));
    }

    /// Returns when the cluster with this first sample opens its first new connection. The first poll's connections
    /// are new too, and stand for the first cycle.
    Duration firstConnectionDelay(Duration firstSample) {
        return connectionCycle.plusMillis(firstSample.toMillis() % Math.max(1, connectionCycle.toMillis()));
    }

    /// Whether no poll waits, so that routine work may go on.
    boolean hasTimeForRoutine() {
        return !connectedTurns.hasQueuedThreads() && !firstPollTurns.hasQueuedThreads() && !mustYield();
    }

    /// Whether so many members may be tried again in a cluster where a new connection has failed.
    boolean mayConnectToSuspects(int members) {
        return suspectConnections.take(members, 0);
    }

    public Duration sampleInterval() {
        return Comparators.max(sampleCycle, pollInterval.multipliedBy(POLLS_BETWEEN_SAMPLES));
    }

    /// Returns when the cluster at this share of the list takes its first sample.
    public Duration firstSampleDelay(int index, int of) {
        return sampleCycle.multipliedBy(index).dividedBy(of);
    }

    <T> T observeInTurn(Priority kind, Work<T> observation) throws InterruptedException {
        return observeInTurn(kind, new QueueTicket(), observation);
    }

    /// Waits for the observation's turn. If its ticket is hurried meanwhile, a routine observation goes on as a
    /// SUSPECT one.
    <T> T observeInTurn(Priority kind, QueueTicket ticket, Work<T> observation) throws InterruptedException {
        var turns = switch (kind) {
            case FIRST -> firstPollTurns;
            case CONNECTED -> connectedTurns;
            case AFTER_SILENCE -> reconnectTurns;
            case SUSPECT -> suspectTurns;
            case OUTAGE -> outageTurns;
        };
        if (kind.isUrgent()) {
            turns.acquire();
        } else if (!awaitRoutineTurn(turns, kind, ticket)) {
            return observeInTurn(Priority.SUSPECT, observation);
        }
        return runInTurn(turns, kind, observation);
    }

    /// For reading the metrics of this many members after an observation of this kind. Empty if that has to wait.
    /// Polls come before routine samples. Urgent samples have turns of their own, and borrow from the rate of the
    /// others.
    <T> Optional<T> trySample(Priority kind, int members, Work<T> sample) throws InterruptedException {
        var turns = kind.isUrgent() ? urgentSamples : firstPollTurns;
        // Unlike `tryAcquire()`, this does not pass those that wait.
        var hasTurn = kind.isUrgent()
                ? turns.tryAcquire(TURN_LENGTH.toMillis(), TimeUnit.MILLISECONDS)
                : hasTimeForRoutine() && turns.tryAcquire(0, TimeUnit.SECONDS);
        if (!hasTurn) {
            return Optional.empty();
        }
        if (!samples.take(members, kind.isUrgent() ? SAMPLES_AT_ONCE : 0)) {
            turns.release();
            return Optional.empty();
        }
        return Optional.of(runInTurn(turns, kind, sample));
    }

    /// For an observation that logs in on hosts. Empty if too many are under way.
    <T> Optional<T> tryDiagnose(Work<T> observation) throws InterruptedException {
        if (!diagnosisTurns.tryAcquire()) {
            return Optional.empty();
        }
        try {
            return Optional.of(observation.run());
        } finally {
            diagnosisTurns.release();
        }
    }

    /// A periodic check of hosts takes no turn from a poll or a diagnosis. If this is true, call `endHostCheck`
    /// later.
    boolean tryBeginHostCheck() {
        return hasTimeForRoutine() && hostCheckTurns.tryAcquire();
    }

    void endHostCheck() {
        hostCheckTurns.release();
    }

    private <T> T runInTurn(Semaphore turns, Priority kind, Work<T> work) throws InterruptedException {
        var ended = new CountDownLatch(1);
        var turn = new CompletableFuture<Boolean>();
        var _ = turn.thenRun(turns::release);
        try {
            if (kind.isUrgent()) {
                urgentUnderWay.add(ended);
            }
            Thread.startVirtualThread(() -> {
                awaitEndOfTurn(ended);
                turn.complete(true);
            });
            return work.run();
        } finally {
            ended.countDown();
            urgentUnderWay.remove(ended);
            turn.complete(true);
        }
    }

    /// Returns false, without a turn, if the ticket is hurried first.
    private boolean awaitRoutineTurn(Semaphore turns, Priority kind, QueueTicket ticket) throws InterruptedException {
        if (!mustYield() && turns.tryAcquire(0, TimeUnit.SECONDS)) {
            return true;
        }
        var granted = ticket.granted;
        // A semaphore's waiter cannot wait for anything else, so another thread stands in line.
        var waiter = Thread.startVirtualThread(() -> queueForTurn(turns, kind, ticket));
        try {
            return granted.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("a turn cannot fail", e);
        } catch (InterruptedException e) {
            if (!granted.complete(false) && granted.join()) {
                turns.release();
            }
            throw e;
        } finally {
            waiter.interrupt();
        }
    }

    private void queueForTurn(Semaphore turns, Priority kind, QueueTicket ticket) {
        try {
            turns.acquire();
            try {
                yieldToUrgent(kind);
            } finally {
                if (!ticket.granted.complete(true)) {
                    turns.release();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean mustYield() {
        return (!urgentUnderWay.isEmpty() || firstPollTurns.hasQueuedThreads())
                && clock.recentStall().compareTo(STARVED_STALL) >= 0;
    }

    /// A timeout counts only if the bot had the CPU meanwhile. If routine observations used all of it, a frozen
    /// cluster would stay unknown. They are only slowed, because the next outage is among them. First observations
    /// come before them too, because only a connection tells of a death by itself.
    private void yieldToUrgent(Priority kind) throws InterruptedException {
        if (!mustYield()) {
            return;
        }
        if (kind == Priority.CONNECTED && firstPollTurns.hasQueuedThreads()) {
            clock.pause(pollInterval);
        }
        var other = urgentUnderWay.stream().findAny();
        if (other.isPresent() && kind != Priority.FIRST) {
            var _ = other.get().await(MAX_YIELD.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void awaitEndOfTurn(CountDownLatch ended) {
        var left = TURN_LENGTH;
        for (var count = 0; count < MAX_TURNS && left.isPositive() && ended.getCount() > 0; count++) {
            var within = Comparators.min(left, TURN_LENGTH);
            left = clock.measureStall(() -> endsWithin(ended, within)).lost();
            urgentUnderWay.add(ended);
        }
        if (ended.getCount() == 0) {
            urgentUnderWay.remove(ended);
        }
    }

    private static boolean endsWithin(CountDownLatch ended, Duration time) {
        try {
            return ended.await(time.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
