package dev.quorate.core.delivery.channel;

import dev.quorate.core.delivery.channel.ChatCaller.PostedMessage;
import dev.quorate.core.delivery.chat.ChatClient.SecretDelivery;
import dev.quorate.core.delivery.chat.ChatDialect.CommandOrigin;
import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.delivery.chat.MessageKey;
import dev.quorate.core.delivery.chat.RenderedNotice;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.layout.FullPlanLayout;
import dev.quorate.core.layout.MentionText;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.store.Outbox.OutboxEntry;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Posts outbox entries as messages, in the order in which they were written. If they arrive faster than the chat
/// accepts messages, several share one, so that a two-second run does not take a minute to report.
final class LineSender<M> {
    private static final Logger LOG = LoggerFactory.getLogger(LineSender.class);

    private static final String NO_FILE_TEXT =
            "I cannot attach this answer's file here. To get the file, ask again in a direct message to me.";

    /// After so many failures of a private answer, a short text replaces it, because all later lines wait.
    private static final int MAX_PRIVATE_FAILURES = 3;

    /// A message that breaks off so often, while the chat answers reads, counts as refused.
    private static final int MAX_LOST_POSTS = 6;

    private final ChatCaller<M> chatCaller;
    private final ChannelMetadata channelMetadata;
    private final ChatRenderer<M> renderer;
    private final LateDeliveryReporter<M> late;
    private final FileSender<M> files;
    private final String chat;
    private final DeliveryContext<M> context;
    /// Supplies more metadata to store when an outbox entry is delivered.
    private final Function<OutboxEntry, Map<String, String>> extraMetadata;

    private final Consumer<List<OutboxEntry>> onDelivered;

    private final Map<Long, List<String>> mentionsByEntry = new HashMap<>();

    /// The links to cards that waiting answers point to. The chat is asked once for each answer.
    private final Map<Long, Optional<String>> cardLinksByEntry = new HashMap<>();

    /// The notes that stand in for answers that were sent privately, or could not be. No fallback sees the answer then.
    private final Map<Long, Notice> notesByEntry = new HashMap<>();

    /// The first waiting message, once it is posted and while that is not stored.
    private Optional<PostedMessage> alreadySent = Optional.empty();

    /// Why the chat refused the first waiting message in its original form.
    private Optional<Result.Refused<?>> refused = Optional.empty();

    /// Set when a combined message was refused. Any of its entries may be the cause, so the first is retried alone.
    private boolean sendUnbatched;

    /// Set when the first waiting message can only be sent privately, because the bot is not in its conversation.
    private boolean isOutsider;

    private long lostPosts;
    private int privateFailures;
    private boolean isPrivateRefused;

    LineSender(
            ChatCaller<M> chatCaller,
            ChannelMetadata channelMetadata,
            DeliveryContext<M> context,
            LateDeliveryReporter<M> late,
            FileSender<M> files,
            Function<OutboxEntry, Map<String, String>> extraMetadata,
            Consumer<List<OutboxEntry>> onDelivered) {
        this.chatCaller = chatCaller;
        this.channelMetadata = channelMetadata;
        renderer = context.rendering();
        chat = context.dialect().name();
        this.late = late;
        this.files = files;
        this.context = context;
        this.extraMetadata = extraMetadata;
        this.onDelivered = onDelivered;
    }

    /// Posts the first of these entries and any that can share its message. `onDelivered` is told of them.
    /// An ASKER's answer that needs a file is posted for all to read, because no chat shows a file to one person.
    Instant sendNext(List<OutboxEntry> first) {
        var entry = first.getFirst();
        if (noticeOf(entry) instanceof Notice.QuorumShown(var run)) {
            return sendPicture(entry, run);
        }
        if (noticeOf(entry) instanceof Notice.PlanAttached(var card)) {
            return sendPlan(entry, card);
        }
        if (noticeOf(entry).audience() == Notice.Audience.CONFIDENTIAL) {
            return sendConfidential(entry);
        }
        var asker = channelMetadata
                .originOf(entry.outgoing().place())
                .filter(_ -> isOutsider
                        || (noticeOf(entry).audience() == Notice.Audience.ASKER
                                && render(entry).file().isEmpty()));
        return asker.isPresent() ? sendPrivately(entry, asker.get()) : sendPublicly(entry, first);
    }

