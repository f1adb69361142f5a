package dev.quorate.core.delivery.channel;

import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.Outbox.OutboxEntry;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.Slice;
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

/// The only sender of a channel. Lines, first cards, the turns of incidents and the messages of host journals go first,
/// in the order of their events. Cards and alarms are kept current as often as the chat allows. No message waits for an
/// upload: a file begins in its turn, except that journals and pictures are uploaded when nothing else is waiting.
///
/// Each turn does one thing and returns the time of the next turn. The caller does the scheduling.
public final class ChannelSender<M> {
    private static final int QUEUE_CAPACITY = 2_000;

    /// An item that must be posted in order.
    private sealed interface QueuedItem {
        OutboxEntry entry();

        record Line(OutboxEntry entry) implements QueuedItem {}

        record FirstCard(OutboxEntry entry, RunId run) implements QueuedItem {}

        record Journal(OutboxEntry entry, PendingHostLog log) implements QueuedItem {}

        /// The end of a run.
        record Summary(OutboxEntry entry, RunId run) implements QueuedItem {}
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
    private final FileSender<M> files;
    private final Deque<QueuedItem> sendQueue = new ArrayDeque<>();
    private final Queue<OutboxEntry> unroutedEntries = new LinkedBlockingQueue<>(QUEUE_CAPACITY);

    public ChannelSender(String channel, DeliveryContext<M> context) {
        chatCaller = new ChatCaller<>(context, channel);
        files = new FileSender<>(chatCaller, context);
        channelMetadata = new ChannelMetadata(context.outbox(), context.dialect(), channel);
        late = new LateDeliveryReporter<>(chatCaller, channelMetadata, context);
        approverNotifier =
                new ApproverNotifier<>(chatCaller, channelMetadata, context.rendering(), context.approvers());
        incidents = new IncidentSender<>(chatCaller, channelMetadata, files, context.rendering());
        cards = new CardSender<>(chatCaller, channelMetadata, context, approverNotifier);
        logs = new HostLogSender<>(chatCaller, channelMetadata, context, late);
        pictures = new QuorumPictureSender<>(chatCaller, channelMetadata, context);
        lines = new LineSender<>(
                chatCaller, channelMetadata, context, late, files, this::metadataFor, this::onDelivered);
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
        var first = sendQueue.isEmpty()
                ? Long.MAX_VALUE
                : sendQueue.getFirst().entry().number();
        return chatCaller.runFirstReady(List.of(
                () -> chatCaller.hasLastUploadFailed() ? NextTurn.NEVER : files.sendNext(),
                () -> incidents.postNext(first),
                this::sendNextInOrder,
                // Post an incident's message out of order if the line before it is stuck, because it alerts people.
                () -> incidents.postNext(Long.MAX_VALUE),
                cards::sendNext,
                incidents::editNext,
                approverNotifier::sendDueReminders,
                files::sendNext,
                this::sendWhenIdle));
    }

    private Instant sendWhenIdle() {
        if (!sendQueue.isEmpty()) {
            return NextTurn.NEVER;
        }
        var next = logs.isEmpty() ? pictures.sendNext() : logs.sendNext();
        return logs.isEmpty() && cards.isEmpty() && next.equals(NextTurn.NEVER) ? late.sendNext() : next;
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
                    sendQueue.addLast(new QueuedItem.FirstCard(entry, card.run()));
                }
            }
            case Notice.Incident incident -> incidents.add(entry, incident);
            case Notice.HostLines output -> addJournal(entry, output, Optional.empty());
            case Notice.HostSpill(var last, var slice) -> addJournal(entry, last, Optional.of(slice));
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
                    sendQueue.addLast(new QueuedItem.Summary(entry, run.run()));
                } else {
                    sendQueue.addLast(new QueuedItem.Line(entry));
                }
            }
            case Notice.VoteCast _,
                    Notice.HealthSeen _,
                    Notice.PlanPreviewed _,
                    Notice.PlanAttached _,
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

    private void addJournal(OutboxEntry entry, Notice.HostLines output, Optional<Slice> slice) {
        logs.add(entry, output, slice).ifPresent(log -> sendQueue.addLast(new QueuedItem.Journal(entry, log)));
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
            case QueuedItem.FirstCard(_, var run) -> cards.postFirstCard(run, sendQueue::removeFirst);
            case QueuedItem.Journal(_, var log) ->
                logs.postFirstMessage(log).orElseGet(() -> {
                    sendQueue.removeFirst();
                    return chatCaller.now();
                });
            case QueuedItem.Summary summary -> sendSummary(summary);
            case QueuedItem.Line _ -> lines.sendNext(leadingLineEntries());
        };
    }

    private Instant sendSummary(QueuedItem.Summary summary) {
        var entry = summary.entry();
        return channelMetadata
                .threadRoot(summary.run())
                .flatMap(root -> late.reportBeforeResult(entry, root))
                .or(() -> logs.announceLateLogs(summary.run()))
                .orElseGet(() -> lines.sendNext(List.of(entry)));
    }

    private List<OutboxEntry> leadingLineEntries() {
        var first = new ArrayList<OutboxEntry>();
        for (var item : sendQueue) {
            if (item instanceof QueuedItem.Journal(_, var log) && logs.isLate(log)) {
                continue;
            }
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
