package dev.quorate.core.database;

import com.carrotsearch.hppc.LongLongHashMap;
import com.carrotsearch.hppc.procedures.LongLongProcedure;
import dev.quorate.core.keyvalue.KeyNameSet;
import java.io.IOException;

/// A number for each of at most [KeyNameSet#MAX_KEYS] keys, in 16 MiB at most. A key is given as the hash of its name.
/// The number 0 means that the table does not have the key.
public final class KeyTable {
    private final LongLongHashMap values = new LongLongHashMap();

    public long get(long name) {
        return values.get(name);
    }

    public boolean contains(long name) {
        return values.containsKey(name);
    }

    /// `value` is not 0.
    public void put(long name, long value) throws IOException {
        values.put(name, value);
        if (values.size() > KeyNameSet.MAX_KEYS) {
            throw new KeyNameSet.TooManyKeys();
        }
    }

    /// Returns the number that the key had.
    public long remove(long name) {
        return values.remove(name);
    }

    public int size() {
        return values.size();
    }

    /// The visitor may remove the key that it is given.
    public void forEach(LongLongProcedure visitor) {
        for (var name : values.keys().toArray()) {
            visitor.apply(name, values.get(name));
        }
    }
}
