package dev.quorate.core.network;

import java.io.IOException;
import okhttp3.Interceptor;
import okhttp3.MediaType;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.BufferedSink;
import org.jspecify.annotations.Nullable;

/// The body of a request that must be sent at most once. OkHttp repeats any other request by itself, after a
/// broken connection and after some answers. After a 503 with `Retry-After: 0`, it does so even if its retries
/// are off.
public final class SingleUseBody extends RequestBody {
    private final RequestBody content;

    private SingleUseBody(RequestBody content) {
        this.content = content;
    }

    /// An interceptor that makes the body of each request one for a single use.
    public static Response sendOnce(Interceptor.Chain chain) throws IOException {
        var request = chain.request();
        var body = request.body();
        if (body == null) {
            return chain.proceed(request);
        }
        return chain.proceed(request.newBuilder()
                .method(request.method(), new SingleUseBody(body))
                .build());
    }

    @Override
    public boolean isOneShot() {
        return true;
    }

    @Override
    public @Nullable MediaType contentType() {
        return content.contentType();
    }

    @Override
    public long contentLength() throws IOException {
        return content.contentLength();
    }

    @Override
    public void writeTo(BufferedSink sink) throws IOException {
        content.writeTo(sink);
    }
}
