package dev.quorate.core.delivery;

import dev.quorate.core.delivery.Sender.PostedMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The one message that shows the last lines of a journal while its step runs, and head and tail when it is over.
record LiveLog<M>(Sender<M> sender, Threads threads, Rendering<M> rendering, BacklogReport<M> late) {
    private static final Logger LOG = LoggerFactory.getLogger(LiveLog.class);
    private static final Duration BETWEEN_EDITS = Duration.ofSeconds(3);

    /// This many edits are reserved for the cards.
    private static final int RESERVE = 3;

    /// Updates the log of a step that runs.
    Instant turn(HostLog log) {
        if (log.isShown || log.isFinished) {
            return NextTurn.NEVER;
        }
        if (log.notBefore.isAfter(sender.now())) {
            return log.notBefore;
        }
        if (isMissed(log)) {
            return NextTurn.NEVER;
        }
        return said(log, rendering.tail(log.about(), log.last(), log.lines()), RESERVE);
    }

    /// Gives the message its final content.
    Instant finish(HostLog log, M excerpt) {
        log.isShown = false;
        var turn = said(log, excerpt, 1);
        log.isFinished |= log.isShown;
        return turn;
    }

    /// Checks whether the log was never shown live and it is too late to start.
    boolean isMissed(HostLog log) {
        return !has(log) && late.isLate(log.newest());
    }

    boolean has(HostLog log) {
        return threads.tail(log.name()).isPresent();
    }

    private Instant said(HostLog log, M message, int reserve) {
        var tail = threads.tail(log.name());
        var thread = threads.root(log.about().run());
        return tail.isPresent()
                ? edited(log, sender.update(tail.get(), () -> message, reserve, log.newest()))
                : begun(log, sender.post(thread, false, () -> message, Key.of(log.first(), "tail"), log.begun()));
    }

    private Instant edited(HostLog log, Result.Certain<String> result) {
        return switch (result) {
            case Result.Done<String> _ -> shown(log);
            case Result.Later<String>(var pause) -> sender.after(pause);
            case Result.Refused<String> no -> {
                LOG.error("the journal of {} is not watched any more: {}", log.name(), no.error());
                threads.store(Map.of("tail/" + log.name(), ""));
                log.isFinished = true;
                yield sender.now();
            }
        };
    }

    private Instant begun(HostLog log, Result.Certain<PostedMessage> result) {
        return switch (result) {
            case Result.Done<PostedMessage>(var sent) -> {
                threads.store(Map.of("tail/" + log.name(), threads.location(sent.id())));
                yield sent.wasFound() ? sender.now() : shown(log);
            }
            case Result.Later<PostedMessage>(var pause) -> sender.after(pause);
            case Result.Refused<PostedMessage> no -> {
                LOG.error("the journal of {} is not watched: {}", log.name(), no.error());
                log.isFinished = true;
                yield sender.now();
            }
        };
    }

    private Instant shown(HostLog log) {
        log.isShown = true;
        log.notBefore = sender.now().plus(BETWEEN_EDITS);
        return sender.now();
    }
}
