package dev.quorate.core.delivery.channel;

import dev.quorate.core.delivery.channel.ChatCaller.PostedMessage;
import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.delivery.chat.MessageKey;
import dev.quorate.core.delivery.chat.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The one message that shows the last lines of a journal while its step runs, and an excerpt when it is over.
record LiveLogSender<M>(
        ChatCaller<M> sender, ChannelMetadata threads, ChatRenderer<M> rendering, LateDeliveryReporter<M> late) {
    private static final Logger LOG = LoggerFactory.getLogger(LiveLogSender.class);
    private static final Duration EDIT_INTERVAL = Duration.ofSeconds(3);

    /// This many edits are reserved for the cards.
    private static final int EDITS_KEPT_FOR_CARDS = 3;

    /// Posts or updates the message of a log. Returns the time of the next turn: never if there is nothing to do.
    Instant sendNext(PendingHostLog log) {
        if (log.isFinished) {
            return NextTurn.NEVER;
        }
        if (log.hasStepEnded()) {
            return showFinalExcerpt(log);
        }
        if (log.isShown) {
            return NextTurn.NEVER;
        }
        if (log.nextEditAt.isAfter(sender.now())) {
            return log.nextEditAt;
        }
        return postOrEdit(
                log, rendering.renderLiveLog(log.source(), log.lastLines(), log.lineCount()), EDITS_KEPT_FOR_CARDS);
    }

    private Instant showFinalExcerpt(PendingHostLog log) {
        log.isShown = false;
        var turn = postOrEdit(log, rendering.renderExcerpt(log.source(), log.excerptLines(), log.lineCount()), 1);
        log.isFinished |= log.isShown;
        return turn;
    }

    /// Checks whether the log was never shown live and it is too late to start.
    boolean isTooLateToStart(PendingHostLog log) {
        return late.isLate(log.lastEntryTime()) && !hasMessage(log);
    }

    boolean hasMessage(PendingHostLog log) {
        return threads.liveLogMessage(log.name()).isPresent();
    }

    private Instant postOrEdit(PendingHostLog log, M message, int reserve) {
        var tail = threads.liveLogMessage(log.name());
        var thread = threads.threadRoot(log.source().run());
        var key = MessageKey.of(log.firstEntry(), "tail");
        return tail.isPresent()
                ? afterEdit(
                        log, sender.update(tail.get(), new Edit.LiveJournal<>(message), reserve, log.lastEntryTime()))
                : afterPost(log, sender.post(thread, false, () -> message, key, log.firstEntryTime()));
    }

    private Instant afterEdit(PendingHostLog log, Result.Resolved<String> result) {
        return switch (result) {
            case Result.Done<String> _ -> markShown(log);
            case Result.Later<String>(var pause) -> sender.timeAfter(pause);
            case Result.Refused<String> no -> {
                LOG.error("the journal of {} is not watched any more: {}", log.name(), no.error());
                threads.store(Map.of("tail/" + log.name(), ""));
                log.isFinished = true;
                yield sender.now();
            }
        };
    }

    private Instant afterPost(PendingHostLog log, Result.Resolved<PostedMessage> result) {
        return switch (result) {
            case Result.Done<PostedMessage>(var sent) -> {
                threads.store(Map.of("tail/" + log.name(), threads.prefixWithChannel(sent.id())));
                yield sent.wasFound() ? sender.now() : markShown(log);
            }
            case Result.Later<PostedMessage>(var pause) -> sender.timeAfter(pause);
            case Result.Refused<PostedMessage> no -> {
                LOG.error("the journal of {} is not watched: {}", log.name(), no.error());
                log.isFinished = true;
                yield sender.now();
            }
        };
    }

    private Instant markShown(PendingHostLog log) {
        log.isShown = true;
        log.nextEditAt = sender.now().plus(EDIT_INTERVAL);
        return sender.now();
    }
}
