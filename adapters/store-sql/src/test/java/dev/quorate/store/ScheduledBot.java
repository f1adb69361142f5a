package dev.quorate.store;

import dev.quorate.contract.JournalContract.EventSamples;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A bot in a schedule. It stands by, leads, looks, intends, acts and records, one at a time. It may sleep between any
/// two of these, but not between checking its own clock and sending the call.
final class ScheduledBot implements AutoCloseable {
    private static final LeaseTiming TIMING = LeaseTiming.of(LeaseTiming.DEFAULT_LEASE);

    private final LeaseCandidate leaseCandidate;
    private final RunEvent proposed = new EventSamples(1).proposed();
    private Optional<PostgresqlAuditRecord> leading = Optional.empty();
    private Optional<Integer> intended = Optional.empty();
    private Optional<Integer> called = Optional.empty();
    private Duration wakes = Duration.ZERO;

    ScheduledBot(PostgresqlAddress address, String name, MonotonicClock clock) {
        leaseCandidate = LeaseCandidate.connect(address, Postgres.PASSWORD, Postgres.KEY, name, TIMING, clock);
    }

    void beginAt(Duration time) {
        wakes = time;
        forget();
    }

    Duration wakes() {
        return wakes;
    }

    void sleepUntil(Duration time) {
        wakes = time;
    }

    /// Performs one action and returns how long it took.
    Duration act(Schedule schedule) {
        try {
            if (leading.isEmpty()) {
                leading = leaseCandidate.tryAcquireLease();
                return Duration.ZERO;
            }
            var journal = leading.get();
            journal.lease().renew();
            return step(schedule, journal);
        } catch (StoreException _) {
            leading = Optional.empty();
            forget();
            return Duration.ZERO;
        }
    }

    private Duration step(Schedule schedule, PostgresqlAuditRecord journal) {
        if (called.isPresent()) {
            write(schedule, journal, new RunEvent.Acted(mark(called.get()), List.of()));
            forget();
        } else if (intended.isPresent()) {
            if (journal.lease().isHeld()) {
                called = intended;
                intended = Optional.empty();
                return schedule.call(called.get(), journal.lease().epoch());
            }
            leading = Optional.empty();
            forget();
        } else {
            look(schedule, journal);
        }
        return Duration.ZERO;
    }

    /// Reads the record as after a start, and asks the cluster about a step whose outcome is not recorded.
    private void look(Schedule schedule, PostgresqlAuditRecord journal) {
        var entries = journal.entries(schedule.run());
        if (entries.isEmpty()) {
            write(schedule, journal, proposed);
            return;
        }
        var last = entries.getLast().event();
        var done = (int) entries.stream()
                .filter(entry -> entry.event() instanceof RunEvent.Acted)
                .count();
        if (last instanceof RunEvent.Closed) {
            schedule.end();
        } else if (done == Schedule.STEPS) {
            write(schedule, journal, new RunEvent.Closed(RunState.DONE, "done"));
        } else if (last instanceof RunEvent.Intended && schedule.isDone(done)) {
            write(schedule, journal, new RunEvent.Acted(mark(done), List.of()));
        } else {
            write(schedule, journal, new RunEvent.Intended(mark(done)));
            intended = Optional.of(done);
        }
    }

    private static void write(Schedule schedule, PostgresqlAuditRecord journal, RunEvent event) {
        journal.append(schedule.run(), journal.entries(schedule.run()).size(), Instant.EPOCH, event);
    }

    private static Mark mark(int step) {
        return Mark.forward(step + 1);
    }

    private void forget() {
        intended = Optional.empty();
        called = Optional.empty();
    }

    @Override
    public void close() {
        leaseCandidate.close();
    }
}
