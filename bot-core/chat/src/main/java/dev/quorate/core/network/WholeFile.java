package dev.quorate.core.network;

import dev.quorate.core.text.Amounts;
import java.io.IOException;
import java.io.Serial;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads a file of credentials or settings completely or not at all, because its beginning may parse as well.
public final class WholeFile {
    /// The message is a clause that names the file and the limit.
    public static final class TooLargeException extends IOException {
        @Serial
        private static final long serialVersionUID = 1;

        private TooLargeException(Path file, int maxBytes) {
            super(file + " is larger than " + Amounts.bytes(maxBytes));
        }
    }

    private WholeFile() {}

    /// Counts what it reads, since a pipe has no size.
    public static byte[] read(Path file, int maxBytes) throws IOException {
        try (var in = Files.newInputStream(file)) {
            var bytes = in.readNBytes(maxBytes + 1);
            if (bytes.length > maxBytes) {
                throw new TooLargeException(file, maxBytes);
            }
            return bytes;
        }
    }
}
