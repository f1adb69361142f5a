package dev.quorate.core.intake;

import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.recording.Notifier;
import dev.quorate.core.recording.StoreOutage;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers each message once, also while the store refuses writes. Questions are then answered without the inbox, a
/// `stop` is held in memory, and all other commands are refused.
public record MessageAnswerer(InboxTracker inbox, CommandDispatcher dispatch, Notifier notifier, Outbox outbox) {
    private static final Logger LOG = LoggerFactory.getLogger(MessageAnswerer.class);

    /// Answers a message that the inbox has, or that is never delivered again.
    public void answerStored(IncomingMessage incoming) {
        try {
            if (!inbox.claim(incoming)) {
                return;
            }
        } catch (StoreException e) {
            onClaimFailed(incoming, e);
            return;
        }
        if (!notifier.outage().wasHandled(incoming)) {
            answer(incoming, notifier.outage().recheck(outbox));
        }
        // An answer that a shutdown has cut off stays unfinished, so that the next bot reports it.
        if (Thread.currentThread().isInterrupted()) {
            return;
        }
        try {
            inbox.markDone(incoming);
        } catch (StoreException e) {
            if (noteFailureIfOurs(e) && notifier.outage().markHandled(incoming)) {
                inbox.markFailed(incoming);
            }
        }
    }

    /// The stored message may be found after a restart, so its sender must not hear that nothing was done.
    private void onClaimFailed(IncomingMessage incoming, StoreException failure) {
        if (!noteFailureIfOurs(failure)) {
            reportFailure(incoming, failure);
        } else if (isStop(incoming) && notifier.outage().markHandled(incoming)) {
            holdStop(incoming, failure);
        } else if (!dispatch.needsStore(incoming)) {
            answerUnstored(incoming, failure);
        } else if (notifier.outage().markHandled(incoming)) {
            reportFailure(incoming, failure);
        }
    }

    /// Returns false if the store has failed because this bot ends. The message is then left to the next bot.
    public boolean noteFailureIfOurs(StoreException failure) {
        var isOurs = StoreOutage.isInUse(outbox);
        if (isOurs) {
            notifier.outage().noteFailure(failure);
        }
        return isOurs;
    }

    /// Answers a message that the inbox has refused.
    public void answerUnstored(IncomingMessage incoming, StoreException failure) {
        if (notifier.outage().markHandled(incoming)) {
            answer(incoming, Optional.of(String.valueOf(failure.getMessage())));
        }
    }

    private void answer(IncomingMessage incoming, Optional<String> storeFailure) {
        try {
            dispatch.answer(incoming, storeFailure);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (StoreException e) {
            if (noteFailureIfOurs(e) && isStop(incoming)) {
                holdStop(incoming, e);
            } else {
                reportFailure(incoming, e);
            }
        }
    }

    private boolean isStop(IncomingMessage incoming) {
        return dispatch.replayPolicy(incoming) == ReplayPolicy.ALWAYS;
    }

    private void holdStop(IncomingMessage incoming, StoreException failure) {
        notifier.outage().heldStops().putIfAbsent(incoming, Optional.empty());
        var text = "I cannot record this `stop` yet, because " + failure.getMessage() + ". No step begins until I"
                + " can write again, and then I stop the run. If I am restarted before that, say `stop` again.";
        notifier.reportFailure(incoming.place(), "", text);
    }

    private void reportFailure(IncomingMessage incoming, StoreException failure) {
        // The next bot answers or reports a message that a shutdown has cut off.
        if (Thread.currentThread().isInterrupted()) {
            return;
        }
        LOG.error("the record failed while answering", failure);
        var text = "My own database (not etcd's) failed while I answered this: " + failure.getMessage()
                + ". Check its disk. Then ask `status` to see whether your command was recorded.";
        notifier.reportFailure(incoming.place(), "", text);
    }

    /// Throws StoreException if one still cannot be recorded. No run may continue then.
    public void applyHeldStops() {
        try {
            for (var stop : notifier.outage().heldStops().entrySet()) {
                // The next bot would repeat a stop that the inbox has as not begun.
                var _ = inbox.claim(stop.getKey());
                if (stop.getValue().map(dispatch.runControl()::isStopMissing).orElse(true)) {
                    dispatch.answer(stop.getKey(), Optional.empty());
                }
                notifier.outage().heldStops().remove(stop.getKey());
                inbox.markDone(stop.getKey());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException("a `stop` is not recorded yet", e);
        }
    }
}
