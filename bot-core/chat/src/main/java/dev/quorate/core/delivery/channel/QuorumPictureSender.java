package dev.quorate.core.delivery.channel;

import dev.quorate.core.delivery.chat.ChatClient.Upload;
import dev.quorate.core.delivery.chat.FileBody;
import dev.quorate.core.delivery.chat.MessageKey;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.picture.PngImage;
import dev.quorate.core.picture.QuorumPicture;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Posts a picture of the quorum over time in the thread of each finished run.
public final class QuorumPictureSender<M> {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumPictureSender.class);
    public static final String PENDING = "owed";

    private final ChatCaller<M> chatCaller;
    private final ChannelMetadata channelMetadata;
    private final AuditRecord auditRecord;
    private final String chat;
    private final Deque<RunId> pendingRuns = new ArrayDeque<>();
    /// The next picture to post. It is cached while it waits for its turn, because drawing is expensive.
    private Optional<DrawnPicture> drawn = Optional.empty();

    private record DrawnPicture(PngImage picture, Instant ended) {}

    QuorumPictureSender(ChatCaller<M> chatCaller, ChannelMetadata channelMetadata, DeliveryContext<M> context) {
        this.chatCaller = chatCaller;
        this.channelMetadata = channelMetadata;
        auditRecord = context.auditRecord();
        chat = context.dialect().name();
    }

    public static String metadataKey(RunId run) {
        return "picture/" + run;
    }

    /// Whether the picture is posted, or never will be.
    boolean isSentOrSkipped(RunId run) {
        return !channelMetadata.get(metadataKey(run)).orElse(PENDING).equals(PENDING);
    }

    void enqueue(RunId run) {
        if (!pendingRuns.contains(run) && !isSentOrSkipped(run)) {
            pendingRuns.addLast(run);
        }
    }

    Instant sendNext() {
        if (pendingRuns.isEmpty()) {
            return NextTurn.NEVER;
        }
        var run = pendingRuns.getFirst();
        drawn = drawn.or(() -> draw(run, auditRecord.entries(run)));
        return drawn.map(there -> uploadPicture(run, there.picture(), there.ended()))
                .orElseGet(() -> recordOutcome(run, "none"));
    }

    private Instant uploadPicture(RunId run, PngImage picture, Instant ended) {
        var thread = channelMetadata.threadRoot(run);
        var title = "Quorum during run " + run;
        var upload = new Upload(chatCaller.channel(), thread, picture.fileName(), title, picture.altText(), "");
        var key = MessageKey.of(0, "picture " + run);
        return switch (chatCaller.upload(upload, FileBody.of(picture.png()), key, ended)) {
            case Result.Done<String> _ -> recordOutcome(run, "posted");
            case Result.Later<String>(var pause) -> chatCaller.timeAfter(pause);
            case Result.Refused<String> no -> {
                LOG.error("{} refused the picture of {}: {}", chat, run, no.error());
                yield recordOutcome(run, "refused");
            }
        };
    }

    private static Optional<DrawnPicture> draw(RunId run, List<RunEntry> entries) {
        return drawIfStarted(run, entries)
                .map(picture -> new DrawnPicture(picture, entries.getLast().at()));
    }

    static Optional<PngImage> drawIfStarted(RunId run, List<RunEntry> entries) {
        try {
            return hasStarted(entries) ? Optional.of(QuorumPicture.of(entries)) : Optional.empty();
        } catch (RuntimeException e) {
            LOG.error("no picture of {}", run, e);
            return Optional.empty();
        }
    }

    /// A run that never began has nothing to show.
    private static boolean hasStarted(List<RunEntry> entries) {
        return entries.stream().anyMatch(entry -> entry.event() instanceof RunEvent.Permitted);
    }

    private Instant recordOutcome(RunId run, String how) {
        channelMetadata.store(Map.of(metadataKey(run), how));
        pendingRuns.removeFirst();
        drawn = Optional.empty();
        return chatCaller.now();
    }
}
