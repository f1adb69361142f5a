package dev.quorate.core.engine;

import dev.quorate.core.notice.Escaped;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Inbox;
import dev.quorate.core.port.Incoming;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/// What chats deliver, each once: kept before the chat is told that it arrived, and followed until it has had
/// its effect. What was said without a delivery passes through, for it is never said twice by itself.
final class Deliveries {
    private final Inbox inbox;
    private final Notifier notifier;
    private final Clock clock;
    private final Set<Incoming> failed = ConcurrentHashMap.newKeySet();
    /// Begun once already, and to be begun once more.
    private final Set<Incoming> again = ConcurrentHashMap.newKeySet();

    Deliveries(Inbox inbox, Notifier notifier, Clock clock) {
        this.inbox = inbox;
        this.notifier = notifier;
        this.clock = clock;
    }

    /// Whether this is to be answered; durable then. Throws JournalException if it cannot be kept.
    boolean isNew(Incoming incoming) {
        return incoming.delivery().isEmpty() || inbox.keep(incoming, clock.now());
    }

    /// Whether it is ours to answer: it is nobody's who has begun already, or it is to be answered again.
    boolean begin(Incoming incoming) {
        return incoming.delivery().isEmpty() || again.remove(incoming) || inbox.begin(incoming);
    }

    void done(Incoming incoming) {
        if (incoming.delivery().isPresent()) {
            inbox.done(incoming);
        }
    }

    /// The store failed at it, and whoever said it was told so.
    void failed(Incoming incoming) {
        if (incoming.delivery().isPresent()) {
            failed.add(incoming);
        }
    }

    /// Those that nobody has begun, whichever bot has kept them. Of what our store failed at, that is what had not
    /// begun and does not only count at once; the rest is over, and the next start does not speak of it either.
    synchronized List<Incoming> kept(Function<Incoming, Counts> counts) {
        var kept = new ArrayList<>(inbox.kept());
        for (var one : List.copyOf(failed)) {
            if (!kept.contains(one) || counts.apply(one) == Counts.AT_ONCE_ONLY) {
                inbox.done(one);
                kept.remove(one);
            }
            failed.remove(one);
        }
        return kept;
    }

    /// After a start: says what was interrupted, and gives back what was kept and never begun. What somebody typed who
    /// sat there and waited is not given back: they have gone on since, and would be surprised by it. Nor is what
    /// counts at once only. Each `stop` is, also an interrupted one that was `missed`.
    ///
    /// - `missed`: whether it is a stop to a run that goes on and knows nothing of it
    List<Incoming> left(Function<Incoming, Counts> counts, Predicate<Incoming> missed) {
        var back = new ArrayList<Incoming>();
        for (var one : inbox.left(clock.now())) {
            var incoming = one.incoming();
            var still = counts.apply(incoming);
            if (one.begun() && missed.test(incoming)) {
                again.add(incoming);
                back.add(incoming);
            } else if (one.begun()) {
                apologize(incoming);
            } else if (still == Counts.AT_ONCE_ONLY || (still == Counts.ONCE && isShared(incoming))) {
                turnAway(incoming);
            } else {
                back.add(incoming);
            }
        }
        return back;
    }

    private boolean isShared(Incoming incoming) {
        return notifier.isShared(incoming.place());
    }

    /// Whoever waits at a terminal with a script sees that it was not answered.
    private void apologize(Incoming incoming) {
        var words = "I was interrupted while I answered `" + Escaped.line(incoming.text())
                + "`; look at `status`, then say it again if it is not there.";
        end(incoming, isShared(incoming) ? new Notice.Broken("", words) : new Notice.Answered(words));
    }

    /// Begun first: a bot that dies over it is not to say it twice.
    private void turnAway(Incoming incoming) {
        if (inbox.begin(incoming)) {
            end(
                    incoming,
                    new Notice.Refused(new Refusal(
                            "I did nothing.",
                            "The bot that led when you said `" + Escaped.line(incoming.text())
                                    + "` went away before it took it up.",
                            "Say it again if you still mean it.")));
        }
    }

    private void end(Incoming incoming, Notice word) {
        notifier.tell(incoming.place(), word);
        inbox.done(incoming);
    }
}
