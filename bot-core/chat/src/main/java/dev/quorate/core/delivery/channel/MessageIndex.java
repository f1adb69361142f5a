package dev.quorate.core.delivery.channel;

import dev.quorate.core.port.Clock;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.run.RunId;
import java.time.Duration;
import java.util.Optional;

/// What the inbound side of a chat needs to know about the messages that we posted there.
public interface MessageIndex {
    Duration POLL_INTERVAL = Duration.ofMillis(20);
    /// The lookups take half of the time within which Slack and Discord expect an answer.
    int MAX_POLLS = 75;

    /// The message that shows a card.
    record CardLocation(String channel, String id) {}

    /// Whether we take part in the thread below this message.
    boolean isOurThread(String channel, String root);

    /// Returns the card of the plan with this digest (64 hex digits); empty for a plan that we never showed.
    Optional<CardLocation> findCard(String digest);

    /// Finds the card for a press of one of our buttons. A card is visible a few milliseconds before we store its
    /// message id. If the card is being posted, this waits for the id, for 1.5 seconds at most.
    default Optional<CardLocation> awaitCard(String digest, Clock clock) {
        var card = findCard(digest);
        try {
            for (var polls = 0;
                    card.isEmpty() && polls < MAX_POLLS && findRun(digest).isPresent();
                    polls++) {
                clock.pause(POLL_INTERVAL);
                card = findCard(digest);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return card;
    }

    /// Returns the run of that plan; empty if we never began to post its card here.
    Optional<RunId> findRun(String digest);

    /// Whether all of the run's plan can be read in its channel: on its card, or in a file in the card's thread.
    boolean isShownWhole(RunId run);

    /// Builds the index from the metadata that `Outbox.markDelivered` kept.
    static MessageIndex of(Outbox outbox, String chat) {
        return new MessageIndex() {
            @Override
            public boolean isOurThread(String channel, String root) {
                return outbox.metadata(chat, ChannelMetadata.threadKey(channel, root))
                        .isPresent();
            }

            @Override
            public Optional<CardLocation> findCard(String digest) {
                return findRun(digest)
                        .flatMap(run -> ChannelMetadata.findMessage(outbox, chat, ChannelMetadata.cardKey(run)));
            }

            @Override
            public boolean isShownWhole(RunId run) {
                return PlanVisibility.load(outbox, chat, run).showsWholePlan();
            }

            @Override
            public Optional<RunId> findRun(String digest) {
                return outbox.metadata(chat, ChannelMetadata.planKey(digest)).map(RunId::new);
            }
        };
    }
}
