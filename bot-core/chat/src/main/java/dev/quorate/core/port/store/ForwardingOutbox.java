package dev.quorate.core.port.store;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Passes every call on to another outbox.
public interface ForwardingOutbox extends Outbox {
    Outbox outbox();

    @Override
    default void put(Instant at, List<Outgoing> outgoing) {
        outbox().put(at, outgoing);
    }

    @Override
    default List<OutboxEntry> pending(String chat, long number, int atMost) {
        return outbox().pending(chat, number, atMost);
    }

    @Override
    default void markDelivered(String chat, List<Long> numbers, Map<String, String> metadata) {
        outbox().markDelivered(chat, numbers, metadata);
    }

    @Override
    default void keepNewest(String chat, int atMost) {
        outbox().keepNewest(chat, atMost);
    }

    @Override
    default Optional<String> metadata(String chat, String key) {
        return outbox().metadata(chat, key);
    }

    @Override
    default boolean isLeader() {
        return outbox().isLeader();
    }
}
