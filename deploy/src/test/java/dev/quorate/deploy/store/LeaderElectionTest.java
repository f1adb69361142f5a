package dev.quorate.deploy.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.port.Clock;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.testing.Await;
import dev.quorate.deploy.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Two bots that take turns, each with a clock of its own that goes on when the test says so.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("programs")
@Tag("slow")
final class LeaderElectionTest {
    private static final Duration LEASE = Duration.ofMinutes(5);

    private Path folder;
    private PostgresServer database;

    @BeforeAll
    void begin(@TempDir Path made) {
        folder = made;
        database = PostgresServer.in(folder);
    }

    @AfterAll
    void end() {
        database.close();
    }

    private LeaderElection election(String name, Clock clock) throws IOException {
        return new LeaderElection(database.settings(folder.resolve(name)), clock);
    }

    @Test
    void one_leads_the_other_knows_who_and_leads_when_the_lease_is_given_back() throws Exception {
        try (var ada = election("ada", new HandClock());
                var bob = election("bob", new HandClock())) {
            var first = ada.tryToLead().orElseThrow();
            assertThat(first.open().mayChangeClusters()).isTrue();
            assertThat(bob.tryToLead()).isEmpty();
            assertThat(bob.leadingBot())
                    .hasValueSatisfying(name -> assertThat(name).contains("process "));
            assertThat(folder.resolve("bob")).isDirectory();
            ada.releaseLease(first);
            assertThat(first.open().mayChangeClusters()).isFalse();
            var second = bob.awaitLeadership(() -> {});
            assertThat(second.open().mayChangeClusters()).isTrue();
            assertThat(second.auditRecord().lease().epoch())
                    .isGreaterThan(first.auditRecord().lease().epoch());
            bob.releaseLease(second);
        }
    }

    @Test
    void the_leader_beats_several_times_within_its_lease_and_its_turn_ends_with_the_lease() throws Exception {
        var clock = new HandClock();
        try (var ada = election("ada", clock)) {
            var term = ada.tryToLead().orElseThrow();
            var end = clock.now.plus(LEASE.multipliedBy(3));
            while (clock.now.isBefore(end)) {
                clock.letPause();
            }
            assertThat(term.open().mayChangeClusters()).isTrue();
            Await.until("a pause between beats", () -> clock.pausing.availablePermits() > 0);
            clock.now = clock.now.plus(LEASE);
            assertThat(term.open().mayChangeClusters()).isFalse();
            clock.free.release();
            assertThat(term.awaitEnd())
                    .isEqualTo("the leader lease expired, because it could not be renewed for 5 min");
            ada.releaseLease(term);
        }
    }

    @Test
    void a_bot_whose_folder_cannot_be_made_takes_no_turns() throws IOException {
        Files.writeString(folder.resolve("eve"), "in the way");
        assertThatThrownBy(() -> election("eve", new HandClock()))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("cannot be created; write another store-folder");
    }

    /// A clock whose `pause` blocks until the test releases it; the requested time has then passed.
    private static final class HandClock implements Clock {
        private final Semaphore pausing = new Semaphore(0);
        private final Semaphore free = new Semaphore(0);
        private volatile Duration asked = Duration.ZERO;
        private volatile Instant now = Instant.parse("2026-11-22T02:11:40Z");

        /// Waits until a thread pauses, then advances the time and releases it.
        void letPause() throws InterruptedException {
            assertThat(pausing.tryAcquire(Await.DEADLINE.toSeconds(), TimeUnit.SECONDS))
                    .as("a pause")
                    .isTrue();
            now = now.plus(asked);
            free.release();
        }

        @Override
        public Instant now() {
            return now;
        }

        @Override
        public void pause(Duration time) throws InterruptedException {
            asked = time;
            pausing.release();
            free.acquire();
        }
    }
}
