package dev.quorate.core.port;

import dev.quorate.core.cluster.keys.KeyPattern;

/// The keys from `from` up to, but without, `end`. A key has one character for each of its bytes.
public record KeyRange(String from, String end) {

    /// As the first key it means the first of all, and as the end it means no end.
    private static final String UNBOUNDED = "\0";

    private static final char LAST_BYTE = 0xff;

    public static KeyRange of(KeyPattern keys) {
        var key = keys.key();
        if (!keys.isPrefix()) {
            return between(key, key);
        }

        var length = key.length();
        while (length > 0 && key.charAt(length - 1) == LAST_BYTE) {
            length--;
        }
        var end = length == 0 ? UNBOUNDED : key.substring(0, length - 1) + (char) (key.charAt(length - 1) + 1);
        return new KeyRange(key.isEmpty() ? UNBOUNDED : key, end);
    }

    /// Both keys belong to it.
    public static KeyRange between(String first, String last) {
        return new KeyRange(first, last + "\0");
    }
}
