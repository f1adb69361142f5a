package dev.quorate.store.table;

import dev.quorate.core.port.store.Inbox;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/// The deliveries that this bot has started since it became leader. A row that somebody puts back into the table still
/// has a valid signature, and must not take effect twice.
final class StartedDeliveries {
    private final Deque<DeliveryRow> rowsInOrder = new ArrayDeque<>();
    private final Set<Long> numbers = new HashSet<>();
    private long highestNumber;
    private long newestMillis;

    synchronized void add(DeliveryRow row) {
        rowsInOrder.add(row);
        numbers.add(row.number());
        highestNumber = Math.max(highestNumber, row.number());
        newestMillis = Math.max(newestMillis, row.kept());
        while (isExpired(rowsInOrder.getFirst())) {
            numbers.remove(rowsInOrder.removeFirst().number());
        }
    }

    /// True if the delivery was started, or is too old to tell.
    synchronized boolean contains(DeliveryRow row) {
        return numbers.contains(row.number()) || isExpired(row);
    }

    private boolean isExpired(DeliveryRow row) {
        return row.kept() < newestMillis - Inbox.DELIVERY_RETENTION.toMillis();
    }

    /// Returns the highest started delivery number, or 0 if there is none.
    synchronized long highestNumber() {
        return highestNumber;
    }
}
