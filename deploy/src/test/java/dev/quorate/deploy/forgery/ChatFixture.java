package dev.quorate.deploy.forgery;

import dev.quorate.core.run.Place;
import java.util.List;

/// A chat under trial, with the bot in it and plans for the clusters of the scene: alpha, beta, old, stuck and busy
/// in `ops`, gamma and halted in `lab`, delta in `shared`.
public interface ChatFixture extends AutoCloseable {
    ForgeryStage scene();

    ChatInput input();

    Rooms rooms();

    Speaker alice();

    Speaker bob();

    Speaker carol();

    /// Asks for a replacement and waits until its card is posted in the channel.
    OpenPlan asked(Speaker asker, String cluster, String channel);

    /// Presses the card's button legitimately, and fills in the form if there is one.
    void presses(Speaker who, OpenPlan plan, Verb verb);

    /// Waits until the card has that button.
    void awaitButton(OpenPlan plan, Verb verb);

    /// Changes `shared` so that it allows no more decisions.
    void spoil();

    /// Waits until every delivery has been processed.
    void settle();

    /// Returns the refusals that were sent immediately, bypassing the outbox.
    List<SeenRefusal> saidAtOnce();

    /// Returns the account that a message at this place is addressed to.
    String account(Place place);

    @Override
    void close();
}
