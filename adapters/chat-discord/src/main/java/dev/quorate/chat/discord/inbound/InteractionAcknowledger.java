package dev.quorate.chat.discord.inbound;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.quorate.chat.discord.api.DiscordLocation;
import dev.quorate.chat.discord.api.InteractionTokens;
import dev.quorate.core.delivery.chat.ChatDecorator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import net.dv8tion.jda.api.entities.Message;
import net.dv8tion.jda.api.exceptions.ErrorResponseException;
import net.dv8tion.jda.api.interactions.Interaction;
import net.dv8tion.jda.api.interactions.callbacks.IAutoCompleteCallback;
import net.dv8tion.jda.api.interactions.callbacks.IMessageEditCallback;
import net.dv8tion.jda.api.interactions.callbacks.IModalCallback;
import net.dv8tion.jda.api.interactions.callbacks.IReplyCallback;
import net.dv8tion.jda.api.interactions.commands.Command;
import net.dv8tion.jda.api.modals.Modal;
import net.dv8tion.jda.api.requests.ErrorResponse;
import net.dv8tion.jda.api.requests.RestAction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends the one answer that each interaction gets within three seconds. Only its user sees the answer, which is only
/// about that click or command. Everything else goes through the outbox.
final class InteractionAcknowledger {
    private static final Logger LOG = LoggerFactory.getLogger(InteractionAcknowledger.class);

    private static final int MAX_REMEMBERED = 10_000;

    private final InteractionTokens tokens;
    private final ChatDecorator decorator;
    private final Cache<String, Boolean> answeredIds =
            Caffeine.newBuilder().maximumSize(MAX_REMEMBERED).build();

    InteractionAcknowledger(InteractionTokens tokens, ChatDecorator decorator) {
        this.tokens = tokens;
        this.decorator = decorator;
    }

    /// Notes that an interaction is about to be handled and will be answered shortly.
    void markPending(DiscordLocation location) {
        tokens.markPending(location);
    }

    /// Acknowledges the interaction without showing anything.
    <I extends Interaction & IMessageEditCallback> void acknowledge(I interaction, DiscordLocation location) {
        send(interaction, interaction.deferEdit(), Optional.of(location));
    }

    /// Acknowledges the interaction with a private reply.
    <I extends Interaction & IReplyCallback> void acknowledge(I interaction, DiscordLocation location, String words) {
        send(interaction, ephemeralReply(interaction, words), Optional.of(location));
    }

    /// Replies privately that nothing was done.
    void refuse(IReplyCallback interaction, String words) {
        send(interaction, ephemeralReply(interaction, words), Optional.empty());
    }

    void openModal(IModalCallback interaction, Modal modal) {
        send(interaction, interaction.replyModal(modal), Optional.empty());
    }

    void suggest(IAutoCompleteCallback interaction, List<Command.Choice> choices) {
        send(interaction, interaction.replyChoices(choices), Optional.empty());
    }

    private RestAction<?> ephemeralReply(IReplyCallback interaction, String words) {
        return interaction
                .reply(decorator.decorateText(words))
                .setEphemeral(true)
                .setSuppressEmbeds(true)
                .setAllowedMentions(EnumSet.noneOf(Message.MentionType.class));
    }

    private void rememberToken(Interaction interaction, DiscordLocation location) {
        tokens.remember(location, interaction.getJDA().getSelfUser().getApplicationId(), interaction.getToken());
    }

    /// Sends the answer. Discord may deliver twice but accepts one answer, so a second copy is ignored unless the
    /// first answer failed.
    ///
    /// - `expected`: where a private reply may be waiting for the token; it waits no longer, whatever Discord says
    private void send(Interaction interaction, RestAction<?> answer, Optional<DiscordLocation> expected) {
        if (answeredIds.asMap().putIfAbsent(interaction.getId(), true) != null) {
            expected.ifPresent(tokens::clearPending);
            return;
        }
        answer.queue(
                _ -> {
                    expected.ifPresent(location -> rememberToken(interaction, location));
                    expected.ifPresent(tokens::clearPending);
                },
                why -> {
                    answeredIds.invalidate(interaction.getId());
                    logFailure(why);
                    expected.ifPresent(tokens::clearPending);
                });
    }

    /// Logs a failed answer. An earlier bot may already have answered, or we did without learning of it.
    private static void logFailure(Throwable why) {
        if (why instanceof ErrorResponseException no
                && no.getErrorResponse() == ErrorResponse.INTERACTION_ALREADY_ACKNOWLEDGED) {
            LOG.debug("An interaction was answered before");
        } else {
            LOG.warn("Discord did not take the answer to an interaction: {}", String.valueOf(why.getMessage()));
        }
    }
}
