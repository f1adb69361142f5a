package dev.quorate.core.port.store;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.run.Place;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The notices waiting for chats that can be unreachable. Each is stored before it is sent, and stays until its chat
/// has it. The notices of a run's event are written together with that event, by [AuditRecord#append].
///
/// Every call can throw StoreException, because the outbox shares the audit record's store.
public interface Outbox {
    /// A notice and where it goes.
    record Outgoing(Place place, Notice notice) {}

    /// A waiting notice. Numbers increase and are never reused.
    record OutboxEntry(long number, Instant at, Outgoing outgoing) {}

    /// Durable when it returns.
    void put(Instant at, List<Outgoing> outgoing);

    /// Returns up to `atMost` of this chat's oldest entries after `number`, in order.
    List<OutboxEntry> pending(String chat, long number, int atMost);

    /// Marks these entries as delivered. The same write stores the metadata that the adapter needs later, such as
    /// the id of a posted message. A metadata value replaces the previous value of its key.
    void markDelivered(String chat, List<Long> numbers, Map<String, String> metadata);

    /// Drops this chat's oldest entries beyond `atMost`. With many readers, none of them can mark an entry delivered.
    void keepNewest(String chat, int atMost);

    /// Returns the metadata that `markDelivered` stored for this chat under the key.
    Optional<String> metadata(String chat, String key);

    /// Whether this bot is currently the one to deliver the entries; another may have taken over while it was stalled.
    /// Checked before each call to a chat, so it must return immediately and not use the store.
    boolean isLeader();
}
