package dev.quorate.store;

import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.Optional;

/// One bot's right to write and act while its heartbeats succeed. A lost lease is never regained.
///
/// A bot that was stalled for minutes detects the loss by its own clock before its next action. At the latest, it
/// detects it by the epoch in the transaction of its next write.
public final class LeaderLease {
    private final LeaseTable table;
    private final LeaseTable.Holder holder;
    private final LeaseTiming timing;
    private final MonotonicClock monotonic;
    private Duration expiresAt;
    private Optional<String> lossReason = Optional.empty();

    /// - `taken`: the value of `monotonic` when the attempt to take the lease started
    LeaderLease(
            LeaseTable table, LeaseTable.Holder holder, LeaseTiming timing, MonotonicClock monotonic, Duration taken) {
        this.table = table;
        this.holder = holder;
        this.timing = timing;
        this.monotonic = monotonic;
        this.expiresAt = taken.plus(timing.lease());
    }

    /// Returns the fencing token. Each owner's is higher than all earlier ones that the store knows.
    public long epoch() {
        return holder.epoch();
    }

    LeaseTable.Holder holder() {
        return holder;
    }

    /// Whether this bot may act now.
    public synchronized boolean isHeld() {
        if (lossReason.isEmpty() && monotonic.elapsedAtMost().compareTo(expiresAt) >= 0) {
            markLost("the leader lease expired, because it could not be renewed for "
                    + Amounts.duration(timing.lease()));
        }
        return lossReason.isEmpty();
    }

    /// Returns why the lease was lost, as text for people.
    public synchronized String lossReason() {
        return lossReason.orElse("it is held");
    }

    /// Call this several times within the lease's duration. If the store is down, the lease lasts until it expires.
    public void renew() {
        if (!isHeld()) {
            return;
        }
        var began = monotonic.elapsedAtMost();
        if (table.heartbeat(holder)) {
            extend(began.plus(timing.lease()));
        } else {
            markLost("another bot is active");
        }
    }

    private synchronized void extend(Duration end) {
        // A heartbeat that returns after expiry renews nothing, because a standby may have taken over.
        if (isHeld() && end.compareTo(expiresAt) > 0) {
            expiresAt = end;
        }
    }

    synchronized void markLost(String why) {
        if (lossReason.isEmpty()) {
            lossReason = Optional.of(why);
        }
    }

    void requireHeld(PostgresqlAddress store) {
        if (!isHeld()) {
            throw lostException(store);
        }
    }

    StoreException lostException(PostgresqlAddress store) {
        return new StoreException("this bot does not lead in the store " + store + " any more: " + lossReason());
    }

    boolean release() {
        markLost("it released the leader lease");
        return table.release(holder);
    }
}
