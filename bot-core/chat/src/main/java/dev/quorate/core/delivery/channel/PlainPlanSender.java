package dev.quorate.core.delivery.channel;

import dev.quorate.core.delivery.channel.ChatCaller.PostedMessage;
import dev.quorate.core.delivery.chat.ChatDialect;
import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.delivery.chat.MessageKey;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.layout.FullPlanLayout;
import dev.quorate.core.layout.Line;
import dev.quorate.core.layout.MessageLayout;
import dev.quorate.core.notice.Card;
import dev.quorate.core.run.RunId;
import dev.quorate.core.text.Sha256;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The fallback for a card or a file that has failed. It posts the whole plan as plain messages, which depend on no
/// other call than the simplest post.
final class PlainPlanSender<M> {
    private static final Logger LOG = LoggerFactory.getLogger(PlainPlanSender.class);

    /// The name has a hash of the text, so that a part from before a restart is reused only if it is the same.
    private record Part<M>(String name, M message) {}

    /// `ids` grows by one for each posted part.
    private record Posting<M>(List<Part<M>> parts, Optional<String> thread, List<String> ids) {}

    private final ChatCaller<M> chatCaller;
    private final ChannelMetadata channelMetadata;
    private final ChatRenderer<M> renderer;
    private final ChatDialect dialect;
    private final Map<RunId, Posting<M>> postings = new HashMap<>();

    /// Why the chat refused a part. Kept until that has been reported.
    private final Map<RunId, String> errors = new HashMap<>();

    PlainPlanSender(ChatCaller<M> chatCaller, ChannelMetadata channelMetadata, DeliveryContext<M> context) {
        this.chatCaller = chatCaller;
        this.channelMetadata = channelMetadata;
        renderer = context.rendering();
        dialect = context.dialect();
    }

    /// Posts the next part. Returns empty if there is nothing left to wait for.
    Optional<Instant> sendNext(Card card, long entry, Instant queuedAt) {
        var run = card.run();
        var error = errors.get(run);
        if (error != null) {
            return explainRefusal(card, entry, queuedAt, error);
        }
        var posting = postings.computeIfAbsent(
                run,
                _ -> new Posting<>(
                        renderParts(card, dialect.limits().longestText()),
                        channelMetadata.threadRoot(run),
                        new ArrayList<>()));
        if (posting.ids().size() == posting.parts().size()) {
            channelMetadata.store(new PlanVisibility.InMessages(posting.ids()).toMetadata(run));
            return Optional.empty();
        }
        var part = posting.parts().get(posting.ids().size());
        switch (chatCaller.post(posting.thread(), false, part::message, MessageKey.of(entry, part.name()), queuedAt)) {
            case Result.Done<PostedMessage>(var sent) -> posting.ids().add(sent.id());
            case Result.Later<PostedMessage>(var pause) -> {
                return Optional.of(chatCaller.timeAfter(pause));
            }
            case Result.Refused<PostedMessage> _
            when posting.thread().isPresent() ->
                postings.put(run, new Posting<>(posting.parts(), Optional.empty(), posting.ids()));
            case Result.Refused<PostedMessage> no -> {
                LOG.error(
                        "{} refused the plan of {} as plain messages: {}. {}",
                        dialect.name(),
                        run,
                        no.error(),
                        no.whatToDo());
                errors.put(run, no.error());
            }
        }
        return Optional.of(chatCaller.now());
    }

    void forget(RunId run) {
        postings.remove(run);
        errors.remove(run);
    }

    /// Escaping makes a text longer by an amount that is known only after rendering.
    private List<Part<M>> renderParts(Card card, int maxChars) {
        var parts = new ArrayList<Part<M>>();
        for (var text : FullPlanLayout.splitWithSummary(card, maxChars)) {
            var message = renderer.tryRenderPlain(
                    MessageLayout.of(List.of(), text.lines().map(Line::of).toList(), false, Optional.empty()));
            if (message.isEmpty()) {
                return renderParts(card, maxChars * 3 / 4);
            }
            parts.add(new Part<>("whole " + Sha256.of(text).substring(0, 12), message.get()));
        }
        return parts;
    }

    /// Says why approvals do not count in this chat, so that nobody waits for messages that will not come.
    private Optional<Instant> explainRefusal(Card card, long entry, Instant queuedAt, String error) {
        var metadataKey = "unreadable/" + card.run();
        if (channelMetadata.has(metadataKey)) {
            return Optional.empty();
        }
        var words = renderer.renderPlain(
                dialect.name() + " refused plan " + card.digest().brief() + " even as plain messages (" + error
                        + "), so no approval counts here. Exempt " + dialect.name()
                        + " from your proxy's inspection, or use another chat of this cluster.");
        return switch (chatCaller.post(
                Optional.empty(), false, () -> words, MessageKey.of(entry, "unreadable"), queuedAt)) {
            case Result.Done<PostedMessage>(var sent) -> {
                channelMetadata.store(Map.of(metadataKey, channelMetadata.prefixWithChannel(sent.id())));
                yield Optional.empty();
            }
            case Result.Later<PostedMessage>(var pause) -> Optional.of(chatCaller.timeAfter(pause));
            case Result.Refused<PostedMessage> no -> {
                forget(card.run());
                yield chatCaller.retryTimeIfUnclear(no, queuedAt);
            }
        };
    }
}
