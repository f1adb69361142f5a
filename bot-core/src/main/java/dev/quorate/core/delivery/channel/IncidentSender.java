package dev.quorate.core.delivery.channel;

import dev.quorate.core.delivery.channel.ChatCaller.PostedMessage;
import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.delivery.chat.MessageKey;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.Outbox.OutboxEntry;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Posts each of the watch's messages in a channel once, then edits it. Of several pending versions only the newest is
/// shown, so a chat that was away gets no alarm for what is over.
final class IncidentSender<M> {

    private static final Logger LOG = LoggerFactory.getLogger(IncidentSender.class);

    private record PendingIncident(Notice.Incident newest, List<Long> entries, Instant firstWritten) {}

    /// Remembers which of the chat's messages shows an incident.
    interface MessageIds {
        Optional<String> findIncidentMessage(String id);

        /// Notes the entries as delivered, and the message of each incident. An empty one was deleted.
        void markIncidentsShown(List<Long> entries, Map<String, String> messages);
    }

    private final ChatCaller<M> chatCaller;
    private final MessageIds messageIds;
    private final ChatRenderer<M> renderer;
    private final Map<String, PendingIncident> pending = new LinkedHashMap<>();
    /// The messages that the chat has refused as they are.
    private final Set<String> headlineOnlyIds = new HashSet<>();

    IncidentSender(ChatCaller<M> chatCaller, MessageIds messageIds, ChatRenderer<M> renderer) {
        this.chatCaller = chatCaller;
        this.messageIds = messageIds;
        this.renderer = renderer;
    }

    void add(OutboxEntry entry, Notice.Incident incident) {
        var old = pending.getOrDefault(incident.id(), new PendingIncident(incident, List.of(), entry.at()));
        var entries = Stream.concat(old.entries().stream(), Stream.of(entry.number()));
        pending.put(incident.id(), new PendingIncident(incident, entries.toList(), old.firstWritten()));
    }

    /// Returns the time of the next turn.
    Instant sendNext() {
        var next = NextTurn.NEVER;
        for (var one : List.copyOf(pending.values())) {
            var turn = messageIds
                    .findIncidentMessage(one.newest().id())
                    .map(message -> editIncident(one, message))
                    .orElseGet(() -> postIncident(one));
            if (!turn.isAfter(chatCaller.now())) {
                return turn;
            }
            next = NextTurn.earlierOf(next, turn);
        }
        return next;
    }

    private Instant postIncident(PendingIncident one) {
        var incident = one.newest();
        if (incident.stage() == Notice.Incident.Stage.REPLACED) {
            return markDelivered(one, Map.of());
        }
        var key = MessageKey.of(one.entries().getFirst(), headlineOnlyIds.contains(incident.id()) ? "plain" : "");
        return switch (chatCaller.post(Optional.empty(), false, () -> render(incident), key, one.firstWritten())) {
            case Result.Done<PostedMessage>(var sent) -> {
                var where = Map.of(incident.id(), sent.id());
                if (!sent.wasFound()) {
                    yield markDelivered(one, where);
                }
                // It may show an older version, so an edit follows.
                messageIds.markIncidentsShown(List.of(), where);
                yield chatCaller.now();
            }
            case Result.Later<PostedMessage>(var pause) -> chatCaller.timeAfter(pause);
            case Result.Refused<PostedMessage> refusal -> onRefused(one, refusal);
        };
    }

    private Instant editIncident(PendingIncident one, String message) {
        var incident = one.newest();
        return switch (chatCaller.update(message, () -> render(incident), 0, one.firstWritten())) {
            case Result.Done<String> _ -> markDelivered(one, Map.of());
            case Result.Later<String>(var pause) -> chatCaller.timeAfter(pause);
            case Result.Refused<String> refusal when refusal.reach() == Result.Scope.UNCLEAR -> onRefused(one, refusal);
            case Result.Refused<String> _ -> {
                // Somebody has deleted it, so it is posted again.
                messageIds.markIncidentsShown(List.of(), Map.of(incident.id(), ""));
                yield chatCaller.now();
            }
        };
    }

    private Instant onRefused(PendingIncident one, Result.Refused<?> refusal) {
        LOG.error("a message of the watch was refused: {}. {}", refusal.error(), refusal.whatToDo());
        return headlineOnlyIds.add(one.newest().id())
                ? chatCaller.now()
                : chatCaller
                        .retryTimeIfUnclear(refusal, one.firstWritten())
                        .orElseGet(() -> markDelivered(one, Map.of()));
    }

    private M render(Notice.Incident incident) {
        return renderer.renderNotice(headlineOnlyIds.contains(incident.id()) ? incident.headlineOnly() : incident)
                .message();
    }

    private Instant markDelivered(PendingIncident one, Map<String, String> messages) {
        messageIds.markIncidentsShown(one.entries(), messages);
        pending.remove(one.newest().id());
        headlineOnlyIds.remove(one.newest().id());
        return chatCaller.now();
    }
}
