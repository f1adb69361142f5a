package dev.quorate.core.delivery.channel;

import java.time.Instant;

/// The time of a sender's next turn: now if it did something, later if it must wait, never if it has no work.
public final class NextTurn {
    public static final Instant NEVER = Instant.MAX;

    private NextTurn() {}
}
