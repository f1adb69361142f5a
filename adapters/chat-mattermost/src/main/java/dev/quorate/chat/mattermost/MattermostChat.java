package dev.quorate.chat.mattermost;

import dev.quorate.core.approval.Request;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.delivery.ConnectionState;
import dev.quorate.core.delivery.MessageIndex;
import dev.quorate.core.delivery.PostedPlans;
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

/// Mattermost as a chat of the bot: what waits for it is sent, what is said there is heard.
public final class MattermostChat implements ChatPort.Mailed, AutoCloseable {
    private final Rest rest;
    private final MattermostClient client;
    private final Directory directory;
    private final MessageIndex index;
    private final Sending<Message> sending;
    private final PostedPlans plans;
    private final Clock clock;
    private Optional<Thread> listening = Optional.empty();
    private volatile ConnectionState state = new ConnectionState.Connecting("not connected yet");

    /// - `approvers`: the user ids of those who may approve what is asked for
    /// - `via`: the endpoint that the listed commands of a run point at
    public MattermostChat(
            Settings settings,
            Store store,
            Function<Request, List<String>> approvers,
            Function<Progress, Url> via,
            Clock clock) {
        this.clock = clock;
        rest = new Rest(settings);
        client = new MattermostClient(rest);
        directory = new Directory(rest);
        index = MessageIndex.in(store.outbox(), MattermostDialect.CHAT);
        var dialect = new MattermostDialect();
        sending = new Sending<>(client, store, new MarkdownRendering(), approvers, dialect, clock);
        plans = new PostedPlans(client, store, dialect, via, sending::collect, clock);
    }

    /// Returns at once: Mattermost may be away.
    public synchronized void start(MessageHandler handler) {
        listening = Optional.of(Thread.ofVirtual()
                .name("mattermost-events")
                .start(new Events(rest, new Posts(handler, index, client), clock, now -> state = now)));
        sending.start();
    }

    @Override
    public String chat() {
        return MattermostDialect.CHAT;
    }

    @Override
    public Optional<String> trouble() {
        return Optional.of(state)
                .filter(now -> !(now instanceof ConnectionState.Ready))
                .map(ConnectionState::text);
    }

    @Override
    public Optional<Refusal> doubt(People.Account account, Place place) {
        return directory.account(account.id(), channel(place));
    }

    @Override
    public Optional<Refusal> doubt(Place place) {
        return directory.channel(channel(place));
    }

    private String channel(Place place) {
        return place.room().substring(chat().length() + 1);
    }

    @Override
    public boolean showsWhole(RunId run) {
        return index.isShownWhole(run);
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
        listening.ifPresent(Thread::interrupt);
        sending.close();
        rest.close();
    }
}
