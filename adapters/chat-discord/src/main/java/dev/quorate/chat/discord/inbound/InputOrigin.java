package dev.quorate.chat.discord.inbound;

import dev.quorate.chat.discord.api.DiscordLocation;
import java.util.Optional;
import java.util.Set;
import net.dv8tion.jda.api.entities.Message;
import net.dv8tion.jda.api.entities.channel.Channel;
import net.dv8tion.jda.api.entities.channel.ChannelType;
import net.dv8tion.jda.api.entities.channel.concrete.ThreadChannel;
import net.dv8tion.jda.api.interactions.Interaction;
import net.dv8tion.jda.api.interactions.InteractionContextType;

/// Where a message or interaction came from, which decides how it is handled.
sealed interface InputOrigin {
    /// A channel of a guild that the bot serves.
    ///
    /// - `channel`: never a thread
    /// - `within`: the thread in that channel, or else the channel itself
    record Room(String channel, String within) implements InputOrigin {
        boolean isThread() {
            return !channel.equals(within);
        }

        /// Returns where to answer an interaction that has no message.
        DiscordLocation commandLocation(String interaction, String user) {
            return isThread()
                    ? DiscordLocation.inThread(channel, within, user)
                    : DiscordLocation.ofCommand(channel, interaction, user);
        }

        /// Returns the thread that contains the message, or else the message's own thread, which has its id.
        DiscordLocation threadLocation(String message, String user) {
            return DiscordLocation.inThread(channel, isThread() ? within : message, user);
        }
    }

    /// The conversation of the bot and one person.
    record DirectMessage(String channel) implements InputOrigin {}

    /// A guild that the bot does not serve, or a place where a user runs a personal installation of the app.
    record Elsewhere() implements InputOrigin {}

    /// Returns where to answer a message; empty where the bot does not answer.
    default Optional<DiscordLocation> locate(String message, String user) {
        return switch (this) {
            case Room room
            when room.isThread() -> Optional.of(DiscordLocation.inThread(room.channel(), room.within(), user));
            case Room room -> Optional.of(DiscordLocation.atTopLevel(room.channel(), message, user));
            case DirectMessage(var channel) -> Optional.of(DiscordLocation.inDirectMessage(channel, message, user));
            case Elsewhere _ -> Optional.empty();
        };
    }

    /// In a guild, requires that the guild itself installed the app. An app that a user installed personally acts with
    /// that user's rights wherever they are.
    static InputOrigin of(Interaction interaction, Set<String> guilds) {
        var guild = interaction.getGuild();
        var channel = interaction.getChannel();
        if (channel == null) {
            return new Elsewhere();
        }
        if (guild == null) {
            return interaction.getContext() == InteractionContextType.BOT_DM
                    ? new DirectMessage(channel.getId())
                    : new Elsewhere();
        }
        var owners = interaction.getIntegrationOwners();
        return interaction.isFromAttachedGuild()
                        && guilds.contains(guild.getId())
                        && owners.isGuildIntegration()
                        && guild.getId().equals(owners.getAuthorizingGuildId())
                ? toRoom(channel)
                : new Elsewhere();
    }

    static InputOrigin of(Message message, Set<String> guilds) {
        if (message.isFromGuild()) {
            return guilds.contains(message.getGuild().getId()) ? toRoom(message.getChannel()) : new Elsewhere();
        }
        return message.getChannelType() == ChannelType.PRIVATE
                ? new DirectMessage(message.getChannelId())
                : new Elsewhere();
    }

    static Room toRoom(Channel channel) {
        return channel instanceof ThreadChannel thread
                ? new Room(thread.getParentChannel().getId(), thread.getId())
                : new Room(channel.getId(), channel.getId());
    }
}
