package dev.quorate.core.rehearsal;

import dev.quorate.core.port.IncomingMessage;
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

    private record Key(String chat, String delivery) {}

    private record Kept(IncomingMessage incoming, Instant at, Stage stage) {}

    private final Map<Key, Kept> deliveries = new LinkedHashMap<>();

    @Override
    public synchronized boolean add(IncomingMessage incoming, Instant at) {
        forget(at);
        return deliveries.putIfAbsent(key(incoming), new Kept(incoming, at, Stage.KEPT)) == null;
    }

    @Override
    public synchronized boolean claim(IncomingMessage incoming) {
        var kept = deliveries.get(key(incoming));
        if (kept == null || kept.stage() != Stage.KEPT) {
            return false;
        }
        to(incoming, Stage.BEGUN);
        return true;
    }

    @Override
    public synchronized void markDone(IncomingMessage incoming) {
        to(incoming, Stage.DONE);
    }

    @Override
    public synchronized List<IncomingMessage> kept() {
        return deliveries.values().stream()
                .filter(kept -> kept.stage() == Stage.KEPT)
                .map(Kept::incoming)
                .toList();
    }

    @Override
    public synchronized List<UnfinishedMessage> unfinished(Instant now) {
        forget(now);
        return deliveries.values().stream()
                .filter(kept -> kept.stage() != Stage.DONE)
                .map(kept -> new UnfinishedMessage(kept.incoming(), kept.stage() == Stage.BEGUN))
                .toList();
    }

    private void to(IncomingMessage incoming, Stage stage) {
        deliveries.computeIfPresent(key(incoming), (_, kept) -> new Kept(kept.incoming(), kept.at(), stage));
    }

    private void forget(Instant now) {
        deliveries.values().removeIf(kept -> kept.at().isBefore(now.minus(REMEMBERED)));
    }

    private static Key key(IncomingMessage incoming) {
        return new Key(incoming.place().chat(), incoming.delivery().orElseThrow());
    }
}
