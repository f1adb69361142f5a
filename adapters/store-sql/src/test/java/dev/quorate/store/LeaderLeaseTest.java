package dev.quorate.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.quorate.contract.JournalContract.EventSamples;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.RealDeadlines;
import dev.quorate.store.table.RecordVerification;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Two bots on one PostgreSQL, each with a clock of its own: one leads, and what the other writes is refused.
@ExtendWith(Postgres.Shared.class)
@Tag("slow")
@Tag("programs")
final class LeaderLeaseTest {
    private static final RunId RUN = new RunId("20261122-021140-7f3a91c2");
    private static final LeaseTiming TIMING = LeaseTiming.of(Duration.ofSeconds(15));
    private static final Duration TAKEOVER = TIMING.lease().plus(TIMING.longestCall());

    private final SettableMonotonicClock adasTime = new SettableMonotonicClock();
    private final SettableMonotonicClock bobsTime = new SettableMonotonicClock();
    private Postgres postgres;
    private PostgresqlAddress address;
    private LeaseCandidate ada;
    private LeaseCandidate bob;

    @BeforeEach
    void begin(Postgres shared) {
        postgres = shared;
        address = postgres.database();
        ada = LeaseCandidate.connect(address, Postgres.PASSWORD, Postgres.KEY, "ada", TIMING, adasTime);
        bob = LeaseCandidate.connect(address, Postgres.PASSWORD, Postgres.KEY, "bob", TIMING, bobsTime);
    }

    @AfterEach
    void close() {
        ada.close();
        bob.close();
    }

    @Test
    void the_other_leads_only_after_the_lease_and_the_longest_call() {
        assertThat(ada.tryAcquireLease()).isPresent();
        assertThat(bob.tryAcquireLease()).isEmpty();
        assertThat(bob.leadingBot()).contains("ada");
        bobsTime.advance(TAKEOVER);
        assertThat(bob.tryAcquireLease()).isEmpty();
        bobsTime.advance(Duration.ofMillis(1));
        assertThat(bob.tryAcquireLease()).isPresent();
    }

    /// A user who types at a standby bot must not wait for a former leader.
    @Test
    void nobody_leads_once_a_beat_has_stood_still_for_the_lease_and_until_the_next_one_does() {
        assertThat(ada.tryAcquireLease()).isPresent();
        assertThat(bob.tryAcquireLease()).isEmpty();
        bobsTime.advance(TIMING.lease());
        assertThat(bob.leadingBot()).contains("ada");
        bobsTime.advance(Duration.ofMillis(1));
        assertThat(bob.leadingBot()).isEmpty();
        assertThat(bob.tryAcquireLease()).isEmpty();
        assertThat(bob.leadingBot()).isEmpty();
    }

    @Test
    void a_beat_says_that_its_owner_leads_still() {
        var lease = ada.tryAcquireLease().orElseThrow().lease();
        assertThat(bob.tryAcquireLease()).isEmpty();
        bobsTime.advance(TIMING.lease());
        lease.renew();
        assertThat(bob.tryAcquireLease()).isEmpty();
        bobsTime.advance(TIMING.lease());
        assertThat(bob.leadingBot()).contains("ada");
    }

    @Test
    void a_leader_whose_beats_go_through_leads_on() {
        var lease = ada.tryAcquireLease().orElseThrow().lease();
        for (int beat = 0; beat < 20; beat++) {
            lease.renew();
            assertThat(bob.tryAcquireLease()).isEmpty();
            adasTime.advance(TIMING.lease().dividedBy(2));
            bobsTime.advance(TIMING.lease().dividedBy(2));
        }
        assertThat(lease.isHeld()).isTrue();
    }

