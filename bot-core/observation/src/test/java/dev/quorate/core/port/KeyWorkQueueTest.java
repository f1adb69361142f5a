package dev.quorate.core.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.database.StoredKeys;
import dev.quorate.core.keyvalue.ReadDeadline;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.SettableClock;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class KeyWorkQueueTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Path DATABASE = Path.of("src/test/resources/etcd/history-on-3.6.17.db");

    private final SettableClock clock = new SettableClock(Instant.EPOCH);
    private final KeyWorkQueue queue = new KeyWorkQueue(clock);
    private final BlockingQueue<String> told = new LinkedBlockingQueue<>();
    private final KeyWorkQueue.Asker person = queue.forPerson(told::add);
    private final ExecutorService askers = Executors.newVirtualThreadPerTaskExecutor();
    private final CountDownLatch mayEnd = new CountDownLatch(1);

    @BeforeEach
    void useThreads() {
        clock.pretendRealTime();
    }

    @AfterEach
    void close() {
        askers.shutdownNow();
        queue.close();
    }

    private Future<Boolean> occupy() throws InterruptedException {
        var begun = new CountDownLatch(1);
        var job = askers.submit(() -> person.run(LIMIT, () -> {
            begun.countDown();
            Await.latch("the end of the first job", mayEnd);
            return true;
        }));
        Await.latch("the start of the job", begun);
        return job;
    }

    @Test
    void a_job_keeps_no_carrier_of_the_virtual_threads() throws Exception {
        var thread = askers.submit(() -> person.run(LIMIT, Thread::currentThread));

        assertThat(Await.result("the job", thread).isVirtual()).isFalse();
        assertThat(told).isEmpty();
    }

    @Test
    void further_askers_hear_that_they_wait_and_too_many_are_refused() throws Exception {
        var _ = occupy();
        var waiting = new ArrayList<Future<Long>>();
        for (var count = 0; count < KeyWorkQueue.MAX_WAITING; count++) {
            waiting.add(askers.submit(() -> person.run(LIMIT, mayEnd::getCount)));
            assertThat(Await.next("the notice", told)).contains("waits for its turn");
        }

        assertThatThrownBy(() -> person.run(LIMIT, () -> 0))
                .isInstanceOf(KeyWorkQueue.Busy.class)
                .hasMessageContaining("5 others are waiting");
        mayEnd.countDown();
        for (var one : waiting) {
            assertThat(Await.result("the waiting job", one))
                    .as("it ran after the first job")
                    .isZero();
        }
    }

    @Test
    void a_repair_and_unasked_work_do_not_wait() throws Exception {
        var _ = occupy();

        assertThat(queue.runBeside(() -> "planned")).isEqualTo("planned");
        assertThatThrownBy(() -> queue.ifIdle().run(LIMIT, () -> 0)).isInstanceOf(KeyWorkQueue.Busy.class);
    }

    @Test
    void nobody_waits_longer_than_the_limit() throws Exception {
        var _ = occupy();

        assertThatThrownBy(() -> person.run(Duration.ZERO, () -> 0)).isInstanceOf(KeyWorkQueue.Busy.class);
    }

    @Test
    void a_scan_ends_at_the_deadline_although_it_wants_no_key_and_the_next_job_runs() throws Exception {
        assertThatThrownBy(() -> person.run(LIMIT, () -> {
                    clock.pause(LIMIT.plusSeconds(1));
                    StoredKeys.scan(DATABASE, Long.MAX_VALUE, _ -> false, _ -> {});
                    return 0;
                }))
                .isInstanceOf(ReadDeadline.Passed.class);

        assertThat(queue.ifIdle().run(LIMIT, () -> "next")).isEqualTo("next");
    }

    @Test
    void closing_ends_a_job_that_only_computes() throws Exception {
        var begun = new CountDownLatch(1);
        var job = askers.submit(() -> person.run(LIMIT, () -> {
            begun.countDown();
            while (true) {
                StoredKeys.scan(DATABASE, Long.MAX_VALUE, _ -> false, _ -> {});
            }
        }));
        Await.latch("the start of the job", begun);

        queue.close();

        Await.until("the end of the job", job::isDone);
        assertThat(job.exceptionNow()).isInstanceOf(InterruptedIOException.class);
        assertThatThrownBy(() -> person.run(LIMIT, () -> 0)).isInstanceOf(InterruptedException.class);
    }

    @Test
    void in_simulated_time_a_job_runs_on_the_thread_of_its_caller() throws Exception {
        try (var simulated = new KeyWorkQueue(new SettableClock(Instant.EPOCH))) {
            assertThat(simulated.ifIdle().run(LIMIT, Thread::currentThread)).isSameAs(Thread.currentThread());
        }
    }
}
