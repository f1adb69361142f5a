package dev.quorate.core.port.store;

import dev.quorate.core.port.chat.IncomingMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Stores incoming chat messages before they are acknowledged. A chat redelivers unacknowledged messages, and a
/// message delivered twice must take effect only once.
///
/// Every call can throw StoreException, because the inbox shares the audit record's store.
public interface Inbox {
    /// How long a delivery is remembered. No chat redelivers after that long, and the message would be stale anyway.
    Duration DELIVERY_RETENTION = Duration.ofDays(7);

    /// Stores a delivery durably. Returns false for a known delivery, which has taken effect or will.
    boolean add(IncomingMessage incoming, Instant at);

    /// Claims a stored delivery for processing. Only one caller gets true, and only once. Durable when it returns.
    boolean claim(IncomingMessage incoming);

    /// Marks the delivery as processed.
    void markDone(IncomingMessage incoming);

    /// Returns the stored deliveries that were not started, oldest first. Another bot may have stored them.
    List<IncomingMessage> unclaimed();

    /// Returns the stored deliveries that are not done, oldest first. Closes those older than DELIVERY_RETENTION.
    List<UnfinishedMessage> unfinished(Instant now);

    /// - `begun`: the message may already have taken effect, fully or in part
    record UnfinishedMessage(IncomingMessage incoming, boolean begun) {}
}
