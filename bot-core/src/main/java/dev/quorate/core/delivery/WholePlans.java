package dev.quorate.core.delivery;

import dev.quorate.core.delivery.ChatClient.Ours;
import dev.quorate.core.delivery.ChatClient.Upload;
import dev.quorate.core.delivery.Sender.PostedMessage;
import dev.quorate.core.layout.WholePlan;
import dev.quorate.core.notice.Card;
import dev.quorate.core.port.Outbox;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ensures that the whole plan can be read before it is approved: on its card or, if it does not fit, in a file in the
/// card's thread. A chat may accept a file and never show it. So the file is read back from the thread, and if it does
/// not appear within a minute, the plan is posted as messages.
final class WholePlans<M> {
    private static final Logger LOG = LoggerFactory.getLogger(WholePlans.class);
    private static final Duration TO_APPEAR = Duration.ofMinutes(1);
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(3);

    private final Sender<M> sender;
    private final Threads threads;
    private final Rendering<M> rendering;
    private final Outbox outbox;
    private final Dialect dialect;

    /// Why the chat refused a plan's file. Kept until that has been reported.
    private final Map<RunId, String> refused = new HashMap<>();

    /// Since when a file is awaited in its thread.
    private final Map<RunId, Instant> awaited = new HashMap<>();

    /// The messages posted so far of a plan that is posted as messages.
    private final Map<RunId, List<String>> pages = new HashMap<>();

    WholePlans(Sender<M> sender, Threads threads, DeliveryContext<M> context) {
        this.sender = sender;
        this.threads = threads;
        rendering = context.rendering();
        outbox = context.outbox();
        dialect = context.dialect();
    }

    private ShownAt where(RunId run) {
        return ShownAt.of(outbox, dialect.chat(), run);
    }

    private void remember(RunId run, ShownAt where) {
        threads.store(where.metadata(run));
    }

    /// Returns the metadata for a posted card. A card found by reading back counts only after it has been updated.
    Map<String, String> onCard(Card card, PostedMessage sent) {
        return (sent.wasFound() ? new ShownAt.Missing() : onCard(card)).metadata(card.run());
    }

    private ShownAt onCard(Card card) {
        return showsAll(card) ? new ShownAt.OnCard() : new ShownAt.Nowhere();
    }

    /// Records that the card was just updated successfully, although it had been marked as missing.
    void markShown(Card card) {
        if (where(card.run()) instanceof ShownAt.Missing) {
            remember(card.run(), onCard(card));
        }
    }

    /// A card that cannot be rendered shows nothing.
    private boolean showsAll(Card card) {
        try {
            return rendering.showsAll(card);
        } catch (RuntimeException e) {
            LOG.error("the card of {} cannot be laid out", card.run(), e);
            return false;
        }
    }

    /// Returns the metadata to store if the chat refused the card.
    static Map<String, String> withoutCard(Card card) {
        return new ShownAt.Nowhere().metadata(card.run());
    }

    /// Posts the file if it is needed and missing. Returns empty if there is nothing to wait for. A card that showed
    /// the whole plan may show less later, because votes take up space on it.
    Optional<Instant> turn(Card card, long entry, Instant written) {
        if (card.state() != RunState.WAITING) {
            return Optional.empty();
        }
        return switch (where(card.run())) {
            case ShownAt.InThread _ -> Optional.empty();
            case ShownAt.OnCard _ when showsAll(card) -> Optional.empty();
            case ShownAt.Sent(var named) -> appeared(card, named, entry, written);
            case ShownAt.OnCard _, ShownAt.Nowhere _, ShownAt.Missing _ -> {
                var no = refused.get(card.run());
                yield no == null ? posted(card, entry, written) : unreadable(card, entry, written, no);
            }
        };
    }

    private Optional<Instant> posted(Card card, long entry, Instant written) {
        var document = WholePlan.document(card);
        var file = new Upload(
                sender.channel(),
                threads.root(card.run()),
                document.fileName(),
                title(card, entry),
                "",
                "All of plan " + brief(card) + ", which its card cannot show. Read it before you approve.");
        return switch (sender.upload(file, Body.of(document.text()), Key.of(entry, "whole"), written)) {
            case Result.Done<String> _ -> {
                remember(card.run(), new ShownAt.Sent(entry));
                awaited.put(card.run(), sender.now());
                yield Optional.of(sender.now());
            }
            case Result.Later<String>(var pause) -> Optional.of(sender.after(pause));
            case Result.Refused<String> no -> Optional.of(isRefused(card, no));
        };
    }

