package dev.quorate.store;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/// Opens a fresh PostgreSQL journal on each call, as the only bot. Its clock is frozen, so its lease never ends.
final class LoneBot implements AutoCloseable {
    private final PostgresqlAddress address;
    private final Deque<LeaseCandidate> opened = new ArrayDeque<>();
    private @Nullable PostgresqlAuditRecord journal;

    LoneBot(PostgresqlAddress address) {
        this.address = address;
    }

    PostgresqlAuditRecord opened() {
        if (journal != null) {
            journal.releaseLease();
        }
        close();
        var leaseCandidate = LeaseCandidate.connect(
                address,
                Postgres.PASSWORD,
                Postgres.KEY,
                "lone bot",
                LeaseTiming.of(LeaseTiming.DEFAULT_LEASE),
                new SettableMonotonicClock());
        opened.push(leaseCandidate);
        journal = leaseCandidate.tryAcquireLease().orElseThrow();
        return journal;
    }

    @Override
    public void close() {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }
}
