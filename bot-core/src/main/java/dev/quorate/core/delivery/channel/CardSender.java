package dev.quorate.core.delivery.channel;

import dev.quorate.core.delivery.channel.ChatCaller.PostedMessage;
import dev.quorate.core.delivery.chat.ChatDialect.CommandOrigin;
import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.delivery.chat.MessageKey;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.notice.Card;
import dev.quorate.core.port.store.Outbox.OutboxEntry;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Posts each card of a channel once, then edits it to keep it current. If several cards of one run are pending, only
/// the newest is shown, and the older ones count as delivered with it.
final class CardSender<M> {
    private static final Logger LOG = LoggerFactory.getLogger(CardSender.class);

    /// The undelivered cards of one run.
    private static final class PendingCard {
        private final List<Long> entries = new ArrayList<>();
        private final long first;
        private final Place place;
        private Card newest;
        private Instant written;
        private boolean opens;
        private boolean isShown;

        /// Why the chat refused the card. If present, only plain text is posted.
        private Optional<String> refused = Optional.empty();

        PendingCard(OutboxEntry entry, Card card, boolean opens) {
            first = entry.number();
            place = entry.outgoing().place();
            newest = card;
            written = entry.at();
            this.opens = opens;
        }

        void add(OutboxEntry entry, Card card) {
            entries.add(entry.number());
            newest = card;
            written = entry.at();
            isShown = false;
        }
    }

    private final ChatCaller<M> chatCaller;
    private final ChannelMetadata channelMetadata;
    private final ChatRenderer<M> rendering;
    private final String chat;
    private final ApproverNotifier<M> approverNotifier;
    private final WholePlanSender<M> plans;
    private final Map<RunId, PendingCard> waiting = new LinkedHashMap<>();

    CardSender(
            ChatCaller<M> chatCaller,
            ChannelMetadata channelMetadata,
            DeliveryContext<M> context,
            ApproverNotifier<M> approverNotifier) {
        this.chatCaller = chatCaller;
        this.channelMetadata = channelMetadata;
        rendering = context.rendering();
        chat = context.dialect().name();
        this.approverNotifier = approverNotifier;
        plans = new WholePlanSender<>(chatCaller, channelMetadata, context);
    }

    /// Queues a card. Returns true if it needs a first post, which must be made in order with the lines.
    boolean add(OutboxEntry entry, Card card) {
        var known = waiting.get(card.run());
        var opens = known == null && channelMetadata.cardMessage(card.run()).isEmpty();
        if (known == null) {
            known = new PendingCard(entry, card, opens);
            waiting.put(card.run(), known);
        }
        known.add(entry, card);
        approverNotifier.track(card);
        return opens;
    }

    /// Posts the card of a run. Returns the next turn: now once it is posted, later if it must wait.
    Instant postFirstCard(RunId run, Runnable opened) {
        var card = waiting.get(run);
        if (card == null) {
            opened.run();
            return chatCaller.now();
        }
        if (card.refused.isPresent()) {
            return postFallback(card, card.refused.get(), opened);
        }
        var inThread = channelMetadata.originOf(card.place).flatMap(CommandOrigin::cardIn);
        channelMetadata.registerPlan(card.newest);
        var key = MessageKey.of(card.first);
        var posted =
                chatCaller.post(inThread, inThread.isPresent(), () -> renderSafely(card.newest), key, card.written);
        return switch (posted) {
            case Result.Done<PostedMessage>(var sent) -> {
                storePosted(card, sent, inThread);
                card.opens = false;
                opened.run();
                yield chatCaller.now();
            }
            case Result.Later<PostedMessage>(var pause) -> chatCaller.timeAfter(pause);
            case Result.Refused<PostedMessage> no -> markRefused(card, no.error());
        };
    }

    private void storePosted(PendingCard card, PostedMessage sent, Optional<String> thread) {
        var metadata = new HashMap<>(
                channelMetadata.cardMetadata(card.newest, card.place, sent.id(), thread.orElse(sent.id())));
        metadata.putAll(plans.metadataForCard(card.newest, sent));
        channelMetadata.store(metadata);
        card.isShown = !sent.wasFound();
    }

    private Instant markRefused(PendingCard card, String error) {
        LOG.error("{} refused the card of {}: {}. Words take its place.", chat, card.newest.run(), error);
        card.refused = Optional.of(error);
        return chatCaller.now();
    }

