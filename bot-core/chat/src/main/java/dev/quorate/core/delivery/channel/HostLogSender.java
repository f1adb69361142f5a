package dev.quorate.core.delivery.channel;

import com.google.common.collect.Comparators;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.Outbox.OutboxEntry;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.Slice;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The host journals that wait for delivery. Those of a running step are shown live; those of a finished step are
/// uploaded as files.
final class HostLogSender<M> {
    private final ChatCaller<M> chatCaller;
    private final ChannelMetadata channelMetadata;
    private final LiveLogSender<M> liveLog;
    private final LogFileUploader<M> fileUploader;
    private final Deque<PendingHostLog> pendingLogs = new ArrayDeque<>();

    HostLogSender(
            ChatCaller<M> chatCaller,
            ChannelMetadata channelMetadata,
            DeliveryContext<M> context,
            LateDeliveryReporter<M> late) {
        this.chatCaller = chatCaller;
        this.channelMetadata = channelMetadata;
        liveLog = new LiveLogSender<>(chatCaller, channelMetadata, context.rendering(), late);
        fileUploader = new LogFileUploader<>(chatCaller, channelMetadata, context, late, liveLog);
    }

    /// Returns the log if this entry begins it. Its message must then be posted in order with the lines.
    ///
    /// - `slice`: locates all of the lines, if `output` has only the last ones
    Optional<PendingHostLog> add(OutboxEntry entry, Notice.HostLines output, Optional<Slice> slice) {
        var known = pendingLogs.stream()
                .filter(log -> log.belongsTo(output) && log.acceptsEntry(entry))
                .findFirst();
        var log = known.orElseGet(() -> startLog(entry, output));
        log.add(entry, output, slice);
        return known.isEmpty() ? Optional.of(log) : Optional.empty();
    }

    /// Posts the message of a log. Returns empty once it is posted, or never will be.
    Optional<Instant> postFirstMessage(PendingHostLog log) {
        return liveLog.hasMessage(log) || isLate(log)
                ? Optional.empty()
                : Optional.of(liveLog.sendNext(log)).filter(next -> !next.equals(NextTurn.NEVER));
    }

    /// Posts the one message for those journals of a run that came too late for their own. Returns empty if none is
    /// due.
    Optional<Instant> announceLateLogs(RunId run) {
        var ofRun = pendingLogs.stream()
                .filter(log -> log.source().run().equals(run) && log.hasStepEnded() && isLate(log))
                .toList();
        return ofRun.isEmpty() ? Optional.empty() : fileUploader.announceLateLogs(ofRun);
    }

    /// Whether a log gets no message of its own. Once one of a run is too late, the finished ones after it share its
    /// message and its file, so that an outage of the chat ends with one of each.
    boolean isLate(PendingHostLog log) {
        if (liveLog.isTooLateToStart(log)) {
            return true;
        }
        var earlier = pendingLogs.stream()
                .takeWhile(other -> !other.equals(log))
                .filter(other -> other.source().run().equals(log.source().run()));
        return log.hasStepEnded() && earlier.anyMatch(liveLog::isTooLateToStart) && !liveLog.hasMessage(log);
    }

    /// After a restart, the end of a step may already be posted while its log is not.
    private PendingHostLog startLog(OutboxEntry entry, Notice.HostLines output) {
        var log = new PendingHostLog(entry, output);
        var uploading = channelMetadata.pendingLogFile(output.run());
        var onItsWay = uploading.map(LogFileRange::upTo).orElse(0L);
        var over = entry.number() < onItsWay ? onItsWay : channelMetadata.lastStepEnd(output.run());
        if (entry.number() < over) {
            log.markStepEnded(over);
        }
        pendingLogs.addLast(log);
        return log;
    }

    /// Ends the run's open logs when a step or the run ends or pauses. Steps never overlap, so the logs are complete.
    void endLogs(RunId run, long entry) {
        pendingLogs.stream()
                .filter(log -> !log.hasStepEnded() && log.source().run().equals(run))
                .forEach(log -> log.markStepEnded(entry));
    }

    /// Returns the metadata to store once that outbox entry is delivered. Only a waiting log needs them.
    Map<String, String> endMetadata(RunId run, long entry) {
        return hasLogsOf(run) ? Map.of("over/" + run, String.valueOf(entry)) : Map.of();
    }

    private boolean hasLogsOf(RunId run) {
        return pendingLogs.stream().anyMatch(log -> log.source().run().equals(run));
    }

    boolean isEmpty() {
        return pendingLogs.isEmpty();
    }

    Instant sendNext() {
        var next = NextTurn.NEVER;
        for (var log : List.copyOf(pendingLogs)) {
            var turn = isLate(log) ? NextTurn.NEVER : liveLog.sendNext(log);
            if (!turn.isAfter(chatCaller.now())) {
                return turn;
            }
            next = Comparators.min(next, turn);
        }
        var over = pendingLogs.stream()
                .filter(PendingHostLog::hasStepEnded)
                .takeWhile(log -> log.isFinished || isLate(log))
                .toList();
        return over.isEmpty() ? next : Comparators.min(next, fileUploader.sendNext(over, pendingLogs::removeAll));
    }
}
