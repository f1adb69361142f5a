package dev.quorate.chat.discord.inbound;

import dev.quorate.chat.discord.api.CircuitBreaker;
import dev.quorate.chat.discord.api.DiscordRest;
import dev.quorate.chat.discord.api.InteractionTokens;
import dev.quorate.core.command.CommandForm;
import dev.quorate.core.delivery.channel.MessageIndex;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.MessageHandler;
import java.util.List;
import java.util.Set;

/// Builds the inbound connection from Discord.
///
/// - `guilds`: the ids of the guilds that the bot serves
/// - `offers`: the commands that `/quorate` has
public record DiscordListener(
        Set<String> guilds,
        List<CommandForm> offers,
        OptionCompleter completion,
        MessageHandler handler,
        MessageIndex messageIndex,
        ButtonForms forms,
        InteractionTokens tokens,
        ChatDecorator decorator,
        Clock clock) {
    public DiscordListener {
        guilds = Set.copyOf(guilds);
        offers = List.copyOf(offers);
    }

    /// Creates the gateway. Throws if the commands exceed Discord's limits.
    public DiscordGateway createGateway(DiscordGateway.Address address, DiscordRest rest, CircuitBreaker breaker) {
        var tree = new SlashCommandTree(offers);
        tree.guildCommands();
        var answers = new InteractionAcknowledger(tokens, decorator);
        var messages = new DiscordMessageHandler(guilds, handler, decorator);
        var commands = new SlashCommandHandler(tree, completion, guilds, handler, answers);
        var clicks = new DiscordClickHandler(messageIndex, forms, guilds, handler, answers, clock);
        var router = new EventRouter(tree, guilds, messages, commands, clicks, decorator);
        return new DiscordGateway(address, rest, breaker, router, clock);
    }
}
