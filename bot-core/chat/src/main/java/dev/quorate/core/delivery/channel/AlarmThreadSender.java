package dev.quorate.core.delivery.channel;

import dev.quorate.core.delivery.channel.AlarmThread.PostedReport;
import dev.quorate.core.delivery.channel.ChatCaller.PostedMessage;
import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.delivery.chat.MessageKey;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.finding.Report;
import dev.quorate.core.layout.Line;
import dev.quorate.core.layout.TextAttachment;
import dev.quorate.core.notice.IncidentTurn.Kind;
import dev.quorate.core.notice.Notice;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends the turns of one incident to one channel.
///
/// 1. Each turn is posted as a new message. Turns that have piled up are posted as one account, so that a chat that
///    was away gets no alarm for what is over.
/// 2. The earlier reports are marked as outdated, and the alarm gets the present state on top.
///
/// The latest turn stays in the outbox until its edits are made, so a restart repeats those.
final class AlarmThreadSender<M> {
    private static final Logger LOG = LoggerFactory.getLogger(AlarmThreadSender.class);

    /// Turns that have waited longer than this share a message.
    private static final Duration MISSED_AFTER = Duration.ofSeconds(30);

    /// The forms in which a message is tried, until the chat takes one.
    private enum Attempt {
        WHOLE,
        /// The thread may be gone, or closed to us.
        WHOLE_IN_CHANNEL,
        /// A proxy may block the words of a host.
        HEADLINE_IN_CHANNEL
    }

    private final String alarm;
    private final ChatCaller<M> chatCaller;
    private final ChannelMetadata channelMetadata;
    private final FileSender<M> files;
    private final ChatRenderer<M> renderer;
    private final List<PendingTurn> unposted = new ArrayList<>();

    /// The latest turn with a state, once it is posted and while its edits are not made.
    private Optional<PendingTurn> latest = Optional.empty();

    private Attempt attempt = Attempt.WHOLE;

    AlarmThreadSender(
            String alarm,
            ChatCaller<M> chatCaller,
            ChannelMetadata channelMetadata,
            FileSender<M> files,
            ChatRenderer<M> renderer) {
        this.alarm = alarm;
        this.chatCaller = chatCaller;
        this.channelMetadata = channelMetadata;
        this.files = files;
        this.renderer = renderer;
    }

    void add(PendingTurn turn) {
        unposted.add(turn);
    }

    boolean isEmpty() {
        return unposted.isEmpty() && latest.isEmpty();
    }

    long firstUnposted() {
        return unposted.isEmpty() ? Long.MAX_VALUE : unposted.getFirst().entry().number();
    }

    /// Returns the time of the next turn.
    Instant postNext() {
        var thread = channelMetadata.findAlarmThread(alarm);
        var first = unposted.getFirst();
        if (first.kind() == Kind.FILE) {
            var file = first.notice().report().file().orElseThrow();
            attach(first, thread, new TextAttachment(file.name(), file.title(), file.text() + "\n"), List.of(first));
            unposted.removeFirst();
            return chatCaller.now();
        }
        var isRepeated = first.turn().id().equals(thread.lastTurn())
                || (first.kind() == Kind.ALARM && thread.root().isPresent());
        return first.isMessage() && !isRepeated ? post(chooseBatch(), thread) : settle(List.of(first), thread);
    }

    private List<PendingTurn> chooseBatch() {
        var turns = unposted.stream().filter(turn -> turn.kind() != Kind.FILE).toList();
        var first = turns.getFirst();
        var hasWaited = chatCaller.wallTime().isAfter(first.entry().at().plus(MISSED_AFTER));
        var isOverAlready = turns.getLast().isOver() && first.kind().isReport() && !first.isOver();
        return hasWaited || isOverAlready ? turns : List.of(first);
    }

    private Instant post(List<PendingTurn> batch, AlarmThread thread) {
        var first = batch.getFirst().entry();
        var last = batch.getLast().entry().number();
        var isInChannel = isInChannel(batch);
        var key = new MessageKey(
                first.number(),
                last == first.number() ? List.of() : List.of(last),
                attempt == Attempt.HEADLINE_IN_CHANNEL ? "plain" : "turn");
        Supplier<M> message =
                () -> renderer.renderNotice(compose(batch, thread)).message();
        return switch (chatCaller.post(
                isInChannel ? Optional.empty() : thread.root(), false, message, key, first.at())) {
            case Result.Done<PostedMessage>(var sent) -> {
                // A message that was found by reading back may be older than the latest turns.
                var upTo = sent.key().with().stream().findFirst().orElse(first.number());
                var told = unposted.stream()
                        .filter(turn -> turn.kind() != Kind.FILE && turn.entry().number() <= upTo)
                        .toList();
                yield isInChannel ? postSummary(told, thread, sent.id()) : onPosted(told, thread, sent.id());
            }
            case Result.Later<PostedMessage>(var pause) -> chatCaller.timeAfter(pause);
            case Result.Refused<PostedMessage> no -> onRefused(batch, thread, no);
        };
    }

    private boolean isInChannel(List<PendingTurn> batch) {
        return attempt != Attempt.WHOLE
                || batch.stream().anyMatch(turn -> turn.kind().isInChannel());
    }

    /// The newest report of the batch is the message. It mentions nobody for a fault that is over, unless they were
    /// called in this channel.
    private Notice.Incident compose(List<PendingTurn> batch, AlarmThread thread) {
        var main = findMain(batch);
        var missed = batch.stream()
                .filter(turn -> turn.isMessage() && !turn.equals(main))
                .toList();
        var isOver = batch.getLast().isOver();
        var calls = batch.stream()
                .filter(turn -> turn.isMessage() && turn.isOver() == isOver && (!isOver || thread.hasCalled()))
                .flatMap(turn -> turn.notice().calls().stream())
                .distinct()
                .toList();
        var notice = main.notice();
        var report = main.toReport(missed, findBeginning(batch, thread));
        var whole = new Notice.Incident(notice.id(), notice.cluster(), notice.stage(), report, calls, Optional.empty());
        return attempt == Attempt.HEADLINE_IN_CHANNEL ? whole.headlineOnly() : whole;
    }