    /// The picture is a file without a message.
    private Instant sendPicture(OutboxEntry entry, RunId run) {
        var thread = channelMetadata.threadFor(entry.outgoing().place(), noticeOf(entry));
        var picture =
                QuorumPictureSender.drawIfStarted(run, context.auditRecord().entries(run));
        if (picture.isEmpty()) {
            return markDelivered(List.of(entry), thread);
        }
        files.add(entry, thread, picture.get(), () -> storeDelivery(List.of(entry), thread));
        return dequeue(List.of(entry));
    }

    /// A plan that did not fit on its card is in the thread already.
    private Instant sendPlan(OutboxEntry entry, Card card) {
        var thread = channelMetadata.threadFor(entry.outgoing().place(), noticeOf(entry));
        var visibility = channelMetadata.visibilityOf(card.run());
        if (visibility instanceof PlanVisibility.InThread || visibility instanceof PlanVisibility.InMessages) {
            return markDelivered(List.of(entry), thread);
        }
        var file = FullPlanLayout.toAttachment(card);
        files.add(entry, thread, file, Optional.empty(), () -> storeDelivery(List.of(entry), thread));
        return dequeue(List.of(entry));
    }

    private Instant sendConfidential(OutboxEntry entry) {
        var asker = channelMetadata.originOf(entry.outgoing().place()).orElse(null);
        if (asker == null) {
            return refuseConfidential(entry, "I do not know who has asked.");
        }
        return switch (chatCaller.sendSecret(
                asker.user(), asker.cardIn(), render(entry).message(), entry.at())) {
            case Result.Done<SecretDelivery>(var where) ->
                finishPrivately(entry, where == SecretDelivery.IN_A_DIRECT_MESSAGE);
            case Result.Refused<SecretDelivery> no ->
                refuseConfidential(entry, chat + " refused a private message to you (" + no.error() + ").");
            case Result.Later<SecretDelivery>(var pause) -> {
                privateFailures += chatCaller.isPaused() ? 1 : 0;
                yield privateFailures < MAX_PRIVATE_FAILURES
                        ? chatCaller.timeAfter(pause)
                        : refuseConfidential(entry, chat + " did not take a private message to you.");
            }
        };
    }

    private Instant refuseConfidential(OutboxEntry entry, String why) {
        var refusal = new Refusal(
                RefusalCode.BOT_UNAVAILABLE,
                "I could not send you my private answer.",
                why,
                "Allow direct messages from me and ask again, or ask in `quorate chat` on my machine.");
        return replaceWithNote(entry, new Notice.Refused(refusal, Notice.Audience.ASKER));
    }

    /// Leaves a note if the answer went elsewhere, or lacks its file.
    private Instant finishPrivately(OutboxEntry entry, boolean wentElsewhere) {
        var note = (wentElsewhere ? "I sent you a private answer in a direct message. " : "")
                + (refused.isEmpty() && render(entry).file().isPresent() ? NO_FILE_TEXT : "");
        return note.isEmpty()
                ? markDelivered(List.of(entry), Optional.empty())
                : replaceWithNote(entry, new Notice.Answered(note.strip(), Notice.Audience.ASKER));
    }

    private Instant replaceWithNote(OutboxEntry entry, Notice note) {
        notesByEntry.put(entry.number(), note);
        privateFailures = 0;
        return chatCaller.now();
    }

