package dev.quorate.core.delivery.channel;

import dev.quorate.core.delivery.chat.MessageKey;
import dev.quorate.core.delivery.chat.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Runs a channel's uploads on another thread, one at a time, so that one that hangs holds up no message.

final class BackgroundUpload {
    static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /// A quick upload keeps its place in the thread. A chat takes about one message a second, so this delays none much.
    private static final Duration HEAD_START = Duration.ofSeconds(1);

    record Finished(MessageKey key, Instant queuedAt, Result<String> outcome) {}

    private final Executor threads;
    private Optional<CompletableFuture<Finished>> running = Optional.empty();

    BackgroundUpload(Executor threads) {
        this.threads = threads;
    }

    void start(MessageKey key, Instant queuedAt, Supplier<Result<String>> upload) {
        var finished = new CompletableFuture<Finished>();
        var ended = new CountDownLatch(1);
        running = Optional.of(finished);
        threads.execute(() -> {
            Result<String> outcome = new Result.Unknown<>("the upload broke off");
            try {
                outcome = upload.get();
            } finally {
                finished.complete(new Finished(key, queuedAt, outcome));
                ended.countDown();
            }
        });
        try {
            var _ = ended.await(HEAD_START.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    boolean isRunning() {
        return running.isPresent();
    }

    Optional<Finished> takeFinished() {
        var finished = running.filter(CompletableFuture::isDone).map(CompletableFuture::join);
        finished.ifPresent(_ -> running = Optional.empty());
        return finished;
    }
}
