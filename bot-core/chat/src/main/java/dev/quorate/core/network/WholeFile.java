package dev.quorate.core.network;

import com.google.common.base.Utf8;
import com.google.common.primitives.Bytes;
import dev.quorate.core.text.Amounts;
import java.io.IOException;
import java.io.Serial;
import java.nio.charset.StandardCharsets;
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

    /// The message is a clause that names the file.
    public static final class NotTextException extends IOException {
        @Serial
        private static final long serialVersionUID = 1;

        private NotTextException(Path file) {
            super(file + " is not UTF-8 text");
        }
    }

    private WholeFile() {}

    /// Reads a file that a person has saved, as UTF-8 and without its byte order mark. Line ends stay as they are.
    /// NUL is refused although it is valid UTF-8, because UTF-16 would otherwise pass.
    public static String readText(Path file, int maxBytes) throws IOException {
        var bytes = read(file, maxBytes);
        if (!Utf8.isWellFormed(bytes) || Bytes.contains(bytes, (byte) 0)) {
            throw new NotTextException(file);
        }
        return new String(bytes, StandardCharsets.UTF_8).replaceFirst("^\ufeff", "");
    }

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