    private Instant sendPrivately(OutboxEntry entry, CommandOrigin commandOrigin) {
        if (isPrivateRefused) {
            return answerInPublic(entry);
        }
        var message = refused.map(why -> renderFallback(entry, why))
                .orElseGet(() -> render(entry).message());
        return switch (chatCaller.postEphemeral(commandOrigin.user(), commandOrigin.cardIn(), message, entry.at())) {
            case Result.Done<Boolean> _ -> finishPrivately(entry, false);
            case Result.Later<Boolean>(var pause) -> {
                if (chatCaller.isPaused() && !isOutsider) {
                    privateFailures++;
                    // In an outage this fails too, and the next turn begins with the private answer again.
                    if (privateFailures >= MAX_PRIVATE_FAILURES) {
                        yield answerInPublic(entry);
                    }
                }
                yield chatCaller.timeAfter(pause);
            }
            case Result.Refused<Boolean> no
            when no.reach() != Result.Scope.CONVERSATION && refused.isEmpty() -> {
                refused = Optional.of(no);
                yield chatCaller.now();
            }
            case Result.Refused<Boolean> no
            when no.reach() != Result.Scope.CONVERSATION && !isOutsider -> {
                isPrivateRefused = true;
                yield chatCaller.now();
            }
            case Result.Refused<Boolean> no -> {
                var number = entry.number();
                LOG.error(
                        "outbox entry {} was not delivered, and is dropped: {}. {}", number, no.error(), no.whatToDo());
                yield markDelivered(List.of(entry), Optional.empty());
            }
        };
    }

    /// Replaces a private answer that does not get through. Only a refusal keeps its words, because any other private
    /// answer would only disturb the room.
    private Instant answerInPublic(OutboxEntry entry) {
        var notice = withoutTimes(noticeOf(entry));
        var text =
                notice instanceof Notice.Refused refusal && refusal.findings().isEmpty()
                        ? notice.text()
                        : FallbackText.summarize(notice);
        var thread = channelMetadata.threadFor(entry.outgoing().place(), notice);
        var message = renderer.renderPlain(text + mentionHintSuffix(entry));
        var posted = chatCaller.post(thread, false, () -> message, MessageKey.of(entry.number(), "plain"), entry.at());

        return posted instanceof Result.Later<PostedMessage>(var pause)
                ? chatCaller.timeAfter(pause)
                : markDelivered(List.of(entry), thread);
    }

    private Instant sendPublicly(OutboxEntry entry, List<OutboxEntry> first) {
        var thread = channelMetadata.threadFor(entry.outgoing().place(), noticeOf(entry));
        var rendered = render(entry);
        var announcedKey = "announced/" + entry.number();
        var announced = rendered.file().flatMap(_ -> channelMetadata.get(announcedKey));
        if (alreadySent.isEmpty() && announced.isEmpty()) {
            var mayShare = rendered.file().isEmpty() && !isSummary(entry);
            var until = refused.isPresent()
                    ? postFallback(entry, thread)
                    : postBatch(entry, first, rendered.message(), thread, mayShare);
            if (until.isPresent()) {
                return until.get();
            }
        }
        if (rendered.file().isPresent() && refused.isEmpty()) {
            // The entry stays in the outbox for its file, so a restart must know that its message is posted.
            var id = announced.orElseGet(() -> alreadySent.orElseThrow().id());
            channelMetadata.store(Map.of(announcedKey, id));
            var announcement = Optional.of(new FileSender.Announcement<>(id, rendered.message()));
            var root = thread.or(() -> Optional.of(id));
            files.add(entry, root, rendered.file().get(), announcement, () -> storeDelivery(List.of(entry), thread));
            return dequeue(List.of(entry));
        }
        var carried = alreadySent.map(sent -> sent.key().with()).orElse(List.of());
        var delivered = first.stream().filter(one -> one.number() == entry.number() || carried.contains(one.number()));
        return markDelivered(delivered.toList(), thread);
    }

    /// Posts the message. Returns empty once it is posted, otherwise the time of the next turn.
    private Optional<Instant> postBatch(
            OutboxEntry entry, List<OutboxEntry> first, M message, Optional<String> thread, boolean mayShare) {
        var together = mayShare && !sendUnbatched && late.isBacklogged(entry.at())
                ? LineBatch.of(first, one -> renderIfJoinable(one, thread), renderer::tryJoin, message)
                : new LineBatch<>(message, MessageKey.of(entry.number()));
        var lostBefore = chatCaller.lostPosts();
        return switch (chatCaller.post(thread, false, together::message, together.key(), entry.at())) {
            case Result.Done<PostedMessage>(var sent) -> {
                alreadySent = Optional.of(sent);
                yield Optional.empty();
            }
            case Result.Later<PostedMessage>(var pause) -> {
                lostPosts += chatCaller.lostPosts() - lostBefore;
                if (lostPosts >= MAX_LOST_POSTS) {
                    refused = Optional.of(new Result.Refused<>("no usable answer", "", Result.Scope.MESSAGE));
                }
                yield Optional.of(chatCaller.timeAfter(pause));
            }
            case Result.Refused<PostedMessage> _
            when !together.key().with().isEmpty() -> {
                sendUnbatched = true;
                yield Optional.of(chatCaller.now());
            }
            case Result.Refused<PostedMessage> no
            when no.reach() == Result.Scope.CONVERSATION && !isOutsider -> {
                isOutsider = true;
                yield Optional.of(chatCaller.now());
            }
            case Result.Refused<PostedMessage> no -> {
                LOG.error("{} refused outbox entry {}: {}. {}", chat, entry.number(), no.error(), no.whatToDo());
                refused = Optional.of(no);
                yield Optional.of(chatCaller.now());
            }
        };
    }

