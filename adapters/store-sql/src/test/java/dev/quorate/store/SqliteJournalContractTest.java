package dev.quorate.store;

import dev.quorate.contract.JournalContract;
import dev.quorate.core.port.store.AuditRecord;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/// Runs the Journal contract tests against an SQLite file.
final class SqliteJournalContractTest extends JournalContract {
    @TempDir
    Path directory;

    private SqliteAuditRecord journal;

    @Override
    protected AuditRecord journal() {
        journal = SqliteAuditRecord.open(directory.resolve("journal.db"));
        return journal;
    }

    @Override
    protected AuditRecord reopened(AuditRecord old) {
        journal.close();
        return journal();
    }

    @AfterEach
    void close() {
        if (journal != null) {
            journal.close();
        }
    }
}
