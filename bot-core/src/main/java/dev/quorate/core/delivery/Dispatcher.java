package dev.quorate.core.delivery;

import dev.quorate.core.cluster.Url;
import dev.quorate.core.notice.Card;
import dev.quorate.core.port.Outbox.OutboxEntry;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.Progress;
import dev.quorate.core.run.RunId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Hands each waiting outbox entry of a chat to the sender of its channel, exactly once.
final class Dispatcher<M> {
    private static final int PAGE = 500;
    private static final int RECENT = 200;

    /// A placeholder. A reminder lists no commands, so the endpoint that they would use does not matter.
    private static final Url NOWHERE = new Url("http", "127.0.0.1", 2379);

    private final DeliveryContext<M> context;
    private final Consumer<ChannelSender<M>> begun;
    private final Map<String, ChannelSender<M>> senders = new HashMap<>();
    private long sorted;

    /// `begun` is called once for each sender, when it has its first outbox entry.
    Dispatcher(DeliveryContext<M> context, Consumer<ChannelSender<M>> begun) {
        this.context = context;
        this.begun = begun;
    }

    /// Distributes all waiting entries before any sender has its first turn. Otherwise a fast sender could split
    /// entries that belong together.
    void open() {
        for (var waiting = page(); !waiting.isEmpty(); waiting = page()) {
            for (var entry : waiting) {
                sender(entry.outgoing().place()).addFromBefore(entry);
                sorted = entry.number();
            }
        }
        context.journal().open().forEach(this::stillOpen);
        context.journal().runs().stream().limit(RECENT).forEach(this::owedPicture);
        senders.values().forEach(begun);
    }

    /// Distributes new entries. Returns false if some must wait because a sender's queue is full.
    boolean sort() {
        for (var waiting = page(); !waiting.isEmpty(); waiting = page()) {
            for (var entry : waiting) {
                if (!accepted(entry)) {
                    return false;
                }
                sorted = entry.number();
            }
        }
        return true;
    }

    private boolean accepted(OutboxEntry entry) {
        var channel = entry.outgoing().place().channel();
        var isNew = !senders.containsKey(channel);
        var sender = sender(entry.outgoing().place());
        var accepted = sender.add(entry);
        if (isNew) {
            begun.accept(sender);
        }
        return accepted;
    }

    private List<OutboxEntry> page() {
        return context.outbox().waiting(context.dialect().chat(), sorted, PAGE);
    }

    private ChannelSender<M> sender(Place place) {
        return senders.computeIfAbsent(place.channel(), channel -> new ChannelSender<>(channel, context));
    }

    private void stillOpen(RunId run) {
        var progress = progress(run);
        here(progress).ifPresent(sender -> sender.stillOpen(Card.of(progress, NOWHERE)));
    }

    private void owedPicture(RunId run) {
        if (context.outbox()
                .metadata(context.dialect().chat(), Pictures.metadataKey(run))
                .filter(Pictures.OWED::equals)
                .isPresent()) {
            here(progress(run)).ifPresent(sender -> sender.owesPicture(run));
        }
    }

    /// The sender of the channel where the run is shown in this chat, wherever it was asked for.
    private Optional<ChannelSender<M>> here(Progress progress) {
        return progress.placeIn(context.dialect().chat()).map(this::sender);
    }

    private Progress progress(RunId run) {
        return Progress.of(context.journal().entries(run));
    }
}
