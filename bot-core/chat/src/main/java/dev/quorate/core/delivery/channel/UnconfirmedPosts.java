package dev.quorate.core.delivery.channel;

import dev.quorate.core.delivery.chat.MessageKey;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Tracks the messages that may or may not have been posted: those whose call broke off and, after a restart, those
/// that were in flight when the previous process ended.
final class UnconfirmedPosts {
    /// Our clock may be this far ahead of the chat's, or be set by this much while a post is unconfirmed.
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(15);

    /// The parts that are sent in order, so only the first of each can have been in flight.
    private static final Set<String> ORDERED_PARTS = Set.of("", "log");

    private final Map<String, Instant> interruptedSince = new HashMap<>();
    private final Set<String> settledKeys = new HashSet<>();
    private long lastBacklogEntry;

    /// Outbox entries up to this one were there before this process.
    void markBacklogEntry(long entry) {
        lastBacklogEntry = Math.max(lastBacklogEntry, entry);
    }

    void markInterrupted(MessageKey key, Instant now) {
        interruptedSince.putIfAbsent(key.messageName(), now.minus(MAX_CLOCK_SKEW));
    }

    /// Returns the earliest time at which the message may have been posted, or empty if it cannot have been.
    Optional<Instant> maybePostedSince(MessageKey key, Instant queuedAt) {
        var found = Optional.ofNullable(interruptedSince.get(key.messageName()));
        return found.isPresent() || key.entry() > lastBacklogEntry || settledKeys.contains(settlementKey(key))
                ? found
                : Optional.of(minusClockSkew(queuedAt));
    }

    /// Marks a message as settled: it is known not to exist, or it exists and has been handled.
    void markSettled(MessageKey key) {
        interruptedSince.remove(key.messageName());
        if (key.entry() <= lastBacklogEntry) {
            settledKeys.add(settlementKey(key));
        }
    }

    /// Returns the earliest time that the chat's clock may have shown when the entry was written.
    static Instant minusClockSkew(Instant queuedAt) {
        return queuedAt.minus(MAX_CLOCK_SKEW);
    }

    private static String settlementKey(MessageKey key) {
        return ORDERED_PARTS.contains(key.part()) ? key.part() : key.messageName();
    }
}
