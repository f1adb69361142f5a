package dev.quorate.store;

import dev.quorate.contract.JournalContract;
import dev.quorate.core.port.store.AuditRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/// Runs the Journal contract tests against PostgreSQL.
@ExtendWith(Postgres.Shared.class)
@Tag("slow")
@Tag("programs")
final class PostgresqlJournalContractTest extends JournalContract {
    private LoneBot bot;

    @BeforeEach
    void begin(Postgres postgres) {
        bot = new LoneBot(postgres.database());
    }

    @Override
    protected AuditRecord journal() {
        return bot.opened();
    }

    @Override
    protected AuditRecord reopened(AuditRecord old) {
        return bot.opened();
    }

    @AfterEach
    void close() {
        bot.close();
    }
}
