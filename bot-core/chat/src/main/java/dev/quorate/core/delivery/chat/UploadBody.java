package dev.quorate.core.delivery.chat;

import java.io.IOException;
import okhttp3.MediaType;
import okhttp3.RequestBody;
import okio.BufferedSink;
import okio.Okio;

/// Streams `length` bytes of a file from `begin` on, because large files for several rooms would not fit into
/// memory.
public final class UploadBody extends RequestBody {
    private final MediaType type;
    private final FileBody file;
    private final long begin;
    private final long length;

    public UploadBody(MediaType type, FileBody file, long begin, long length) {
        this.type = type;
        this.file = file;
        this.begin = begin;
        this.length = length;
    }

    @Override
    public MediaType contentType() {
        return type;
    }

    @Override
    public long contentLength() {
        return length;
    }

    @Override
    public void writeTo(BufferedSink sink) throws IOException {
        try (var stream = file.open()) {
            stream.skipNBytes(begin);
            sink.write(Okio.source(stream), length);
        }
    }
}
