package dev.quorate.chat.discord.inbound;

import dev.quorate.chat.discord.api.CircuitBreaker;
import dev.quorate.chat.discord.api.DiscordRest;
import dev.quorate.chat.discord.api.InteractionTokens;
import dev.quorate.core.command.CommandForm;
import dev.quorate.core.delivery.channel.MessageIndex;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.MessageHandler;
import java.util.List;
import java.util.Set;

/// Builds the inbound connection from Discord.
///
/// - `guilds`: the ids of the guilds that the bot serves
/// - `offers`: the commands that `/quorate` has
public record DiscordListener(
        Set<String> guilds,
        List<CommandForm> offers,
        Completion completion,
        MessageHandler handler,
        MessageIndex messageIndex,
        Forms forms,
        InteractionTokens tokens,
        Clock clock) {
    public DiscordListener {
        guilds = Set.copyOf(guilds);
        offers = List.copyOf(offers);
    }

    /// Creates the gateway. Throws if the commands exceed Discord's limits.
    public Gateway through(Gateway.Address address, DiscordRest rest, CircuitBreaker breaker) {
        var tree = new CommandTree(offers);
        tree.inGuild();
        var answers = new Acknowledger(tokens);
        return new Gateway(
                address,
                rest,
                breaker,
                new EventRouter(
                        tree,
                        guilds,
                        new IncomingMessages(guilds, handler),
                        new Interactions(tree, completion, guilds, handler, answers),
                        new Clicks(messageIndex, forms, guilds, handler, answers, clock)),
                clock);
    }
}