    /// Returns the entry's message if it can be combined with others in that thread.
    private Optional<M> renderIfJoinable(OutboxEntry entry, Optional<String> thread) {
        var notice = noticeOf(entry);
        if (notice.audience() != Notice.Audience.ROOM
                || notice instanceof Notice.AlreadyAsked
                || notice instanceof Notice.QuorumShown
                || notice instanceof Notice.PlanAttached
                || isSummary(entry)
                || !channelMetadata.threadFor(entry.outgoing().place(), notice).equals(thread)) {
            return Optional.empty();
        }
        var rendered = render(entry);
        return rendered.file().isEmpty() ? Optional.of(rendered.message()) : Optional.empty();
    }

    /// The end of a run is a message of its own: people link to it and copy it.
    private boolean isSummary(OutboxEntry entry) {
        return noticeOf(entry) instanceof Notice.RunChanged run && run.state().isOver();
    }

    /// Posts a refused entry as a plain sentence. If that is refused too, the entry is dropped so that it does not
    /// block others. Returns empty once the entry is settled.
    private Optional<Instant> postFallback(OutboxEntry entry, Optional<String> thread) {
        var why = refused.orElseThrow();
        var isThreadGone = why.reach() == Result.Scope.THREAD;
        var plain = renderFallback(entry, why);
        var key = MessageKey.of(entry.number(), "plain");
        return switch (chatCaller.post(isThreadGone ? Optional.empty() : thread, false, () -> plain, key, entry.at())) {
            case Result.Done<PostedMessage> _ -> Optional.empty();
            case Result.Later<PostedMessage>(var pause) -> Optional.of(chatCaller.timeAfter(pause));
            case Result.Refused<PostedMessage> no -> {
                var until = chatCaller.retryTimeIfUnclear(no, entry.at());
                if (until.isPresent()) {
                    refused = Optional.empty();
                } else {
                    var text = noticeOf(entry).text();
                    LOG.error("outbox entry {} is dropped, {}; it said: {}", entry.number(), no.error(), text);
                }
                yield until;
            }
        };
    }

    /// Builds the fallback text. If the reason for the refusal is unclear, any word of the notice may be the cause.
    private M renderFallback(OutboxEntry entry, Result.Refused<?> why) {
        var notice = noticeOf(entry);
        var words = why.reach() == Result.Scope.UNCLEAR
                ? FallbackText.summarize(notice)
                : FallbackText.truncate(notice.text());
        return renderer.renderPlain(words + " (" + chat + " refused the full message: " + why.error()
                + ". It is in the audit record.)" + mentionHintSuffix(entry));
    }

    private Instant markDelivered(List<OutboxEntry> entries, Optional<String> thread) {
        storeDelivery(entries, thread);
        return dequeue(entries);
    }

    private void storeDelivery(List<OutboxEntry> entries, Optional<String> thread) {
        var metadata = new HashMap<String, String>();
        entries.forEach(entry -> {
            metadata.putAll(extraMetadata.apply(entry));
            metadata.putAll(late.noteIfLate(entry.at(), entry.number(), thread));
        });
        channelMetadata.markDelivered(entries.stream().map(OutboxEntry::number).toList(), metadata);
    }

