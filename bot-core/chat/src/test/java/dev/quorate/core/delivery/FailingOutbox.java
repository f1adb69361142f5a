package dev.quorate.core.delivery;

import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.Outbox;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// An outbox in which some reads and writes fail.
///
/// - `unread`: whether the read of the metadata with this key fails
/// - `noting`: receives each write that records a delivery, and runs it, throws, or both
record FailingOutbox(Outbox outbox, Predicate<String> unread, Consumer<Runnable> noting) implements Outbox {
    @Override
    public Optional<String> metadata(String chat, String key) {
        if (unread.test(key)) {
            throw new StoreException("the store was busy for too long");
        }
        return outbox.metadata(chat, key);
    }

    @Override
    public void markDelivered(String chat, List<Long> numbers, Map<String, String> metadata) {
        noting.accept(() -> outbox.markDelivered(chat, numbers, metadata));
    }

    @Override
    public void put(Instant at, List<Outgoing> outgoing) {
        outbox.put(at, outgoing);
    }

    @Override
    public List<OutboxEntry> pending(String chat, long number, int atMost) {
        return outbox.pending(chat, number, atMost);
    }

    @Override
    public void keepNewest(String chat, int atMost) {
        outbox.keepNewest(chat, atMost);
    }

    @Override
    public boolean isLeader() {
        return outbox.isLeader();
    }
}
