package dev.quorate.core.intake;

import dev.quorate.core.command.EtcdctlCall;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.recording.Notifier;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes messages from the chats and from the inbox, and gives each a thread of its own, so that no answer waits for
/// another.
public final class MessageReceiver {
    private static final Logger LOG = LoggerFactory.getLogger(MessageReceiver.class);

    private final MessageThrottle throttle;
    private final MessageAnswerer answerer;
    private final InboxTracker inbox;
    private final Notifier notifier;
    private final Executor threads;
    private final BooleanSupplier isShuttingDown;
    private final Set<Thread> answering = ConcurrentHashMap.newKeySet();

    /// True while the messages left over from before the start are being answered in order.
    private volatile boolean isAnsweringBacklog;

    public MessageReceiver(
            MessageThrottle throttle, MessageAnswerer answerer, Executor threads, BooleanSupplier isShuttingDown) {
        this.throttle = throttle;
        this.answerer = answerer;
        this.inbox = answerer.inbox();
        this.notifier = answerer.notifier();
        this.threads = threads;
        this.isShuttingDown = isShuttingDown;
    }

    /// Masks passwords, limits the rate, and stores the message. It is answered once, on another thread.
    public void receive(IncomingMessage typed) {
        var incoming = typed.withText(EtcdctlCall.maskPasswords(typed.text()));
        switch (throttle.admit(incoming, notifier.isLive(incoming.place()))) {
            case MessageThrottle.Throttled(var word) -> word.ifPresent(refusal -> refuseThrottled(incoming, refusal));
            case MessageThrottle.Admitted _ when notifier.outage().wasHandled(incoming) -> {}
            case MessageThrottle.Admitted _ -> storeAndAnswer(incoming);
        }
    }

    private void refuseThrottled(IncomingMessage incoming, Refusal refusal) {
        LOG.warn("{} says too much at once; not all of it is heard", incoming.account());
        threads.execute(() -> notifier.refuseToAsker(incoming, refusal));
    }

    private void storeAndAnswer(IncomingMessage incoming) {
        try {
            if (inbox.storeIfNew(incoming)) {
                threads.execute(() -> answer(incoming));
            }
        } catch (StoreException e) {
            // The chat may deliver it to the next bot.
            if (!answerer.noteFailureIfOurs(e)) {
                throw e;
            }
            threads.execute(() -> answerer.answerUnstored(incoming, e));
        }
    }

    /// Returns the messages that are left from before the start. Their stops have taken effect by then.
    public List<IncomingMessage> recoverAndApplyStops(RecordContinuity continuity) {
        var dispatch = answerer.dispatch();
        answerer.applyHeldStops();
        var left = inbox.recoverUnfinished(
                incoming -> dispatch.replayPolicy(incoming, continuity), dispatch::isMissedStop);
        left.stream().filter(dispatch::stopsRun).forEach(this::answer);
        return left;
    }

    /// Answers these messages in their order, on another thread.
    public void answerBacklog(List<IncomingMessage> left) {
        if (left.isEmpty()) {
            return;
        }
        isAnsweringBacklog = true;
        threads.execute(() -> {
            try {
                left.forEach(this::answer);
            } finally {
                isAnsweringBacklog = false;
            }
        });
    }

    /// Answers the stored messages that no bot has begun.
    public void answerUnclaimed() {
        if (!isAnsweringBacklog && notifier.outage().recheck(answerer.outbox()).isEmpty()) {
            inbox.takeUnclaimed().forEach(incoming -> threads.execute(() -> answer(incoming)));
        }
    }

    /// Waits for the answers that are in progress, for as long as time is left.
    public void awaitAnswers(Supplier<Duration> timeLeft) throws InterruptedException {
        for (var thread : answering) {
            var _ = thread.join(timeLeft.get());
        }
    }

    private void answer(IncomingMessage incoming) {
        answering.add(Thread.currentThread());
        try {
            if (isShuttingDown.getAsBoolean()) {
                deferUntilRestart(incoming);
            } else {
                answerer.answerStored(incoming);
            }
        } finally {
            answering.remove(Thread.currentThread());
        }
    }

    /// During shutdown, a delivered message stays stored and is answered after the restart. Any other is dropped.
    private void deferUntilRestart(IncomingMessage incoming) {
        if (incoming.delivery().isEmpty()) {
            notifier.refuseToAsker(
                    incoming,
                    new Refusal(
                            RefusalCode.BOT_UNAVAILABLE,
                            "I did nothing.",
                            "I am shutting down or reloading.",
                            "Send it again when I am back."));
        }
    }
}
