package dev.quorate.chat.mattermost;

import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.delivery.chat.ConnectionState;
import dev.quorate.core.delivery.chat.Reconnector;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.chat.MessageHandler;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.run.Place;
import java.time.Duration;
import java.util.Optional;

/// The Mattermost adapter: sends the outbox entries for Mattermost and receives its messages.
public final class MattermostChat extends RemoteChat<MattermostMessage> {
    private final MattermostRest rest;
    private final MattermostDirectory directory;
    private final Reconnector reconnector;

    public MattermostChat(MattermostSettings settings, Dependencies bot) {
        var rest = new MattermostRest(settings);
        var client = new MattermostClient(rest, settings.url());
        super(client, new MattermostRenderer(bot.page()), new MattermostDialect(), bot);
        this.rest = rest;
        directory = new MattermostDirectory(rest, clock);
        reconnector = new Reconnector("Mattermost", clock);
        reconnector.setState(new ConnectionState.Connecting("not connected yet"));
    }

    @Override
    public Optional<ConnectionState> connectionState() {
        return Optional.of(reconnector.state());
    }

    /// Returns immediately, since Mattermost may be unreachable.
    public synchronized void start(MessageHandler handler) {
        var posts = new PostHandler(interactionHandler(handler)::handleBlocking, index);
        reconnector.start("mattermost-events", new WebSocketLoop(rest, posts, reconnector));
        deliveryLoop.start();
    }

    @Override
    public Optional<Refusal> refusalFor(People.Account account, Place place) {
        return directory.refusalFor(account.id(), place.channel());
    }

    @Override
    public Optional<Refusal> refusalFor(Place place) {
        return directory.refusalFor(place.channel());
    }

    @Override
    public synchronized void close() {
        reconnector.stop(Duration.ZERO);
        deliveryLoop.close();
        rest.close();
    }
}
