package dev.quorate.core.delivery.channel;

import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.Outbox.OutboxEntry;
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
public final class ChannelSender<M> {
    private static final int QUEUE_CAPACITY = 2_000;

    /// The summary calls people and holds up the channel's other lines, so it waits no longer after the run's end.
    public static final Duration MAX_SUMMARY_WAIT = Duration.ofSeconds(10);

    /// After an outage, all journals of the run may be waiting. This counts from the report of the outage.
    private static final Duration MAX_CATCH_UP_WAIT = Duration.ofSeconds(30);

    /// An item that must be posted in order.
    private sealed interface QueuedItem {
        record Line(OutboxEntry entry) implements QueuedItem {}

        record FirstCard(RunId run) implements QueuedItem {}

        /// The end of a run. Those of its journals and picture that are not sent by `until` follow the summary.
        record Summary(OutboxEntry entry, RunId run, Instant until) implements QueuedItem {}
    }

    private final ChatCaller<M> chatCaller;
    private final ChannelMetadata channelMetadata;
    private final LineSender<M> lines;
    private final CardSender<M> cards;
    private final ApproverNotifier<M> approverNotifier;
    private final IncidentSender<M> incidents;
    private final HostLogSender<M> logs;
    private final QuorumPictureSender<M> pictures;
    private final LateDeliveryReporter<M> late;
    private final Duration summaryWait;
    private final Deque<QueuedItem> sendQueue = new ArrayDeque<>();
    private final Queue<OutboxEntry> unroutedEntries = new LinkedBlockingQueue<>(QUEUE_CAPACITY);

    public ChannelSender(String channel, DeliveryContext<M> context) {
        chatCaller = new ChatCaller<>(context, channel);
        summaryWait = context.summaryWait();
        channelMetadata = new ChannelMetadata(context.outbox(), context.dialect(), channel);
        late = new LateDeliveryReporter<>(chatCaller, channelMetadata, context);
        approverNotifier =
                new ApproverNotifier<>(chatCaller, channelMetadata, context.rendering(), context.approvers());
        incidents = new IncidentSender<>(chatCaller, channelMetadata, context.rendering());
        cards = new CardSender<>(chatCaller, channelMetadata, context, approverNotifier);
        logs = new HostLogSender<>(chatCaller, channelMetadata, context, late);
        pictures = new QuorumPictureSender<>(chatCaller, channelMetadata, context);
        lines = new LineSender<>(chatCaller, channelMetadata, context, late, this::metadataFor, this::onDelivered);
    }

    /// Adds an entry that was already waiting when this process started.
    public void addBacklogEntry(OutboxEntry entry) {
        chatCaller.markBacklogEntry(entry.number());
        route(entry);
    }

    /// Adds an entry. Returns false if the queue is full.
    public boolean add(OutboxEntry entry) {
        return unroutedEntries.offer(entry);
    }

    /// Registers a card that was shown before this process started and is still waiting.
    public void trackOpenCard(Card card) {
        approverNotifier.track(card);
    }

    public void queuePicture(RunId run) {
        pictures.enqueue(run);
    }

    /// Does one thing, if allowed. Returns the time of the next turn: now or earlier if more work is ready.
    public Instant sendNext() {
        routeNewEntries();
        var now = chatCaller.now();
        if (now.isBefore(chatCaller.pausedUntil())) {
            return chatCaller.pausedUntil();
        }
        var told = sendNextInOrder();
        if (!told.isAfter(now) || now.isBefore(chatCaller.pausedUntil())) {
            return told;
        }
        var shown = NextTurn.earlierOf(
                incidents.sendNext(), NextTurn.earlierOf(cards.sendNext(), approverNotifier.sendDueReminders()));
        var next = NextTurn.earlierOf(told, shown);
        if (!next.isAfter(now) || !sendQueue.isEmpty()) {
            return next;
        }
        var rest = logs.isEmpty() ? pictures.sendNext() : logs.sendNext();
        if (logs.isEmpty() && cards.isEmpty() && rest.equals(NextTurn.NEVER)) {
            rest = late.sendNext();
        }
        return NextTurn.earlierOf(next, rest);
    }

    /// Sorting reads stored metadata. If that fails, the outbox entry stays queued for the next turn.
    private void routeNewEntries() {
        for (var entry = unroutedEntries.peek(); entry != null; entry = unroutedEntries.peek()) {
            route(entry);
            unroutedEntries.remove();
        }
    }

