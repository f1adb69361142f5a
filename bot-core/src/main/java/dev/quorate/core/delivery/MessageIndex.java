package dev.quorate.core.delivery;

import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Outbox;
import dev.quorate.core.run.RunId;
import java.time.Duration;
import java.util.Optional;

/// What the inbound side of a chat needs to know about the messages that we posted there.
public interface MessageIndex {
    Duration BETWEEN_LOOKS = Duration.ofMillis(20);
    /// The lookups take half of the time within which Slack and Discord expect an answer.
    int LOOKS = 75;

    /// The message that shows a card.
    record Posted(String channel, String id) {}

    /// Whether we take part in the thread below this message.
    boolean isOurs(String channel, String root);

    /// Returns the card of the plan with this digest (64 hex digits); empty for a plan that we never showed.
    Optional<Posted> card(String digest);

    /// Finds the card for a press of one of our buttons. A card is visible a few milliseconds before we store its
    /// message id. If the card is being posted, this waits for the id, for 1.5 seconds at most.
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

    /// Returns the run of that plan; empty if we never began to post its card here.
    Optional<RunId> run(String digest);

    /// Whether all of the run's plan can be read in its channel: on its card, or in a file in the card's thread.
    boolean isShownWhole(RunId run);

    /// Builds the index from the metadata that Outbox.delivered kept.
    static MessageIndex in(Outbox outbox, String chat) {
        return new MessageIndex() {
            @Override
            public boolean isOurs(String channel, String root) {
                return outbox.metadata(chat, Threads.threadKey(channel, root)).isPresent();
            }

            @Override
            public Optional<Posted> card(String digest) {
                return run(digest).flatMap(run -> Threads.posted(outbox, chat, Threads.cardKey(run)));
            }

            @Override
            public boolean isShownWhole(RunId run) {
                return ShownAt.of(outbox, chat, run).isAll();
            }

            @Override
            public Optional<RunId> run(String digest) {
                return outbox.metadata(chat, Threads.planKey(digest)).map(RunId::new);
            }
        };
    }
}