    private static PendingTurn findMain(List<PendingTurn> batch) {
        return batch.reversed().stream()
                .filter(turn -> turn.kind().isReport())
                .findFirst()
                .orElse(batch.getFirst());
    }

    private static Instant findBeginning(List<PendingTurn> batch, AlarmThread thread) {
        return thread.reports().stream()
                .map(PostedReport::at)
                .findFirst()
                .orElse(batch.getFirst().turn().at());
    }

    /// The thread has every turn, also one that was posted in the channel.
    private Instant postSummary(List<PendingTurn> batch, AlarmThread thread, String message) {
        if (thread.root().isPresent() && attempt == Attempt.WHOLE) {
            var first = batch.getFirst().entry();
            var line = Line.fromProse(findMain(batch).summaryWithTime(findBeginning(batch, thread)));
            var key = MessageKey.of(first.number(), "summary");
            if (chatCaller.post(thread.root(), false, () -> renderer.renderText(line), key, first.at())
                    instanceof Result.Later<PostedMessage>(var pause)) {
                return chatCaller.timeAfter(pause);
            }
        }
        return onPosted(batch, thread, message);
    }

    private Instant onPosted(List<PendingTurn> batch, AlarmThread thread, String message) {
        var main = findMain(batch);
        var posted = compose(batch, thread);
        var reports = new ArrayList<>(thread.reports());
        if (main.kind().isReport()) {
            reports.add(toPosted(message, main, posted));
        }
        var lastTurn = findLastWithState(batch).map(turn -> turn.turn().id()).orElse(thread.lastTurn());
        var after = thread.withReports(reports).withLastTurn(lastTurn);
        var next = settle(batch, after);
        renderer.renderNotice(posted).file().ifPresent(uncut -> attach(main, after, uncut, List.of()));
        return next;
    }

    private static PostedReport toPosted(String message, PendingTurn turn, Notice.Incident posted) {
        var report = Report.of(posted.report().rows()).offering(posted.report().buttons());
        var unedited = ReportEdit.hash(turn.turn().state(), false, report.buttons());
        return new PostedReport(message, turn.turn().at(), report, posted.calls(), unedited);
    }

    private void attach(PendingTurn turn, AlarmThread thread, TextAttachment file, List<PendingTurn> delivered) {
        Runnable onEnd = () ->
                channelMetadata.storeAlarmThread(alarm, channelMetadata.findAlarmThread(alarm), numbersOf(delivered));
        files.add(turn.entry(), thread.root(), file, Optional.empty(), onEnd);
    }

    private Instant onRefused(List<PendingTurn> batch, AlarmThread thread, Result.Refused<?> no) {
        LOG.error("a message of the watch was refused: {}. {}", no.error(), no.whatToDo());
        if (attempt != Attempt.HEADLINE_IN_CHANNEL) {
            attempt = isInChannel(batch) ? Attempt.HEADLINE_IN_CHANNEL : Attempt.WHOLE_IN_CHANNEL;
            return chatCaller.now();
        }
        // A chat that refuses even a headline takes nothing for now, so the next try begins with the whole again.
        attempt = Attempt.WHOLE;
        return chatCaller.retryTimeIfUnclear(no, batch.getFirst().entry().at()).orElseGet(() -> settle(batch, thread));
    }

    /// Takes the batch out of the outbox, except for the turn whose state is still to be shown.
    private Instant settle(List<PendingTurn> batch, AlarmThread thread) {
        var newest = findLastWithState(batch).or(() -> latest);
        var delivered = Stream.concat(latest.stream(), batch.stream())
                .filter(turn -> !newest.equals(Optional.of(turn)))
                .toList();
        channelMetadata.storeAlarmThread(alarm, thread, numbersOf(delivered));
        unposted.removeAll(new HashSet<>(batch));
        latest = newest;
        attempt = Attempt.WHOLE;
        return chatCaller.now();
    }

    private static Optional<PendingTurn> findLastWithState(List<PendingTurn> batch) {
        return batch.reversed().stream()
                .filter(turn -> turn.kind() != Kind.NOTE)
                .findFirst();
    }

    private static List<Long> numbersOf(List<PendingTurn> turns) {
        return turns.stream().map(turn -> turn.entry().number()).toList();
    }

    /// Returns the time of the next turn.
    Instant editNext() {
        if (latest.isEmpty() || !unposted.isEmpty()) {
            return NextTurn.NEVER;
        }
        var now = latest.get();
        var thread = channelMetadata.findAlarmThread(alarm);
        var edit = ReportEdit.findNext(thread, now).orElse(null);
        if (edit == null) {
            channelMetadata.storeAlarmThread(alarm, thread, numbersOf(List.of(now)));
            latest = Optional.empty();
            return chatCaller.now();
        }
        var result = chatCaller.update(
                edit.posted().message(), edit.toEdit(), 0, now.entry().at());
        if (result instanceof Result.Later<String>(var pause)) {
            return chatCaller.timeAfter(pause);
        }
        if (result instanceof Result.Refused<String> no) {
            LOG.warn("a message of the watch stays as it is, because its edit was refused: {}", no.error());
        }
        channelMetadata.storeAlarmThread(alarm, edit.threadAfter(), List.of());
        return chatCaller.now();
    }
}
