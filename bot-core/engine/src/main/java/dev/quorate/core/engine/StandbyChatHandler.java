package dev.quorate.core.engine;

import dev.quorate.core.intake.MessageThrottle;
import dev.quorate.core.intake.RateLimit;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.MessageHandler;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.store.Inbox;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Handles, on a standby bot, a chat that delivers to any of the bots. Messages are stored for the leader. Nothing is
/// answered here, not even to say that a user has hit the rate limit.
public final class StandbyChatHandler implements MessageHandler {
    private static final Logger LOG = LoggerFactory.getLogger(StandbyChatHandler.class);

    private final Inbox inbox;
    private final MessageThrottle throttle;
    private final Clock clock;

    public StandbyChatHandler(Inbox inbox, People people, Clock clock) {
        this.inbox = inbox;
        this.throttle = new MessageThrottle(RateLimit.standard(), people, clock);
        this.clock = clock;
    }

    /// Throws StoreException if the message cannot be stored. The chat then delivers it again.
    @Override
    public void handle(IncomingMessage incoming) {
        switch (throttle.admit(incoming, false)) {
            case MessageThrottle.Throttled(var word) ->
                word.ifPresent(_ -> LOG.warn("{} says too much at once; not all of it is kept", incoming.account()));
            case MessageThrottle.Admitted _
            when inbox.add(incoming, clock.now()) ->
                LOG.info(
                        "saved for the active bot: an event from {}",
                        incoming.place().chat());
            case MessageThrottle.Admitted _ -> {}
        }
    }
}
