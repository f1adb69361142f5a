package dev.quorate.chat.discord;

import dev.quorate.chat.discord.api.CircuitBreaker;
import dev.quorate.chat.discord.api.DiscordClient;
import dev.quorate.chat.discord.api.DiscordDialect;
import dev.quorate.chat.discord.api.DiscordDirectory;
import dev.quorate.chat.discord.api.DiscordRest;
import dev.quorate.chat.discord.api.InteractionTokens;
import dev.quorate.chat.discord.cards.DiscordRenderer;
import dev.quorate.chat.discord.inbound.DiscordGateway;
import dev.quorate.chat.discord.inbound.DiscordListener;
import dev.quorate.chat.discord.inbound.OptionCompleter;
import dev.quorate.core.command.CommandForm;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.delivery.chat.ConnectionState;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.chat.MessageHandler;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.run.Place;
import java.util.List;
import java.util.Optional;
import net.dv8tion.jda.api.utils.messages.MessageCreateData;

/// The Discord adapter: sends the outbox entries for Discord and receives its messages.
public final class DiscordChat extends RemoteChat<MessageCreateData> {
    private final DiscordSettings settings;
    private final SlashCommands commands;
    private final ChatDecorator decorator;
    private final CircuitBreaker breaker;
    private final DiscordRest rest;
    private final InteractionTokens tokens;
    private final DiscordDirectory directory;
    private Optional<DiscordGateway> gateway = Optional.empty();

    /// The subcommands of `/quorate`, and the completion for their options.
    public record SlashCommands(List<CommandForm> offers, OptionCompleter completion) {
        public SlashCommands {
            offers = List.copyOf(offers);
        }
    }

    public DiscordChat(DiscordSettings settings, SlashCommands commands, Dependencies bot) {
        var breaker = new CircuitBreaker(bot.clock());
        var rest = new DiscordRest(settings.apiUrl(), settings.token(), settings.network(), breaker, bot.clock());
        var tokens = new InteractionTokens(bot.clock());
        super(new DiscordClient(rest, tokens), new DiscordRenderer(bot.page()), new DiscordDialect(), bot);
        this.settings = settings;
        this.commands = commands;
        this.breaker = breaker;
        this.rest = rest;
        this.tokens = tokens;
        decorator = bot.decorator();
        directory = new DiscordDirectory(rest, settings.guilds(), clock);
    }

    /// Returns immediately, since Discord may be unreachable. Throws if the commands exceed Discord's limits.
    public synchronized void start(MessageHandler handler) {
        var inbound = new DiscordListener(
                settings.guilds(),
                commands.offers(),
                commands.completion(),
                interactionHandler(handler),
                index,
                new ButtonResponder(cards),
                tokens,
                decorator,
                clock);
        var address = new DiscordGateway.Address(
                settings.apiUrl(), settings.gatewayUrl(), settings.token(), settings.network());
        var begun = inbound.createGateway(address, rest, breaker);
        begun.start();
        gateway = Optional.of(begun);
        deliveryLoop.start();
    }

    @Override
    public synchronized Optional<ConnectionState> connectionState() {
        return gateway.map(DiscordGateway::connectionState);
    }

    @Override
    public Optional<Refusal> refusalFor(People.Account account, Place place) {
        return directory.refusalFor(account, place);
    }

    @Override
    public Optional<Refusal> refusalForAsker(People.Account account, Place place) {
        return directory.refusalForAsker(account, place);
    }

    @Override
    public synchronized void close() {
        gateway.ifPresent(DiscordGateway::close);
        deliveryLoop.close();
        rest.close();
    }
}
