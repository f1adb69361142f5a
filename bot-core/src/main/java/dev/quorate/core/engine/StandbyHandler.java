package dev.quorate.core.engine;

import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Inbox;
import dev.quorate.core.port.Incoming;
import dev.quorate.core.port.MessageHandler;
import dev.quorate.core.port.People;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Hears a chat that delivers to whichever bot it finds, at one that stands by. What was said is kept for the bot that
/// leads; nothing is answered here, not even that somebody says too much at once.
public final class StandbyHandler implements MessageHandler {
    private static final Logger LOG = LoggerFactory.getLogger(StandbyHandler.class);

    private final Inbox inbox;
    private final Throttle throttle;
    private final Clock clock;

    public StandbyHandler(Inbox inbox, People people, Clock clock) {
        this.inbox = inbox;
        this.throttle = new Throttle(RateLimit.standard(), people, clock);
        this.clock = clock;
    }

    /// Throws JournalException if it cannot be kept: the chat delivers it again then.
    @Override
    public void hear(Incoming incoming) {
        switch (throttle.hears(incoming, false)) {
            case Throttle.No(var word) ->
                word.ifPresent(_ -> LOG.warn("{} says too much at once; not all of it is kept", incoming.account()));
            case Throttle.Yes _
            when inbox.keep(incoming, clock.now()) ->
                LOG.info(
                        "kept for the bot that leads: a delivery of {}",
                        incoming.place().chat());
            case Throttle.Yes _ -> {}
        }
    }
}
