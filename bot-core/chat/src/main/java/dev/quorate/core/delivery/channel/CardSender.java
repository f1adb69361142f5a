package dev.quorate.core.delivery.channel;

import com.google.common.collect.Comparators;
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
import java.time.Duration;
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

    /// A card that has failed this often without a clear answer counts as refused.
    private static final int MAX_FAILURES = 4;

    private static final Duration REFUSED_EDIT_PAUSE = Duration.ofMinutes(1);

    /// The undelivered cards of one run.
    private static final class PendingCard {
        private final List<Long> entries = new ArrayList<>();
        private final long firstEntry;
        private final Place place;
        private Card newest;
        private Instant queuedAt;
        private boolean isFirstCard;
        private boolean isShown;
        private long lostPosts;
        private int failedEdits;
        private Instant nextEditAt = Instant.MIN;

        /// Why the chat refused the card. If present, only plain text is posted.
        private Optional<String> refusalError = Optional.empty();

        PendingCard(OutboxEntry entry, Card card, boolean isFirstCard) {
            firstEntry = entry.number();
            place = entry.outgoing().place();
            newest = card;
            queuedAt = entry.at();
            this.isFirstCard = isFirstCard;
        }

        void add(OutboxEntry entry, Card card) {
            entries.add(entry.number());
            newest = card;
            queuedAt = entry.at();
            isShown = false;
        }
    }

    private final ChatCaller<M> chatCaller;
    private final ChannelMetadata channelMetadata;
    private final ChatRenderer<M> renderer;
    private final String chat;
    private final boolean letsOthersEdit;
    private final ApproverNotifier<M> approverNotifier;
    private final WholePlanSender<M> plans;
    private final Map<RunId, PendingCard> pendingCards = new LinkedHashMap<>();

    CardSender(
            ChatCaller<M> chatCaller,
            ChannelMetadata channelMetadata,
            DeliveryContext<M> context,
            ApproverNotifier<M> approverNotifier) {
        this.chatCaller = chatCaller;
        this.channelMetadata = channelMetadata;
        renderer = context.rendering();
        chat = context.dialect().name();
        letsOthersEdit = context.dialect().letsOthersEdit();
        this.approverNotifier = approverNotifier;
        plans = new WholePlanSender<>(chatCaller, channelMetadata, context);
    }

    /// Queues a card. Returns true if it needs a first post, which must be made in order with the lines.
    boolean add(OutboxEntry entry, Card card) {
        var known = pendingCards.get(card.run());
        var isFirstCard =
                known == null && channelMetadata.cardMessage(card.run()).isEmpty();
        if (known == null) {
            known = new PendingCard(entry, card, isFirstCard);
            pendingCards.put(card.run(), known);
        }
        known.add(entry, card);
        approverNotifier.track(card);
        return isFirstCard;
    }

    /// Posts the card of a run. Returns the next turn: now once it is posted, later if it must wait.
    Instant postFirstCard(RunId run, Runnable onOpened) {
        var card = pendingCards.get(run);
        if (card == null) {
            onOpened.run();
            return chatCaller.now();
        }
        if (card.refusalError.isPresent()) {
            return postFallback(card, card.refusalError.get(), onOpened);
        }
        var inThread = channelMetadata.originOf(card.place).flatMap(CommandOrigin::cardIn);
        channelMetadata.registerPlan(card.newest);
        var key = MessageKey.of(card.firstEntry);
        var lostBefore = chatCaller.lostPosts();
        var posted =
                chatCaller.post(inThread, inThread.isPresent(), () -> renderSafely(card.newest), key, card.queuedAt);
        return switch (posted) {
            case Result.Done<PostedMessage>(var sent) -> {
                storeCardLocation(card, sent, inThread);
                card.isFirstCard = false;
                onOpened.run();
                yield chatCaller.now();
            }
            case Result.Later<PostedMessage>(var pause) -> {
                if (chatCaller.isPaused() && (!chatCaller.isDown() || chatCaller.hasGivenUpReading())) {
                    // The whole channel seems closed, but it may be only the card. If the fallback fails too, the
                    // next turn begins with the card again.
                    yield postFallback(card, chatCaller.isDown() ? "no usable answer" : "not permitted", onOpened);
                }
                card.lostPosts += chatCaller.lostPosts() - lostBefore;
                yield card.lostPosts >= MAX_FAILURES
                        ? markRefused(card, "no usable answer")
                        : chatCaller.timeAfter(pause);
            }
            case Result.Refused<PostedMessage> refusal -> markRefused(card, refusal.error());
        };
    }

    private void storeCardLocation(PendingCard card, PostedMessage sent, Optional<String> thread) {
        var metadata = new HashMap<>(
                channelMetadata.cardMetadata(card.newest, card.place, sent.id(), thread.orElse(sent.id())));
        metadata.putAll(plans.metadataForCard(card.newest, sent));
        channelMetadata.store(metadata);
        card.isShown = !sent.wasFound();
    }

    private Instant markRefused(PendingCard card, String error) {
        LOG.error("{} refused the card of {}: {}. It is sent as plain text instead.", chat, card.newest.run(), error);
        card.refusalError = Optional.of(error);
        return chatCaller.now();
    }

    /// Posts text instead of a refused card. The run is still reported in lines, and in the other chats.
    private Instant postFallback(PendingCard card, String error, Runnable onOpened) {
        var request = card.newest.request();
        var words = renderer.renderPlain(FallbackText.truncate(request.asker() + " asks for plan "
                + request.digest().brief() + ": " + request.plan().title() + ". " + chat + " refused its card (" + error
                + "), so the whole plan follows in this message's thread."));
        return switch (chatCaller.post(
                Optional.empty(), false, () -> words, MessageKey.of(card.firstEntry, "plain"), card.queuedAt)) {
            case Result.Done<PostedMessage>(var sent) -> {
                var metadata =
                        new HashMap<>(channelMetadata.cardMetadata(card.newest, card.place, sent.id(), sent.id()));
                metadata.putAll(WholePlanSender.metadataWithoutCard(card.newest));
                channelMetadata.store(metadata);
                card.isFirstCard = false;
                card.isShown = true;
                onOpened.run();
                yield chatCaller.now();
            }
            case Result.Later<PostedMessage>(var pause) -> chatCaller.timeAfter(pause);
            case Result.Refused<PostedMessage> refusal ->
                retryTime(card, refusal).orElseGet(() -> {
                    channelMetadata.markDelivered(card.entries, Map.of());
                    return dropCard(card, onOpened);
                });
        };
    }

    /// Returns when to retry the card itself, if the chat refuses even plain text.
    private Optional<Instant> retryTime(PendingCard card, Result.Refused<?> refusal) {
        var until = chatCaller.retryTimeIfUnclear(refusal, card.queuedAt);
        until.ifPresent(_ -> card.refusalError = Optional.empty());
        return until;
    }

    private Instant dropCard(PendingCard card, Runnable onOpened) {
        pendingCards.remove(card.newest.run());
        onOpened.run();
        return chatCaller.now();
    }

    /// Edits the card that has waited longest, and mentions the people who must be notified of it.
    Instant sendNext() {
        var next = NextTurn.NEVER;
        for (var card : List.copyOf(pendingCards.values())) {
            if (!card.isFirstCard) {
                var turn = card.isShown ? sendFollowUps(card) : editCard(card);
                if (!turn.isAfter(chatCaller.now())) {
                    return turn;
                }
                next = Comparators.min(next, turn);
            }
        }
        return next;
    }

    private Instant editCard(PendingCard card) {
        var sent = channelMetadata.cardMessage(card.newest.run());
        if (sent.isEmpty()) {
            return card.refusalError.isPresent() ? markShown(card) : repostCard(card);
        }
        var isRefused = card.refusalError.isPresent();
        var visibility = channelMetadata.visibilityOf(card.newest.run());
        if (card.newest.state() == RunState.WAITING && mustStayUnedited(card, visibility)) {
            return markShown(card);
        }
        var isPlanDue = !card.newest.state().isOver()
                && (visibility instanceof PlanVisibility.MessagesDue || !visibility.showsWholePlan());
        if (!isPlanDue && chatCaller.now().isBefore(card.nextEditAt)) {
            return card.nextEditAt;
        }
        Edit<M> edit = isRefused ? new Edit.PlainCardState<>(card.newest) : new Edit.CardState<>(card.newest);
        return switch (chatCaller.update(sent.get(), edit, 0, card.queuedAt)) {
            case Result.Done<String> _ -> {
                if (!isRefused) {
                    plans.markShown(card.newest);
                }
                yield markShown(card);
            }
            case Result.Later<String>(var pause) -> {
                if (chatCaller.isPaused()) {
                    card.failedEdits++;
                }

                yield isPlanDue && card.failedEdits >= MAX_FAILURES ? markShown(card) : chatCaller.timeAfter(pause);
            }
            case Result.Refused<String> refusal
            when refusal.reach() == Result.Scope.UNCLEAR ->
                isRefused ? postponeEdit(card, isPlanDue) : markRefused(card, refusal.error());
            case Result.Refused<String> _ when isRefused -> markShown(card);
            case Result.Refused<String> refusal -> {
                var run = card.newest.run();
                LOG.error(
                        "{} refused the edit of the card of {}: {}. {}",
                        chat,
                        run,
                        refusal.error(),
                        refusal.whatToDo());
                yield repostCard(card);
            }
        };
    }

    /// The chat refuses even the simplest edit. It may still take posts, so only this card waits.
    private Instant postponeEdit(PendingCard card, boolean isPlanDue) {
        if (isPlanDue || !chatCaller.isWorthRetrying(card.queuedAt)) {
            return markShown(card);
        }
        card.refusalError = Optional.empty();
        card.nextEditAt = chatCaller.timeAfter(REFUSED_EDIT_PAUSE);
        return card.nextEditAt;
    }

    /// A waiting plan's message that shows the plan, or says where it is, is not replaced by one that may fail. Where
    /// others can edit it, an edit of ours would also hide theirs from the check at the next vote.
    private boolean mustStayUnedited(PendingCard card, PlanVisibility visibility) {
        return card.refusalError.isPresent()
                || switch (visibility) {
                    case PlanVisibility.MessagesDue _, PlanVisibility.InMessages _ -> true;
                    case PlanVisibility.Missing _ -> false;
                    case PlanVisibility.OnCard _,
                            PlanVisibility.Nowhere _,
                            PlanVisibility.FileSent _,
                            PlanVisibility.InThread _ -> letsOthersEdit;
                };
    }

    /// Posts the card again, because it was deleted or cannot be edited any more. If the old card began its thread,
    /// the new one begins another, because a chat may hide a thread that has lost its first message.
    private Instant repostCard(PendingCard card) {
        var before = channelMetadata.cardMessage(card.newest.run());
        var root = channelMetadata.threadRoot(card.newest.run()).filter(at -> !before.equals(Optional.of(at)));
        var key = MessageKey.of(card.entries.getFirst(), "again");
        return switch (chatCaller.post(root, root.isPresent(), () -> renderSafely(card.newest), key, card.queuedAt)) {
            case Result.Done<PostedMessage>(var sent) -> {
                storeCardLocation(card, sent, root);
                yield chatCaller.now();
            }
            case Result.Later<PostedMessage>(var pause) -> chatCaller.timeAfter(pause);
            case Result.Refused<PostedMessage> refusal -> markRefused(card, refusal.error());
        };
    }

    private Instant markShown(PendingCard card) {
        card.isShown = true;
        return chatCaller.now();
    }

    private Instant sendFollowUps(PendingCard card) {
        var whole = plans.sendNext(card.newest, card.firstEntry, card.queuedAt);
        if (whole.isPresent()) {
            return whole.get();
        }
        var until = approverNotifier.mentionApprovers(
                card.newest, card.firstEntry, card.queuedAt, channelMetadata.originOf(card.place));
        if (until.isPresent()) {
            return until.get();
        }
        channelMetadata.markDelivered(card.entries, Map.of());
        plans.forget(card.newest.run());
        pendingCards.remove(card.newest.run());
        return chatCaller.now();
    }

    private M renderSafely(Card card) {
        try {
            return renderer.renderCard(card);
        } catch (RuntimeException e) {
            LOG.error("the card of {} cannot be laid out", card.run(), e);
            return renderer.renderText(FallbackText.truncate(
                    card.request().plan().title() + ": " + card.stateLabel() + ". " + card.last()));
        }
    }

    boolean isEmpty() {
        return pendingCards.isEmpty();
    }
}
