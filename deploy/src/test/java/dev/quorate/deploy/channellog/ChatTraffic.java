package dev.quorate.deploy.channellog;

import dev.quorate.core.delivery.chat.ChatClient;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.delivery.chat.FileBody;
import dev.quorate.core.delivery.chat.Result;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/// Tells whether the bot is talking to its chat, and can make uploads hang.
final class ChatTraffic implements ChatDecorator {
    private final AtomicInteger begun = new AtomicInteger();
    private final AtomicInteger ended = new AtomicInteger();
    private final AtomicInteger hanging = new AtomicInteger();
    private volatile CountDownLatch uploadGate = new CountDownLatch(0);

    int calls() {
        return begun.get();
    }

    /// An upload that hangs does not count.
    boolean isCalling() {
        return ended.get() < begun.get();
    }

    boolean isUploadHanging() {
        return hanging.get() > 0;
    }

    void holdUploads() {
        uploadGate = new CountDownLatch(1);
    }

    void releaseUploads() {
        uploadGate.countDown();
    }

    private <T> T count(Supplier<T> call) {
        begun.incrementAndGet();
        try {
            return call.get();
        } finally {
            ended.incrementAndGet();
        }
    }

    private Result<String> passGate(Supplier<Result<String>> upload) {
        hanging.incrementAndGet();
        try {
            uploadGate.await();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new Result.Unreached<>("the bot has ended");
        } finally {
            hanging.decrementAndGet();
        }
        return count(upload);
    }

    @Override
    public <M> ChatClient<M> decorateClient(ChatClient<M> client, ChatRenderer<M> renderer) {
        return new ChatClient<>() {
            @Override
            public Result<String> post(ChatClient.Post<M> post) {
                return count(() -> client.post(post));
            }

            @Override
            public Result<String> update(String channel, String id, M message) {
                return count(() -> client.update(channel, id, message));
            }

            @Override
            public Result<Boolean> postEphemeral(String channel, String user, Optional<String> thread, M message) {
                return count(() -> client.postEphemeral(channel, user, thread, message));
            }

            @Override
            public Result<SecretDelivery> sendSecret(String channel, String user, Optional<String> thread, M message) {
                return count(() -> client.sendSecret(channel, user, thread, message));
            }

            @Override
            public Result<String> upload(Upload file, FileBody body) {
                return passGate(() -> client.upload(file, body));
            }

            @Override
            public Result<List<OwnMessage>> listOwnMessages(String channel, Optional<String> thread, Instant since) {
                return count(() -> client.listOwnMessages(channel, thread, since));
            }

            @Override
            public Optional<String> permalink(String channel, String id) {
                return count(() -> client.permalink(channel, id));
            }

            @Override
            public Result<Boolean> isIntact(String channel, String id) {
                return count(() -> client.isIntact(channel, id));
            }
        };
    }
}
