package dev.quorate.core.delivery.channel;

import com.google.common.collect.Comparators;
import dev.quorate.core.approval.Request;
import dev.quorate.core.delivery.channel.ChatCaller.PostedMessage;
import dev.quorate.core.delivery.chat.ChatDialect.CommandOrigin;
import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.delivery.chat.MessageKey;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.layout.MentionText;
import dev.quorate.core.notice.Card;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Mentions the possible approvers in a card's thread: once when the card is posted, and again when half of the time
/// to approve has passed.
final class ApproverNotifier<M> {
    private static final Logger LOG = LoggerFactory.getLogger(ApproverNotifier.class);

    private final ChatCaller<M> chatCaller;
    private final ChannelMetadata channelMetadata;
    private final ChatRenderer<M> renderer;
    private final Function<Request, List<String>> approvers;
    private final Map<RunId, Card> openCards = new LinkedHashMap<>();

    /// The runs whose call the chat has refused. They get a plain one, outside the thread.
    private final Set<RunId> refusedCalls = new HashSet<>();

    ApproverNotifier(
            ChatCaller<M> chatCaller,
            ChannelMetadata channelMetadata,
            ChatRenderer<M> renderer,
            Function<Request, List<String>> approvers) {
        this.chatCaller = chatCaller;
        this.channelMetadata = channelMetadata;
        this.renderer = renderer;
        this.approvers = approvers;
    }

    /// Tracks whether this card still waits for votes.
    void track(Card card) {
        if (card.state() == RunState.WAITING) {
            openCards.put(card.run(), card);
        } else {
            openCards.remove(card.run());
            refusedCalls.remove(card.run());
        }
    }

    /// Mentions the approvers of a waiting card once. Returns empty if there is nothing to wait for.
    Optional<Instant> mentionApprovers(Card card, long entry, Instant queuedAt, Optional<CommandOrigin> asked) {
        if (card.state() != RunState.WAITING) {
            return Optional.empty();
        }
        var members = approversToMention(card, asked.map(CommandOrigin::user));
        var visibility = channelMetadata.visibilityOf(card.run());
        if (visibility instanceof PlanVisibility.InMessages && !isExpired(card)) {
            // Plain messages have no buttons, so the command follows them even if there is nobody to mention.
            return postOnce(
                    "prompted",
                    card,
                    () -> renderer.renderPlain(MentionText.plainPlanLine(card), members),
                    MessageKey.of(entry, "prompt"),
                    queuedAt);
        }
        if (members.isEmpty() || isExpired(card)) {
            return Optional.empty();
        }
        var key = MessageKey.of(entry, "call");
        return postOnce(
                "called",
                card,
                () -> refusedCalls.contains(card.run())
                        ? renderer.renderPlain(MentionText.approvalRequestLine(card), members)
                        : renderer.renderMention(card, members),
                key,
                queuedAt);
    }

    /// Sends the reminders that are due. Returns the time of the next turn.
    Instant sendDueReminders() {
        var next = NextTurn.NEVER;
        for (var card : List.copyOf(openCards.values())) {
            var due = reminderTime(card);
            var left = Duration.between(chatCaller.wallTime(), due);
            if (left.isPositive()) {
                next = Comparators.min(next, chatCaller.now().plus(left));
            } else {
                var until = remind(card);
                if (until.isEmpty()) {
                    openCards.remove(card.run());
                    return chatCaller.now();
                }
                next = Comparators.min(next, until.get());
            }
        }
        return next;
    }

    private Optional<Instant> remind(Card card) {
        var asker = channelMetadata.requesterOf(card.run());
        var members = approversToMention(card, asker);
        if (members.isEmpty()
                || isExpired(card)
                || channelMetadata.threadRoot(card.run()).isEmpty()) {
            return Optional.empty();
        }
        var key = MessageKey.of(0, "reminder " + card.run());
        return postOnce(
                "reminded",
                card,
                () -> refusedCalls.contains(card.run())
                        ? renderer.renderPlain(MentionText.reminderLine(card), members)
                        : renderer.renderReminder(card, members),
                key,
                reminderTime(card));
    }

    private boolean isExpired(Card card) {
        return !chatCaller.wallTime().isBefore(card.request().expires());
    }

    private Optional<Instant> postOnce(String what, Card card, Supplier<M> message, MessageKey key, Instant queuedAt) {
        var metadataKey = what + "/" + card.run();
        if (channelMetadata.has(metadataKey)) {
            return Optional.empty();
        }
        var thread =
                refusedCalls.contains(card.run()) ? Optional.<String>empty() : channelMetadata.threadRoot(card.run());
        return switch (chatCaller.post(thread, false, message, key, queuedAt)) {
            case Result.Done<PostedMessage>(var sent) -> {
                channelMetadata.store(Map.of(metadataKey, channelMetadata.prefixWithChannel(sent.id())));
                yield Optional.empty();
            }
            case Result.Later<PostedMessage>(var pause) -> Optional.of(chatCaller.timeAfter(pause));
            case Result.Refused<PostedMessage> no -> {
                if (refusedCalls.add(card.run())) {
                    yield Optional.of(chatCaller.now());
                }
                refusedCalls.remove(card.run());
                var until = chatCaller.retryTimeIfUnclear(no, queuedAt);
                if (until.isEmpty()) {
                    LOG.error("nobody was called for {}: {}", card.run(), no.error());
                }
                yield until;
            }
        };
    }

    private List<String> approversToMention(Card card, Optional<String> asker) {
        return approvers.apply(card.request()).stream()
                .filter(member -> !asker.equals(Optional.of(member)))
                .toList();
    }

    private static Instant reminderTime(Card card) {
        var request = card.request();
        return request.posted()
                .plus(Duration.between(request.posted(), request.expires()).dividedBy(2));
    }
}
