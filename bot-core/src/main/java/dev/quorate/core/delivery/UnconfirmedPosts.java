package dev.quorate.core.delivery;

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
    private static final Duration CLOCKS_DIFFER = Duration.ofMinutes(15);

    /// The parts that are sent in order, so only the first of each can have been in flight.
    private static final Set<String> IN_ORDER = Set.of("", "log");

    private final Map<String, Instant> brokenOff = new HashMap<>();
    private final Set<String> settled = new HashSet<>();
    private long lastBefore;

    /// Outbox entries up to this one were there before this process.
    void before(long entry) {
        lastBefore = Math.max(lastBefore, entry);
    }

    void brokeOff(Key key, Instant now) {
        brokenOff.putIfAbsent(key.messageName(), now.minus(CLOCKS_DIFFER));
    }

    /// Returns the earliest time at which the message may have been posted, or empty if it cannot have been.
    Optional<Instant> since(Key key, Instant written) {
        var found = Optional.ofNullable(brokenOff.get(key.messageName()));
        return found.isPresent() || key.entry() > lastBefore || settled.contains(settledAs(key))
                ? found
                : Optional.of(earliest(written));
    }

    /// Marks a message as settled: it is known not to exist, or it exists and has been handled.
    void settle(Key key) {
        brokenOff.remove(key.messageName());
        if (key.entry() <= lastBefore) {
            settled.add(settledAs(key));
        }
    }

    /// Returns the earliest time that the chat's clock may have shown when the entry was written.
    static Instant earliest(Instant written) {
        return written.minus(CLOCKS_DIFFER);
    }

    private static String settledAs(Key key) {
        return IN_ORDER.contains(key.part()) ? key.part() : key.messageName();
    }
}
