package dev.quorate.core.delivery;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.Journal;
import dev.quorate.core.port.Outbox;
import dev.quorate.core.run.Place;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends those of the watch's messages to a channel that the outbox could not take. The channel's own sender
/// pauses meanwhile, because it cannot store what it has sent.
final class UnstoredSender<M> implements IncidentMessages.Locations {
    private static final Logger LOG = LoggerFactory.getLogger(UnstoredSender.class);

    /// Bounds what can arrive during one call: several messages for each cluster of the largest configuration.
    private static final int MOST_WAITING = 10_000;

    private record Arrived(Place place, Notice.Incident incident) {}

    private final Queue<Arrived> arrived = new LinkedBlockingQueue<>(MOST_WAITING);
    private final Map<String, String> posted = new HashMap<>();
    private final Sender<M> sender;
    private final Threads stored;
    private final IncidentMessages<M> incidents;
    private long number;

    UnstoredSender(String channel, DeliveryContext<M> context) {
        sender = new Sender<>(context, channel);
        stored = new Threads(context.outbox(), context.dialect(), channel);
        incidents = new IncidentMessages<>(sender, this, context.rendering());
    }

    void add(Place place, Notice.Incident incident) {
        if (!arrived.offer(new Arrived(place, incident))) {
            LOG.error("too many messages wait for {}; not told: {}", place.room(), incident.text());
        }
    }

    /// Does one thing, if allowed. Returns the time of the next turn.
    Instant turn() {
        for (var next = arrived.poll(); next != null; next = arrived.poll()) {
            // Chats recognize a message by its number. The outbox counts from a much later date.
            number = Math.max(number + 1, sender.wall().toEpochMilli());
            incidents.add(
                    new Outbox.OutboxEntry(number, sender.wall(), new Outbox.Outgoing(next.place(), next.incident())),
                    next.incident());
        }
        return sender.now().isBefore(sender.restingUntil()) ? sender.restingUntil() : incidents.turn();
    }

    @Override
    public Optional<String> incident(String id) {
        try {
            return Optional.ofNullable(posted.get(id))
                    .or(() -> stored.incident(id))
                    .filter(message -> !message.isEmpty());
        } catch (Journal.JournalException _) {
            return Optional.empty();
        }
    }

    @Override
    public void shown(List<Long> entries, Map<String, String> messages) {
        posted.putAll(messages);
        try {
            stored.shown(List.of(), posted);
        } catch (Journal.JournalException e) {
            LOG.debug("the next bot will not know this message", e);
        }
    }
}
