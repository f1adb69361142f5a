package dev.quorate.http.paging;

import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;

/// Reads the first kilobyte of a body as text, and hangs up on the rest.
final class BodyBeginning implements HttpResponse.BodySubscriber<String> {
    private static final int MAX_BYTES = 1024;

    private final ByteBuffer kept = ByteBuffer.allocate(MAX_BYTES);
    private final CompletableFuture<String> text = new CompletableFuture<>();
    private Runnable hangUp = () -> {};

    @Override
    public CompletionStage<String> getBody() {
        return text;
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        hangUp = subscription::cancel;
        subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(List<ByteBuffer> parts) {
        for (var part : parts) {
            kept.put(part.slice(part.position(), Math.min(part.remaining(), kept.remaining())));
        }
        if (!kept.hasRemaining()) {
            onComplete();
            hangUp.run();
        }
    }

    @Override
    public void onError(Throwable failure) {
        text.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {
        text.complete(
                StandardCharsets.UTF_8.decode(kept.slice(0, kept.position())).toString());
    }
}
