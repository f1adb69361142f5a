package dev.quorate.core.delivery;

import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Outbox;
import dev.quorate.core.run.RunId;
import java.time.Duration;
import java.util.Optional;

/// What the sender remembers of its messages in one chat, as far as the way in must know it.
public interface MessageIndex {
    Duration BETWEEN_LOOKS = Duration.ofMillis(20);
    /// Half of the time within which Slack and Discord want to be answered.
    int LOOKS = 75;

    /// The message that a card is.
    record Posted(String channel, String id) {}

    /// Whether we take part in the thread below this message.
    boolean isOurs(String channel, String root);

    /// Where the card of the plan with this digest (64 hex digits) stands; empty for a plan we never showed.
    Optional<Posted> card(String digest);

    /// The same, for whoever pressed a button that we sent. People can read a card some milliseconds before we note
    /// which message it is; where it is on its way there, this waits for the note, for a second and a half at most.
    default Optional<Posted> cardPressed(String digest, Clock clock) {
        var card = card(digest);
        try {
            for (var looks = 0; card.isEmpty() && looks < LOOKS && run(digest).isPresent(); looks++) {
                clock.pause(BETWEEN_LOOKS);
                card = card(digest);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return card;
    }

    /// The run of that plan; empty for a plan whose card was never on its way here.
    Optional<RunId> run(String digest);

    /// Whether all of the run's plan can be read in its channel: on its card, or in a file in the card's thread.
    boolean isShownWhole(RunId run);

    /// Builds the index from the memos that Outbox.delivered kept.
    static MessageIndex in(Outbox outbox, String chat) {
        return new MessageIndex() {
            @Override
            public boolean isOurs(String channel, String root) {
                return outbox.memo(chat, Threads.threadMemo(channel, root)).isPresent();
            }

            @Override
            public Optional<Posted> card(String digest) {
                return run(digest).flatMap(run -> Threads.posted(outbox, chat, Threads.cardMemo(run)));
            }

            @Override
            public boolean isShownWhole(RunId run) {
                return ShownAt.of(outbox, chat, run).isAll();
            }

            @Override
            public Optional<RunId> run(String digest) {
                return outbox.memo(chat, Threads.planMemo(digest)).map(RunId::new);
            }
        };
    }
}
