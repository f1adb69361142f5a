package dev.quorate.core.keyvalue;

import java.io.IOException;

/// A set of well-spread hashes in one array, at 8 bytes a slot. Boxed, a million of them would take 50 MB.
public final class LongHashSet {
    /// The set has reached its limit.
    public static final class FullException extends IOException {
        private static final long serialVersionUID = 1;
    }

    private final int maxSlots;

    /// Zero marks an empty slot, so every hash is stored with its top bit set.
    private long[] slots = new long[16];

    private int size;

    /// `maxSlots` is a power of two.
    public LongHashSet(int maxSlots) {
        this.maxSlots = maxSlots;
    }

    public boolean contains(long hash) {
        return slots[findSlot(slots, hash | Long.MIN_VALUE)] != 0;
    }

    /// Returns whether the hash is new.
    public boolean add(long hash) throws FullException {
        if (contains(hash)) {
            return false;
        }
        if (++size > slots.length / 4 * 3) {
            grow();
        }
        slots[findSlot(slots, hash | Long.MIN_VALUE)] = hash | Long.MIN_VALUE;
        return true;
    }

    private void grow() throws FullException {
        if (slots.length >= maxSlots) {
            throw new FullException();
        }
        var larger = new long[2 * slots.length];
        for (var stored : slots) {
            if (stored != 0) {
                larger[findSlot(larger, stored)] = stored;
            }
        }
        slots = larger;
    }

    public static int findSlot(long[] slots, long stored) {
        var at = (int) stored & (slots.length - 1);
        while (slots[at] != 0 && slots[at] != stored) {
            at = (at + 1) & (slots.length - 1);
        }
        return at;
    }
}
