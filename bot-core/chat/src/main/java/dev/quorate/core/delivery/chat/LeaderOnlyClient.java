package dev.quorate.core.delivery.chat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// A client that sends nothing once another bot is responsible for the outbox. The database cannot stop a stalled bot
/// from calling a chat, so this checks right before each call. Reads are always allowed.
public record LeaderOnlyClient<M>(ChatClient<M> chat, BooleanSupplier isOurs) implements ChatClient<M> {
    private <T> Result<T> callIfLeader(Supplier<Result<T>> call) {
        return isOurs.getAsBoolean()
                ? call.get()
                : new Result.Unreached<>("this bot does not lead any more, so the one that leads tells it");
    }

    @Override
    public Result<String> post(Post<M> post) {
        return callIfLeader(() -> chat.post(post));
    }

    @Override
    public Result<String> update(String channel, String id, M message) {
        return callIfLeader(() -> chat.update(channel, id, message));
    }

    @Override
    public Result<Boolean> postEphemeral(String channel, String user, Optional<String> thread, M message) {
        return callIfLeader(() -> chat.postEphemeral(channel, user, thread, message));
    }

    @Override
    public Result<SecretDelivery> sendSecret(String channel, String user, Optional<String> thread, M message) {
        return callIfLeader(() -> chat.sendSecret(channel, user, thread, message));
    }

    @Override
    public Result<String> upload(Upload file, FileBody body) {
        return callIfLeader(() -> chat.upload(file, body));
    }

    @Override
    public Result<List<OwnMessage>> listOwnMessages(String channel, Optional<String> thread, Instant since) {
        return chat.listOwnMessages(channel, thread, since);
    }

    @Override
    public Optional<String> permalink(String channel, String id) {
        return chat.permalink(channel, id);
    }

    @Override
    public Result<Boolean> isIntact(String channel, String id) {
        return chat.isIntact(channel, id);
    }

    @Override
    public Result<Boolean> isFileIntact(String channel, String id) {
        return chat.isFileIntact(channel, id);
    }
}
