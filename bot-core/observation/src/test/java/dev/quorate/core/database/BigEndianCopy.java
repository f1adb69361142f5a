package dev.quorate.core.database;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// Writes the numbers of a little-endian bolt file with pages of 4 KiB as a big-endian machine would.
record BigEndianCopy(ByteBuffer from, ByteBuffer to) {
    private static final int PAGE = 4096;

    static byte[] of(byte[] file) {
        var turned = file.clone();
        var copy = new BigEndianCopy(ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN), ByteBuffer.wrap(turned));
        copy.meta(0);
        copy.meta(PAGE);
        return turned;
    }

    private void meta(int at) {
        turn(at, 8, 2, 2, 4, 4, 4, 4, 4, 8, 8, 8, 8, 8);
        var hash = 0xcbf29ce484222325L;
        for (var offset = 16; offset < 72; offset++) {
            hash = (hash ^ Byte.toUnsignedLong(to.get(at + offset))) * 0x100000001b3L;
        }
        to.putLong(at + 72, hash);
        tree(PAGE * (int) from.getLong(at + 32));
    }

    private void tree(int at) {
        turn(at, 8, 2, 2, 4);
        for (var number = 1; number <= from.getShort(at + 10); number++) {
            var element = at + 16 * number;
            if (from.getShort(at + 8) == 1) {
                turn(element, 4, 4, 8);
                tree(PAGE * (int) from.getLong(element + 8));
            } else {
                turn(element, 4, 4, 4, 4);
                if (from.getInt(element) == 1) {
                    bucket(element + from.getInt(element + 4) + from.getInt(element + 8));
                }
            }
        }
    }

    private void bucket(int at) {
        turn(at, 8, 8);
        tree(from.getLong(at) == 0 ? at + 16 : PAGE * (int) from.getLong(at));
    }

    private void turn(int start, int... sizes) {
        var at = start;
        for (var size : sizes) {
            for (var offset = 0; offset < size; offset++) {
                to.put(at + offset, from.get(at + size - 1 - offset));
            }
            at += size;
        }
    }
}
