package dev.quorate.store.table;

import dev.quorate.core.port.store.Inbox;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/// The deliveries that this bot has started since it became leader. A row that somebody puts back into the table still
/// has a valid signature, and must not take effect twice.
final class StartedDeliveries {
    private final Deque<DeliveryRow> inOrder = new ArrayDeque<>();
    private final Set<Long> numbers = new HashSet<>();
    private long highest;
    private long latest;

    synchronized void add(DeliveryRow row) {
        inOrder.add(row);
        numbers.add(row.number());
        highest = Math.max(highest, row.number());
        latest = Math.max(latest, row.kept());
        while (isExpired(inOrder.getFirst())) {
            numbers.remove(inOrder.removeFirst().number());
        }
    }

    /// True if the delivery was started, or is too old to tell.
    synchronized boolean contains(DeliveryRow row) {
        return numbers.contains(row.number()) || isExpired(row);
    }

    private boolean isExpired(DeliveryRow row) {
        return row.kept() < latest - Inbox.REMEMBERED.toMillis();
    }

    /// Returns the highest started delivery number, or 0 if there is none.
    synchronized long highestNumber() {
        return highest;
    }
}
