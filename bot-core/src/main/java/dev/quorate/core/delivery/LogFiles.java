package dev.quorate.core.delivery;

import dev.quorate.core.delivery.ChatClient.Upload;
import dev.quorate.core.delivery.Sender.PostedMessage;
import dev.quorate.core.layout.Document;
import dev.quorate.core.layout.HostJournal;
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
final class LogFiles<M> {
    private static final Logger LOG = LoggerFactory.getLogger(LogFiles.class);

    /// A file with several journals is put together in memory.
    private static final long MOST_LINES = 100_000;

    private static final long MOST_CHARACTERS = 8L << 20;

    /// The file being uploaded. `message` is posted in the thread for journals that were not shown live. `text` holds
    /// the lines if the file has a single journal.
    private record PendingUpload<M>(
            List<HostLog> logs,
            Extent extent,
            Optional<M> message,
            M excerpt,
            Optional<LogText> text,
            Document document) {
        HostLog first() {
            return logs.getFirst();
        }

        Body body() {
            var written = Body.of(document.text());
            return text.<Body>map(lines -> ConcatenatedBody.of(lines.body(), written))
                    .orElse(written);
        }

        RunId run() {
            return first().about().run();
        }
    }

    private final Sender<M> sender;
    private final Threads threads;
    private final Rendering<M> rendering;
    private final BacklogReport<M> late;
    private final DeliveryContext<M> context;
    private final LiveLog<M> liveLog;
    private Optional<PendingUpload<M>> going = Optional.empty();

    LogFiles(Sender<M> sender, Threads threads, DeliveryContext<M> context, BacklogReport<M> late, LiveLog<M> liveLog) {
        this.sender = sender;
        this.threads = threads;
        rendering = context.rendering();
        this.late = late;
        this.context = context;
        this.liveLog = liveLog;
    }

    /// `over` holds the logs of all finished steps, in order, at least one. `done` receives the delivered ones.
    Instant turn(List<HostLog> over, Consumer<List<HostLog>> done) {
        if (going.isEmpty()) {
            going = Optional.of(begin(over));
        }
        var file = going.get();
        if (file.message().isPresent()) {
            return told(file, file.message().get()).orElseGet(() -> uploaded(file, done));
        }
        var log = file.first();
        if (!log.isFinished && !liveLog.isMissed(log)) {
            return liveLog.finish(log, file.excerpt());
        }
        return uploaded(file, done);
    }

    /// Picks the next file. An upload interrupted by a restart goes first: only it can already be in the chat.
    private PendingUpload<M> begin(List<HostLog> over) {
        var known = over.stream().filter(log -> extent(log).isPresent()).findFirst();
        var first = known.orElse(over.getFirst());
        var ofRun = over.stream()
                .filter(log -> log.about().run().equals(first.about().run()))
                .toList();
        var extent = known.flatMap(this::extent).orElseGet(() -> begun(ofRun));
        return extent.isAlone()
                ? alone(first, extent)
                : together(
                        ofRun.stream()
                                .filter(log -> log.overAt() <= extent.upTo())
                                .toList(),
                        extent);
    }

    private Optional<Extent> extent(HostLog log) {
        return threads.file(log.about().run()).filter(extent -> extent.first() == log.first());
    }

    /// Decides which of these logs share one file. A log that was shown live gets its own, because it already has a
    /// message. So does a log that is too long for outbox entries.
    private Extent begun(List<HostLog> ofRun) {
        var first = ofRun.getFirst();
        var upTo = 0L;
        if (late.isLate(first.newest())) {
            var end = end(ofRun);
            upTo = ofRun.stream()
                    .mapToLong(HostLog::overAt)
                    .filter(overAt -> overAt < end)
                    .max()
                    .orElse(0);
        }
        var extent = new Extent(first.first(), upTo == 0 ? first.overAt() : upTo, upTo == 0);
        threads.store(Map.of("file/" + first.about().run(), extent.metadata()));
        return extent;
    }