    private Instant dequeue(List<OutboxEntry> entries) {
        var numbers = entries.stream().map(OutboxEntry::number).toList();
        alreadySent = Optional.empty();
        refused = Optional.empty();
        sendUnbatched = false;
        isOutsider = false;
        lostPosts = 0;
        privateFailures = 0;
        isPrivateRefused = false;
        numbers.forEach(notesByEntry::remove);
        numbers.forEach(mentionsByEntry::remove);
        numbers.forEach(cardLinksByEntry::remove);
        onDelivered.accept(entries);
        return chatCaller.now();
    }

    private RenderedNotice<M> render(OutboxEntry entry) {
        var calls = usersToMention(entry);
        var link = cardLink(entry);
        var hasMentionHint = needsMentionHint(entry);
        try {
            var rendered = noticeOf(entry) instanceof Notice.AlreadyAsked asked && link.isPresent()
                    ? renderer.renderCardLink(asked, link.get())
                    : renderer.renderNotice(noticeOf(entry), entry.at(), calls);
            if (!hasMentionHint) {
                return rendered;
            }
            var joined = renderer.tryJoin(rendered.message(), renderer.renderText(MentionText.MENTION_HINT));
            return new RenderedNotice<>(joined.orElse(rendered.message()), rendered.file());
        } catch (RuntimeException e) {
            LOG.error("outbox entry {} cannot be laid out", entry.number(), e);
            return RenderedNotice.of(
                    renderer.renderText(FallbackText.truncate(noticeOf(entry).text())));
        }
    }

    /// Whether the notice tells people who may only have clicked so far to type a command, in a place where the bot
    /// would not hear it. The core puts commands between backticks.
    private boolean needsMentionHint(OutboxEntry entry) {
        var notice = withoutTimes(noticeOf(entry));
        var isAnswer = notice instanceof Notice.Answered || notice instanceof Notice.Reported;
        // A hint answers typed words, whose sender has just reached the bot.
        var isAboutDecision =
                (notice instanceof Notice.Refused refused && !refused.refusal().isHint())
                        || notice instanceof Notice.VoteCast
                        || notice instanceof Notice.AlreadyAsked
                        || (notice instanceof Notice.RunChanged run && run.state() != RunState.DONE);
        if (!(isAnswer || isAboutDecision) || !notice.text().contains("`")) {
            return false;
        }
        var isOurThread = channelMetadata
                .threadFor(entry.outgoing().place(), notice)
                .filter(channelMetadata::isOurThread)
                .isPresent();
        var isHeard =
                isOurThread && context.dialect().deliversThreadReplies() && notice.audience() == Notice.Audience.ROOM;
        return !isHeard && (isAboutDecision || isOurThread);
    }

    private String mentionHintSuffix(OutboxEntry entry) {
        return needsMentionHint(entry) ? " " + MentionText.MENTION_HINT : "";
    }

    private static Notice withoutTimes(Notice notice) {
        return notice instanceof Notice.Timed(var answer, _) ? answer : notice;
    }

    private Optional<String> cardLink(OutboxEntry entry) {
        return noticeOf(entry) instanceof Notice.AlreadyAsked(var card)
                ? cardLinksByEntry.computeIfAbsent(
                        entry.number(),
                        _ -> channelMetadata.cardMessage(card.run()).flatMap(chatCaller::permalink))
                : Optional.empty();
    }

    /// Returns whom to mention when the run needs a person or ends: the asker and the approvers.
    private List<String> usersToMention(OutboxEntry entry) {
        if (!(noticeOf(entry) instanceof Notice.RunChanged(var run, _, var state, _, _))
                || !(state.isOver() || state == RunState.NEEDS_PERSON || state == RunState.STOPPED)) {
            return List.of();
        }
        return mentionsByEntry.computeIfAbsent(entry.number(), _ -> {
            var entries = context.auditRecord().entries(run);
            var users = new LinkedHashSet<String>();
            channelMetadata.requesterOf(run).ifPresent(users::add);
            if (!entries.isEmpty()) {
                users.addAll(
                        RunProgress.of(entries).accountsIn(context.dialect().chat()));
            }
            return List.copyOf(users);
        });
    }

    private Notice noticeOf(OutboxEntry entry) {
        return notesByEntry.getOrDefault(entry.number(), entry.outgoing().notice());
    }
}
