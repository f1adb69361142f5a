package dev.quorate.core.delivery;

import dev.quorate.core.approval.Request;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.layout.PageAddress;
import dev.quorate.core.layout.Sheet;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.ChatPort;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.MessageHandler;
import dev.quorate.core.port.Store;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.Progress;
import dev.quorate.core.run.RunId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The base of a chat that is reached over a network. It sends the outbox, and checks what the chat shows before a
/// vote counts. An adapter adds the inbound side and vouches for accounts.
public abstract class RemoteChat<M> implements ChatPort.Queued, AutoCloseable {
    protected final Clock clock;
    protected final MessageIndex index;
    protected final PostedCards cards;
    protected final DeliveryLoop<M> deliveryLoop;
    private final PostedPlans plans;
    private final PrivateLinks<M> links;
    private final Function<MessageHandler, PromptHandler<M>> prompt;

    /// What a chat needs of the bot.
    ///
    /// - `approvers`: the ids in this chat of those who may approve what is asked for
    /// - `via`: the endpoint that the listed commands of a run point at
    /// - `page`: where cards link to
    public record Needs(
            Store store,
            Function<Request, List<String>> approvers,
            Function<Progress, Url> via,
            Clock clock,
            Optional<PageAddress> page) {
        /// For a bot without a web page.
        public Needs(Store store, Function<Request, List<String>> approvers, Function<Progress, Url> via, Clock clock) {
            this(store, approvers, via, clock, Optional.empty());
        }
    }

    protected RemoteChat(ChatClient<M> client, Rendering<M> rendering, Dialect dialect, Needs bot) {
        clock = bot.clock();
        links = new PrivateLinks<>(client, rendering, dialect);
        index = MessageIndex.in(bot.store().outbox(), dialect.chat());
        deliveryLoop = new DeliveryLoop<>(client, bot.store(), rendering, bot.approvers(), dialect, clock);
        plans = new PostedPlans(client, bot.store(), dialect, bot.via(), deliveryLoop::collect, clock);
        cards = new PostedCards(bot.store(), dialect, bot.via(), deliveryLoop::collect, clock);
        prompt = handler -> new PromptHandler<>(handler, client, rendering, dialect);
    }

    /// Returns the state of the inbound connection; empty before the start.
    public abstract Optional<ConnectionState> reach();

    protected final PromptHandler<M> prompt(MessageHandler handler) {
        return prompt.apply(handler);
    }

    @Override
    public final String chat() {
        return cards.dialect().chat();
    }

    @Override
    public final Optional<String> trouble() {
        return reach().filter(now -> !(now instanceof ConnectionState.Ready)).map(ConnectionState::text);
    }

    @Override
    public final boolean showsWhole(RunId run) {
        return index.isShownWhole(run);
    }

    @Override
    public final Optional<String> unread(RunId run) {
        return plans.unread(run);
    }

    @Override
    public final Optional<Notice> confide(Place place, String words, Sheet.Link link) {
        return links.send(place, words, link);
    }

    @Override
    public final void collect() {
        deliveryLoop.collect();
    }

    @Override
    public final void tellUnstored(Place place, Notice.Incident incident) {
        deliveryLoop.sendUnstored(place, incident);
    }

    @Override
    public abstract void close();
}
