package dev.quorate.core.delivery.chat;

import com.google.common.io.ByteSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// The content of a file to upload to a chat. It may not fit in memory, and is read again for each attempt.
public record FileBody(ByteSource bytes, long length) {
    public static FileBody of(byte[] bytes) {
        return new FileBody(ByteSource.wrap(bytes), bytes.length);
    }

    public static FileBody of(String text) {
        return of(text.getBytes(StandardCharsets.UTF_8));
    }

    /// Each part is opened when the one before it is over.
    public static FileBody concat(List<FileBody> parts) {
        return new FileBody(
                ByteSource.concat(parts.stream().map(FileBody::bytes).toList()),
                parts.stream().mapToLong(FileBody::length).sum());
    }

    /// Returns the bytes from `begin` to before `end`.
    public FileBody slice(long begin, long end) {
        return new FileBody(bytes.slice(begin, end - begin), end - begin);
    }

    public InputStream open() throws IOException {
        return bytes.openStream();
    }
}
