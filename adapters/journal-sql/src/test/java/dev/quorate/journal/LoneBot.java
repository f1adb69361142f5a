package dev.quorate.journal;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Opens a fresh PostgreSQL journal on each call, as the only bot. Its clock is frozen, so its lease never ends.
final class LoneBot implements AutoCloseable {
    private final PostgresqlAddress address;
    private final Deque<Standby> opened = new ArrayDeque<>();
    private @Nullable PostgresqlJournal journal;

    LoneBot(PostgresqlAddress address) {
        this.address = address;
    }

    PostgresqlJournal opened() {
        if (journal != null) {
            journal.giveBack();
        }
        close();
        var standby = Standby.at(
                address,
                Postgres.PASSWORD,
                Optional.empty(),
                "lone bot",
                LeaseTiming.of(LeaseTiming.LEASE),
                new SettableMonotonicClock());
        opened.push(standby);
        journal = standby.lead().orElseThrow();
        return journal;
    }

    @Override
    public void close() {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }
}
