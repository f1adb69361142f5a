package dev.quorate.core.delivery.channel;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.run.Place;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends those of the watch's messages to a channel that the outbox could not take. The channel's own sender
/// pauses meanwhile, because it cannot store what it has sent.
public final class UnstoredIncidentSender<M> implements IncidentSender.Memory {
    private static final Logger LOG = LoggerFactory.getLogger(UnstoredIncidentSender.class);

    /// Bounds what can arrive during one call: several messages for each cluster of the largest configuration.
    private static final int QUEUE_CAPACITY = 10_000;

    private record QueuedIncident(Place place, Notice.Incident incident) {}

    private final Queue<QueuedIncident> newIncidents = new LinkedBlockingQueue<>(QUEUE_CAPACITY);
    private final Map<String, AlarmThread> threads = new HashMap<>();
    private final ChatCaller<M> chatCaller;
    private final ChannelMetadata channelMetadata;
    private final IncidentSender<M> incidents;
    private final FileSender<M> files;
    private long lastEntryNumber;

    public UnstoredIncidentSender(String channel, DeliveryContext<M> context) {
        chatCaller = new ChatCaller<>(context, channel);
        channelMetadata = new ChannelMetadata(context.outbox(), context.dialect(), channel);
        files = new FileSender<>(chatCaller, context);
        incidents = new IncidentSender<>(chatCaller, this, files, context.rendering());
    }

    public void add(Place place, Notice.Incident incident) {
        if (!newIncidents.offer(new QueuedIncident(place, incident))) {
            LOG.error("too many messages wait for {}; not told: {}", place.room(), incident.text());
        }
    }

    /// Does one thing, if allowed. Returns the time of the next turn.
    public Instant sendNext() {
        for (var next = newIncidents.poll(); next != null; next = newIncidents.poll()) {
            // Chats recognize a message by its number. The outbox counts from a much later date.
            lastEntryNumber =
                    Math.max(lastEntryNumber + 1, chatCaller.wallTime().toEpochMilli());
            var outgoing = new Outbox.Outgoing(next.place(), next.incident());
            incidents.add(new Outbox.OutboxEntry(lastEntryNumber, chatCaller.wallTime(), outgoing), next.incident());
        }
        return chatCaller.runFirstReady(
                List.of(() -> incidents.postNext(Long.MAX_VALUE), incidents::editNext, files::sendNext));
    }

    @Override
    public AlarmThread findAlarmThread(String alarm) {
        try {
            return threads.computeIfAbsent(alarm, channelMetadata::findAlarmThread);
        } catch (AuditRecord.StoreException _) {
            return AlarmThread.EMPTY;
        }
    }

    @Override
    public void storeAlarmThread(String alarm, AlarmThread thread, List<Long> delivered) {
        threads.put(alarm, thread);
        try {
            channelMetadata.storeAlarmThread(alarm, thread, List.of());
        } catch (AuditRecord.StoreException e) {
            LOG.debug("the next bot will not know this message", e);
        }
    }
}
