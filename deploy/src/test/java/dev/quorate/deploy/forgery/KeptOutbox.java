package dev.quorate.deploy.forgery;

import dev.quorate.core.port.store.Outbox;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/// An outbox that remembers the entries that come without an event: answers and refusals.
public record KeptOutbox(Outbox outbox, List<Outgoing> kept) implements Outbox {
    public KeptOutbox(Outbox outbox) {
        this(outbox, new CopyOnWriteArrayList<>());
    }

    @Override
    public void put(Instant at, List<Outgoing> outgoing) {
        kept.addAll(outgoing);
        outbox.put(at, outgoing);
    }

    @Override
    public List<OutboxEntry> pending(String chat, long number, int atMost) {
        return outbox.pending(chat, number, atMost);
    }

    @Override
    public void markDelivered(String chat, List<Long> numbers, Map<String, String> metadata) {
        outbox.markDelivered(chat, numbers, metadata);
    }

    @Override
    public void keepNewest(String chat, int atMost) {
        outbox.keepNewest(chat, atMost);
    }

    @Override
    public Optional<String> metadata(String chat, String key) {
        return outbox.metadata(chat, key);
    }

    @Override
    public boolean isLeader() {
        return outbox.isLeader();
    }
}
