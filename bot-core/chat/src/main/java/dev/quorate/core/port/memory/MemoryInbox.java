package dev.quorate.core.port.memory;

import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.store.Inbox;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Deliveries in memory.
public final class MemoryInbox implements Inbox {
    private enum Stage {
        KEPT,
        BEGUN,
        DONE
    }

    private record DeliveryKey(String chat, String delivery) {}

    private record StoredDelivery(IncomingMessage incoming, Instant at, Stage stage) {}

    private final Map<DeliveryKey, StoredDelivery> deliveries = new LinkedHashMap<>();

    @Override
    public synchronized boolean add(IncomingMessage incoming, Instant at) {
        forgetExpired(at);
        return deliveries.putIfAbsent(keyOf(incoming), new StoredDelivery(incoming, at, Stage.KEPT)) == null;
    }

    @Override
    public synchronized boolean claim(IncomingMessage incoming) {
        var stored = deliveries.get(keyOf(incoming));
        if (stored == null || stored.stage() != Stage.KEPT) {
            return false;
        }
        setStage(incoming, Stage.BEGUN);
        return true;
    }

    @Override
    public synchronized void markDone(IncomingMessage incoming) {
        setStage(incoming, Stage.DONE);
    }

    @Override
    public synchronized List<IncomingMessage> unclaimed() {
        return deliveries.values().stream()
                .filter(stored -> stored.stage() == Stage.KEPT)
                .map(StoredDelivery::incoming)
                .toList();
    }

    @Override
    public synchronized List<UnfinishedMessage> unfinished(Instant now) {
        forgetExpired(now);
        return deliveries.values().stream()
                .filter(stored -> stored.stage() != Stage.DONE)
                .map(stored -> new UnfinishedMessage(stored.incoming(), stored.stage() == Stage.BEGUN))
                .toList();
    }

    private void setStage(IncomingMessage incoming, Stage stage) {
        deliveries.computeIfPresent(
                keyOf(incoming), (_, stored) -> new StoredDelivery(stored.incoming(), stored.at(), stage));
    }

    private void forgetExpired(Instant now) {
        deliveries.values().removeIf(stored -> stored.at().isBefore(now.minus(DELIVERY_RETENTION)));
    }

    private static DeliveryKey keyOf(IncomingMessage incoming) {
        return new DeliveryKey(incoming.place().chat(), incoming.delivery().orElseThrow());
    }
}