    private void route(OutboxEntry entry) {
        switch (entry.outgoing().notice()) {
            case Notice.CardShown(var card) -> {
                if (cards.add(entry, card)) {
                    sendQueue.addLast(new QueuedItem.FirstCard(card.run()));
                }
            }
            case Notice.Incident incident -> incidents.add(entry, incident);
            case Notice.HostLines output -> logs.add(entry, output, Optional.empty());
            case Notice.HostSpill(var last, var slice) -> logs.add(entry, last, Optional.of(slice));
            case Notice.StepChanged step -> {
                if (endsStep(step)) {
                    logs.endLogs(step.run(), entry.number());
                }
                sendQueue.addLast(new QueuedItem.Line(entry));
            }
            case Notice.RunChanged run -> {
                if (pausesOrEndsRun(run)) {
                    logs.endLogs(run.run(), entry.number());
                }
                if (run.state().isOver()) {
                    var until = chatCaller.deadlineAfter(summaryWait, entry.at());
                    sendQueue.addLast(new QueuedItem.Summary(entry, run.run(), until));
                } else {
                    sendQueue.addLast(new QueuedItem.Line(entry));
                }
            }
            case Notice.VoteCast _,
                    Notice.HealthSeen _,
                    Notice.PlanPreviewed _,
                    Notice.Refused _,
                    Notice.Answered _,
                    Notice.QuorumShown _,
                    Notice.Reported _,
                    Notice.Offered _,
                    Notice.AlreadyAsked _,
                    Notice.Timed _,
                    Notice.Abridged _,
                    Notice.Broken _ -> sendQueue.addLast(new QueuedItem.Line(entry));
        }
    }

    private static boolean endsStep(Notice.StepChanged step) {
        return switch (step.state()) {
            case VERIFIED, FAILED, NOT_DONE -> true;
            case STARTED, ACTED, DEFERRED, UNKNOWN, WAITING -> false;
        };
    }

    private static boolean pausesOrEndsRun(Notice.RunChanged run) {
        return switch (run.state()) {
            case WAITING, RUNNING -> false;
            case PAUSED, NEEDS_PERSON, STOPPED, DONE, FAILED, DENIED, EXPIRED, VOID -> true;
        };
    }

    private Map<String, String> metadataFor(OutboxEntry entry) {
        var metadata = new HashMap<String, String>();
        if (entry.outgoing().notice() instanceof Notice.StepChanged step && endsStep(step)) {
            metadata.putAll(logs.endMetadata(step.run(), entry.number()));
        }
        if (entry.outgoing().notice() instanceof Notice.RunChanged run) {
            if (pausesOrEndsRun(run)) {
                metadata.putAll(logs.endMetadata(run.run(), entry.number()));
            }
            if (run.state().isOver() && !pictures.isSentOrSkipped(run.run())) {
                metadata.put(QuorumPictureSender.metadataKey(run.run()), QuorumPictureSender.PENDING);
            }
        }
        return metadata;
    }

    private Instant sendNextInOrder() {
        return switch (sendQueue.peekFirst()) {
            case null -> NextTurn.NEVER;
            case QueuedItem.FirstCard(var run) -> cards.postFirstCard(run, sendQueue::removeFirst);
            case QueuedItem.Summary summary -> sendSummary(summary);
            case QueuedItem.Line _ -> lines.sendNext(leadingLineEntries());
        };
    }

    private Instant sendSummary(QueuedItem.Summary summary) {
        var entry = summary.entry();
        var run = summary.run();
        var thread = channelMetadata.threadRoot(run);
        var afterReport = thread.flatMap(root -> late.reportBeforeResult(entry, root));
        if (afterReport.isPresent()) {
            sendQueue.removeFirst();
            sendQueue.addFirst(new QueuedItem.Summary(entry, run, chatCaller.timeAfter(MAX_CATCH_UP_WAIT)));
            return afterReport.get();
        }
        // An outage that has just begun either ends soon, or gets its report.
        var isNewOutage = thread.isPresent() && chatCaller.isDown() && !late.isExplained(entry.at(), thread);
        var until = isNewOutage ? chatCaller.timeAfter(summaryWait) : summary.until();
        if (chatCaller.now().isBefore(until) && (logs.hasLogsOf(run) || !pictures.isSentOrSkipped(run))) {
            pictures.enqueue(run);
            return NextTurn.earlierOf(until, logs.hasLogsOf(run) ? logs.sendNext() : pictures.sendNext());
        }
        return lines.sendNext(List.of(entry));
    }

    private List<OutboxEntry> leadingLineEntries() {
        var first = new ArrayList<OutboxEntry>();
        for (var item : sendQueue) {
            if (first.size() == LineBatch.MAX_ENTRIES || !(item instanceof QueuedItem.Line(var entry))) {
                break;
            }
            first.add(entry);
        }
        return first;
    }

    private void onDelivered(List<OutboxEntry> entries) {
        entries.forEach(entry -> {
            if (sendQueue.peekFirst() instanceof QueuedItem.Summary summary
                    && summary.entry().equals(entry)) {
                sendQueue.removeFirst();
                pictures.enqueue(summary.run());
            } else {
                sendQueue.remove(new QueuedItem.Line(entry));
            }
        });
    }
}
