package dev.quorate.core.delivery.channel;

import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.Outbox.OutboxEntry;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/// Sends the watch's messages to one channel. Each incident has an [AlarmThreadSender] while something of it waits.
final class IncidentSender<M> {

    private final ChatCaller<M> chatCaller;
    private final Function<String, AlarmThreadSender<M>> newSender;
    private final Map<String, AlarmThreadSender<M>> byAlarm = new LinkedHashMap<>();

    IncidentSender(ChatCaller<M> chatCaller, ChannelMetadata metadata, FileSender<M> files, ChatRenderer<M> renderer) {
        this.chatCaller = chatCaller;
        newSender = alarm -> new AlarmThreadSender<>(alarm, chatCaller, metadata, files, renderer);
    }

    void add(OutboxEntry entry, Notice.Incident incident) {
        byAlarm.computeIfAbsent(incident.alarm(), newSender).add(new PendingTurn(entry, incident));
    }

    /// Posts the oldest turn, unless it is younger than the outbox entry `before`. Returns the time of the next turn.
    Instant postNext(long before) {
        return byAlarm.values().stream()
                .filter(sender -> sender.firstUnposted() < before)
                .min(Comparator.comparingLong(AlarmThreadSender::firstUnposted))
                .map(AlarmThreadSender::postNext)
                .orElse(NextTurn.NEVER);
    }

    /// Brings one posted message up to date. Returns the time of the next turn.
    Instant editNext() {
        byAlarm.values().removeIf(AlarmThreadSender::isEmpty);
        return chatCaller.runFirstReady(byAlarm.values().stream()
                .<Supplier<Instant>>map(sender -> sender::editNext)
                .toList());
    }
}
