package dev.quorate.store;

import dev.quorate.contract.InboxContract;
import dev.quorate.core.port.store.Inbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/// Runs the Inbox contract tests against PostgreSQL.
@ExtendWith(Postgres.Shared.class)
@Tag("slow")
@Tag("programs")
final class PostgresqlInboxContractTest extends InboxContract {
    private LoneBot bot;

    @BeforeEach
    void begin(Postgres postgres) {
        bot = new LoneBot(postgres.database());
    }

    @Override
    protected Inbox inbox() {
        return bot.opened().inbox();
    }

    @Override
    protected Inbox reopened(Inbox old) {
        return bot.opened().inbox();
    }

    @AfterEach
    void close() {
        bot.close();
    }
}
