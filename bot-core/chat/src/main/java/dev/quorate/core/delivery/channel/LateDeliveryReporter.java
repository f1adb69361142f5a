package dev.quorate.core.delivery.channel;

import dev.quorate.core.delivery.channel.ChatCaller.PostedMessage;
import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.delivery.chat.MessageKey;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.layout.Line;
import dev.quorate.core.port.store.Outbox.OutboxEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Explains once why messages reached a channel late: before the result of a run in its thread, or else after the
/// last late message. The delay is stored with every late outbox entry, so it survives a restart.
final class LateDeliveryReporter<M> {
    private static final Logger LOG = LoggerFactory.getLogger(LateDeliveryReporter.class);
    static final Duration LATE_AFTER = Duration.ofMinutes(3);
    private static final Duration BACKLOGGED_AFTER = Duration.ofSeconds(1);

    /// A shorter outage needs no explanation.
    private static final Duration MIN_OUTAGE = Duration.ofSeconds(10);

    private static final String NO_THREAD = "-";
    private static final String KEY_PREFIX = "late/";

    /// - `thread`: the thread that got all late lines; `-` if there were several threads, or none
    private record Delay(Instant from, Instant to, long entry, String thread) {
        String toMetadata() {
            return from + " " + to + " " + entry + " " + thread;
        }

        static Optional<Delay> parse(String stored) {
            var part = stored.split(" ", -1);
            if (part.length < 4) {
                return Optional.empty();
            }
            var from = Instant.parse(part[0]);
            var to = Instant.parse(part[1]);
            return Optional.of(new Delay(from, to, Long.parseLong(part[2]), part[3]));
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

    /// Notes an entry that is being delivered, if it is late. Returns the metadata to store with it.
    Map<String, String> noteIfLate(Instant queuedAt, long entry, Optional<String> thread) {
        if (!(isLate(queuedAt) || wasHeldByOutage(queuedAt)) || isExplained(queuedAt, thread)) {
            return Map.of();
        }
        var here = thread.orElse(NO_THREAD);
        unreportedDelay = Optional.of(unreportedDelay
                .map(known -> new Delay(
                        queuedAt.isBefore(known.from()) ? queuedAt : known.from(),
                        known.to(),
                        entry,
                        known.thread().equals(here) ? here : NO_THREAD))
                .orElse(new Delay(queuedAt, chatCaller.wallTime(), entry, here)));
        return Map.of(metadataKey(), unreportedDelay.get().toMetadata());
    }

    private boolean wasHeldByOutage(Instant queuedAt) {
        return chatCaller
                .lastOutage()
                .filter(outage -> outage.to().isAfter(queuedAt))
                .filter(outage -> !outage.to().isBefore(outage.from().plus(MIN_OUTAGE)))
                .isPresent();
    }

    /// Whether a report in this thread is newer than an entry that was written at this time.
    boolean isExplained(Instant queuedAt, Optional<String> thread) {
        return thread.flatMap(root -> channelMetadata.get(explainedKey(root)))
                .filter(at -> !queuedAt.isAfter(Instant.parse(at)))
                .isPresent();
    }

    /// Posts the report that a run's thread needs before the result. Returns the next turn; empty if it needs none.
    Optional<Instant> reportBeforeResult(OutboxEntry result, String thread) {
        var known = unreportedDelay.filter(delay -> delay.thread().equals(thread));
        if (known.isEmpty() && wasHeldByOutage(result.at()) && !isExplained(result.at(), Optional.of(thread))) {
            return Optional.of(report(new Delay(result.at(), chatCaller.wallTime(), result.number(), thread)));
        }
        return known.map(this::report);
    }

    /// Posts the report, after everything else is delivered. Returns the next turn; NEVER if there is no report.
    Instant sendNext() {
        return unreportedDelay.map(this::report).orElse(NextTurn.NEVER);
    }

    private Instant report(Delay delay) {
        var thread = Optional.of(delay.thread()).filter(root -> !root.equals(NO_THREAD));
        var key = MessageKey.of(delay.entry(), "gap");
        var posted = chatCaller.post(thread, false, () -> renderer.renderText(describeDelay(delay)), key, delay.from());
        return switch (posted) {
            case Result.Done<PostedMessage> _ -> markReported(delay);
            case Result.Later<PostedMessage>(var pause) -> chatCaller.timeAfter(pause);
            case Result.Refused<PostedMessage> no -> {
                LOG.error("no report of what came late to {}: {}", chatCaller.channel(), no.error());
                yield markReported(delay);
            }
        };
    }

    private Instant markReported(Delay delay) {
        var rest = unreportedDelay.filter(known -> !known.equals(delay));
        channelMetadata.store(Map.of(
                metadataKey(),
                rest.map(Delay::toMetadata).orElse(""),
                explainedKey(delay.thread()),
                chatCaller.wallTime().toString()));
        unreportedDelay = rest;
        return chatCaller.now();
    }

    private Line describeDelay(Delay delay) {
        var outage = chatCaller
                .lastOutage()
                .filter(known ->
                        !known.to().isBefore(delay.from()) && !known.from().isAfter(delay.to()));
        return Line.of((outage.isPresent() ? "I could not reach " : "I could not post to ") + chat + " from ")
                .andTime(outage.map(known -> known.from()).orElse(delay.from()))
                .and(" to ")
                .andTime(outage.map(known -> known.to()).orElse(delay.to()))
                .and(". My messages from that time appear here late.");
    }

    private String explainedKey(String thread) {
        return "explained/" + chatCaller.channel() + "/" + thread;
    }

    static boolean isDelayKey(String key) {
        return key.startsWith(KEY_PREFIX);
    }

    private String metadataKey() {
        return KEY_PREFIX + chatCaller.channel();
    }
}
