package dev.quorate.core.delivery;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// A client that sends nothing once another bot is responsible for the outbox. The database cannot stop a stalled bot
/// from calling a chat, so this checks right before each call. Reads are always allowed.
record LeaderOnlyClient<M>(ChatClient<M> chat, BooleanSupplier isOurs) implements ChatClient<M> {
    private <T> Result<T> fenced(Supplier<Result<T>> call) {
        return isOurs.getAsBoolean()
                ? call.get()
                : new Result.Unreached<>("this bot does not lead any more, so the one that leads tells it");
    }

    @Override
    public Result<String> post(Post<M> post) {
        return fenced(() -> chat.post(post));
    }

    @Override
    public Result<String> update(String channel, String id, M message) {
        return fenced(() -> chat.update(channel, id, message));
    }

    @Override
    public Result<Boolean> ephemeral(String channel, String user, Optional<String> thread, M message) {
        return fenced(() -> chat.ephemeral(channel, user, thread, message));
    }

    @Override
    public Result<Privately> confide(String channel, String user, Optional<String> thread, M message) {
        return fenced(() -> chat.confide(channel, user, thread, message));
    }

    @Override
    public Result<String> upload(Upload file, Body body) {
        return fenced(() -> chat.upload(file, body));
    }

    @Override
    public Result<List<Ours>> readBack(String channel, Optional<String> thread, Instant since) {
        return chat.readBack(channel, thread, since);
    }

    @Override
    public Optional<String> link(String channel, String id) {
        return chat.link(channel, id);
    }

    @Override
    public Result<Boolean> stillExist(String channel, Optional<String> thread, List<String> ids) {
        return chat.stillExist(channel, thread, ids);
    }
}
