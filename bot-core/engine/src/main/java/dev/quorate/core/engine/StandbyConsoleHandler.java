package dev.quorate.core.engine;

import dev.quorate.core.command.EtcdctlCall;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.intake.MessageThrottle;
import dev.quorate.core.intake.RateLimit;
import dev.quorate.core.intake.ReplayPolicy;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.ChatPort;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.MessageHandler;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.Inbox;
import dev.quorate.core.run.Place;
import dev.quorate.core.text.TextEscaper;
import java.util.Optional;
import java.util.function.Supplier;

/// Handles a shared chat (ChatPort.Shared) on a standby bot. Messages are stored for the leader, which answers them.
/// If there is no leader they are refused immediately, because they would be stale by the time there is one. Only a
/// `stop` is stored even then.
///
/// Each thread of such a chat is one message sent at one bot, so the thread serves as the delivery id.
public final class StandbyConsoleHandler implements MessageHandler {
    private final ChatPort.Live chat;
    private final Grammar grammar;
    private final Inbox inbox;
    private final Supplier<Optional<String>> leadingBot;
    private final MessageThrottle throttle;
    private final Clock clock;

    /// - `leadingBot`: who leads; empty if nobody does
    public StandbyConsoleHandler(
            ChatPort.Live chat,
            Grammar grammar,
            Inbox inbox,
            Supplier<Optional<String>> leadingBot,
            People people,
            Clock clock) {
        this.chat = chat;
        this.grammar = grammar;
        this.inbox = inbox;
        this.leadingBot = leadingBot;
        this.throttle = new MessageThrottle(RateLimit.standard(), people, clock);
        this.clock = clock;
    }

    @Override
    public void handle(IncomingMessage incoming) {
        switch (throttle.admit(incoming, true)) {
            case MessageThrottle.Throttled(var word) -> word.ifPresent(refusal -> refuse(incoming, refusal));
            case MessageThrottle.Admitted _ when leadingBot.get().isPresent() -> storeForLeader(incoming);
            case MessageThrottle.Admitted _
            when ReplayPolicy.of(grammar, incoming) == ReplayPolicy.ALWAYS -> storeForNextLeader(incoming);
            case MessageThrottle.Admitted _ -> refuse(incoming, refuseWithoutLeader());
        }
    }

    /// Posts the note to the room: in the thread it would be mistaken for the answer, which the next leader gives.
    private void storeForNextLeader(IncomingMessage incoming) {
        if (storeForLeader(incoming)) {
            var text = "No bot is active right now. The next one handles this `"
                    + TextEscaper.escapeLine(incoming.text()) + "` before any run continues.";
            chat.showNotice(new Place(incoming.place().room(), "announcement"), new Notice.Answered(text));
        }
    }

    private boolean storeForLeader(IncomingMessage incoming) {
        var delivery = incoming.place().thread();
        var masked = EtcdctlCall.maskPasswords(incoming.text());
        var kept = new IncomingMessage(
                incoming.account(), incoming.place(), masked, incoming.manner(), Optional.of(delivery));
        try {
            if (!inbox.add(kept, clock.now())) {
                throw new IllegalStateException("two things were said in the thread " + delivery);
            }
            return true;
        } catch (StoreException e) {
            var text = "I could not pass this to the active bot: " + e.getMessage()
                    + ". It may have arrived anyway, so ask `status` before you say it again.";
            chat.showNotice(incoming.place(), new Notice.Broken("", text));
            return false;
        }
    }

    private static Refusal refuseWithoutLeader() {
        return new Refusal(
                RefusalCode.BOT_UNAVAILABLE,
                "I did nothing, and did not store your message.",
                "This bot is on standby, and no other bot is active.",
                "Say it again in 30 seconds. By then a bot will be active, unless the database is down.");
    }

    private void refuse(IncomingMessage incoming, Refusal refusal) {
        chat.showNotice(incoming.place(), new Notice.Refused(refusal, Notice.Audience.ASKER));
    }
}
