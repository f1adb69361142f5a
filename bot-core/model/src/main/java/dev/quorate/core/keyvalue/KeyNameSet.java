package dev.quorate.core.keyvalue;

import com.carrotsearch.hppc.LongHashSet;
import dev.quorate.core.text.Sha256;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// The names of keys, in 8 MiB at most however long they are. A name is kept as 64 bits of its SHA-256.
public final class KeyNameSet {

    public static final int MAX_KEYS = 500_000;

    private final LongHashSet hashes = new LongHashSet();

    public static final class TooManyKeys extends IOException {
        private static final long serialVersionUID = 1;

        public TooManyKeys() {
            super("the request covers more than " + MAX_KEYS + " keys");
        }
    }

    public static long hash(String name) {
        return ByteBuffer.wrap(Sha256.newDigest().digest(name.getBytes(StandardCharsets.ISO_8859_1)))
                .getLong();
    }

    /// Returns whether the name is new.
    public boolean add(String name) throws IOException {
        var isNew = hashes.add(hash(name));
        if (isNew && hashes.size() > MAX_KEYS) {
            throw new TooManyKeys();
        }
        return isNew;
    }

    public boolean contains(String name) {
        return hashes.contains(hash(name));
    }
}
