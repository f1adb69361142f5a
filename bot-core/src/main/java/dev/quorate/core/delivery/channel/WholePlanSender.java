package dev.quorate.core.delivery.channel;

import dev.quorate.core.delivery.channel.ChatCaller.PostedMessage;
import dev.quorate.core.delivery.chat.ChatClient.OwnMessage;
import dev.quorate.core.delivery.chat.ChatClient.Upload;
import dev.quorate.core.delivery.chat.ChatDialect;
import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.delivery.chat.FileBody;
import dev.quorate.core.delivery.chat.MessageKey;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.layout.FullPlanLayout;
import dev.quorate.core.notice.Card;
import dev.quorate.core.port.store.Outbox;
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
final class WholePlanSender<M> {
    private static final Logger LOG = LoggerFactory.getLogger(WholePlanSender.class);
    private static final Duration FILE_APPEAR_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);

    private final ChatCaller<M> chatCaller;
    private final ChannelMetadata channelMetadata;
    private final ChatRenderer<M> renderer;
    private final Outbox outbox;
    private final ChatDialect dialect;

    /// Why the chat refused a plan's file. Kept until that has been reported.
    private final Map<RunId, String> uploadErrors = new HashMap<>();

    /// Since when a file is awaited in its thread.
    private final Map<RunId, Instant> awaitedSince = new HashMap<>();

    /// The messages posted so far of a plan that is posted as messages.
    private final Map<RunId, List<String>> postedPartIds = new HashMap<>();

    WholePlanSender(ChatCaller<M> chatCaller, ChannelMetadata channelMetadata, DeliveryContext<M> context) {
        this.chatCaller = chatCaller;
        this.channelMetadata = channelMetadata;
        renderer = context.rendering();
        outbox = context.outbox();
        dialect = context.dialect();
    }

    private PlanVisibility visibilityOf(RunId run) {
        return PlanVisibility.load(outbox, dialect.chat(), run);
    }

    private void storeVisibility(RunId run, PlanVisibility where) {
        channelMetadata.store(where.toMetadata(run));
    }

    /// Returns the metadata for a posted card. A card found by reading back counts only after it has been updated.
    Map<String, String> metadataForCard(Card card, PostedMessage sent) {
        return (sent.wasFound() ? new PlanVisibility.Missing() : visibilityOn(card)).toMetadata(card.run());
    }

    private PlanVisibility visibilityOn(Card card) {
        return showsWholePlan(card) ? new PlanVisibility.OnCard() : new PlanVisibility.Nowhere();
    }

    /// Records that the card was just updated successfully, although it had been marked as missing.
    void markShown(Card card) {
        if (visibilityOf(card.run()) instanceof PlanVisibility.Missing) {
            storeVisibility(card.run(), visibilityOn(card));
        }
    }

    /// A card that cannot be rendered shows nothing.
    private boolean showsWholePlan(Card card) {
        try {
            return renderer.showsWholePlan(card);
        } catch (RuntimeException e) {
            LOG.error("the card of {} cannot be laid out", card.run(), e);
            return false;
        }
    }

    /// Returns the metadata to store if the chat refused the card.
    static Map<String, String> metadataWithoutCard(Card card) {
        return new PlanVisibility.Nowhere().toMetadata(card.run());
    }

    /// Posts the file if it is needed and missing. Returns empty if there is nothing to wait for. A card that showed
    /// the whole plan may show less later, because votes take up space on it.
    Optional<Instant> sendNext(Card card, long entry, Instant queuedAt) {
        if (card.state() != RunState.WAITING) {
            return Optional.empty();
        }
        return switch (visibilityOf(card.run())) {
            case PlanVisibility.InThread _ -> Optional.empty();
            case PlanVisibility.OnCard _ when showsWholePlan(card) -> Optional.empty();
            case PlanVisibility.FileSent(var titleEntry) -> verifyFileShown(card, titleEntry, entry, queuedAt);
            case PlanVisibility.OnCard _, PlanVisibility.Nowhere _, PlanVisibility.Missing _ -> {
                var no = uploadErrors.get(card.run());
                yield no == null ? uploadPlan(card, entry, queuedAt) : explainRefusal(card, entry, queuedAt, no);
            }
        };
    }

    private Optional<Instant> uploadPlan(Card card, long entry, Instant queuedAt) {
        var plan = FullPlanLayout.toAttachment(card);
        var thread = channelMetadata.threadRoot(card.run());
        var comment = "All of plan " + shortDigest(card) + ", which its card cannot show. Read it before you approve.";
        var file = new Upload(chatCaller.channel(), thread, plan.fileName(), fileTitle(card, entry), "", comment);
        return switch (chatCaller.upload(file, FileBody.of(plan.text()), MessageKey.of(entry, "whole"), queuedAt)) {
            case Result.Done<String> _ -> {
                storeVisibility(card.run(), new PlanVisibility.FileSent(entry));
                awaitedSince.put(card.run(), chatCaller.now());
                yield Optional.of(chatCaller.now());
            }
            case Result.Later<String>(var pause) -> Optional.of(chatCaller.timeAfter(pause));
            case Result.Refused<String> no -> Optional.of(markRefused(card, no));
        };
    }

    private static String fileTitle(Card card, long entry) {
        return FullPlanLayout.toAttachment(card).title() + " (" + entry + ")";
    }

    private static String shortDigest(Card card) {
        return card.request().plan().digest().brief();
    }

    private Instant markRefused(Card card, Result.Refused<?> no) {
        var digest = card.request().plan().digest();
        var text = "plan {} can be approved from another chat only: it was refused here, {}. {}";
        LOG.error(text, digest, no.error(), no.whatToDo());
        uploadErrors.put(card.run(), no.error());
        storeVisibility(card.run(), new PlanVisibility.Nowhere());
        return chatCaller.now();
    }

    /// Checks whether the file can be read in the thread.
    private Optional<Instant> verifyFileShown(Card card, long titleEntry, long entry, Instant queuedAt) {
        if (postedPartIds.containsKey(card.run())) {
            return postNextPart(card, entry, queuedAt);
        }
        var title = fileTitle(card, titleEntry);
        var found = chatCaller.findMessage(
                channelMetadata.threadRoot(card.run()),
                card.request().posted(),
                ownMessage -> ownMessage.fileTitles().contains(title));
        return switch (found) {
            case Result.Done<Optional<OwnMessage>>(var file)
            when file.isPresent() -> {
                markInThread(card.run(), List.of(file.get().id()));
                yield Optional.empty();
            }
            case Result.Later<Optional<OwnMessage>>(var pause) -> Optional.of(chatCaller.timeAfter(pause));
            case Result.Done<Optional<OwnMessage>> _, Result.Refused<Optional<OwnMessage>> _ -> {
                var since = awaitedSince.computeIfAbsent(card.run(), _ -> chatCaller.now());
                if (chatCaller.now().isBefore(since.plus(FILE_APPEAR_TIMEOUT))) {
                    yield Optional.of(chatCaller.now().plus(POLL_INTERVAL));
                }
                LOG.warn("{} took the file with plan {} and does not show it", dialect.name(), shortDigest(card));
                postedPartIds.put(card.run(), List.of());
                yield Optional.of(chatCaller.now());
            }
        };
    }

    private void markInThread(RunId run, List<String> ids) {
        storeVisibility(run, new PlanVisibility.InThread(ids));
        awaitedSince.remove(run);
        postedPartIds.remove(run);
    }

    /// Posts the next part of the plan.
    private Optional<Instant> postNextPart(Card card, long entry, Instant queuedAt) {
        var parts = FullPlanLayout.splitIntoMessages(card, dialect.limits().longestText());
        var alreadySent = postedPartIds.getOrDefault(card.run(), List.of());
        var words = renderer.renderText(parts.get(alreadySent.size()));
        var key = MessageKey.of(entry, "whole " + (alreadySent.size() + 1));
        return switch (chatCaller.post(channelMetadata.threadRoot(card.run()), false, () -> words, key, queuedAt)) {
            case Result.Done<PostedMessage>(var sent) -> {
                var ids = Stream.concat(alreadySent.stream(), Stream.of(sent.id()))
                        .toList();
                postedPartIds.put(card.run(), ids);
                if (ids.size() < parts.size()) {
                    yield Optional.of(chatCaller.now());
                }
                markInThread(card.run(), ids);
                yield Optional.empty();
            }
            case Result.Later<PostedMessage>(var pause) -> Optional.of(chatCaller.timeAfter(pause));
            case Result.Refused<PostedMessage> no -> {
                postedPartIds.remove(card.run());
                yield Optional.of(markRefused(card, no));
            }
        };
    }

    /// Explains once why approvals do not count in this chat, so that nobody waits for a file that will not come.
    private Optional<Instant> explainRefusal(Card card, long entry, Instant queuedAt, String error) {
        var metadataKey = "unreadable/" + card.run();
        if (channelMetadata.has(metadataKey)) {
            return clearRefusal(card);
        }
        var words = renderer.renderText(
                dialect.name() + " refused the file with all of plan " + shortDigest(card) + ", " + error
                        + ". So no approval counts here: read and approve it in another chat of this cluster, a"
                        + " terminal for example.");
        var key = MessageKey.of(entry, "unreadable");
        return switch (chatCaller.post(channelMetadata.threadRoot(card.run()), false, () -> words, key, queuedAt)) {
            case Result.Done<PostedMessage>(var sent) -> {
                channelMetadata.store(Map.of(metadataKey, channelMetadata.prefixWithChannel(sent.id())));
                yield clearRefusal(card);
            }
            case Result.Later<PostedMessage>(var pause) -> Optional.of(chatCaller.timeAfter(pause));
            case Result.Refused<PostedMessage> no ->
                clearRefusal(card).or(() -> chatCaller.retryTimeIfUnclear(no, queuedAt));
        };
    }

    private Optional<Instant> clearRefusal(Card card) {
        uploadErrors.remove(card.run());
        return Optional.empty();
    }
}