    @Test
    void a_leader_that_was_held_up_and_does_not_know_is_refused_by_the_epoch() {
        var old = begun();
        bobsTime.advance(Duration.ofSeconds(1));
        assertThat(bob.tryAcquireLease()).isEmpty();
        bobsTime.advance(TAKEOVER.plusMillis(1));
        var young = bob.tryAcquireLease().orElseThrow();
        assertThat(young.lease().epoch()).isGreaterThan(old.lease().epoch());
        assertThat(old.lease().isHeld()).isTrue();
        assertThatThrownBy(() -> old.append(RUN, 1, Instant.EPOCH, new RunEvent.StopAsked("ada", "")))
                .isInstanceOf(StoreException.class)
                .hasMessage("this bot does not lead in the store " + address + " any more: another bot is active");
        assertThatThrownBy(() -> old.inbox().unfinished(Instant.EPOCH)).isInstanceOf(StoreException.class);
        assertThat(old.lease().isHeld()).isFalse();
        assertThat(young.entries(RUN)).hasSize(1);
        young.append(RUN, 1, Instant.EPOCH, new RunEvent.StopAsked("bob", ""));
        assertThat(young.entries(RUN)).hasSize(2);
    }

    @Test
    void a_leader_whose_own_clock_ran_out_neither_acts_nor_writes() {
        var journal = begun();
        assertThat(journal.outbox().isLeader()).isTrue();
        adasTime.advance(TIMING.lease());
        assertThat(journal.outbox().isLeader()).isFalse();
        assertThat(journal.lease().isHeld()).isFalse();
        journal.lease().renew();
        assertThat(journal.lease().isHeld()).isFalse();
        assertThatThrownBy(() -> journal.append(RUN, 1, Instant.EPOCH, new RunEvent.StopAsked("ada", "")))
                .hasMessageContaining("the leader lease expired, because it could not be renewed for 15 s");
    }

    /// The frozen leader holds the lease's row in a transaction that it does not end.
    @Test
    @RealDeadlines
    void a_leader_that_stalls_in_the_middle_of_a_write_keeps_nobody_from_leading() throws InterruptedException {
        var old = begun();
        assertThat(bob.tryAcquireLease()).isEmpty();
        var inside = new CountDownLatch(1);
        var wakes = new CountDownLatch(1);
        var refusal = new AtomicReference<Throwable>();
        var frozen = Thread.startVirtualThread(() -> {
            try {
                old.append(RUN, 1, Instant.EPOCH, new RunEvent.StopAsked("ada", ""), _ -> {
                    inside.countDown();
                    Await.latch("the leader may go on", wakes);
                    return List.of();
                });
            } catch (StoreException e) {
                refusal.set(e);
            }
        });
        Await.latch("the leader is in its write", inside);
        bobsTime.advance(TAKEOVER.plusMillis(1));
        var young = led(bob);
        wakes.countDown();
        frozen.join();
        assertThat(refusal.get()).hasMessageContaining("stalled during a write");
        assertThat(old.lease().isHeld()).isFalse();
        assertThat(young.entries(RUN)).hasSize(1);
    }

    @Test
    @RealDeadlines
    void a_leader_with_a_long_lease_may_stall_longer_in_a_write() {
        var timing = LeaseTiming.of(Duration.ofMinutes(5));
        try (var patient = LeaseCandidate.connect(address, Postgres.PASSWORD, Postgres.KEY, "cy", timing, adasTime)) {
            var journal = begun(patient);

            journal.append(RUN, 1, Instant.EPOCH, new RunEvent.StopAsked("ada", ""), _ -> {
                postgres.sql(address.database(), "select pg_sleep(4.5)");
                return List.of();
            });

            assertThat(journal.entries(RUN)).hasSize(2);
        }
    }

    /// While the row is locked, each attempt waits up to five seconds.
    private static PostgresqlAuditRecord led(LeaseCandidate leaseCandidate) {
        return Await.value("a new leader while the old one stands still in a write", () -> {
            try {
                return Optional.of(leaseCandidate.tryAcquireLease().orElseThrow());
            } catch (StoreException e) {
                assertThat(e).hasMessageContaining("was busy");
                return Optional.empty();
            }
        });
    }