    /// Posts text instead of a refused card. The run is still reported in lines, and in the other chats.
    private Instant postFallback(PendingCard card, String error, Runnable opened) {
        var plan = card.newest.request().plan();
        var words = rendering.renderText(FallbackText.truncate(
                chat + " refused the card of this plan, " + error + ". All of it is in the file below, and"
                        + " typed commands still work. "
                        + plan.title() + ": say `approve "
                        + plan.digest().brief() + "` or `deny "
                        + plan.digest().brief() + " because ...`."));
        return switch (chatCaller.post(
                Optional.empty(), false, () -> words, MessageKey.of(card.first, "plain"), card.written)) {
            case Result.Done<PostedMessage>(var sent) -> {
                var metadata =
                        new HashMap<>(channelMetadata.cardMetadata(card.newest, card.place, sent.id(), sent.id()));
                metadata.putAll(WholePlanSender.metadataWithoutCard(card.newest));
                channelMetadata.store(metadata);
                card.opens = false;
                card.isShown = true;
                opened.run();
                yield chatCaller.now();
            }
            case Result.Later<PostedMessage>(var pause) -> chatCaller.timeAfter(pause);
            case Result.Refused<PostedMessage> no ->
                retryTime(card, no).orElseGet(() -> {
                    channelMetadata.markDelivered(card.entries, Map.of());
                    return dropCard(card, opened);
                });
        };
    }

    /// Returns when to retry the card itself, if the chat refuses even plain text.
    private Optional<Instant> retryTime(PendingCard card, Result.Refused<?> no) {
        var until = chatCaller.retryTimeIfUnclear(no, card.written);
        until.ifPresent(_ -> card.refused = Optional.empty());
        return until;
    }

    private Instant dropCard(PendingCard card, Runnable opened) {
        waiting.remove(card.newest.run());
        opened.run();
        return chatCaller.now();
    }

    /// Edits the card that has waited longest, and mentions the people who must be notified of it.
    Instant sendNext() {
        var next = NextTurn.NEVER;
        for (var card : List.copyOf(waiting.values())) {
            if (!card.opens) {
                var turn = card.isShown ? sendFollowUps(card) : editCard(card);
                if (!turn.isAfter(chatCaller.now())) {
                    return turn;
                }
                next = NextTurn.earlierOf(next, turn);
            }
        }
        return next;
    }

    private Instant editCard(PendingCard card) {
        var sent = channelMetadata.cardMessage(card.newest.run());
        if (sent.isEmpty()) {
            return repostCard(card);
        }
        var isRefused = card.refused.isPresent();
        if (isRefused && card.newest.state() == RunState.WAITING) {
            // The posted message shows the plan or says where it is. It must stay until the plan is decided.
            return markShown(card);
        }
        return switch (chatCaller.update(
                sent.get(), () -> isRefused ? renderState(card.newest) : renderSafely(card.newest), 0, card.written)) {
            case Result.Done<String> _ -> {
                if (!isRefused) {
                    plans.markShown(card.newest);
                }
                yield markShown(card);
            }
            case Result.Later<String>(var pause) -> chatCaller.timeAfter(pause);
            case Result.Refused<String> no
            when no.reach() == Result.Scope.UNCLEAR ->
                isRefused ? retryTime(card, no).orElseGet(() -> markShown(card)) : markRefused(card, no.error());
            case Result.Refused<String> no -> {
                var run = card.newest.run();
                LOG.error("{} refused the edit of the card of {}: {}. {}", chat, run, no.error(), no.whatToDo());
                yield repostCard(card);
            }
        };
    }

    /// Posts the card again, because it was deleted or cannot be edited any more. If the old card began its thread,
    /// the new one begins another, because a chat may hide a thread that has lost its first message.
    private Instant repostCard(PendingCard card) {
        var before = channelMetadata.cardMessage(card.newest.run());
        var root = channelMetadata.threadRoot(card.newest.run()).filter(at -> !before.equals(Optional.of(at)));
        var key = MessageKey.of(card.entries.getFirst(), "again");
        return switch (chatCaller.post(root, root.isPresent(), () -> renderSafely(card.newest), key, card.written)) {
            case Result.Done<PostedMessage>(var sent) -> {
                storePosted(card, sent, root);
                yield chatCaller.now();
            }
            case Result.Later<PostedMessage>(var pause) -> chatCaller.timeAfter(pause);
            case Result.Refused<PostedMessage> no -> {
                LOG.error("no card of {} could be posted in {}: {}", card.newest.run(), chat, no.error());
                yield markShown(card);
            }
        };
    }

    private Instant markShown(PendingCard card) {
        card.isShown = true;
        return chatCaller.now();
    }

    private Instant sendFollowUps(PendingCard card) {
        var whole = plans.sendNext(card.newest, card.first, card.written);
        if (whole.isPresent()) {
            return whole.get();
        }
        var until = approverNotifier.mentionApprovers(
                card.newest, card.first, card.written, channelMetadata.originOf(card.place));
        if (until.isPresent()) {
            return until.get();
        }
        channelMetadata.markDelivered(card.entries, Map.of());
        waiting.remove(card.newest.run());
        return chatCaller.now();
    }

    private M renderState(Card card) {
        return rendering.renderText(card.request().plan().title() + ": " + card.stateLabel() + ".");
    }

    private M renderSafely(Card card) {
        try {
            return rendering.renderCard(card);
        } catch (RuntimeException e) {
            LOG.error("the card of {} cannot be laid out", card.run(), e);
            return rendering.renderText(FallbackText.truncate(
                    card.request().plan().title() + ": " + card.stateLabel() + ". " + card.last()));
        }
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }
}
