package dev.quorate.core.delivery;

import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.Outbox.OutboxEntry;
import dev.quorate.core.run.RunId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;

/// The only sender of a channel. Lines go first and in order. Cards are kept current as often as the chat allows. Host
/// journals are sent when nothing else is waiting. The summary of a run waits a little for the run's journals and
/// picture, so that it ends the thread.
///
/// Each turn does one thing and returns the time of the next turn. The caller does the scheduling.
final class ChannelSender<M> {
    private static final int ROOM = 2_000;

    /// The summary calls people and holds up the channel's other lines, so it waits no longer after the run's end.
    private static final Duration SUMMARY_WAITS = Duration.ofSeconds(10);

    /// An item that must be posted in order.
    private sealed interface Item {
        record Line(OutboxEntry entry) implements Item {}

        record Opening(RunId run) implements Item {}

        /// The journals and the picture of a finished run. What is not sent by `until` follows the summary.
        record Attachments(RunId run, Instant until) implements Item {}
    }

    private final Sender<M> sender;
    private final Lines<M> lines;
    private final Cards<M> cards;
    private final Mentions<M> mentions;
    private final IncidentMessages<M> incidents;
    private final HostLogs<M> logs;
    private final Pictures<M> pictures;
    private final BacklogReport<M> late;
    private final Deque<Item> waiting = new ArrayDeque<>();
    private final Queue<OutboxEntry> arrived = new LinkedBlockingQueue<>(ROOM);

    ChannelSender(String channel, DeliveryContext<M> context) {
        sender = new Sender<>(context, channel);
        var threads = new Threads(context.outbox(), context.dialect(), channel);
        late = new BacklogReport<>(sender, threads, context);
        mentions = new Mentions<>(sender, threads, context.rendering(), context.approvers());
        incidents = new IncidentMessages<>(sender, threads, context.rendering());
        cards = new Cards<>(sender, threads, context, mentions);
        logs = new HostLogs<>(sender, threads, context, late);
        pictures = new Pictures<>(sender, threads, context);
        lines = new Lines<>(sender, threads, context, late, this::toRemember, this::delivered);
    }

    /// Adds an entry that was already waiting when this process started.
    void addFromBefore(OutboxEntry entry) {
        sender.before(entry.number());
        sort(entry);
    }

    /// Adds an entry. Returns false if the queue is full.
    boolean add(OutboxEntry entry) {
        return arrived.offer(entry);
    }

    /// Registers a card that was shown before this process started and is still waiting.
    void stillOpen(Card card) {
        mentions.seen(card);
    }

    void owesPicture(RunId run) {
        pictures.owe(run);
    }

    /// Does one thing, if allowed. Returns the time of the next turn: now or earlier if more work is ready.
    Instant turn() {
        sortArrived();
        var now = sender.now();
        if (now.isBefore(sender.restingUntil())) {
            return sender.restingUntil();
        }
        var told = told();
        if (!told.isAfter(now) || now.isBefore(sender.restingUntil())) {
            return told;
        }
        var shown = NextTurn.sooner(incidents.turn(), NextTurn.sooner(cards.turn(), mentions.turn()));
        var next = NextTurn.sooner(told, shown);
        if (!next.isAfter(now) || !waiting.isEmpty()) {
            return next;
        }
        var rest = logs.isEmpty() ? pictures.turn() : logs.turn();
        if (logs.isEmpty() && cards.isEmpty() && rest.equals(NextTurn.NEVER)) {
            rest = late.turn();
        }
        return NextTurn.sooner(next, rest);
    }

    /// Sorting reads stored metadata. If that fails, the outbox entry stays queued for the next turn.
    private void sortArrived() {
        for (var entry = arrived.peek(); entry != null; entry = arrived.peek()) {
            sort(entry);
            arrived.remove();
        }
    }

    private void sort(OutboxEntry entry) {
        switch (entry.outgoing().notice()) {
            case Notice.CardShown(var card) -> {
                if (cards.add(entry, card)) {
                    waiting.addLast(new Item.Opening(card.run()));
                }
            }
            case Notice.Incident incident -> incidents.add(entry, incident);
            case Notice.HostLines output -> logs.add(entry, output, Optional.empty());
            case Notice.HostSpill(var last, var slice) -> logs.add(entry, last, Optional.of(slice));
            case Notice.StepChanged step -> {
                if (isEnd(step)) {
                    logs.over(step.run(), entry.number());
                }
                waiting.addLast(new Item.Line(entry));
            }
            case Notice.RunChanged run -> {
                if (isPause(run)) {
                    logs.over(run.run(), entry.number());
                }
                if (run.state().over()) {
                    waiting.addLast(new Item.Attachments(run.run(), sender.within(SUMMARY_WAITS, entry.at())));
                }
                waiting.addLast(new Item.Line(entry));
            }
            case Notice.VoteCast _,
                    Notice.HealthSeen _,
                    Notice.PlanPreviewed _,
                    Notice.Refused _,
                    Notice.Answered _,
                    Notice.Reported _,
                    Notice.Offered _,
                    Notice.AlreadyAsked _,
                    Notice.Timed _,
                    Notice.Abridged _,
                    Notice.Broken _ -> waiting.addLast(new Item.Line(entry));
        }
    }

    private static boolean isEnd(Notice.StepChanged step) {
        return switch (step.state()) {
            case VERIFIED, FAILED, NOT_DONE -> true;
            case STARTED, ACTED, DEFERRED, UNKNOWN, WAITING -> false;
        };
    }

    private static boolean isPause(Notice.RunChanged run) {
        return switch (run.state()) {
            case WAITING, RUNNING -> false;
            case PAUSED, NEEDS_PERSON, STOPPED, DONE, FAILED, DENIED, EXPIRED, VOID -> true;
        };
    }

    private Map<String, String> toRemember(OutboxEntry entry) {
        var metadata = new HashMap<String, String>();
        if (entry.outgoing().notice() instanceof Notice.StepChanged step && isEnd(step)) {
            metadata.putAll(logs.remember(step.run(), entry.number()));
        }
        if (entry.outgoing().notice() instanceof Notice.RunChanged run) {
            if (isPause(run)) {
                metadata.putAll(logs.remember(run.run(), entry.number()));
            }
            if (run.state().over() && !pictures.isSettled(run.run())) {
                metadata.put(Pictures.metadataKey(run.run()), Pictures.OWED);
            }
        }
        return metadata;
    }

    private Instant told() {
        return switch (waiting.peekFirst()) {
            case null -> NextTurn.NEVER;
            case Item.Opening(var run) -> cards.open(run, waiting::removeFirst);
            case Item.Attachments(var run, var until) -> attached(run, until);
            case Item.Line _ -> lines.turn(firstLines());
        };
    }

    private Instant attached(RunId run, Instant until) {
        if (sender.now().isBefore(until) && (logs.has(run) || !pictures.isSettled(run))) {
            pictures.owe(run);
            return NextTurn.sooner(until, logs.has(run) ? logs.turn() : pictures.turn());
        }
        waiting.removeFirst();
        return sender.now();
    }

    private List<OutboxEntry> firstLines() {
        var first = new ArrayList<OutboxEntry>();
        for (var item : waiting) {
            if (first.size() == LineBatch.MOST || !(item instanceof Item.Line(var entry))) {
                break;
            }
            first.add(entry);
        }
        return first;
    }

    private void delivered(List<OutboxEntry> entries) {
        entries.forEach(entry -> {
            waiting.remove(new Item.Line(entry));
            if (entry.outgoing().notice() instanceof Notice.RunChanged run
                    && run.state().over()) {
                pictures.owe(run.run());
            }
        });
    }
}
