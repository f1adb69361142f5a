package dev.quorate.journal;

import dev.quorate.core.port.Inbox;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/// The deliveries that this bot has begun since it leads. A row that somebody puts back has its signature still, and is
/// to have no second effect.
final class Begun {
    private final Deque<DeliveryRow> inOrder = new ArrayDeque<>();
    private final Set<Long> numbers = new HashSet<>();
    private long highest;
    private long latest;

    synchronized void add(DeliveryRow row) {
        inOrder.add(row);
        numbers.add(row.number());
        highest = Math.max(highest, row.number());
        latest = Math.max(latest, row.kept());
        while (isForgotten(inOrder.getFirst())) {
            numbers.remove(inOrder.removeFirst().number());
        }
    }

    /// Returns true for a delivery that is too old to be remembered, too.
    synchronized boolean has(DeliveryRow row) {
        return numbers.contains(row.number()) || isForgotten(row);
    }

    private boolean isForgotten(DeliveryRow row) {
        return row.kept() < latest - Inbox.REMEMBERED.toMillis();
    }

    /// The number of the latest one; 0 before the first.
    synchronized long highest() {
        return highest;
    }
}
