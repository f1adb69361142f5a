package dev.quorate.core.delivery.channel;

import dev.quorate.core.delivery.channel.ChatCaller.PostedMessage;
import dev.quorate.core.delivery.chat.ChatClient.Upload;
import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.delivery.chat.FileBody;
import dev.quorate.core.delivery.chat.MessageKey;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.layout.HostJournal;
import dev.quorate.core.layout.TextAttachment;
import dev.quorate.core.run.RunId;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Uploads the journals of finished steps: one file for each host and step or, if they are late, one for all waiting
/// journals of the run. Chats limit uploads, and hundreds of steps may pile up in an outage.
final class LogFileUploader<M> {
    private static final Logger LOG = LoggerFactory.getLogger(LogFileUploader.class);

    /// A file with several journals is put together in memory.
    private static final long MAX_LINES = 100_000;

    private static final long MAX_CHARACTERS = 8L << 20;

    /// The file being uploaded. `message` is posted in the thread for journals that were not shown live. `text` holds
    /// the lines if the file has a single journal.
    private record PendingUpload<M>(
            List<PendingHostLog> logs,
            LogFileRange extent,
            Optional<M> message,
            Optional<LogFileContent> text,
            TextAttachment document) {
        PendingHostLog first() {
            return logs.getFirst();
        }

        FileBody body() {
            var written = FileBody.of(document.text());
            return text.map(lines -> FileBody.concat(List.of(lines.body(), written)))
                    .orElse(written);
        }

        RunId run() {
            return first().source().run();
        }
    }

    private final ChatCaller<M> chatCaller;
    private final ChannelMetadata channelMetadata;
    private final ChatRenderer<M> renderer;
    private final LateDeliveryReporter<M> late;
    private final DeliveryContext<M> context;
    private final LiveLogSender<M> liveLog;
    private Optional<PendingUpload<M>> currentUpload = Optional.empty();

    LogFileUploader(
            ChatCaller<M> chatCaller,
            ChannelMetadata channelMetadata,
            DeliveryContext<M> context,
            LateDeliveryReporter<M> late,
            LiveLogSender<M> liveLog) {
        this.chatCaller = chatCaller;
        this.channelMetadata = channelMetadata;
        renderer = context.rendering();
        this.late = late;
        this.context = context;
        this.liveLog = liveLog;
    }

    /// `finished` holds the logs of all finished steps, in order, at least one. `onDelivered` receives the delivered
    /// ones.
    Instant sendNext(List<PendingHostLog> finished, Consumer<List<PendingHostLog>> onDelivered) {
        if (currentUpload.isEmpty()) {
            currentUpload = Optional.of(prepareNextFile(finished));
        }
        var file = currentUpload.get();
        if (file.message().isPresent()) {
            return announceLateLogs(file, file.message().get()).orElseGet(() -> upload(file, onDelivered));
        }
        return upload(file, onDelivered);
    }

    /// Posts the message for a run's late journals, and leaves their file for later. Returns empty if none is due.
    Optional<Instant> announceLateLogs(List<PendingHostLog> finishedOfRun) {
        if (currentUpload.isEmpty()) {
            currentUpload = Optional.of(prepareNextFile(finishedOfRun));
        }
        var file = currentUpload.get();
        return file.message().flatMap(message -> announceLateLogs(file, message));
    }

    /// Picks the next file. An upload interrupted by a restart goes first: only it can already be in the chat.
    private PendingUpload<M> prepareNextFile(List<PendingHostLog> finished) {
        var known = finished.stream()
                .filter(log -> findStoredRange(log).isPresent())
                .findFirst();
        var first = known.orElse(finished.getFirst());
        var ofRun = finished.stream()
                .filter(log -> log.source().run().equals(first.source().run()))
                .toList();
        var range = known.flatMap(this::findStoredRange).orElseGet(() -> chooseRange(ofRun));
        var inRange = ofRun.stream().filter(log -> log.stepEndEntry() <= range.upTo());
        return range.isAlone() ? singleLogUpload(first, range) : combinedUpload(inRange.toList(), range);
    }

    private Optional<LogFileRange> findStoredRange(PendingHostLog log) {
        return channelMetadata.pendingLogFile(log.source().run()).filter(range -> range.first() == log.firstEntry());
    }