    private static String title(Card card, long entry) {
        return WholePlan.document(card).title() + " (" + entry + ")";
    }

    private static String brief(Card card) {
        return card.request().plan().digest().brief();
    }

    private Instant isRefused(Card card, Result.Refused<?> no) {
        LOG.error(
                "plan {} can be approved from another chat only: it was refused here, {}. {}",
                card.request().plan().digest(),
                no.error(),
                no.whatToDo());
        refused.put(card.run(), no.error());
        remember(card.run(), new ShownAt.Nowhere());
        return sender.now();
    }

    /// Checks whether the file can be read in the thread.
    private Optional<Instant> appeared(Card card, long named, long entry, Instant written) {
        if (pages.containsKey(card.run())) {
            return asMessages(card, entry, written);
        }
        var title = title(card, named);
        var found = sender.find(
                threads.root(card.run()),
                card.request().posted(),
                ours -> ours.fileTitles().contains(title));
        return switch (found) {
            case Result.Done<Optional<Ours>>(var file)
            when file.isPresent() -> {
                isThere(card.run(), List.of(file.get().id()));
                yield Optional.empty();
            }
            case Result.Later<Optional<Ours>>(var pause) -> Optional.of(sender.after(pause));
            case Result.Done<Optional<Ours>> _, Result.Refused<Optional<Ours>> _ -> {
                var since = awaited.computeIfAbsent(card.run(), _ -> sender.now());
                if (sender.now().isBefore(since.plus(TO_APPEAR))) {
                    yield Optional.of(sender.now().plus(BETWEEN_LOOKS));
                }
                LOG.warn("{} took the file with plan {} and does not show it", dialect.name(), brief(card));
                pages.put(card.run(), List.of());
                yield Optional.of(sender.now());
            }
        };
    }

    private void isThere(RunId run, List<String> ids) {
        remember(run, new ShownAt.InThread(ids));
        awaited.remove(run);
        pages.remove(run);
    }

    /// Posts the next part of the plan.
    private Optional<Instant> asMessages(Card card, long entry, Instant written) {
        var parts = WholePlan.parts(card, dialect.limits().longestText());
        var alreadySent = pages.getOrDefault(card.run(), List.of());
        var words = rendering.words(parts.get(alreadySent.size()));
        var key = Key.of(entry, "whole " + (alreadySent.size() + 1));
        return switch (sender.post(threads.root(card.run()), false, () -> words, key, written)) {
            case Result.Done<PostedMessage>(var sent) -> {
                var ids = Stream.concat(alreadySent.stream(), Stream.of(sent.id()))
                        .toList();
                pages.put(card.run(), ids);
                if (ids.size() < parts.size()) {
                    yield Optional.of(sender.now());
                }
                isThere(card.run(), ids);
                yield Optional.empty();
            }
            case Result.Later<PostedMessage>(var pause) -> Optional.of(sender.after(pause));
            case Result.Refused<PostedMessage> no -> {
                pages.remove(card.run());
                yield Optional.of(isRefused(card, no));
            }
        };
    }

    /// Explains once why approvals do not count in this chat, so that nobody waits for a file that will not come.
    private Optional<Instant> unreadable(Card card, long entry, Instant written, String error) {
        var metadataKey = "unreadable/" + card.run();
        if (threads.has(metadataKey)) {
            return settled(card);
        }
        var words = rendering.words(dialect.name() + " refused the file with all of plan " + brief(card) + ", " + error
                + ". So no approval counts here: read and approve it in another chat of this cluster, a terminal for"
                + " example.");
        return switch (sender.post(
                threads.root(card.run()), false, () -> words, Key.of(entry, "unreadable"), written)) {
            case Result.Done<PostedMessage>(var sent) -> {
                threads.store(Map.of(metadataKey, threads.location(sent.id())));
                yield settled(card);
            }
            case Result.Later<PostedMessage>(var pause) -> Optional.of(sender.after(pause));
            case Result.Refused<PostedMessage> no -> settled(card).or(() -> sender.mayPass(no, written));
        };
    }

    private Optional<Instant> settled(Card card) {
        refused.remove(card.run());
        return Optional.empty();
    }
}
