package dev.quorate.chat.slack.inbound;

import com.google.common.collect.EvictingQueue;
import java.util.Queue;

/// Remembers the deliveries that were answered directly with a form, a private reply or a plan, because Slack delivers
/// some twice. Keeps only the latest, in memory: repeating such an answer decides nothing.
final class Deduplicator {
    private static final int MAX_REMEMBERED = 1_000;

    private final Queue<String> recentDeliveries = EvictingQueue.create(MAX_REMEMBERED);

    /// Records the delivery and returns whether it is new.
    synchronized boolean recordIfNew(String delivery) {
        return !recentDeliveries.contains(delivery) && recentDeliveries.add(delivery);
    }
}
