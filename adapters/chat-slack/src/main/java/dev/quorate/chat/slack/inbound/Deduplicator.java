package dev.quorate.chat.slack.inbound;

import java.util.ArrayDeque;
import java.util.Deque;

/// Remembers the deliveries that were answered directly with a form, a private reply or a plan, because Slack delivers
/// some twice. Keeps only the latest, in memory: repeating such an answer decides nothing.
final class Deduplicator {
    private static final int MAX_REMEMBERED = 1_000;

    private final Deque<String> recentDeliveries = new ArrayDeque<>();

    /// Records the delivery and returns whether it is new.
    synchronized boolean recordIfNew(String delivery) {
        if (recentDeliveries.contains(delivery)) {
            return false;
        }
        if (recentDeliveries.size() == MAX_REMEMBERED) {
            recentDeliveries.removeFirst();
        }
        recentDeliveries.addLast(delivery);
        return true;
    }
}
