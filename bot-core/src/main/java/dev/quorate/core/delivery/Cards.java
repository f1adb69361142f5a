package dev.quorate.core.delivery;

import dev.quorate.core.delivery.Dialect.Asked;
import dev.quorate.core.delivery.Sender.PostedMessage;
import dev.quorate.core.notice.Card;
import dev.quorate.core.port.Outbox.OutboxEntry;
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
final class Cards<M> {
    private static final Logger LOG = LoggerFactory.getLogger(Cards.class);

    /// The undelivered cards of one run.
    private static final class Waiting {
        private final List<Long> entries = new ArrayList<>();
        private final long first;
        private final Place place;
        private Card newest;
        private Instant written;
        private boolean opens;
        private boolean isShown;

        /// Why the chat refused the card. If present, only plain text is posted.
        private Optional<String> refused = Optional.empty();

        Waiting(OutboxEntry entry, Card card, boolean opens) {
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

    private final Sender<M> sender;
    private final Threads threads;
    private final Rendering<M> rendering;
    private final String chat;
    private final Mentions<M> mentions;
    private final WholePlans<M> plans;
    private final Map<RunId, Waiting> waiting = new LinkedHashMap<>();

    Cards(Sender<M> sender, Threads threads, DeliveryContext<M> context, Mentions<M> mentions) {
        this.sender = sender;
        this.threads = threads;
        rendering = context.rendering();
        chat = context.dialect().name();
        this.mentions = mentions;
        plans = new WholePlans<>(sender, threads, context);
    }

    /// Queues a card. Returns true if it needs a first post, which must be made in order with the lines.
    boolean add(OutboxEntry entry, Card card) {
        var known = waiting.get(card.run());
        var opens = known == null && threads.card(card.run()).isEmpty();
        if (known == null) {
            known = new Waiting(entry, card, opens);
            waiting.put(card.run(), known);
        }
        known.add(entry, card);
        mentions.seen(card);
        return opens;
    }

    /// Posts the card of a run. Returns the next turn: now once it is posted, later if it must wait.
    Instant open(RunId run, Runnable opened) {
        var card = waiting.get(run);
        if (card == null) {
            opened.run();
            return sender.now();
        }
        if (card.refused.isPresent()) {
            return aside(card, card.refused.get(), opened);
        }
        var inThread = threads.asked(card.place).flatMap(Asked::cardIn);
        threads.expect(card.newest);
        var posted = sender.post(
                inThread, inThread.isPresent(), () -> laidOut(card.newest), Key.of(card.first), card.written);
        return switch (posted) {
            case Result.Done<PostedMessage>(var sent) -> {
                storePosted(card, sent, inThread);
                card.opens = false;
                opened.run();
                yield sender.now();
            }
            case Result.Later<PostedMessage>(var pause) -> sender.after(pause);
            case Result.Refused<PostedMessage> no -> refused(card, no.error());
        };
    }

    private void storePosted(Waiting card, PostedMessage sent, Optional<String> thread) {
        var metadata = new HashMap<>(threads.remember(card.newest, card.place, sent.id(), thread.orElse(sent.id())));
        metadata.putAll(plans.onCard(card.newest, sent));
        threads.store(metadata);
        card.isShown = !sent.wasFound();
    }

    private Instant refused(Waiting card, String error) {
        LOG.error("{} refused the card of {}: {}. Words take its place.", chat, card.newest.run(), error);
        card.refused = Optional.of(error);
        return sender.now();
    }

    /// Posts text instead of a refused card. The run is still reported in lines, and in the other chats.
    private Instant aside(Waiting card, String error, Runnable opened) {
        var plan = card.newest.request().plan();
        var words = rendering.words(FallbackText.first(
                chat + " refused the card of this plan, " + error + ". All of it is in the file below, and"
                        + " typed commands still work. "
                        + plan.title() + ": say `approve "
                        + plan.digest().brief() + "` or `deny "
                        + plan.digest().brief() + " because ...`."));
        return switch (sender.post(Optional.empty(), false, () -> words, Key.of(card.first, "plain"), card.written)) {
            case Result.Done<PostedMessage>(var sent) -> {
                var metadata = new HashMap<>(threads.remember(card.newest, card.place, sent.id(), sent.id()));
                metadata.putAll(WholePlans.withoutCard(card.newest));
                threads.store(metadata);
                card.opens = false;
                card.isShown = true;
                opened.run();
                yield sender.now();
            }
            case Result.Later<PostedMessage>(var pause) -> sender.after(pause);
            case Result.Refused<PostedMessage> no ->
                retryTime(card, no).orElseGet(() -> {
                    threads.delivered(card.entries, Map.of());
                    return gone(card, opened);
                });
        };
    }

    /// Returns when to retry the card itself, if the chat refuses even plain text.
    private Optional<Instant> retryTime(Waiting card, Result.Refused<?> no) {
        var until = sender.mayPass(no, card.written);
        until.ifPresent(_ -> card.refused = Optional.empty());
        return until;
    }

    private Instant gone(Waiting card, Runnable opened) {
        waiting.remove(card.newest.run());
        opened.run();
        return sender.now();
    }

    /// Edits the card that has waited longest, and mentions the people who must be notified of it.
    Instant turn() {
        var next = NextTurn.NEVER;
        for (var card : List.copyOf(waiting.values())) {
            if (!card.opens) {
                var turn = card.isShown ? called(card) : edited(card);
                if (!turn.isAfter(sender.now())) {
                    return turn;
                }
                next = NextTurn.sooner(next, turn);
            }
        }
        return next;
    }

    private Instant edited(Waiting card) {
        var sent = threads.card(card.newest.run());
        if (sent.isEmpty()) {
            return reopened(card);
        }
        var isRefused = card.refused.isPresent();
        if (isRefused && card.newest.state() == RunState.WAITING) {
            // The posted message shows the plan or says where it is. It must stay until the plan is decided.
            return shown(card);
        }
        return switch (sender.update(
                sent.get(), () -> isRefused ? state(card.newest) : laidOut(card.newest), 0, card.written)) {
            case Result.Done<String> _ -> {
                if (!isRefused) {
                    plans.markShown(card.newest);
                }
                yield shown(card);
            }
            case Result.Later<String>(var pause) -> sender.after(pause);
            case Result.Refused<String> no
            when no.reach() == Result.Reach.UNCLEAR ->
                isRefused ? retryTime(card, no).orElseGet(() -> shown(card)) : refused(card, no.error());
            case Result.Refused<String> no -> {
                LOG.error(
                        "{} refused the edit of the card of {}: {}. {}",
                        chat,
                        card.newest.run(),
                        no.error(),
                        no.whatToDo());
                yield reopened(card);
            }
        };
    }

    /// Posts the card again, because it was deleted or cannot be edited any more. If the old card began its thread,
    /// the new one begins another, because a chat may hide a thread that has lost its first message.
    private Instant reopened(Waiting card) {
        var before = threads.card(card.newest.run());
        var root = threads.root(card.newest.run()).filter(at -> !before.equals(Optional.of(at)));
        var key = Key.of(card.entries.getFirst(), "again");
        return switch (sender.post(root, root.isPresent(), () -> laidOut(card.newest), key, card.written)) {
            case Result.Done<PostedMessage>(var sent) -> {
                storePosted(card, sent, root);
                yield sender.now();
            }
            case Result.Later<PostedMessage>(var pause) -> sender.after(pause);
            case Result.Refused<PostedMessage> no -> {
                LOG.error("no card of {} could be posted in {}: {}", card.newest.run(), chat, no.error());
                yield shown(card);
            }
        };
    }

    private Instant shown(Waiting card) {
        card.isShown = true;
        return sender.now();
    }

    private Instant called(Waiting card) {
        var whole = plans.turn(card.newest, card.first, card.written);
        if (whole.isPresent()) {
            return whole.get();
        }
        var until = mentions.turn(card.newest, card.first, card.written, threads.asked(card.place));
        if (until.isPresent()) {
            return until.get();
        }
        threads.delivered(card.entries, Map.of());
        waiting.remove(card.newest.run());
        return sender.now();
    }

    private M state(Card card) {
        return rendering.words(card.request().plan().title() + ": " + card.word() + ".");
    }

    private M laidOut(Card card) {
        try {
            return rendering.card(card);
        } catch (RuntimeException e) {
            LOG.error("the card of {} cannot be laid out", card.run(), e);
            return rendering.words(
                    FallbackText.first(card.request().plan().title() + ": " + card.word() + ". " + card.last()));
        }
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }
}
