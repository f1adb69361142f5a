package dev.quorate.core.changelog;

import dev.quorate.core.cluster.members.ClusterId;
import java.time.Instant;

/// One history of a cluster, as the bot has followed it without missing a revision. On another timeline the same
/// revision may name other changes, so no replay goes from one to the next.
///
/// - `number`: grows from one timeline to the next, whatever the clock does
public record LogTimeline(long number, Instant startedAt, ClusterId cluster, StartReason reason) {

    public enum StartReason {
        /// The bot had no log of the cluster.
        FIRST,
        GAP,
        BREAK
    }
}
