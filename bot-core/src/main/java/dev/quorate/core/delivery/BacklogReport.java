package dev.quorate.core.delivery;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.delivery.Sender.PostedMessage;
import dev.quorate.core.layout.Line;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Counts the lines that reached a channel late, and posts one report once all of them are delivered. The count is
/// stored with every late outbox entry, so it survives a restart.
final class BacklogReport<M> {
    private static final Logger LOG = LoggerFactory.getLogger(BacklogReport.class);
    static final Duration LATE = Duration.ofMinutes(3);
    private static final Duration BEHIND = Duration.ofSeconds(1);

    /// - `thread`: the thread that got all late lines; `-` if there were several threads, or none
    private record Gap(Instant from, Instant to, long lines, long entry, String thread) {
        String metadata() {
            return from + " " + to + " " + lines + " " + entry + " " + thread;
        }

        static Optional<Gap> of(String stored) {
            var part = stored.split(" ", -1);
            return part.length == 5
                    ? Optional.of(new Gap(
                            Instant.parse(part[0]),
                            Instant.parse(part[1]),
                            Long.parseLong(part[2]),
                            Long.parseLong(part[3]),
                            part[4]))
                    : Optional.empty();
        }
    }

    private final Sender<M> sender;
    private final Threads threads;
    private final Rendering<M> rendering;
    private final String chat;
    private Optional<Gap> gap;

    BacklogReport(Sender<M> sender, Threads threads, DeliveryContext<M> context) {
        this.sender = sender;
        this.threads = threads;
        rendering = context.rendering();
        chat = context.dialect().name();
        gap = threads.stored(key()).flatMap(Gap::of);
    }

    /// Checks whether an entry written at this time has been waiting for earlier ones.
    boolean isBehind(Instant written) {
        return sender.wall().isAfter(written.plus(BEHIND));
    }

    boolean isLate(Instant written) {
        return sender.wall().isAfter(written.plus(LATE));
    }

    /// Counts an entry that is being delivered, if it is late. Returns the metadata to store with it.
    Map<String, String> count(Instant written, long entry, long lines, Optional<String> thread) {
        if (!isLate(written)) {
            return Map.of();
        }
        var here = thread.orElse("-");
        gap = Optional.of(gap.map(known -> new Gap(
                        written.isBefore(known.from()) ? written : known.from(),
                        known.to(),
                        known.lines() + lines,
                        entry,
                        known.thread().equals(here) ? here : "-"))
                .orElse(new Gap(written, sender.wall(), lines, entry, here)));
        return Map.of(key(), gap.get().metadata());
    }

    /// Posts the report, after everything else is delivered. Returns the next turn; NEVER if there is no report.
    Instant turn() {
        if (gap.isEmpty()) {
            return NextTurn.NEVER;
        }
        var now = gap.get();
        var thread = now.thread().equals("-") ? Optional.<String>empty() : Optional.of(now.thread());
        return switch (sender.post(
                thread, false, () -> rendering.words(words(now)), Key.of(now.entry(), "gap"), now.from())) {
            case Result.Done<PostedMessage> _ -> done();
            case Result.Later<PostedMessage>(var pause) -> sender.after(pause);
            case Result.Refused<PostedMessage> no -> {
                LOG.error("no report of what came late to {}: {}", sender.channel(), no.error());
                yield done();
            }
        };
    }

    private Instant done() {
        threads.store(Map.of(key(), ""));
        gap = Optional.empty();
        return sender.now();
    }

    private Line words(Gap gap) {
        var outage = sender.lastOutage()
                .filter(known ->
                        !known.to().isBefore(gap.from()) && !known.from().isAfter(gap.to()));
        var lines = Amounts.count(gap.lines(), "line above was", "lines above were");
        return Line.of((outage.isPresent() ? "I could not reach " : "I could not post to ") + chat + " from ")
                .andTime(outage.map(known -> known.from()).orElse(gap.from()))
                .and(" to ")
                .andTime(outage.map(known -> known.to()).orElse(gap.to()))
                .and("; " + lines + " late.");
    }

    private String key() {
        return "late/" + sender.channel();
    }
}
