package dev.quorate.core.delivery;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.delivery.channel.ChannelSender;
import dev.quorate.core.delivery.channel.DeliveryContext;
import dev.quorate.core.delivery.channel.QuorumPictureSender;
import dev.quorate.core.notice.Card;
import dev.quorate.core.port.store.Outbox.OutboxEntry;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Hands each waiting outbox entry of a chat to the sender of its channel, exactly once.
final class OutboxDispatcher<M> {
    private static final int PAGE_SIZE = 500;
    private static final int MAX_RECENT_RUNS = 200;

    /// A placeholder. A reminder lists no commands, so the endpoint that they would use does not matter.
    private static final Url DUMMY_ENDPOINT = new Url("http", "127.0.0.1", 2379);

    private final DeliveryContext<M> context;
    private final Consumer<ChannelSender<M>> onNewSender;
    private final Map<String, ChannelSender<M>> senders = new HashMap<>();
    private long lastDispatched;

    /// `onNewSender` is called once for each sender, when it has its first outbox entry.
    OutboxDispatcher(DeliveryContext<M> context, Consumer<ChannelSender<M>> onNewSender) {
        this.context = context;
        this.onNewSender = onNewSender;
    }

    /// Distributes all waiting entries before any sender has its first turn. Otherwise a fast sender could split
    /// entries that belong together.
    void dispatchBacklog() {
        for (var waiting = nextPage(); !waiting.isEmpty(); waiting = nextPage()) {
            for (var entry : waiting) {
                senderFor(entry.outgoing().place()).addBacklogEntry(entry);
                lastDispatched = entry.number();
            }
        }
        context.auditRecord().openRuns().forEach(this::restoreOpenCard);
        context.auditRecord().runs().stream().limit(MAX_RECENT_RUNS).forEach(this::restorePendingPicture);
        senders.values().forEach(onNewSender);
    }

    /// Distributes new entries. Returns false if some must wait because a sender's queue is full.
    boolean dispatchNew() {
        for (var waiting = nextPage(); !waiting.isEmpty(); waiting = nextPage()) {
            for (var entry : waiting) {
                if (!tryEnqueue(entry)) {
                    return false;
                }
                lastDispatched = entry.number();
            }
        }
        return true;
    }

    private boolean tryEnqueue(OutboxEntry entry) {
        var channel = entry.outgoing().place().channel();
        var isNew = !senders.containsKey(channel);
        var sender = senderFor(entry.outgoing().place());
        var accepted = sender.add(entry);
        if (isNew) {
            onNewSender.accept(sender);
        }
        return accepted;
    }

    private List<OutboxEntry> nextPage() {
        return context.outbox().pending(context.dialect().chat(), lastDispatched, PAGE_SIZE);
    }

    private ChannelSender<M> senderFor(Place place) {
        return senders.computeIfAbsent(place.channel(), channel -> new ChannelSender<>(channel, context));
    }

    private void restoreOpenCard(RunId run) {
        var progress = loadProgress(run);
        senderOfRun(progress).ifPresent(sender -> sender.trackOpenCard(Card.of(progress, DUMMY_ENDPOINT)));
    }

    private void restorePendingPicture(RunId run) {
        var picture = context.outbox().metadata(context.dialect().chat(), QuorumPictureSender.metadataKey(run));
        if (picture.equals(Optional.of(QuorumPictureSender.PENDING))) {
            senderOfRun(loadProgress(run)).ifPresent(sender -> sender.queuePicture(run));
        }
    }

    /// The sender of the channel where the run is shown in this chat, wherever it was asked for.
    private Optional<ChannelSender<M>> senderOfRun(RunProgress progress) {
        return progress.placeIn(context.dialect().chat()).map(this::senderFor);
    }

    private RunProgress loadProgress(RunId run) {
        return RunProgress.of(context.auditRecord().entries(run));
    }
}