    /// Decides which of these logs share one file. A log that was shown live gets its own, because it already has a
    /// message. So does a log that is too long for outbox entries.
    private LogFileRange chooseRange(List<PendingHostLog> ofRun) {
        var first = ofRun.getFirst();
        var upTo = 0L;
        if (late.isLate(first.lastEntryTime())) {
            var end = findRangeEnd(ofRun);
            upTo = ofRun.stream()
                    .mapToLong(PendingHostLog::stepEndEntry)
                    .filter(overAt -> overAt < end)
                    .max()
                    .orElse(0);
        }
        var range = new LogFileRange(first.firstEntry(), upTo == 0 ? first.stepEndEntry() : upTo, upTo == 0);
        channelMetadata.store(Map.of("file/" + first.source().run(), range.toMetadata()));
        return range;
    }

    /// Returns the outbox entry at which the file stops. The step that it ended is left out, for all of its hosts.
    private long findRangeEnd(List<PendingHostLog> ofRun) {
        var lines = 0L;
        var characters = 0L;
        for (var log : ofRun) {
            lines += log.lineCount();
            characters += log.characterCount();
            if (liveLog.hasMessage(log) || log.isSpilled() || lines > MAX_LINES || characters > MAX_CHARACTERS) {
                return log.stepEndEntry();
            }
        }
        return Long.MAX_VALUE;
    }

    private PendingUpload<M> singleLogUpload(PendingHostLog log, LogFileRange range) {
        var dialect = context.dialect();
        var text = new LogFileContent(
                log.readPieces(context),
                context.spool(),
                dialect.name(),
                dialect.limits().largestFile());
        return new PendingUpload<>(
                List.of(log),
                range,
                Optional.empty(),
                Optional.of(text),
                renderer.describeLogFile(log.source(), log.lineCount(), text.sha256()));
    }

    private PendingUpload<M> combinedUpload(List<PendingHostLog> logs, LogFileRange range) {
        List<HostJournal> output =
                logs.stream().map(log -> log.readAllLines(context)).toList();
        var rendered = renderer.renderLateLogs(output);
        var message = rendered.message();
        var document = rendered.file().orElseThrow();
        return new PendingUpload<>(logs, range, Optional.of(message), Optional.empty(), document);
    }

    /// Posts the message for late journals. Returns empty if it is posted or never will be.
    private Optional<Instant> announceLateLogs(PendingUpload<M> file, M message) {
        var metadataKey = "late/" + file.run();
        var value = String.valueOf(file.extent().first());
        if (channelMetadata.get(metadataKey).filter(value::equals).isPresent()) {
            return Optional.empty();
        }
        var key = MessageKey.of(file.extent().first(), "late");
        var thread = channelMetadata.threadRoot(file.run());
        var posted =
                chatCaller.post(thread, false, () -> message, key, file.first().firstEntryTime());
        if (posted instanceof Result.Later<PostedMessage>(var pause)) {
            return Optional.of(chatCaller.timeAfter(pause));
        }
        if (posted instanceof Result.Refused<PostedMessage> no) {
            LOG.error("the late journals of {} are a file alone: {}", file.run(), no.error());
        }
        channelMetadata.store(Map.of(metadataKey, value));
        return Optional.of(chatCaller.now());
    }

    private Instant upload(PendingUpload<M> file, Consumer<List<PendingHostLog>> onDelivered) {
        if (file.text().filter(text -> !text.isReadable()).isPresent()) {
            currentUpload = Optional.empty();
            return chatCaller.now();
        }
        var name = file.document().fileName();
        var first = file.extent().first();
        var title = file.document().title() + ", from "
                + FileSender.TITLE_TIME_FORMAT.format(file.first().firstEntryTime());
        var upload = new Upload(chatCaller.channel(), channelMetadata.threadRoot(file.run()), name, title, "", "");
        var key = MessageKey.of(first, "log");
        return switch (chatCaller.upload(upload, file.body(), key, file.first().firstEntryTime())) {
            case Result.Done<String> _ -> markDelivered(file, onDelivered);
            case Result.Later<String>(var pause) -> chatCaller.timeAfter(pause);
            case Result.Refused<String> no -> {
                var chat = context.dialect().name();
                LOG.error("{} refused the file {}: {}. Its lines are in the record.", chat, name, no.error());
                yield markDelivered(file, onDelivered);
            }
        };
    }

    private Instant markDelivered(PendingUpload<M> file, Consumer<List<PendingHostLog>> onDelivered) {
        var metadata = new HashMap<String, String>();
        var thread = channelMetadata.threadRoot(file.run());
        for (var log : file.logs()) {
            metadata.putAll(late.noteIfLate(log.lastEntryTime(), log.lastEntry(), thread));
        }
        metadata.put("file/" + file.run(), "");
        channelMetadata.markDelivered(
                file.logs().stream().flatMap(log -> log.entries().stream()).toList(), metadata);
        onDelivered.accept(file.logs());
        currentUpload = Optional.empty();
        return chatCaller.now();
    }
}
