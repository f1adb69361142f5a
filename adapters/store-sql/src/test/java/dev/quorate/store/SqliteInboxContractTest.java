package dev.quorate.store;

import dev.quorate.contract.InboxContract;
import dev.quorate.core.port.store.Inbox;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/// Runs the Inbox contract tests against an SQLite file.
final class SqliteInboxContractTest extends InboxContract {
    @TempDir
    Path directory;

    private SqliteAuditRecord journal;

    @Override
    protected Inbox inbox() {
        journal = SqliteAuditRecord.open(directory.resolve("journal.db"));
        return journal.inbox();
    }

    @Override
    protected Inbox reopened(Inbox old) {
        journal.close();
        return inbox();
    }

    @AfterEach
    void close() {
        if (journal != null) {
            journal.close();
        }
    }
}
