package dev.quorate.core.delivery.channel;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.delivery.channel.ChatCaller.PostedMessage;
import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.delivery.chat.MessageKey;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.layout.Line;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Counts the lines that reached a channel late, and posts one report once all of them are delivered. The count is
/// stored with every late outbox entry, so it survives a restart.
final class LateDeliveryReporter<M> {
    private static final Logger LOG = LoggerFactory.getLogger(LateDeliveryReporter.class);
    static final Duration LATE_AFTER = Duration.ofMinutes(3);
    private static final Duration BACKLOGGED_AFTER = Duration.ofSeconds(1);

    /// - `thread`: the thread that got all late lines; `-` if there were several threads, or none
    private record Delay(Instant from, Instant to, long lines, long entry, String thread) {
        String toMetadata() {
            return from + " " + to + " " + lines + " " + entry + " " + thread;
        }

        static Optional<Delay> parse(String stored) {
            var part = stored.split(" ", -1);
            if (part.length != 5) {
                return Optional.empty();
            }
            var from = Instant.parse(part[0]);
            var to = Instant.parse(part[1]);
            return Optional.of(new Delay(from, to, Long.parseLong(part[2]), Long.parseLong(part[3]), part[4]));
        }
    }

    private final ChatCaller<M> chatCaller;
    private final ChannelMetadata channelMetadata;
    private final ChatRenderer<M> renderer;
    private final String chat;
    private Optional<Delay> unreportedDelay;

    LateDeliveryReporter(ChatCaller<M> chatCaller, ChannelMetadata channelMetadata, DeliveryContext<M> context) {
        this.chatCaller = chatCaller;
        this.channelMetadata = channelMetadata;
        renderer = context.rendering();
        chat = context.dialect().name();
        unreportedDelay = channelMetadata.get(metadataKey()).flatMap(Delay::parse);
    }

    /// Checks whether an entry written at this time has been waiting for earlier ones.
    boolean isBacklogged(Instant queuedAt) {
        return chatCaller.wallTime().isAfter(queuedAt.plus(BACKLOGGED_AFTER));
    }

    boolean isLate(Instant queuedAt) {
        return chatCaller.wallTime().isAfter(queuedAt.plus(LATE_AFTER));
    }

    /// Counts an entry that is being delivered, if it is late. Returns the metadata to store with it.
    Map<String, String> countIfLate(Instant queuedAt, long entry, long lines, Optional<String> thread) {
        if (!isLate(queuedAt)) {
            return Map.of();
        }
        var here = thread.orElse("-");
        unreportedDelay = Optional.of(unreportedDelay
                .map(known -> new Delay(
                        queuedAt.isBefore(known.from()) ? queuedAt : known.from(),
                        known.to(),
                        known.lines() + lines,
                        entry,
                        known.thread().equals(here) ? here : "-"))
                .orElse(new Delay(queuedAt, chatCaller.wallTime(), lines, entry, here)));
        return Map.of(metadataKey(), unreportedDelay.get().toMetadata());
    }

    /// Posts the report, after everything else is delivered. Returns the next turn; NEVER if there is no report.
    Instant sendNext() {
        if (unreportedDelay.isEmpty()) {
            return NextTurn.NEVER;
        }
        var now = unreportedDelay.get();
        var thread = now.thread().equals("-") ? Optional.<String>empty() : Optional.of(now.thread());
        var key = MessageKey.of(now.entry(), "gap");
        return switch (chatCaller.post(thread, false, () -> renderer.renderText(describeDelay(now)), key, now.from())) {
            case Result.Done<PostedMessage> _ -> clearDelay();
            case Result.Later<PostedMessage>(var pause) -> chatCaller.timeAfter(pause);
            case Result.Refused<PostedMessage> no -> {
                LOG.error("no report of what came late to {}: {}", chatCaller.channel(), no.error());
                yield clearDelay();
            }
        };
    }

    private Instant clearDelay() {
        channelMetadata.store(Map.of(metadataKey(), ""));
        unreportedDelay = Optional.empty();
        return chatCaller.now();
    }

    private Line describeDelay(Delay delay) {
        var outage = chatCaller
                .lastOutage()
                .filter(known ->
                        !known.to().isBefore(delay.from()) && !known.from().isAfter(delay.to()));
        var lines = Amounts.count(delay.lines(), "line above was", "lines above were");
        return Line.of((outage.isPresent() ? "I could not reach " : "I could not post to ") + chat + " from ")
                .andTime(outage.map(known -> known.from()).orElse(delay.from()))
                .and(" to ")
                .andTime(outage.map(known -> known.to()).orElse(delay.to()))
                .and("; " + lines + " late.");
    }

    private String metadataKey() {
        return "late/" + chatCaller.channel();
    }
}