    /// Returns the outbox entry at which the file stops. The step that it ended is left out, for all of its hosts.
    private long end(List<HostLog> ofRun) {
        var lines = 0L;
        var characters = 0L;
        for (var log : ofRun) {
            lines += log.lines();
            characters += log.characters();
            if (liveLog.has(log) || log.isSpilled() || lines > MOST_LINES || characters > MOST_CHARACTERS) {
                return log.overAt();
            }
        }
        return Long.MAX_VALUE;
    }

    private PendingUpload<M> alone(HostLog log, Extent extent) {
        var dialect = context.dialect();
        var text = new LogText(
                log.pieces(context),
                context.spool(),
                dialect.name(),
                dialect.limits().largestFile());
        return new PendingUpload<>(
                List.of(log),
                extent,
                Optional.empty(),
                rendering.excerpt(log.about(), log.some(), log.lines()),
                Optional.of(text),
                rendering.log(log.about(), log.lines(), text.sha256()));
    }

    private PendingUpload<M> together(List<HostLog> logs, Extent extent) {
        List<HostJournal> output = logs.stream().map(log -> log.all(context)).toList();
        var rendered = rendering.late(output);
        return new PendingUpload<>(
                logs,
                extent,
                Optional.of(rendered.message()),
                rendered.message(),
                Optional.empty(),
                rendered.file().orElseThrow());
    }

    /// Posts the message for late journals. Returns empty if it is posted or never will be.
    private Optional<Instant> told(PendingUpload<M> file, M message) {
        var metadataKey = "late/" + file.run();
        var value = String.valueOf(file.extent().first());
        if (threads.stored(metadataKey).filter(value::equals).isPresent()) {
            return Optional.empty();
        }
        var key = Key.of(file.extent().first(), "late");
        return switch (sender.post(
                threads.root(file.run()),
                false,
                () -> message,
                key,
                file.first().begun())) {
            case Result.Done<PostedMessage> _ -> {
                threads.store(Map.of(metadataKey, value));
                yield Optional.of(sender.now());
            }
            case Result.Later<PostedMessage>(var pause) -> Optional.of(sender.after(pause));
            case Result.Refused<PostedMessage> no -> {
                LOG.error("the late journals of {} are a file alone: {}", file.run(), no.error());
                threads.store(Map.of(metadataKey, value));
                yield Optional.of(sender.now());
            }
        };
    }

    private Instant uploaded(PendingUpload<M> file, Consumer<List<HostLog>> done) {
        if (file.text().filter(text -> !text.isThere()).isPresent()) {
            going = Optional.empty();
            return sender.now();
        }
        var document = file.document();
        var first = file.extent().first();
        var upload = new Upload(
                sender.channel(),
                threads.root(file.run()),
                document.fileName(),
                document.title() + " (from " + first + ")",
                "",
                "");
        return switch (sender.upload(
                upload, file.body(), Key.of(first, "log"), file.first().begun())) {
            case Result.Done<String> _ -> delivered(file, done);
            case Result.Later<String>(var pause) -> sender.after(pause);
            case Result.Refused<String> no -> {
                LOG.error(
                        "{} refused the file {}: {}. Its lines are in the record.",
                        context.dialect().name(),
                        document.fileName(),
                        no.error());
                yield delivered(file, done);
            }
        };
    }

    private Instant delivered(PendingUpload<M> file, Consumer<List<HostLog>> done) {
        var metadata = new HashMap<String, String>();
        var thread = threads.root(file.run());
        for (var log : file.logs()) {
            metadata.putAll(late.count(log.newest(), log.latest(), log.lines(), thread));
            if (liveLog.has(log)) {
                metadata.put("tail/" + log.name(), "");
            }
        }
        metadata.put("file/" + file.run(), "");
        threads.delivered(
                file.logs().stream().flatMap(log -> log.entries().stream()).toList(), metadata);
        done.accept(file.logs());
        going = Optional.empty();
        return sender.now();
    }
}
