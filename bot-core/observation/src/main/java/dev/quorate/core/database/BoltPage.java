package dev.quorate.core.database;

import java.io.IOException;
import java.util.Arrays;

/// One page of a tree. A leaf holds keys and values; a branch holds the first key of each child page. A small bucket
/// stores its only page inline, in the value that describes it.
///
/// The header is `id u64, flags u16, count u16, overflow u32`. The elements follow: in a branch `position u32, key
/// size u32, page u64`, in a leaf `flags u32, position u32, key size u32, value size u32`. A position is relative to
/// its element (bbolt's page.go).
record BoltPage(FileWindow window, long start, boolean leaf, int count) {
    static final int HEADER_BYTES = 16;
    static final int ELEMENT_BYTES = 16;
    static final int BRANCH_FLAG = 1;
    static final int LEAF_FLAG = 2;

    static BoltPage read(FileWindow window, long start) throws IOException {
        var header = window.slice(start, HEADER_BYTES);
        var flags = header.getShort(8);
        if (flags != BRANCH_FLAG && flags != LEAF_FLAG) {
            throw new CorruptFileException("the page at byte " + start + " is neither a branch nor a leaf page");
        }
        return new BoltPage(window, start, flags == LEAF_FLAG, Short.toUnsignedInt(header.getShort(10)));
    }

    byte[] readKey(int number) throws IOException {
        var element = window.slice(elementOffset(number), ELEMENT_BYTES);
        var stored = window.slice(
                elementOffset(number) + Integer.toUnsignedLong(element.getInt(leaf ? 4 : 0)),
                element.getInt(leaf ? 8 : 4));
        var key = new byte[stored.remaining()];
        stored.get(key);
        return key;
    }

    /// The page below this element of a branch.
    long childPageId(int number) throws IOException {
        return window.slice(elementOffset(number), ELEMENT_BYTES).getLong(8);
    }

    BucketEntry readEntry(int number) throws IOException {
        var element = window.slice(elementOffset(number), ELEMENT_BYTES);
        var key = readKey(number);
        var value = elementOffset(number) + Integer.toUnsignedLong(element.getInt(4)) + key.length;
        return new BucketEntry(key, window, value, Integer.toUnsignedLong(element.getInt(12)));
    }

    /// Returns the last element whose key is not greater than this one, or the first if all are greater.
    int findFloorIndex(byte[] key) throws IOException {
        var number = count - 1;
        while (number > 0 && Arrays.compareUnsigned(readKey(number), key) > 0) {
            number--;
        }
        return number;
    }

    /// How many pages it takes: a long value continues on the following ones.
    long countPages() throws IOException {
        return 1 + Integer.toUnsignedLong(window.slice(start, HEADER_BYTES).getInt(12));
    }

    private long elementOffset(int number) {
        return start + HEADER_BYTES + (long) number * ELEMENT_BYTES;
    }
}
