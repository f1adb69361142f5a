package dev.quorate.chat.slack;

import dev.quorate.chat.slack.api.SlackClient;
import dev.quorate.chat.slack.api.SlackDialect;
import dev.quorate.chat.slack.api.SlackDirectory;
import dev.quorate.chat.slack.cards.SlackMessage;
import dev.quorate.chat.slack.cards.SlackRenderer;
import dev.quorate.chat.slack.inbound.ShortcutAndHomeHandler;
import dev.quorate.chat.slack.inbound.SlackListener;
import dev.quorate.chat.slack.inbound.SlackMenus;
import dev.quorate.chat.slack.inbound.SlackTransport;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.delivery.chat.ConnectionState;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.chat.MessageHandler;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.run.Place;
import java.util.List;
import java.util.Optional;

/// The Slack adapter: sends the outbox entries for Slack and receives its messages.
public final class SlackChat extends RemoteChat<SlackMessage> {
    private final SlackSettings settings;
    private final SlackClient api;
    private final SlackDirectory directory;
    private Optional<SlackTransport> transport = Optional.empty();

    public SlackChat(SlackSettings settings, Dependencies bot) {
        var api = new SlackClient(settings.apiUrl(), settings.botToken(), settings.network(), bot.clock());
        super(api, new SlackRenderer(bot.page()), new SlackDialect(), bot);
        this.settings = settings;
        this.api = api;
        directory = new SlackDirectory(api, settings.botToken(), clock);
    }

    /// Returns immediately, as Slack may be down. Throws if HTTP mode cannot listen or has no valid signing secret.
    public synchronized void start(MessageHandler handler, SlackMenus menus) {
        listen(handler, menus);
        deliveryLoop.start();
    }

    /// Like `start`, but only receives. A standby bot uses this, because only the leader sends from the outbox.
    public synchronized void listen(MessageHandler engine, SlackMenus menus) {
        var handler = interactionHandler(engine);
        var shown = new ClickResponder(cards);
        var inbound = new SlackListener(
                api.sdk(),
                settings.botToken().secret(),
                handler,
                index,
                shown,
                shown,
                directory::invalidateUser,
                directory::isBotAbsent,
                clock,
                new ShortcutAndHomeHandler(api, menus, handler, shown, clock));
        var begun = switch (settings.mode()) {
            case SlackSettings.Mode.Socket(var appToken) ->
                inbound.socketTransport(appToken.secret(), settings.network());
            case SlackSettings.Mode.Http(var listen, var signingSecret) ->
                inbound.httpTransport(listen, signingSecret.secret());
        };
        begun.start();
        transport = Optional.of(begun);
    }

    @Override
    public synchronized Optional<ConnectionState> connectionState() {
        return transport.map(SlackTransport::connectionState);
    }

    @Override
    public synchronized List<String> listWarnings() {
        return transport.map(SlackTransport::listWarnings).orElse(List.of());
    }

    @Override
    public Optional<Refusal> refusalFor(People.Account account, Place place) {
        return directory.refusalFor(account, place);
    }

    @Override
    public Optional<Refusal> refusalFor(Place place) {
        return directory.refusalFor(place);
    }

    @Override
    public Optional<Refusal> refusalForAsker(People.Account account, Place place) {
        return directory.refusalForAsker(account, place);
    }

    @Override
    public synchronized void close() {
        transport.ifPresent(SlackTransport::close);
        deliveryLoop.close();
        api.close();
    }
}
