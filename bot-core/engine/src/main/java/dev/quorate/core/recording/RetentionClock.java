package dev.quorate.core.recording;

import com.google.common.collect.Comparators;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.ForwardingClock;
import dev.quorate.core.port.store.AuditRecord;
import java.time.Duration;
import java.time.Instant;

/// A clock whose `retentionTime` follows the bot's uptime, so that a wrong wall clock deletes nothing.
///
/// Once in each day of uptime, it catches up by the lead that the wall clock had during all of that day. So it
/// learns of downtime and of a corrected clock within two days. It is stored, because a bot may start while the
/// wall clock is wrong.
///
/// A wall clock that is behind sets it back at once. What is written meanwhile looks too old after the correction,
/// and so stays until it has caught up.
public final class RetentionClock implements ForwardingClock {
    private static final String SUMMARY = "retention-clock";
    private static final Duration CATCH_UP_INTERVAL = Duration.ofDays(1);

    /// - `observed`: the uptime since it last caught up
    /// - `leastLead`: how far the wall clock was at least ahead of `time` meanwhile
    record State(Instant time, Duration observed, Duration leastLead) {
        static State startingAt(Instant time, Instant wallTime) {
            return new State(time, Duration.ZERO, Duration.between(time, wallTime));
        }

        State advance(Duration uptime, Instant wallTime) {
            var next = time.plus(uptime);
            if (wallTime.isBefore(next)) {
                return startingAt(wallTime, wallTime);
            }
            var lead = Comparators.min(leastLead, Duration.between(next, wallTime));
            return observed.plus(uptime).compareTo(CATCH_UP_INTERVAL) < 0
                    ? new State(next, observed.plus(uptime), lead)
                    : startingAt(next.plus(lead), wallTime);
        }
    }

    private final Clock clock;
    private final AuditRecord audit;
    private State state;
    private Duration advancedAt;

    /// `lastKnown` is where it begins if the store has no state of it.
    public RetentionClock(Clock clock, AuditRecord audit, Instant lastKnown) {
        this.clock = clock;
        this.audit = audit;
        advancedAt = clock.elapsed();
        state = audit.readSummary(SUMMARY, State.class).orElseGet(() -> State.startingAt(lastKnown, clock.now()));
    }

    @Override
    public Instant retentionTime() {
        return advance().time();
    }

    /// Call it at the start, and then about once a minute.
    public void save() {
        audit.saveSummary(SUMMARY, State.class, advance());
    }

    private synchronized State advance() {
        var elapsed = clock.elapsed();
        state = state.advance(elapsed.minus(advancedAt), clock.now());
        advancedAt = elapsed;
        return state;
    }

    @Override
    public Clock clock() {
        return clock;
    }
}
