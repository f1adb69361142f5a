package dev.quorate.store;

import dev.quorate.core.port.store.Store;
import dev.quorate.store.table.RowSigner;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jdbi.v3.core.Jdbi;

/// The audit record as a standby bot sees it. The bot may read, store incoming messages and add outbox entries. These
/// affect no run until the leader processes them. All other writes are refused.
final class StandbyAuditRecord extends SqlAuditRecord {
    private final PostgresqlAddress address;

    StandbyAuditRecord(PostgresqlAddress address, Jdbi database, RowSigner signatures) {
        super(database, signatures);
        this.address = address;
    }

    @Override
    public Store store() {
        return Store.of(this, outbox(), inbox());
    }

    @Override
    <T> T query(Supplier<T> query) {
        return PostgresqlErrors.runTranslating(address, query);
    }

    @Override
    boolean isWritable() {
        return false;
    }

    @Override
    <T> T write(Supplier<T> change) {
        throw new StoreException("this bot is on standby, so it does not write runs to the store " + address);
    }

    /// Serializes the writes of all bots, because numbers are assigned within the transaction.
    @Override
    <T> T writeToQueue(Supplier<T> change) {
        return query(() -> database.inTransaction(transaction -> {
            LeaseTable.lock(transaction);
            return change.get();
        }));
    }

    @Override
    void copyInto(Path file) {
        throw new UnsupportedOperationException("a backup opens the store for reading");
    }

    /// The connections belong to [LeaseCandidate].
    @Override
    public void close() {}
}
