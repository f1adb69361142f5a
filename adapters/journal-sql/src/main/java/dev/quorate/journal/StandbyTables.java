package dev.quorate.journal;

import dev.quorate.core.port.store.Store;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jdbi.v3.core.Jdbi;

/// The audit record as a standby bot sees it. The bot may read, store incoming messages and add outbox entries. These
/// affect no run until the leader processes them. All other writes are refused.
final class StandbyTables extends SqlJournal {
    private final PostgresqlAddress address;

    StandbyTables(PostgresqlAddress address, Jdbi database, Signatures signatures) {
        super(database, signatures);
        this.address = address;
    }

    @Override
    public Store store() {
        return new Store(this, outbox(), inbox());
    }

    @Override
    <T> T query(Supplier<T> query) {
        return PostgresqlFault.told(address, query);
    }

    @Override
    boolean isWritable() {
        return false;
    }

    @Override
    <T> T write(Supplier<T> change) {
        throw new StoreException("this bot stands by, so it writes nothing of a run in the store " + address);
    }

    /// Serializes the writes of all bots, because numbers are assigned within the transaction.
    @Override
    <T> T enqueue(Supplier<T> change) {
        return query(() -> database.inTransaction(transaction -> {
            LeaseTable.lock(transaction);
            return change.get();
        }));
    }

    @Override
    void copyInto(Path file) {
        throw new UnsupportedOperationException("a backup opens the store for reading");
    }

    /// The connections belong to [Standby].
    @Override
    public void close() {}
}
