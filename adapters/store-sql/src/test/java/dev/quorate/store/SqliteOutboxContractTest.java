package dev.quorate.store;

import dev.quorate.contract.OutboxContract;
import dev.quorate.core.port.store.Store;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/// Runs the Outbox contract tests against an SQLite file.
@Tag("slow")
@Tag("store")
final class SqliteOutboxContractTest extends OutboxContract {
    @TempDir
    Path directory;

    private SqliteAuditRecord journal;

    @Override
    protected Store store() {
        journal = SqliteAuditRecord.open(directory.resolve("journal.db"));
        return journal.store();
    }

    @Override
    protected Store reopened(Store old) {
        journal.close();
        return store();
    }

    @AfterEach
    void close() {
        if (journal != null) {
            journal.close();
        }
    }
}
