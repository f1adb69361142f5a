package dev.quorate.core.port.memory;

import dev.quorate.core.port.store.Outbox;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// Outbox entries in memory, by chat.
public final class MemoryOutbox implements Outbox {
    private final Map<String, NavigableMap<Long, OutboxEntry>> entries = new HashMap<>();
    private final Map<String, Map<String, String>> metadata = new HashMap<>();
    private long lastNumber;

    /// Leaves the next `count` numbers unused.
    synchronized void skipNumbers(long count) {
        lastNumber += count;
    }

    @Override
    public synchronized void put(Instant at, List<Outgoing> outgoing) {
        outgoing.forEach(one -> entriesOf(one.place().chat()).put(++lastNumber, new OutboxEntry(lastNumber, at, one)));
    }

    @Override
    public synchronized List<OutboxEntry> pending(String chat, long number, int atMost) {
        var oldest = new ArrayList<OutboxEntry>();
        // A stream would first count all waiting entries, one by one.
        for (var entry : entriesOf(chat).tailMap(number, false).values()) {
            if (oldest.size() == atMost) {
                break;
            }
            oldest.add(entry);
        }
        return List.copyOf(oldest);
    }

    @Override
    public synchronized void markDelivered(String chat, List<Long> numbers, Map<String, String> remembered) {
        numbers.forEach(entriesOf(chat)::remove);
        metadata.computeIfAbsent(chat, _ -> new HashMap<>()).putAll(remembered);
    }

    @Override
    public synchronized void keepNewest(String chat, int atMost) {
        var waiting = entriesOf(chat);
        while (waiting.size() > atMost) {
            waiting.pollFirstEntry();
        }
    }

    @Override
    public synchronized Optional<String> metadata(String chat, String key) {
        return Optional.ofNullable(metadata.getOrDefault(chat, Map.of()).get(key));
    }

    private NavigableMap<Long, OutboxEntry> entriesOf(String chat) {
        return entries.computeIfAbsent(chat, _ -> new TreeMap<>());
    }

    @Override
    public boolean isLeader() {
        return true;
    }
}
