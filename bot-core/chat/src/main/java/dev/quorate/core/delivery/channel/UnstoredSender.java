package dev.quorate.core.delivery.channel;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.ForwardingOutbox;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.run.Place;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends the notices for a channel that the outbox could not take. The channel's own sender pauses meanwhile, because
/// it cannot store what it has sent.
public final class UnstoredSender<M> {
    private static final Logger LOG = LoggerFactory.getLogger(UnstoredSender.class);

    private final ChannelSender<M> sender;
    private final Clock clock;
    private long lastEntryNumber;

    public UnstoredSender(String channel, DeliveryContext<M> context) {
        sender = new ChannelSender<>(
                channel, context.withOutbox(new MetadataInMemory(context.outbox(), new ConcurrentHashMap<>())));
        clock = context.clock();
    }

    public synchronized void add(Place place, Notice notice) {
        // Chats recognize a message by its number. The outbox counts from a much later date.
        lastEntryNumber = Math.max(lastEntryNumber + 1, clock.now().toEpochMilli());
        if (!sender.add(new Outbox.OutboxEntry(lastEntryNumber, clock.now(), new Outbox.Outgoing(place, notice)))) {
            LOG.error("too many messages wait for {}, so one is not told", place.room());
        }
    }

    /// Does one thing, if allowed. Returns the time of the next turn.
    public Instant sendNext() {
        return sender.sendNext();
    }

    /// Remembers the metadata that the store refuses, and offers it again with the next write. A delay is never
    /// shared with the channel's own sender, because both would report it.
    private record MetadataInMemory(Outbox outbox, Map<String, String> unsaved) implements ForwardingOutbox {
        @Override
        public void markDelivered(String chat, List<Long> numbers, Map<String, String> metadata) {
            unsaved.putAll(metadata);
            unsaved.keySet().removeIf(LateDeliveryReporter::isDelayKey);
            try {
                outbox.markDelivered(chat, List.of(), Map.copyOf(unsaved));
                unsaved.clear();
            } catch (StoreException e) {
                LOG.debug("the next bot will not know this message", e);
            }
        }

        @Override
        public Optional<String> metadata(String chat, String key) {
            try {
                return LateDeliveryReporter.isDelayKey(key)
                        ? Optional.empty()
                        : Optional.ofNullable(unsaved.get(key)).or(() -> outbox.metadata(chat, key));
            } catch (StoreException _) {
                return Optional.empty();
            }
        }
    }
}