    /// The server that took over never received the first lease, so it issues the same epoch again.
    @Test
    void of_two_leaders_with_one_epoch_after_a_failover_the_first_leads_no_more() {
        var old = ada.tryAcquireLease().orElseThrow();
        postgres.sql(address.database(), "update lease set owner = '', epoch = 0, beat = 0, millis = 0");
        var young = begun(bob);
        assertThat(young.lease().epoch()).isEqualTo(old.lease().epoch());
        assertThatThrownBy(() -> old.append(RUN, 1, Instant.EPOCH, new RunEvent.StopAsked("ada", "")))
                .hasMessageContaining("another bot is active");
        old.releaseLease();
        young.append(RUN, 1, Instant.EPOCH, new RunEvent.StopAsked("bob", ""));
        assertThat(young.entries(RUN)).hasSize(2);
    }

    @Test
    void a_beat_after_a_failover_tells_the_first_of_two_leaders_with_one_epoch() {
        var old = ada.tryAcquireLease().orElseThrow();
        postgres.sql(address.database(), "update lease set owner = '', epoch = 0, beat = 0, millis = 0");
        assertThat(bob.tryAcquireLease()).isPresent();
        old.lease().renew();
        assertThat(old.lease().isHeld()).isFalse();
    }

    @Test
    void a_lease_that_is_given_back_is_free_at_once() {
        begun().releaseLease();
        var journal = bob.tryAcquireLease().orElseThrow();
        assertThat(journal.append(RUN, 1, Instant.EPOCH, new RunEvent.StopAsked("bob", ""))
                        .sequence())
                .isEqualTo(2);
    }

    @Test
    void the_longer_of_two_leases_is_waited_for() {
        try (var patient = LeaseCandidate.connect(
                address, Postgres.PASSWORD, Postgres.KEY, "patient", LeaseTiming.of(Duration.ofMinutes(1)), adasTime)) {
            assertThat(patient.tryAcquireLease()).isPresent();
            assertThat(bob.tryAcquireLease()).isEmpty();
            bobsTime.advance(TAKEOVER.plusSeconds(30));
            assertThat(bob.tryAcquireLease()).isEmpty();
            bobsTime.advance(Duration.ofSeconds(30));
            assertThat(bob.tryAcquireLease()).isPresent();
        }
    }

    @Test
    void of_many_who_want_to_lead_at_once_one_does() throws InterruptedException {
        var leading = new AtomicInteger();
        var threads = IntStream.range(0, 16)
                .mapToObj(number -> Thread.startVirtualThread(() -> {
                    if ((number % 2 == 0 ? ada : bob).tryAcquireLease().isPresent()) {
                        leading.incrementAndGet();
                    }
                }))
                .toList();
        for (var thread : threads) {
            thread.join();
        }
        assertThat(leading).hasValue(1);
    }

    @Test
    void a_server_that_went_away_in_a_write_ends_the_turn_and_the_next_one_goes_on() {
        var journal = begun();
        assertThatThrownBy(() -> journal.append(RUN, 1, Instant.EPOCH, new RunEvent.StopAsked("ada", ""), _ -> {
                    postgres.cut(address);
                    return List.of();
                }))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("cannot be reached");
        assertThat(journal.lease().isHeld()).isFalse();
        journal.releaseLease();
        var next = ada.tryAcquireLease().orElseThrow();
        assertThat(next.lease().epoch()).isGreaterThan(journal.lease().epoch());
        assertThat(next.openRuns()).containsExactly(RUN);
        assertThat(next.append(RUN, 1, Instant.EPOCH, new RunEvent.Recovered("here"))
                        .sequence())
                .isEqualTo(2);
    }

    /// A bot that polls several times a second must not lose the lead over a failed poll.
    @Test
    void a_server_that_went_away_while_the_bot_looked_for_what_others_kept_ends_no_turn() {
        var journal = begun();
        postgres.cut(address);
        // The call succeeds if the pool has already noticed the lost connection.
        assertThat(catchThrowable(journal.inbox()::unclaimed))
                .satisfiesAnyOf(
                        thrown -> assertThat(thrown).isNull(),
                        thrown -> assertThat(thrown).isInstanceOf(StoreException.class));
        assertThat(journal.lease().isHeld()).isTrue();
    }

