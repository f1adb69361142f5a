package dev.quorate.core.watch.polling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState;
import dev.quorate.core.observe.access.ReadOnlyCluster;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.memory.MemoryPeople;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class PollSchedulerTest {
    private final SettableClock clock = new SettableClock(Instant.EPOCH);
    private final PollScheduler pollScheduler = new PollScheduler(1, 3000, Duration.ofSeconds(10), clock);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Semaphore begun = new Semaphore(0);

    @AfterEach
    void end() {
        threads.shutdownNow();
    }

    private String hangUntilTheEnd() throws InterruptedException {
        begun.release();
        new CountDownLatch(1).await();
        throw new AssertionError("only an interrupt ends this look");
    }

    private void hang(PollScheduler.Priority kind, int looks) {
        for (var n = 0; n < looks; n++) {
            var _ = threads.submit(() -> pollScheduler.observeInTurn(kind, this::hangUntilTheEnd));
        }
    }

    @Test
    void looks_that_hang_let_the_next_ones_begin_but_not_all_at_once() throws InterruptedException {
        hang(PollScheduler.Priority.FIRST, 500);
        assertThat(begun.tryAcquire(4, Await.DEADLINE.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        assertThat(begun.availablePermits()).isLessThan(100);
    }

    @Test
    void a_crowd_of_first_looks_holds_up_samples_and_no_other_look() throws InterruptedException {
        hang(PollScheduler.Priority.FIRST, 500);
        assertThat(begun.tryAcquire(3, Await.DEADLINE.toSeconds(), TimeUnit.SECONDS))
                .isTrue();

        assertThat(pollScheduler.observeInTurn(PollScheduler.Priority.CONNECTED, () -> "seen"))
                .isEqualTo("seen");
        assertThat(pollScheduler.observeInTurn(PollScheduler.Priority.AFTER_SILENCE, () -> "seen"))
                .isEqualTo("seen");
        assertThat(pollScheduler.trySample(PollScheduler.Priority.CONNECTED, 3, () -> "sampled"))
                .isEmpty();
    }

    @Test
    void a_lost_quorum_is_explained_while_other_clusters_hosts_hold_all_examinations() throws InterruptedException {
        for (var n = 0; n < 3; n++) {
            var _ = threads.submit(() -> pollScheduler.tryDiagnose(this::hangUntilTheEnd));
        }
        assertThat(begun.tryAcquire(3, Await.DEADLINE.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        var etcd = new SimulatedCluster(new ClusterName("prod"), 3, clock);
        var cluster = new ReadOnlyCluster(etcd.inventory(List.of("console:ops")), etcd, etcd);
        var watchStore = new WatchStore(new MemoryAuditRecord().toStore().outbox());
        var around = new WatchEnvironment(
                seen -> seen,
                _ -> SnapshotScheduleState.UNKNOWN,
                _ -> List.of(),
                _ -> List.of(),
                _ -> ExpectedDisruption.NONE,
                _ -> Planner.NONE,
                (_, _) -> {},
                watchStore,
                new MemoryPeople(Map.of()),
                clock);
        var history = new ClusterHistory(url -> url);
        var endpointPoller = new EndpointPoller(cluster, around, history, pollScheduler, Duration.ZERO);
        var backgroundObserver = new BackgroundObserver(cluster, around, history, pollScheduler, Runnable::run);
        etcd.kill(2);
        assertThat(backgroundObserver.await(endpointPoller.poll(false, false), Duration.ZERO, Duration.ZERO))
                .isEmpty();
        etcd.kill(3);
        assertThat(backgroundObserver.await(endpointPoller.poll(false, false), Duration.ZERO, Duration.ZERO))
                .isPresent();
    }

    @Test
    void samples_beyond_the_rate_wait_for_time_to_pass() throws InterruptedException {
        assertThat(pollScheduler.trySample(PollScheduler.Priority.CONNECTED, 60, () -> "all at once"))
                .isPresent();
        assertThat(pollScheduler.trySample(PollScheduler.Priority.CONNECTED, 3, () -> "too many"))
                .isEmpty();
        clock.advance(Duration.ofSeconds(1));
        assertThat(pollScheduler.trySample(PollScheduler.Priority.CONNECTED, 3, () -> "later"))
                .isEqualTo(Optional.of("later"));
    }

    @Test
    void a_cluster_in_trouble_is_looked_at_and_sampled_before_the_crowd() throws InterruptedException {
        assertThat(pollScheduler.trySample(PollScheduler.Priority.CONNECTED, 60, () -> "the whole rate"))
                .isPresent();
        hang(PollScheduler.Priority.FIRST, 500);
        hang(PollScheduler.Priority.CONNECTED, 5000);

        assertThat(pollScheduler.observeInTurn(PollScheduler.Priority.SUSPECT, () -> "seen"))
                .isEqualTo("seen");
        assertThat(pollScheduler.trySample(PollScheduler.Priority.SUSPECT, 60, () -> "borrowed"))
                .isPresent();
        assertThat(pollScheduler.trySample(PollScheduler.Priority.SUSPECT, 3, () -> "too many"))
                .isEmpty();
        assertThat(begun.availablePermits()).isLessThan(2500);
    }

    @Test
    void a_starved_bot_begins_no_further_looks_and_slows_the_routine_ones() throws InterruptedException {
        var starved = new PollScheduler(1, 3000, Duration.ofSeconds(10), new Starved());
        for (var n = 0; n < 10; n++) {
            var _ = threads.submit(() -> starved.observeInTurn(PollScheduler.Priority.OUTAGE, this::hangUntilTheEnd));
        }
        assertThat(begun.tryAcquire(2, Await.DEADLINE.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        var submitted = System.nanoTime();
        var _ = threads.submit(() -> starved.observeInTurn(PollScheduler.Priority.CONNECTED, this::hangUntilTheEnd));

        assertThat(begun.tryAcquire(Await.DEADLINE.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        assertThat(Duration.ofNanos(System.nanoTime() - submitted)).isGreaterThan(Duration.ofMillis(1200));
    }

    @Test
    void a_look_leaves_its_queue_when_a_connection_breaks() throws Exception {
        hang(PollScheduler.Priority.FIRST, 500);
        assertThat(begun.tryAcquire(3, Await.DEADLINE.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        var hurried = new PollScheduler.QueueTicket();
        CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS).execute(hurried::prioritize);
        var look =
                threads.submit(() -> pollScheduler.observeInTurn(PollScheduler.Priority.FIRST, hurried, () -> "seen"));

        assertThat(look.get(Await.DEADLINE.toSeconds(), TimeUnit.SECONDS)).isEqualTo("seen");
    }

    private static final class Starved implements Clock {
        @Override
        public Instant now() {
            return Instant.EPOCH;
        }

        @Override
        public <T> Measured<T> measureStall(Supplier<T> wait) {
            return new Measured<>(wait.get(), Duration.ofSeconds(1));
        }

        @Override
        public Duration recentStall() {
            return Duration.ofMinutes(1);
        }

        @Override
        public void pause(Duration time) {}
    }
}
