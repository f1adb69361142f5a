package dev.quorate.store.table;

import java.util.NavigableSet;
import java.util.TreeSet;

/// The deliveries that this bot has started since it became leader. A row that somebody puts back into the table still
/// has a valid signature, and must not take effect twice.
final class StartedDeliveries {
    private static final int MAX_REMEMBERED = 10_000;

    private final NavigableSet<Long> numbers = new TreeSet<>();
    private long lastForgotten;

    synchronized void add(DeliveryRow row) {
        numbers.add(row.number());
        if (numbers.size() > MAX_REMEMBERED) {
            lastForgotten = numbers.removeFirst();
        }
    }

    /// True if the delivery was started, or is too old to tell. Numbers decide that, because a clock can be wrong.
    synchronized boolean contains(DeliveryRow row) {
        return numbers.contains(row.number()) || row.number() <= lastForgotten;
    }

    /// Returns the highest started delivery number, or 0 if there is none.
    synchronized long highestNumber() {
        return numbers.isEmpty() ? 0 : numbers.getLast();
    }
}
