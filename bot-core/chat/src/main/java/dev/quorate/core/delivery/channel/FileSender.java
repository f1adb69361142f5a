package dev.quorate.core.delivery.channel;

import dev.quorate.core.delivery.chat.ChatClient.Upload;
import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.delivery.chat.FileBody;
import dev.quorate.core.delivery.chat.MessageKey;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.layout.TextAttachment;
import dev.quorate.core.picture.PngImage;
import dev.quorate.core.port.store.Outbox.OutboxEntry;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Uploads the files of outbox entries in their order, while the channel's messages go on. A file that the chat does
/// not take is given up, and the readers are told that.
final class FileSender<M> {
    private static final Logger LOG = LoggerFactory.getLogger(FileSender.class);
    private static final String MISSING_LABEL = "The file of this message did not arrive.";

    /// A file is recognized by its title, and two files in a thread may share a second.
    static final DateTimeFormatter TITLE_TIME_FORMAT =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /// A posted message that refers to a file.
    record Announcement<M>(String id, M message) {}

    private record PendingFile<M>(
            OutboxEntry entry, Upload upload, FileBody body, Optional<Announcement<M>> announcement, Runnable onEnd) {}

    private final ChatCaller<M> chatCaller;
    private final ChatRenderer<M> renderer;
    private final String chat;
    private final Deque<PendingFile<M>> pending = new ArrayDeque<>();

    /// Set once the first file is given up, until that is told.
    private boolean isGivenUp;

    FileSender(ChatCaller<M> chatCaller, DeliveryContext<M> context) {
        this.chatCaller = chatCaller;
        renderer = context.rendering();
        chat = context.dialect().name();
    }

    /// `onEnd` runs when the file has arrived or is given up.
    void add(
            OutboxEntry entry,
            Optional<String> thread,
            TextAttachment file,
            Optional<Announcement<M>> announcement,
            Runnable onEnd) {
        var upload = new Upload(chatCaller.channel(), thread, file.fileName(), withTime(file.title(), entry), "", "");
        pending.addLast(new PendingFile<>(entry, upload, FileBody.of(file.text()), announcement, onEnd));
    }

    void add(OutboxEntry entry, Optional<String> thread, PngImage picture, Runnable onEnd) {
        var title = withTime(entry.outgoing().notice().text(), entry);
        var upload = new Upload(chatCaller.channel(), thread, picture.fileName(), title, picture.altText(), "");
        pending.addLast(new PendingFile<>(entry, upload, FileBody.of(picture.png()), Optional.empty(), onEnd));
    }

    private static String withTime(String title, OutboxEntry entry) {
        return title + ", " + TITLE_TIME_FORMAT.format(entry.at());
    }

    /// Returns the time of the next turn.
    Instant sendNext() {
        var file = pending.peekFirst();
        if (file == null) {
            return NextTurn.NEVER;
        }
        if (isGivenUp) {
            return reportMissing(file) instanceof Result.Later<?>(var pause) ? chatCaller.timeAfter(pause) : end(file);
        }
        var key = MessageKey.of(file.entry().number(), "file");
        return switch (chatCaller.upload(
                file.upload(), file.body(), key, file.entry().at())) {
            case Result.Done<String> _ -> end(file);
            case Result.Later<String> _ when chatCaller.areUploadsBlocked() -> giveUp(file, "uploads keep failing");
            case Result.Later<String>(var pause) -> chatCaller.timeAfter(pause);
            case Result.Refused<String> no -> giveUp(file, no.error());
        };
    }

    private Instant giveUp(PendingFile<M> file, String why) {
        LOG.error("{} did not take the file {}: {}", chat, file.upload().fileName(), why);
        isGivenUp = true;
        return chatCaller.now();
    }

    private Result.Resolved<?> reportMissing(PendingFile<M> file) {
        var at = file.entry().at();
        if (file.announcement().isPresent()) {
            var posted = file.announcement().get();
            return chatCaller.update(posted.id(), new Edit.Label<>(MISSING_LABEL, posted.message()), 0, at);
        }
        var text = chat + " did not take my file \"" + file.upload().title() + "\". The audit record has its content.";
        var key = MessageKey.of(file.entry().number(), "no file");
        return chatCaller.post(file.upload().thread(), false, () -> renderer.renderText(text), key, at);
    }

    private Instant end(PendingFile<M> file) {
        file.onEnd().run();
        pending.removeFirst();
        isGivenUp = false;
        return chatCaller.now();
    }
}
