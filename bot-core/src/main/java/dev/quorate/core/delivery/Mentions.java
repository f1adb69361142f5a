package dev.quorate.core.delivery;

import dev.quorate.core.approval.Request;
import dev.quorate.core.delivery.Dialect.Asked;
import dev.quorate.core.delivery.Sender.PostedMessage;
import dev.quorate.core.notice.Card;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Mentions the possible approvers in a card's thread: once when the card is posted, and again when half of the time
/// to approve has passed.
final class Mentions<M> {
    private static final Logger LOG = LoggerFactory.getLogger(Mentions.class);

    private final Sender<M> sender;
    private final Threads threads;
    private final Rendering<M> rendering;
    private final Function<Request, List<String>> approvers;
    private final Map<RunId, Card> open = new LinkedHashMap<>();

    Mentions(Sender<M> sender, Threads threads, Rendering<M> rendering, Function<Request, List<String>> approvers) {
        this.sender = sender;
        this.threads = threads;
        this.rendering = rendering;
        this.approvers = approvers;
    }

    /// Tracks whether this card still waits for votes.
    void seen(Card card) {
        if (card.state() == RunState.WAITING) {
            open.put(card.run(), card);
        } else {
            open.remove(card.run());
        }
    }

    /// Mentions the approvers of a waiting card once. Returns empty if there is nothing to wait for.
    Optional<Instant> turn(Card card, long entry, Instant written, Optional<Asked> asked) {
        if (card.state() != RunState.WAITING) {
            return Optional.empty();
        }
        var members = members(card, asked.map(Asked::user));
        return members.isEmpty() || !sender.wall().isBefore(card.request().expires())
                ? Optional.empty()
                : once("called", card, () -> rendering.call(card, members), Key.of(entry, "call"), written);
    }

    /// Sends the reminders that are due. Returns the time of the next turn.
    Instant turn() {
        var next = NextTurn.NEVER;
        for (var card : List.copyOf(open.values())) {
            var due = halfTime(card);
            var left = Duration.between(sender.wall(), due);
            if (left.isPositive()) {
                next = NextTurn.sooner(next, sender.now().plus(left));
            } else {
                var until = reminded(card);
                if (until.isEmpty()) {
                    open.remove(card.run());
                    return sender.now();
                }
                next = NextTurn.sooner(next, until.get());
            }
        }
        return next;
    }

    private Optional<Instant> reminded(Card card) {
        var asker = threads.asker(card.run());
        var members = members(card, asker);
        return members.isEmpty()
                        || !sender.wall().isBefore(card.request().expires())
                        || threads.root(card.run()).isEmpty()
                ? Optional.empty()
                : once(
                        "reminded",
                        card,
                        () -> rendering.reminder(card, members),
                        Key.of(0, "reminder " + card.run()),
                        halfTime(card));
    }

    private Optional<Instant> once(String what, Card card, Supplier<M> message, Key key, Instant written) {
        var metadataKey = what + "/" + card.run();
        if (threads.has(metadataKey)) {
            return Optional.empty();
        }
        return switch (sender.post(threads.root(card.run()), false, message, key, written)) {
            case Result.Done<PostedMessage>(var sent) -> {
                threads.store(Map.of(metadataKey, threads.location(sent.id())));
                yield Optional.empty();
            }
            case Result.Later<PostedMessage>(var pause) -> Optional.of(sender.after(pause));
            case Result.Refused<PostedMessage> no -> {
                var until = sender.mayPass(no, written);
                if (until.isEmpty()) {
                    LOG.error("nobody was called for {}: {}", card.run(), no.error());
                }
                yield until;
            }
        };
    }

    private List<String> members(Card card, Optional<String> asker) {
        return approvers.apply(card.request()).stream()
                .filter(member -> !asker.equals(Optional.of(member)))
                .toList();
    }

    private static Instant halfTime(Card card) {
        var request = card.request();
        return request.posted()
                .plus(Duration.between(request.posted(), request.expires()).dividedBy(2));
    }
}
