package dev.quorate.core.intake;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.Inbox;
import dev.quorate.core.recording.Notifier;
import dev.quorate.core.text.TextEscaper;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/// Ensures that each delivered message is handled once. It is stored before it is acknowledged to the chat, and
/// tracked until it has taken effect. A message without a delivery id passes through: it is never redelivered.
public final class InboxTracker {
    private final Inbox inbox;
    private final Notifier notifier;
    private final Clock clock;
    private final Set<IncomingMessage> failedMessages = ConcurrentHashMap.newKeySet();
    /// Messages that were started once and must be started again.
    private final Set<IncomingMessage> messagesToRetry = ConcurrentHashMap.newKeySet();

    public InboxTracker(Inbox inbox, Notifier notifier, Clock clock) {
        this.inbox = inbox;
        this.notifier = notifier;
        this.clock = clock;
    }

    /// Stores the message durably and returns whether to answer it. Throws StoreException if it cannot be stored.
    public boolean storeIfNew(IncomingMessage incoming) {
        try {
            return incoming.delivery().isEmpty() || inbox.add(incoming, clock.now());
        } catch (StoreException e) {
            // A failed write may have been kept. The next bot would then answer a message that this one has refused.
            if (inbox.unclaimed().contains(incoming)) {
                return true;
            }
            throw e;
        }
    }

    /// Claims the message. Returns true if no bot has started it, or if it must be answered again.
    public boolean claim(IncomingMessage incoming) {
        return incoming.delivery().isEmpty() || messagesToRetry.remove(incoming) || inbox.claim(incoming);
    }

    public void markDone(IncomingMessage incoming) {
        if (incoming.delivery().isPresent()) {
            inbox.markDone(incoming);
        }
    }

    /// Notes that this message has been answered, and that the store has refused to mark it as done.
    public void markFailed(IncomingMessage incoming) {
        failedMessages.add(incoming);
    }

    /// Returns stored messages that no bot has started, whichever bot stored them. It first marks the failed ones as
    /// done, so that the next startup does not report them.
    public List<IncomingMessage> takeUnclaimed() {
        for (var one : List.copyOf(failedMessages)) {
            inbox.markDone(one);
            failedMessages.remove(one);
        }
        return inbox.unclaimed();
    }

    /// After a restart, reports interrupted messages and returns those that were stored but never started. It drops
    /// AT_ONCE_ONLY messages, and commands that a user typed and waited for: that user has moved on and would be
    /// surprised. Every `stop` is returned, even an interrupted one if it was `isMissedStop`.
    ///
    /// - `isMissedStop`: whether the message is a stop for a run that continues unaware of it
    public List<IncomingMessage> recoverUnfinished(
            Function<IncomingMessage, ReplayPolicy> policy, Predicate<IncomingMessage> isMissedStop) {
        var back = new ArrayList<IncomingMessage>();
        for (var one : inbox.unfinished(clock.retentionTime())) {
            var incoming = one.incoming();
            var still = policy.apply(incoming);
            if (notifier.outage().wasHandled(incoming)) {
                inbox.markDone(incoming);
            } else if (one.begun() && isMissedStop.test(incoming)) {
                messagesToRetry.add(incoming);
                back.add(incoming);
            } else if (one.begun()) {
                reportInterrupted(incoming);
            } else if (still == ReplayPolicy.AT_ONCE_ONLY
                    || (still == ReplayPolicy.ONCE && isSharedAmongBots(incoming))) {
                reject(incoming);
            } else {
                back.add(incoming);
            }
        }
        return back;
    }

    private boolean isSharedAmongBots(IncomingMessage incoming) {
        return notifier.isShared(incoming.place());
    }

    /// Reports an interrupted answer. A script that waits at a terminal can see that it was not answered.
    private void reportInterrupted(IncomingMessage incoming) {
        var words = "I was interrupted while I answered `" + TextEscaper.escapeLine(incoming.text())
                + "`. Ask `status`, and say it again if it is not listed.";
        replyAndMarkDone(
                incoming, isSharedAmongBots(incoming) ? new Notice.Broken("", words) : new Notice.Answered(words));
    }

    /// Marks the message as started first, so that a crash here does not cause a second refusal.
    private void reject(IncomingMessage incoming) {
        if (inbox.claim(incoming)) {
            var why = "The active bot stopped before it handled `" + TextEscaper.escapeLine(incoming.text()) + "`.";
            var refusal =
                    CommandRefusals.nothingDone(RefusalCode.BOT_UNAVAILABLE, why, "Say it again if you still mean it.");
            replyAndMarkDone(incoming, new Notice.Refused(refusal));
        }
    }

    private void replyAndMarkDone(IncomingMessage incoming, Notice reply) {
        notifier.tell(incoming.place(), reply);
        inbox.markDone(incoming);
    }
}
