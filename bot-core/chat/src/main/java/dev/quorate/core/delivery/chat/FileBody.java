package dev.quorate.core.delivery.chat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/// The content of a file to upload to a chat. It may not fit in memory, and is read again for each attempt.
public interface FileBody {
    /// The length in bytes.
    long length();

    /// Reads exactly `length` bytes from the beginning.
    InputStream open() throws IOException;

    static FileBody of(byte[] bytes) {
        return new FileBody() {
            @Override
            public long length() {
                return bytes.length;
            }

            @Override
            public InputStream open() {
                return new ByteArrayInputStream(bytes);
            }
        };
    }

    static FileBody of(String text) {
        return of(text.getBytes(StandardCharsets.UTF_8));
    }
}
