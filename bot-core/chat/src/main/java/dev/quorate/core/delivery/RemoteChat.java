package dev.quorate.core.delivery;

import dev.quorate.core.approval.Request;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.delivery.channel.MessageIndex;
import dev.quorate.core.delivery.chat.ChatClient;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.delivery.chat.ChatDialect;
import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.delivery.chat.ConnectionState;
import dev.quorate.core.layout.MessageLayout;
import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.ChatPort;
import dev.quorate.core.port.chat.MessageHandler;
import dev.quorate.core.port.chat.PlanCheck;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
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
    private final PostedPlanChecker<M> planChecker;
    private final SecretLinkSender<M> links;
    private final Function<MessageHandler, InteractionHandler<M>> interactionHandlers;

    /// What a chat needs of the bot.
    ///
    /// - `approvers`: the ids in this chat of those who may approve what is asked for
    /// - `via`: the endpoint that the listed commands of a run point at
    /// - `page`: where cards link to
    public record Dependencies(
            Store store,
            Function<Request, List<String>> approvers,
            Function<RunProgress, Url> via,
            Clock clock,
            Optional<WebPageAddress> page,
            ChatDecorator decorator) {}

    protected RemoteChat(ChatClient<M> api, ChatRenderer<M> rendering, ChatDialect dialect, Dependencies bot) {
        var client = bot.decorator().decorateClient(api, rendering);
        clock = bot.clock();
        links = new SecretLinkSender<>(client, rendering, dialect);
        index = MessageIndex.of(bot.store().outbox(), dialect.chat());
        deliveryLoop = new DeliveryLoop<>(client, bot.store(), rendering, bot.approvers(), dialect, clock);
        planChecker = new PostedPlanChecker<>(deliveryLoop.context(), bot.via(), deliveryLoop::wakeUp);
        cards = new PostedCards(bot.store(), dialect, bot.via(), deliveryLoop);
        interactionHandlers = handler -> new InteractionHandler<>(handler, client, rendering, dialect);
    }

    /// Returns the state of the inbound connection; empty before the start.
    public abstract Optional<ConnectionState> connectionState();

    protected final InteractionHandler<M> interactionHandler(MessageHandler handler) {
        return interactionHandlers.apply(handler);
    }

    @Override
    public final String chat() {
        return cards.dialect().chat();
    }

    @Override
    public final Optional<String> receiveFailure() {
        return connectionState()
                .filter(now -> !(now instanceof ConnectionState.Ready))
                .map(ConnectionState::text);
    }

    @Override
    public final boolean showsWholePlan(RunId run) {
        return index.isShownWhole(run);
    }

    @Override
    public final PlanCheck checkPlanShown(RunId run, boolean isFromCard) {
        return planChecker.check(run, isFromCard);
    }

    @Override
    public final Optional<Notice> sendPrivateLink(Place place, String words, MessageLayout.Link link) {
        return links.send(place, words, link);
    }

    /// Reads the outbox anew, after entries were dropped that the senders hold in memory.
    public final synchronized void restartDelivery() {
        deliveryLoop.restart();
    }

    @Override
    public final void wakeSender() {
        deliveryLoop.wakeUp();
    }

    @Override
    public final void tellUnstored(Place place, Notice notice) {
        deliveryLoop.sendWithoutStore(place, notice);
    }

    @Override
    public abstract void close();
}
