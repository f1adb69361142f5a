package dev.quorate.contract;

import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.store.AuditRecord;

/// The rehearsal's journal meets the journal contract, except that it does not survive its process.
final class MemoryJournalTest extends JournalContract {
    private final MemoryAuditRecord journal = new MemoryAuditRecord();

    @Override
    protected AuditRecord journal() {
        return journal;
    }

    @Override
    protected AuditRecord reopened(AuditRecord opened) {
        return opened;
    }
}
