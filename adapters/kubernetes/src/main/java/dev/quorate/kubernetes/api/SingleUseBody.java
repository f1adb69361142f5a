package dev.quorate.kubernetes.api;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import okhttp3.MediaType;
import okhttp3.RequestBody;
import okio.BufferedSink;

/// The body of a request that must be sent at most once. OkHttp repeats any other request by itself, after a broken
/// connection and after some answers.
final class SingleUseBody extends RequestBody {
    private final MediaType type;
    private final byte[] bytes;

    SingleUseBody(String type, String text) {
        this.type = MediaType.get(type);
        bytes = text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public boolean isOneShot() {
        return true;
    }

    @Override
    public MediaType contentType() {
        return type;
    }

    @Override
    public long contentLength() {
        return bytes.length;
    }

    @Override
    public void writeTo(BufferedSink sink) throws IOException {
        sink.write(bytes);
    }
}
