package dev.quorate.chat.discord.inbound;

import dev.quorate.core.delivery.chat.ChatDecorator;
import java.util.Set;
import net.dv8tion.jda.api.JDA;
import net.dv8tion.jda.api.entities.Guild;
import net.dv8tion.jda.api.events.GenericEvent;
import net.dv8tion.jda.api.events.RawGatewayEvent;
import net.dv8tion.jda.api.events.guild.GuildJoinEvent;
import net.dv8tion.jda.api.events.guild.GuildReadyEvent;
import net.dv8tion.jda.api.events.interaction.ModalInteractionEvent;
import net.dv8tion.jda.api.events.interaction.command.CommandAutoCompleteInteractionEvent;
import net.dv8tion.jda.api.events.interaction.command.SlashCommandInteractionEvent;
import net.dv8tion.jda.api.events.interaction.component.ButtonInteractionEvent;
import net.dv8tion.jda.api.events.message.MessageReceivedEvent;
import net.dv8tion.jda.api.events.session.ReadyEvent;
import net.dv8tion.jda.api.hooks.EventListener;
import net.dv8tion.jda.api.interactions.Interaction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Dispatches Discord's events by type. Registers the whole `/quorate` only in the guilds that the bot serves.
record EventRouter(
        SlashCommandTree tree,
        Set<String> guilds,
        DiscordMessageHandler messages,
        SlashCommandHandler interactions,
        DiscordClickHandler clicks,
        ChatDecorator decorator)
        implements EventListener {
    private static final Logger LOG = LoggerFactory.getLogger(EventRouter.class);

    @Override
    public void onEvent(GenericEvent event) {
        if (event instanceof Interaction interaction && !decorator.answersIn(findChannel(interaction))) {
            // An interaction takes only one answer, which another bot with this token may want to give.
            return;
        }
        switch (event) {
            case RawGatewayEvent raw
            when raw.getType().equals("MESSAGE_CREATE") -> messages.onRawMessage(raw.getJDA(), raw.getPayload());
            case MessageReceivedEvent written -> messages.onMessage(written.getMessage());
            case SlashCommandInteractionEvent command -> interactions.onCommand(command);
            case CommandAutoCompleteInteractionEvent typing -> interactions.onAutocomplete(typing);
            case ButtonInteractionEvent click -> clicks.onClick(click);
            case ModalInteractionEvent form -> clicks.onSubmit(form);
            case ReadyEvent ready -> registerGlobalCommand(ready.getJDA());
            case GuildReadyEvent there -> registerGuildCommands(there.getGuild());
            case GuildJoinEvent there -> registerGuildCommands(there.getGuild());
            default -> {}
        }
    }

    private String findChannel(Interaction interaction) {
        return InputOrigin.of(interaction, guilds) instanceof InputOrigin.Room room
                ? room.channel()
                : String.valueOf(interaction.getChannelId());
    }

    private void registerGlobalCommand(JDA discord) {
        var warning = "Discord did not take the global /{}: {}. Mention me for its commands";
        discord.upsertCommand(tree.globalCommand())
                .queue(_ -> {}, why -> LOG.warn(warning, SlashCommandTree.ROOT_NAME, why.getMessage()));
    }

    private void registerGuildCommands(Guild guild) {
        if (!guilds.contains(guild.getId())) {
            LOG.warn(
                    "The bot is in guild {} ({}), which is not under chats.discord.guilds: nothing there is heard."
                            + " Remove the bot from it, or add the guild",
                    guild.getId(),
                    guild.getName());
            return;
        }
        var warning = "Discord refused the command /{} in guild {}: {}. Install the app there again, with the link"
                + " of docs/start/discord.md; until then mentions work";
        guild.updateCommands()
                .addCommands(tree.guildCommands())
                .queue(
                        _ -> LOG.info("Discord: /{} is there in guild {}", SlashCommandTree.ROOT_NAME, guild.getId()),
                        why -> LOG.warn(warning, SlashCommandTree.ROOT_NAME, guild.getId(), why.getMessage()));
    }
}
