package dev.quorate.host.wal;

import java.util.Optional;

/// One file of a write-ahead log: the sequence number that its name starts with, and its size.
record WalFile(long number, long bytes) {
    private static final int SEQUENCE_DIGITS = 16;

    /// Parses `NAME BYTES`. Returns empty for a name that etcd would not give.
    static Optional<WalFile> parse(String text) {
        var space = text.indexOf(' ');
        if (space < SEQUENCE_DIGITS) {
            return Optional.empty();
        }
        try {
            var number = Long.parseUnsignedLong(text.substring(0, SEQUENCE_DIGITS), 16);
            return Optional.of(new WalFile(number, Long.parseLong(text.substring(space + 1))));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /// Returns whether this is the log's first file. etcd starts at 0 and deletes old files.
    boolean isFirst() {
        return number == 0;
    }
}
