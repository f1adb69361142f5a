package dev.quorate.core.delivery;

import dev.quorate.core.delivery.Sender.PostedMessage;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.Outbox.OutboxEntry;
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
final class IncidentMessages<M> {

    private static final Logger LOG = LoggerFactory.getLogger(IncidentMessages.class);

    private record Pending(Notice.Incident newest, List<Long> entries, Instant firstWritten) {}

    /// Remembers which of the chat's messages shows an incident.
    interface Locations {
        Optional<String> incident(String id);

        /// Notes the entries as delivered, and the message of each incident. An empty one was deleted.
        void shown(List<Long> entries, Map<String, String> messages);
    }

    private final Sender<M> sender;
    private final Locations locations;
    private final Rendering<M> rendering;
    private final Map<String, Pending> pending = new LinkedHashMap<>();
    /// The messages that the chat has refused as they are.
    private final Set<String> plain = new HashSet<>();

    IncidentMessages(Sender<M> sender, Locations locations, Rendering<M> rendering) {
        this.sender = sender;
        this.locations = locations;
        this.rendering = rendering;
    }

    void add(OutboxEntry entry, Notice.Incident incident) {
        pending.merge(
                incident.id(),
                new Pending(incident, List.of(entry.number()), entry.at()),
                (old, next) -> new Pending(
                        incident,
                        Stream.concat(old.entries().stream(), next.entries().stream())
                                .toList(),
                        old.firstWritten()));
    }

    /// Returns the time of the next turn.
    Instant turn() {
        var next = NextTurn.NEVER;
        for (var one : List.copyOf(pending.values())) {
            var turn = locations
                    .incident(one.newest().id())
                    .map(message -> edited(one, message))
                    .orElseGet(() -> posted(one));
            if (!turn.isAfter(sender.now())) {
                return turn;
            }
            next = NextTurn.sooner(next, turn);
        }
        return next;
    }

    private Instant posted(Pending one) {
        var incident = one.newest();
        if (incident.stage() == Notice.Incident.Stage.REPLACED) {
            return done(one, Map.of());
        }
        var key = Key.of(one.entries().getFirst(), plain.contains(incident.id()) ? "plain" : "");
        return switch (sender.post(Optional.empty(), false, () -> message(incident), key, one.firstWritten())) {
            case Result.Done<PostedMessage>(var sent) -> {
                var where = Map.of(incident.id(), sent.id());
                if (!sent.wasFound()) {
                    yield done(one, where);
                }
                // It may show an older version, so an edit follows.
                locations.shown(List.of(), where);
                yield sender.now();
            }
            case Result.Later<PostedMessage>(var pause) -> sender.after(pause);
            case Result.Refused<PostedMessage> no -> refused(one, no);
        };
    }

    private Instant edited(Pending one, String message) {
        var incident = one.newest();
        return switch (sender.update(message, () -> message(incident), 0, one.firstWritten())) {
            case Result.Done<String> _ -> done(one, Map.of());
            case Result.Later<String>(var pause) -> sender.after(pause);
            case Result.Refused<String> no when no.reach() == Result.Reach.UNCLEAR -> refused(one, no);
            case Result.Refused<String> _ -> {
                // Somebody has deleted it, so it is posted again.
                locations.shown(List.of(), Map.of(incident.id(), ""));
                yield sender.now();
            }
        };
    }

    private Instant refused(Pending one, Result.Refused<?> no) {
        LOG.error("a message of the watch was refused: {}. {}", no.error(), no.whatToDo());
        return plain.add(one.newest().id())
                ? sender.now()
                : sender.mayPass(no, one.firstWritten()).orElseGet(() -> done(one, Map.of()));
    }

    private M message(Notice.Incident incident) {
        return rendering
                .line(plain.contains(incident.id()) ? incident.headlineOnly() : incident)
                .message();
    }

    private Instant done(Pending one, Map<String, String> messages) {
        locations.shown(one.entries(), messages);
        pending.remove(one.newest().id());
        plain.remove(one.newest().id());
        return sender.now();
    }
}
