package dev.quorate.deploy.cli;

import dev.quorate.core.delivery.chat.ChatClient;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.delivery.chat.FileBody;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.run.Place;
import dev.quorate.deploy.cli.RehearsalCalls.Call;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Labels all that a rehearsal sends, keeps it in one channel, and notes how each call has ended.
record RehearsalDecorator(Place room, RehearsalCalls calls) implements ChatDecorator {
    private static final String LABEL = "Rehearsal: nothing real is changed.";

    @Override
    public <M> ChatClient<M> decorateClient(ChatClient<M> client, ChatRenderer<M> renderer) {
        return new LabelingClient<>(client, renderer);
    }

    @Override
    public String decorateText(String text) {
        return text.isEmpty() ? LABEL : LABEL + "\n" + text;
    }

    @Override
    public boolean answersIn(String channel) {
        return channel.equals(room.channel());
    }

    private <T> Result<T> callIn(String channel, Call call, Supplier<Result<T>> attempt) {
        if (!answersIn(channel)) {
            return new Result.Refused<>(
                    "not the rehearsal's channel", "Use " + room.room() + ".", Result.Scope.MESSAGE);
        }
        var result = attempt.get();
        calls.addResult(call, result);
        return result;
    }

    private final class LabelingClient<M> implements ChatClient<M> {
        private final ChatClient<M> client;
        private final ChatRenderer<M> renderer;

        LabelingClient(ChatClient<M> client, ChatRenderer<M> renderer) {
            this.client = client;
            this.renderer = renderer;
        }

        private M addLabel(M message) {
            return renderer.addLabel(LABEL, message);
        }

        @Override
        public Result<String> post(Post<M> post) {
            var labeled =
                    new Post<>(post.channel(), post.thread(), post.broadcast(), addLabel(post.message()), post.key());
            return callIn(
                    post.channel(), post.thread().isPresent() ? Call.REPLY : Call.POST, () -> client.post(labeled));
        }

        @Override
        public Result<String> update(String channel, String id, M message) {
            return callIn(channel, Call.EDIT, () -> client.update(channel, id, addLabel(message)));
        }

        @Override
        public Result<Boolean> postEphemeral(String channel, String user, Optional<String> thread, M message) {
            return callIn(
                    channel, Call.PRIVATE_REPLY, () -> client.postEphemeral(channel, user, thread, addLabel(message)));
        }

        @Override
        public void forgetInteraction(String channel, String user) {
            client.forgetInteraction(channel, user);
        }

        @Override
        public Result<SecretDelivery> sendSecret(String channel, String user, Optional<String> thread, M message) {
            return callIn(
                    channel, Call.PRIVATE_REPLY, () -> client.sendSecret(channel, user, thread, addLabel(message)));
        }

        /// The title stays, because the sender finds the file by it.
        @Override
        public Result<String> upload(Upload file, FileBody body) {
            var comment = decorateText(file.comment());
            var labeled =
                    new Upload(file.channel(), file.thread(), file.fileName(), file.title(), file.altText(), comment);
            return callIn(file.channel(), Call.UPLOAD, () -> client.upload(labeled, body));
        }

        @Override
        public Result<List<OwnMessage>> listOwnMessages(String channel, Optional<String> thread, Instant since) {
            return callIn(channel, Call.HISTORY, () -> client.listOwnMessages(channel, thread, since));
        }

        @Override
        public Result<Boolean> isIntact(String channel, String id) {
            return callIn(channel, Call.MESSAGE_LOOKUP, () -> client.isIntact(channel, id));
        }

        @Override
        public Result<Boolean> isFileIntact(String channel, String id) {
            return callIn(channel, Call.MESSAGE_LOOKUP, () -> client.isFileIntact(channel, id));
        }

        @Override
        public Optional<String> permalink(String channel, String id) {
            var link = client.permalink(channel, id);
            link.ifPresentOrElse(_ -> calls.addSuccess(Call.LINK), () -> calls.addTransientError(Call.LINK, "no link"));
            return link;
        }
    }
}
