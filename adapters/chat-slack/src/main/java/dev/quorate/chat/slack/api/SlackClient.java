package dev.quorate.chat.slack.api;

import com.slack.api.Slack;
import com.slack.api.methods.MethodsClient;
import com.slack.api.methods.SlackApiException;
import com.slack.api.methods.SlackApiTextResponse;
import com.slack.api.model.view.View;
import dev.quorate.chat.slack.cards.BlockKit;
import dev.quorate.chat.slack.cards.SlackMessage;
import dev.quorate.core.delivery.chat.ChatClient;
import dev.quorate.core.delivery.chat.FileBody;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.network.Network;
import dev.quorate.core.port.Clock;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Calls Slack's Web API through its synchronous client.
public final class SlackClient implements ChatClient<SlackMessage>, AutoCloseable {
    private static final Duration DEFAULT_PAUSE = Duration.ofSeconds(30);

    private final SlackHttp slack;
    private final SlackToken token;
    private final SlackUploader slackUploader;
    private final SlackHistory historyReader;
    private final RateLimitPauses pauses;
    private final ResponseUrls responseUrls;

    /// `apiUrl` is the base of the Web API with its slash, `https://slack.com/api/`.
    public SlackClient(String apiUrl, SlackToken token, Network network, Clock clock) {
        slack = new SlackHttp(apiUrl, network);
        this.token = token;
        slackUploader = new SlackUploader(slack.http(), this);
        historyReader = new SlackHistory(this, clock);
        pauses = new RateLimitPauses(clock);
        responseUrls = new ResponseUrls(slack.http(), apiUrl, clock);
    }

    public void rememberResponseUrl(String channel, String user, String url) {
        responseUrls.remember(channel, user, url);
    }

    public Result<Boolean> openModal(String trigger, View form) {
        return call(
                "views.open",
                slack -> slack.viewsOpen(request -> request.triggerId(trigger).viewAsString(BlockKit.toJson(form))),
                _ -> true);
    }

    public Result<Boolean> publishHome(String user, View home) {
        return call(
                "views.publish",
                slack -> slack.viewsPublish(request -> request.userId(user).viewAsString(BlockKit.toJson(home))),
                _ -> true);
    }

    @Override
    public Result<String> post(Post<SlackMessage> post) {
        return callIn(
                post.channel(),
                "chat.postMessage",
                slack -> slack.chatPostMessage(request -> request.channel(post.channel())
                        .threadTs(post.thread().orElse(null))
                        .replyBroadcast(post.broadcast())
                        .text(post.message().text())
                        .blocksAsString(BlockKit.toJson(post.message().blocks()))
                        .metadata(MessageKeyMetadata.of(post.key()))
                        .unfurlLinks(false)
                        .unfurlMedia(false)
                        .linkNames(false)
                        .parse("none")),
                answer -> answer.getTs());
    }

    @Override
    public Result<String> update(String channel, String ts, SlackMessage message) {
        return call(
                "chat.update",
                slack -> slack.chatUpdate(request -> request.channel(channel)
                        .ts(ts)
                        .text(message.text())
                        .blocksAsString(BlockKit.toJson(message.blocks()))
                        .linkNames(false)
                        .parse("none")),
                _ -> ts);
    }

    @Override
    public Result<Boolean> postEphemeral(String channel, String user, Optional<String> thread, SlackMessage message) {
        if (responseUrls.tryReply(channel, user, message)) {
            return new Result.Done<>(true);
        }
        return callIn(
                channel,
                "chat.postEphemeral",
                slack -> slack.chatPostEphemeral(request -> request.channel(channel)
                        .user(user)
                        .threadTs(thread.orElse(null))
                        .text(message.text())
                        .blocksAsString(BlockKit.toJson(message.blocks()))
                        .linkNames(false)
                        .parse("none")),
                _ -> true);
    }

    @Override
    public void forgetInteraction(String channel, String user) {
        responseUrls.forget(channel, user);
    }

