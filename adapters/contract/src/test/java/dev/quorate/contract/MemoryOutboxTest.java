package dev.quorate.contract;

import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.store.Store;
import org.junit.jupiter.api.Tag;

/// The rehearsal's outbox meets the outbox contract, except that it does not survive its process.
@Tag("store")
final class MemoryOutboxTest extends OutboxContract {
    @Override
    protected Store store() {
        return new MemoryAuditRecord().toStore();
    }

    @Override
    protected Store reopened(Store store) {
        return store;
    }
}
