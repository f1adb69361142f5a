package dev.quorate.contract;

import dev.quorate.core.port.memory.MemoryInbox;
import dev.quorate.core.port.store.Inbox;

/// The rehearsal's inbox meets the inbox contract, except that it does not survive its process.
final class MemoryInboxTest extends InboxContract {
    @Override
    protected Inbox inbox() {
        return new MemoryInbox();
    }

    @Override
    protected Inbox reopened(Inbox inbox) {
        return inbox;
    }
}
