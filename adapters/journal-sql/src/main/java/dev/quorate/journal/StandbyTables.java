package dev.quorate.journal;

import dev.quorate.core.port.Inbox;
import dev.quorate.core.port.Incoming;
import dev.quorate.core.port.Journal.JournalException;
import dev.quorate.core.port.Outbox;
import dev.quorate.core.port.Store;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jdbi.v3.core.Jdbi;

/// The record as a standby bot sees it. The bot may read, store incoming messages and add outbox entries. These affect
/// no run until the leader processes them. All other writes are refused.
final class StandbyTables {
    private final PostgresqlAddress address;
    private final Jdbi database;
    private final RecordTables reading;
    private final RecordTables taking;

    StandbyTables(PostgresqlAddress address, Jdbi database, Signatures signatures) {
        this.address = address;
        this.database = database;
        this.reading = new RecordTables(database, signatures, accessGuard(this::refused));
        this.taking = new RecordTables(database, signatures, accessGuard(this::inTurn));
    }

    Store store() {
        return new Store(reading, outbox(reading.outbox(), taking.outbox()), inbox(reading.inbox(), taking.inbox()));
    }

    private interface Written {
        <T> T written(Supplier<T> change);
    }

    private DatabaseAccess accessGuard(Written way) {
        return new DatabaseAccess() {
            @Override
            public <T> T asked(Supplier<T> question) {
                return PostgresqlFault.told(address, question);
            }

            @Override
            public boolean isOpen() {
                return true;
            }

            @Override
            public <T> T written(Supplier<T> change) {
                return PostgresqlFault.told(address, () -> way.written(change));
            }
        };
    }

    private <T> T refused(Supplier<T> change) {
        throw new JournalException("this bot stands by, so it writes nothing of a run in the journal " + address);
    }

    /// Serializes the writes of all bots, because numbers are assigned within the transaction.
    private <T> T inTurn(Supplier<T> change) {
        return database.inTransaction(transaction -> {
            LeaseTable.lock(transaction);
            return change.get();
        });
    }

    private static Outbox outbox(Outbox reading, Outbox taking) {
        return new Outbox() {
            @Override
            public void put(Instant at, List<Outgoing> outgoing) {
                taking.put(at, outgoing);
            }

            @Override
            public List<OutboxEntry> waiting(String chat, long number, int atMost) {
                return reading.waiting(chat, number, atMost);
            }

            @Override
            public void delivered(String chat, List<Long> numbers, Map<String, String> metadata) {
                reading.delivered(chat, numbers, metadata);
            }

            @Override
            public void keepNewest(String chat, int atMost) {
                reading.keepNewest(chat, atMost);
            }

            @Override
            public Optional<String> metadata(String chat, String key) {
                return reading.metadata(chat, key);
            }

            @Override
            public boolean isOurs() {
                return false;
            }
        };
    }

    private static Inbox inbox(Inbox reading, Inbox taking) {
        return new Inbox() {
            @Override
            public boolean keep(Incoming incoming, Instant at) {
                return taking.keep(incoming, at);
            }

            @Override
            public boolean begin(Incoming incoming) {
                return reading.begin(incoming);
            }

            @Override
            public void done(Incoming incoming) {
                reading.done(incoming);
            }

            @Override
            public List<Incoming> kept() {
                return reading.kept();
            }

            @Override
            public List<Left> left(Instant now) {
                return reading.left(now);
            }
        };
    }
}