    @Test
    void a_refusal_of_the_record_itself_ends_no_turn() {
        var journal = begun();
        assertThatThrownBy(() -> journal.append(RUN, 0, Instant.EPOCH, new EventSamples(2).proposed()))
                .hasMessageContaining("another bot is executing this run");
        assertThat(journal.lease().isHeld()).isTrue();
    }

    @Test
    void the_database_refuses_to_rewrite_to_delete_and_to_empty() {
        begun();
        for (var change : new String[] {
            "update run_event set body = ''",
            "delete from run_event",
            "truncate run_event cascade",
            "update run set digest = ''",
            "delete from seal"
        }) {
            assertThatThrownBy(() -> postgres.sql(address.database(), change))
                    .hasMessageContaining("is never rewritten and never deleted");
        }
    }

    @Test
    void readers_need_no_lease_and_change_nothing() {
        begun();
        try (var reader = PostgresqlAuditRecord.openForReading(address, Postgres.PASSWORD, Postgres.KEY)) {
            assertThat(reader.entries(RUN)).hasSize(1);
            var digest = new EventSamples(1).proposed().request().digest();
            assertThat(reader.findRunsByDigest(digest.brief())).containsExactly(RUN);
            assertThat(reader.findRunsByDigest("%")).isEmpty();
            assertThat(reader.verify(Optional.empty())).isInstanceOf(RecordVerification.Intact.class);
            assertThatThrownBy(() -> reader.append(RUN, 1, Instant.EPOCH, new RunEvent.StopAsked("eve", "")))
                    .hasMessageContaining("was opened for reading only");
        }
    }

    /// The older bot was on standby while a newer bot led.
    @Test
    void a_bot_of_an_older_version_leaves_the_lease_to_others() {
        postgres.sql(
                address.database(),
                "insert into schema_history select 99, '99', 'later', type, 'V99__later.sql', 1, installed_by,"
                        + " installed_on, 0, true from schema_history where version = '1'");
        assertThatThrownBy(ada::tryAcquireLease).hasMessageContaining("was written by a newer Quorate");
        postgres.sql(address.database(), "delete from schema_history where version = '99'");
        assertThat(bob.tryAcquireLease()).isPresent();
    }

    @Test
    void a_bot_that_cannot_bring_the_tables_up_to_date_gives_the_lease_back() {
        postgres.sql(address.database(), "update schema_history set checksum = checksum + 1 where version = '1'");
        assertThatThrownBy(ada::tryAcquireLease).hasMessageContaining("are not as Quorate made them");
        postgres.sql(address.database(), "update schema_history set checksum = checksum - 1 where version = '1'");
        assertThat(bob.tryAcquireLease()).isPresent();
    }

    @Test
    void a_statement_that_takes_longer_than_the_server_allows_is_not_told_as_a_server_that_is_away() {
        var fault = new SQLException("canceling statement due to statement timeout", "57014");
        assertThat(PostgresqlErrors.translate(address, fault))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("hit the statement timeout");
    }

    @Test
    void the_database_of_another_program_and_one_that_is_not_there_are_refused() {
        var other = postgres.database();
        postgres.sql(other.database(), "create table invoice (id integer)");
        assertThatThrownBy(
                        () -> LeaseCandidate.connect(other, Postgres.PASSWORD, Postgres.KEY, "ada", TIMING, adasTime))
                .hasMessage("the store " + other + " is a database of another program");
        var missing = postgres.address("nowhere");
        assertThatThrownBy(
                        () -> LeaseCandidate.connect(missing, Postgres.PASSWORD, Postgres.KEY, "ada", TIMING, adasTime))
                .hasMessage("the store " + missing
                        + " cannot be opened: there is no database of that name; create it first");
    }

    private PostgresqlAuditRecord begun() {
        return begun(ada);
    }

    private static PostgresqlAuditRecord begun(LeaseCandidate leaseCandidate) {
        var journal = leaseCandidate.tryAcquireLease().orElseThrow();
        journal.append(RUN, 0, Instant.EPOCH, new EventSamples(1).proposed());
        return journal;
    }
}
