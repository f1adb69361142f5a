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
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ensures that the whole plan can be read before it is approved: on its card or, if it does not fit, in a file in the
/// card's thread. A chat may accept a file and never show it. So the file is read back from the thread. If any of
/// this fails, or the file does not appear within a minute, [PlainPlanSender] takes over.
final class WholePlanSender<M> {
    private static final Logger LOG = LoggerFactory.getLogger(WholePlanSender.class);
    private static final Duration FILE_APPEAR_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);

    private final ChatCaller<M> chatCaller;
    private final ChannelMetadata channelMetadata;
    private final ChatRenderer<M> renderer;
    private final PlainPlanSender<M> plainSender;
    private final ChatDialect dialect;

    /// Since when a file is awaited in its thread.
    private final Map<RunId, Instant> awaitedSince = new HashMap<>();

    WholePlanSender(ChatCaller<M> chatCaller, ChannelMetadata channelMetadata, DeliveryContext<M> context) {
        this.chatCaller = chatCaller;
        this.channelMetadata = channelMetadata;
        renderer = context.rendering();
        plainSender = new PlainPlanSender<>(chatCaller, channelMetadata, context);
        dialect = context.dialect();
    }

    private void storeVisibility(RunId run, PlanVisibility where) {
        channelMetadata.store(where.toMetadata(run));
    }

    /// Returns the metadata for a posted card. A card found by reading back counts only after it has been updated.
    Map<String, String> metadataForCard(Card card, PostedMessage sent) {
        if (channelMetadata.visibilityOf(card.run()) instanceof PlanVisibility.InMessages) {
            return Map.of();
        }
        return (sent.wasFound() ? new PlanVisibility.Missing() : visibilityOn(card)).toMetadata(card.run());
    }

    private PlanVisibility visibilityOn(Card card) {
        return showsWholePlan(card) ? new PlanVisibility.OnCard() : new PlanVisibility.Nowhere();
    }

    /// Records that the card was just updated successfully, although it had been marked as missing.
    void markShown(Card card) {
        if (channelMetadata.visibilityOf(card.run()) instanceof PlanVisibility.Missing) {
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
        return new PlanVisibility.MessagesDue(false).toMetadata(card.run());
    }

    /// Posts the file if it is needed and missing. Returns empty if there is nothing to wait for. A card that showed
    /// the whole plan may show less later, because votes take up space on it.
    Optional<Instant> sendNext(Card card, long entry, Instant queuedAt) {
        if (card.state().isOver()) {
            return Optional.empty();
        }
        return switch (channelMetadata.visibilityOf(card.run())) {
            case PlanVisibility.InThread _, PlanVisibility.InMessages _ -> Optional.empty();
            case PlanVisibility.MessagesDue _ -> plainSender.sendNext(card, entry, queuedAt);
            case PlanVisibility.Missing _ -> fallBack(card, "its card could not be shown again");
            case PlanVisibility.OnCard _, PlanVisibility.Nowhere _, PlanVisibility.FileSent _
            when card.state() != RunState.WAITING -> Optional.empty();
            case PlanVisibility.OnCard _ when showsWholePlan(card) -> Optional.empty();
            case PlanVisibility.OnCard _, PlanVisibility.Nowhere _ -> uploadPlan(card, entry, queuedAt);
            case PlanVisibility.FileSent(var titleEntry) -> verifyFileShown(card, titleEntry);
        };
    }

    /// Drops what was kept for a card that has been delivered.
    void forget(RunId run) {
        awaitedSince.remove(run);
        plainSender.forget(run);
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
            case Result.Later<String> _ when chatCaller.areUploadsBlocked() -> fallBack(card, "uploads keep failing");
            case Result.Later<String>(var pause) -> awaitFile(card, pause);
            case Result.Refused<String> no ->
                fallBack(card, "its file was refused, " + no.error() + ". " + no.whatToDo());
        };
    }

    private static String fileTitle(Card card, long entry) {
        return FullPlanLayout.toAttachment(card).title() + " (" + entry + ")";
    }

    private static String shortDigest(Card card) {
        return card.digest().brief();
    }

    /// Checks whether the file can be read in the thread.
    private Optional<Instant> verifyFileShown(Card card, long titleEntry) {
        var title = fileTitle(card, titleEntry);
        var found = chatCaller.findMessage(
                channelMetadata.threadRoot(card.run()),
                card.request().posted(),
                ownMessage -> ownMessage.fileTitles().contains(title));
        return switch (found) {
            case Result.Done<Optional<OwnMessage>>(var file)
            when file.isPresent() -> {
                storeVisibility(
                        card.run(),
                        new PlanVisibility.InThread(List.of(file.get().id())));
                yield Optional.empty();
            }
            case Result.Later<Optional<OwnMessage>>(var pause) -> awaitFile(card, pause);
            case Result.Done<Optional<OwnMessage>> _, Result.Refused<Optional<OwnMessage>> _ ->
                awaitFile(card, POLL_INTERVAL);
        };
    }

    private Optional<Instant> awaitFile(Card card, Duration pause) {
        var deadline =
                awaitedSince.computeIfAbsent(card.run(), _ -> chatCaller.now()).plus(FILE_APPEAR_TIMEOUT);
        var next = chatCaller.timeAfter(pause);
        return next.isBefore(deadline) ? Optional.of(next) : fallBack(card, "its file has not appeared in time");
    }

    private Optional<Instant> fallBack(Card card, String why) {
        LOG.warn("plan {} is posted in {} as plain messages, because {}", shortDigest(card), dialect.name(), why);
        storeVisibility(card.run(), new PlanVisibility.MessagesDue(false));
        return Optional.of(chatCaller.now());
    }
}