    /// An ephemeral message is private both by response URL and by the Web API.
    @Override
    public Result<SecretDelivery> sendSecret(
            String channel, String user, Optional<String> thread, SlackMessage message) {
        return postEphemeral(channel, user, thread, message).map(_ -> SecretDelivery.IN_THE_CHANNEL);
    }

    @Override
    public Result<String> upload(Upload file, FileBody body) {
        return slackUploader.upload(file, body);
    }

    @Override
    public Result<List<OwnMessage>> listOwnMessages(String channel, Optional<String> thread, Instant since) {
        return SlackErrors.inChannel(channel, historyReader.readSince(channel, thread, since));
    }

    @Override
    public Optional<String> permalink(String channel, String ts) {
        var found = call(
                "chat.getPermalink",
                slack -> slack.chatGetPermalink(
                        request -> request.channel(channel).messageTs(ts)),
                answer -> Optional.ofNullable(answer.getPermalink()));
        return found instanceof Result.Done<Optional<String>>(var url) ? url : Optional.empty();
    }

    /// Returns the SDK, set up with the same URL and the same timeouts.
    public Slack sdk() {
        return slack.sdk();
    }

    @Override
    public void close() {
        slack.close();
    }

    private <A extends SlackApiTextResponse, T> Result<T> callIn(
            String channel, String name, SlackCall<A> method, Function<A, T> value) {
        return SlackErrors.inChannel(channel, call(name, method, value));
    }

    <A extends SlackApiTextResponse, T> Result<T> call(String name, SlackCall<A> method, Function<A, T> value) {
        var left = pauses.remaining(name);
        if (left.isPositive()) {
            return new Result.Later<>(left);
        }
        var outcome = callOnce(name, method, value);
        if (outcome instanceof Result.Later<T>(var pause)) {
            pauses.beginPause(name, pause);
        }
        return outcome;
    }

    private <A extends SlackApiTextResponse, T> Result<T> callOnce(
            String name, SlackCall<A> method, Function<A, T> value) {
        try {
            var answer = method.sendWith(methods());
            if (answer.isOk()) {
                return new Result.Done<>(value.apply(answer));
            }
            return errorToResult(name, String.valueOf(answer.getError()));
        } catch (SlackApiException e) {
            return statusToResult(name, e.getResponse().code(), e.getResponse().header("Retry-After"));
        } catch (SlackHttp.NotSentException e) {
            return new Result.Unreached<>(name + ": " + e.getMessage());
        } catch (IOException | RuntimeException e) {
            return new Result.Unknown<>(name + ": " + e.getClass().getSimpleName());
        }
    }

    private MethodsClient methods() {
        return slack.sdk().methods(token.secret());
    }

    private <T> Result<T> errorToResult(String name, String error) {
        return error.equals("ratelimited") || error.equals("rate_limited")
                ? new Result.Later<>(DEFAULT_PAUSE)
                : SlackErrors.toResult(error, name, this::isSlackAnswering);
    }

    /// Checks whether Slack answers us at all, using its simplest call.
    private boolean isSlackAnswering() {
        try {
            return methods().authTest(request -> request).isOk();
        } catch (IOException | SlackApiException | RuntimeException _) {
            return false;
        }
    }

    <T> Result<T> statusToResult(String name, int status, @Nullable String retryAfter) {
        if (status == 429) {
            return new Result.Later<>(parseRetryAfter(retryAfter));
        }
        return status >= 500
                ? new Result.Unknown<>(name + ": HTTP " + status)
                : SlackErrors.toResult("http_" + status, name, this::isSlackAnswering);
    }

    static Duration parseRetryAfter(@Nullable String retryAfter) {
        return retryAfter != null && retryAfter.matches("[0-9]{1,5}")
                ? Duration.ofSeconds(Math.max(1, Long.parseLong(retryAfter)))
                : DEFAULT_PAUSE;
    }
}
