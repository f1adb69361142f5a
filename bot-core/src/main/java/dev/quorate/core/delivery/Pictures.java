package dev.quorate.core.delivery;

import dev.quorate.core.delivery.ChatClient.Upload;
import dev.quorate.core.picture.Image;
import dev.quorate.core.picture.QuorumPicture;
import dev.quorate.core.port.Journal;
import dev.quorate.core.run.Entry;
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
final class Pictures<M> {
    private static final Logger LOG = LoggerFactory.getLogger(Pictures.class);
    static final String OWED = "owed";

    private final Sender<M> sender;
    private final Threads threads;
    private final Journal journal;
    private final String chat;
    private final Deque<RunId> owed = new ArrayDeque<>();
    /// The next picture to post. It is cached while it waits for its turn, because drawing is expensive.
    private Optional<Drawn> drawn = Optional.empty();

    private record Drawn(Image picture, Instant ended) {}

    Pictures(Sender<M> sender, Threads threads, DeliveryContext<M> context) {
        this.sender = sender;
        this.threads = threads;
        journal = context.journal();
        chat = context.dialect().name();
    }

    static String metadataKey(RunId run) {
        return "picture/" + run;
    }

    /// Whether the picture is posted, or never will be.
    boolean isSettled(RunId run) {
        return threads.stored(metadataKey(run)).filter(how -> !how.equals(OWED)).isPresent();
    }

    void owe(RunId run) {
        if (!owed.contains(run) && !isSettled(run)) {
            owed.addLast(run);
        }
    }

    Instant turn() {
        if (owed.isEmpty()) {
            return NextTurn.NEVER;
        }
        var run = owed.getFirst();
        drawn = drawn.or(() -> draw(run, journal.entries(run)));
        return drawn.map(there -> posted(run, there.picture(), there.ended())).orElseGet(() -> done(run, "none"));
    }

    private Instant posted(RunId run, Image picture, Instant ended) {
        var upload = new Upload(
                sender.channel(),
                threads.root(run),
                picture.fileName(),
                "Quorum through time, run " + run,
                picture.altText(),
                "");
        var key = Key.of(0, "picture " + run);
        return switch (sender.upload(upload, Body.of(picture.png()), key, ended)) {
            case Result.Done<String> _ -> done(run, "posted");
            case Result.Later<String>(var pause) -> sender.after(pause);
            case Result.Refused<String> no -> {
                LOG.error("{} refused the picture of {}: {}", chat, run, no.error());
                yield done(run, "refused");
            }
        };
    }

    private static Optional<Drawn> draw(RunId run, List<Entry> entries) {
        try {
            return isBegun(entries)
                    ? Optional.of(new Drawn(
                            QuorumPicture.of(entries), entries.getLast().at()))
                    : Optional.empty();
        } catch (RuntimeException e) {
            LOG.error("no picture of {}", run, e);
            return Optional.empty();
        }
    }

    /// A run that never began has nothing to show.
    private static boolean isBegun(List<Entry> entries) {
        return entries.stream().anyMatch(entry -> entry.event() instanceof RunEvent.Permitted);
    }

    private Instant done(RunId run, String how) {
        threads.store(Map.of(metadataKey(run), how));
        owed.removeFirst();
        drawn = Optional.empty();
        return sender.now();
    }
}
