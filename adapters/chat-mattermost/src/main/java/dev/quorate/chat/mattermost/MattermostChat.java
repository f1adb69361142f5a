package dev.quorate.chat.mattermost;

import dev.quorate.core.delivery.ConnectionState;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.delivery.Retry;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.MessageHandler;
import dev.quorate.core.port.People;
import dev.quorate.core.run.Place;
import java.time.Duration;
import java.util.Optional;

/// The Mattermost adapter: sends the outbox entries for Mattermost and receives its messages.
public final class MattermostChat extends RemoteChat<Message> {
    private final Rest rest;
    private final Directory directory;
    private final Retry retry;

    public MattermostChat(Settings settings, Needs bot) {
        var rest = new Rest(settings);
        super(
                new MattermostClient(rest, settings.url()),
                new MarkdownRendering(bot.page()),
                new MattermostDialect(),
                bot);
        this.rest = rest;
        directory = new Directory(rest);
        retry = new Retry("Mattermost", clock);
        retry.report(new ConnectionState.Connecting("not connected yet"));
    }

    @Override
    public Optional<ConnectionState> reach() {
        return Optional.of(retry.state());
    }

    /// Returns immediately, since Mattermost may be unreachable.
    public synchronized void start(MessageHandler handler) {
        retry.start("mattermost-events", new Events(rest, new Posts(prompt(handler)::keep, index), retry));
        deliveryLoop.start();
    }

    @Override
    public Optional<Refusal> refusalFor(People.Account account, Place place) {
        return directory.account(account.id(), place.channel());
    }

    @Override
    public Optional<Refusal> refusalFor(Place place) {
        return directory.channel(place.channel());
    }

    @Override
    public synchronized void close() {
        retry.stop(Duration.ZERO);
        deliveryLoop.close();
        rest.close();
    }
}
