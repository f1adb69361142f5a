package dev.quorate.store;

import java.nio.ByteBuffer;

/// The layout of a write-ahead log as SQLite documents it: a header, then frames of a head and a page each. Frames of
/// an earlier round, with other salts, may follow the valid ones.
final class WalFile {
    static final int HEADER = 32;
    static final int FRAME_HEAD = 24;
    static final int PAGE = 4096;
    static final int FRAME = FRAME_HEAD + PAGE;
    private static final int SALTS_OF_HEADER = 16;
    private static final int SALTS_OF_FRAME = 8;

    private WalFile() {}

    /// Counts the frames of the current round. Works only on unchanged bytes, because it ignores checksums.
    static int frames(byte[] wal) {
        if (wal.length < HEADER) {
            return 0;
        }
        var bytes = ByteBuffer.wrap(wal);
        var salts = bytes.getLong(SALTS_OF_HEADER);
        var frames = 0;
        while (start(frames + 1) <= wal.length && bytes.getLong(start(frames) + SALTS_OF_FRAME) == salts) {
            frames++;
        }
        return frames;
    }

    static int start(int frame) {
        return HEADER + frame * FRAME;
    }
}
