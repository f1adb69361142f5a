package dev.quorate.store;

import dev.quorate.contract.OutboxContract;
import dev.quorate.core.port.store.Store;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/// Runs the Outbox contract tests against PostgreSQL.
@ExtendWith(Postgres.Shared.class)
@Tag("slow")
@Tag("store")
@Tag("programs")
final class PostgresqlOutboxContractTest extends OutboxContract {
    private LoneBot bot;

    @BeforeEach
    void begin(Postgres postgres) {
        bot = new LoneBot(postgres.database());
    }

    @Override
    protected Store store() {
        return bot.opened().store();
    }

    @Override
    protected Store reopened(Store old) {
        return bot.opened().store();
    }

    @AfterEach
    void close() {
        bot.close();
    }
}
