package dev.quorate.core.database;

import dev.quorate.core.keyvalue.KeyNameSet;
import dev.quorate.core.keyvalue.LongHashSet;
import java.io.IOException;

/// A number for each of at most [KeyNameSet#MAX_KEYS] keys, in 16 MiB at most. A key is given as the hash of its name.
/// The number 0 means that the table does not have the key.
public final class KeyTable {
    /// Zero marks an empty slot, so every hash is stored with its top bit set.
    private long[] names = new long[16];

    private long[] values = new long[16];
    private int usedSlots;
    private int size;

    public interface Visitor {
        void visit(long name, long value);
    }

    public long get(long name) {
        return values[LongHashSet.findSlot(names, name | Long.MIN_VALUE)];
    }

    public boolean contains(long name) {
        return get(name) != 0;
    }

    /// `value` is not 0.
    public void put(long name, long value) throws IOException {
        var slot = LongHashSet.findSlot(names, name | Long.MIN_VALUE);
        if (names[slot] == 0 && ++usedSlots > KeyNameSet.MAX_KEYS) {
            throw new KeyNameSet.TooManyKeys();
        }
        size += values[slot] == 0 ? 1 : 0;
        names[slot] = name | Long.MIN_VALUE;
        values[slot] = value;
        if (usedSlots > names.length / 4 * 3) {
            grow();
        }
    }

    /// Returns the number that the key had. It keeps its slot, and still counts toward the limit.
    public long remove(long name) {
        var slot = LongHashSet.findSlot(names, name | Long.MIN_VALUE);
        var value = values[slot];
        size -= value == 0 ? 0 : 1;
        values[slot] = 0;
        return value;
    }

    public int size() {
        return size;
    }

    /// The visitor may remove keys. The hashes that it gets are good only for such tables.
    public void forEach(Visitor visitor) {
        for (var slot = 0; slot < names.length; slot++) {
            if (values[slot] != 0) {
                visitor.visit(names[slot], values[slot]);
            }
        }
    }

    private void grow() {
        var moreNames = new long[2 * names.length];
        var moreValues = new long[2 * names.length];
        forEach((name, value) -> {
            var slot = LongHashSet.findSlot(moreNames, name);
            moreNames[slot] = name;
            moreValues[slot] = value;
        });
        names = moreNames;
        values = moreValues;
        usedSlots = size;
    }
}
