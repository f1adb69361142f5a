package dev.quorate.core.delivery;

import dev.quorate.core.port.store.Outbox;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// An outbox that survives its reader, and remembers all that was ever put into it: nothing leaves it twice.
public final class RecordingOutbox implements Outbox {
    private static final int EVERYTHING = 1_000_000;

    private final Outbox kept;
    private final List<Outgoing> all = new ArrayList<>();
    private final Set<Long> gone = new HashSet<>();
    private Runnable mishap = () -> {};
    private boolean isOurs = true;

    /// Wraps another outbox, which stores the entries.
    RecordingOutbox(Outbox kept) {
        this.kept = kept;
    }

    /// Sets a hook that runs before and after each write, for example to crash.
    public void mishap(Runnable happens) {
        mishap = happens;
    }

    /// Sets whether this bot or another one leads.
    void isOurs(boolean now) {
        isOurs = now;
    }

    @Override
    public boolean isLeader() {
        return isOurs;
    }

    @Override
    public void put(Instant at, List<Outgoing> outgoing) {
        kept.put(at, outgoing);
        all.addAll(outgoing);
    }

    @Override
    public List<OutboxEntry> pending(String chat, long number, int atMost) {
        return kept.pending(chat, number, atMost);
    }

    @Override
    public void markDelivered(String chat, List<Long> numbers, Map<String, String> metadata) {
        mishap.run();
        kept.markDelivered(chat, numbers, metadata);
        numbers.forEach(number -> {
            if (!gone.add(number)) {
                throw new IllegalStateException("letter " + number + " was delivered twice");
            }
        });
        mishap.run();
    }

    @Override
    public void keepNewest(String chat, int atMost) {
        kept.keepNewest(chat, atMost);
    }

    @Override
    public Optional<String> metadata(String chat, String key) {
        return kept.metadata(chat, key);
    }

    public boolean isEmpty() {
        return kept.pending("chat", 0, 1).isEmpty();
    }

    List<Outgoing> all() {
        return all;
    }

    List<Long> left() {
        return kept.pending("chat", 0, EVERYTHING).stream()
                .map(OutboxEntry::number)
                .toList();
    }
}
