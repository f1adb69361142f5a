package dev.quorate.chat.slack;

import dev.quorate.chat.slack.api.Directory;
import dev.quorate.chat.slack.api.SlackDialect;
import dev.quorate.chat.slack.api.Spot;
import dev.quorate.chat.slack.api.WebApi;
import dev.quorate.chat.slack.cards.BlockRendering;
import dev.quorate.chat.slack.cards.Message;
import dev.quorate.chat.slack.inbound.Menus;
import dev.quorate.chat.slack.inbound.SlackListener;
import dev.quorate.chat.slack.inbound.Surfaces;
import dev.quorate.chat.slack.inbound.Way;
import dev.quorate.core.approval.Request;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.delivery.ConnectionState;
import dev.quorate.core.delivery.MessageIndex;
import dev.quorate.core.delivery.PostedCards;
import dev.quorate.core.delivery.PostedPlans;
import dev.quorate.core.delivery.PromptHandler;
import dev.quorate.core.delivery.Sending;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.ChatPort;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.MessageHandler;
import dev.quorate.core.port.People;
import dev.quorate.core.port.Store;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.Progress;
import dev.quorate.core.run.RunId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Slack as a chat of the bot: what waits for it is sent, what is said there is heard.
public final class SlackChat implements ChatPort.Mailed, AutoCloseable {
    private final Settings settings;
    private final Store store;
    private final Function<Progress, Url> via;
    private final Clock clock;
    private final WebApi api;
    private final Directory directory;
    private final Sending<Message> sending;
    private final PostedPlans plans;
    private Optional<Way> way = Optional.empty();

    /// - `approvers`: the member ids of those who may approve what is asked for
    /// - `via`: the endpoint that the listed commands of a run point at
    public SlackChat(
            Settings settings,
            Store store,
            Function<Request, List<String>> approvers,
            Function<Progress, Url> via,
            Clock clock) {
        this.settings = settings;
        this.store = store;
        this.via = via;
        this.clock = clock;
        api = new WebApi(settings.apiUrl(), settings.botToken(), clock);
        directory = new Directory(api.sdk(), settings.botToken().secret(), clock);
        var dialect = new SlackDialect();
        sending = new Sending<>(api, store, new BlockRendering(), approvers, dialect, clock);
        plans = new PostedPlans(api, store, dialect, via, sending::collect, clock);
    }

    /// Returns at once: Slack may be away. Throws where HTTP mode cannot listen, or has no good signing secret.
    public synchronized void start(MessageHandler handler, Menus menus) {
        listen(handler, menus);
        sending.start();
    }

    /// Hears without sending, as a bot that stands by does: what waits is for the one that leads to send. Otherwise as
    /// `start`.
    public synchronized void listen(MessageHandler engine, Menus menus) {
        var handler = new PromptHandler<>(engine, api, new BlockRendering(), new SlackDialect());
        var shown = new Shown(new PostedCards(store, new SlackDialect(), via, this::collect, clock));
        var hearing = new SlackListener(
                api.sdk(),
                settings.botToken().secret(),
                handler,
                MessageIndex.in(store.outbox(), Spot.CHAT),
                shown,
                shown,
                directory::changed,
                directory::isAbsent,
                clock,
                new Surfaces(api, menus, handler, shown, clock));
        var begun = switch (settings.mode()) {
            case Settings.Mode.Socket(var appToken) -> hearing.bySocket(appToken.secret());
            case Settings.Mode.Http(var listen, var signingSecret) -> hearing.byHttp(listen, signingSecret.secret());
        };
        begun.start();
        way = Optional.of(begun);
    }

    /// How the way from Slack to us is; empty before the start.
    public synchronized Optional<ConnectionState> reach() {
        return way.map(Way::reach);
    }

    @Override
    public Optional<String> trouble() {
        return reach().filter(now -> !(now instanceof ConnectionState.Ready)).map(ConnectionState::text);
    }

    @Override
    public String chat() {
        return Spot.CHAT;
    }

    @Override
    public Optional<Refusal> doubt(People.Account account, Place place) {
        return directory.doubt(account, place);
    }

    @Override
    public Optional<Refusal> doubt(Place place) {
        return directory.doubt(place);
    }

    @Override
    public Optional<Refusal> doubtAsker(People.Account account, Place place) {
        return directory.doubtAsker(account, place);
    }

    @Override
    public boolean showsWhole(RunId run) {
        return MessageIndex.in(store.outbox(), Spot.CHAT).isShownWhole(run);
    }

    @Override
    public Optional<String> unread(RunId run) {
        return plans.unread(run);
    }

    @Override
    public void collect() {
        sending.collect();
    }

    @Override
    public synchronized void close() {
        way.ifPresent(Way::close);
        sending.close();
        api.close();
    }
}
