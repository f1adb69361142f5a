package dev.quorate.chat.discord.inbound;

import dev.quorate.chat.discord.api.DiscordLocation;
import dev.quorate.core.delivery.InteractionHandler;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.port.chat.IncomingMessage.Addressing;
import dev.quorate.core.port.chat.MessageHandler;
import java.util.Optional;
import java.util.Set;
import net.dv8tion.jda.api.JDA;
import net.dv8tion.jda.api.entities.Guild;
import net.dv8tion.jda.api.entities.Message;
import net.dv8tion.jda.api.entities.MessageType;
import net.dv8tion.jda.api.entities.Role;
import net.dv8tion.jda.api.entities.channel.middleman.GuildMessageChannel;
import net.dv8tion.jda.api.utils.data.DataObject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Handles messages that mention the bot or reply to it; other input must be a command. Discord hides the content of
/// other messages, because we do not request the privilege to read them. Edits are ignored.
record DiscordMessageHandler(Set<String> guilds, MessageHandler handler, ChatDecorator decorator) {
    private static final Logger LOG = LoggerFactory.getLogger(DiscordMessageHandler.class);

    private static final String ROLE_MENTION_REPLY =
            "I did nothing. You mentioned my role, and Discord does not show me what you"
                    + " wrote there. Use `/quorate`, or mention the bot user instead of the role.";

    void onMessage(Message message) {
        if (!isWrittenByAPerson(message) || message.getContentRaw().isBlank()) {
            return;
        }
        InputOrigin.of(message, guilds)
                .locate(message.getId(), message.getAuthor().getId())
                .ifPresent(location ->
                        addressingOf(message, location).ifPresent(addressing -> handle(message, location, addressing)));
    }

    /// The two-person rule needs people, so bots, webhooks and Discord's system messages do not count.
    private static boolean isWrittenByAPerson(Message message) {
        var author = message.getAuthor();
        var isWritten = message.getType() == MessageType.DEFAULT || message.getType() == MessageType.INLINE_REPLY;
        return isWritten
                && !author.isBot()
                && !author.isSystem()
                && !message.isWebhookMessage()
                && message.getApplicationIdLong() == 0;
    }

    /// Discord shows us a reply to one of our messages, whether or not it is meant for us.
    private static Optional<Addressing> addressingOf(Message message, DiscordLocation location) {
        if (location.isDirect()) {
            return Optional.of(Addressing.PRIVATE);
        }
        var self = message.getJDA().getSelfUser();
        if (mentionsBot(message, self.getId()) || mentionedOwnRole(message).isPresent()) {
            return Optional.of(Addressing.ADDRESSED);
        }
        return message.getMentions().isMentioned(self, Message.MentionType.USER)
                ? Optional.of(Addressing.OVERHEARD)
                : Optional.empty();
    }

    /// Replies to a raw message that mentions only our role. Discord hides its text from us, but its author expects an
    /// answer.
    void onRawMessage(JDA jda, DataObject message) {
        if (message.getString("content", "").isBlank()
                && !message.getObject("author").getBoolean("bot")) {
            Optional.of(message.getString("guild_id", ""))
                    .filter(guilds::contains)
                    .map(jda::getGuildById)
                    .filter(guild -> mentionsOwnRole(guild, message))
                    .map(guild -> guild.getChannelById(GuildMessageChannel.class, message.getString("channel_id")))
                    .filter(channel ->
                            decorator.answersIn(InputOrigin.toRoom(channel).channel()))
                    .ifPresent(channel -> channel.sendMessage(decorator.decorateText(ROLE_MENTION_REPLY))
                            .setMessageReference(message.getString("id"))
                            .queue());
        }
    }

    private static boolean mentionsOwnRole(Guild guild, DataObject message) {
        var role = guild.getBotRole();
        return role != null && message.getArray("mention_roles").toList().contains(role.getId());
    }

    /// Returns the role that Discord made for the bot, if it is mentioned. It has the bot's name, so people pick it
    /// instead of the bot.
    private static Optional<String> mentionedOwnRole(Message message) {
        return Optional.of(message)
                .filter(Message::isFromGuild)
                .map(said -> said.getGuild().getBotRole())
                .filter(role -> message.getMentions().isMentioned(role, Message.MentionType.ROLE))
                .map(Role::getId);
    }

    private static boolean mentionsBot(Message message, String self) {
        var content = message.getContentRaw();
        return content.contains("<@" + self + ">") || content.contains("<@!" + self + ">");
    }

    private void handle(Message message, DiscordLocation location, Addressing addressing) {
        var content = message.getContentRaw();
        var role = mentionedOwnRole(message);
        var said = role.map(id -> content.replace("<@&" + id + ">", " ")).orElse(content);
        var text = DiscordText.toPlainText(said, message.getJDA().getSelfUser().getId());
        try {
            handler.handle(location.toIncoming(text, addressing, "msg/" + message.getId()));
        } catch (RuntimeException e) {
            LOG.error("A message from Discord could not be saved", e);
            // The normal path would store the reply first, and Discord does not redeliver a message.
            message.reply(InteractionHandler.STORE_FAILED_REPLY)
                    .mentionRepliedUser(false)
                    .queue();
        }
    }
}
