package dev.quorate.chat.slack.api;

import com.slack.api.Slack;
import com.slack.api.SlackConfig;
import com.slack.api.methods.MethodsClient;
import com.slack.api.methods.SlackApiException;
import com.slack.api.methods.SlackApiTextResponse;
import com.slack.api.model.Message;
import com.slack.api.model.view.View;
import com.slack.api.util.http.SlackHttpClient;
import dev.quorate.chat.slack.cards.BlockKit;
import dev.quorate.chat.slack.cards.SlackMessage;
import dev.quorate.core.delivery.chat.ChatClient;
import dev.quorate.core.delivery.chat.FileBody;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.network.HttpClients;
import dev.quorate.core.network.Network;
import dev.quorate.core.port.Clock;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import okhttp3.OkHttpClient;
import org.jspecify.annotations.Nullable;

/// Calls Slack's Web API through its synchronous client.
public final class SlackClient implements ChatClient<SlackMessage>, AutoCloseable {
    private static final Duration DEFAULT_PAUSE = Duration.ofSeconds(30);

    private final OkHttpClient http;
    private final Slack sdk;
    private final SlackToken token;
    private final SlackUploader slackUploader;
    private final SlackHistory historyReader;
    private final RateLimitPauses pauses;
    private final ResponseUrls responseUrls;

    /// `apiUrl` is the base of the Web API with its slash, `https://slack.com/api/`.
    public SlackClient(String apiUrl, SlackToken token, Network network, Clock clock) {
        var config = configureSdk(apiUrl);
        http = HttpClients.buildForChat(
                SlackHttpClient.buildOkHttpClient(config).newBuilder(), network);
        var sdkClient = new SlackHttpClient(http);
        sdkClient.setConfig(config);
        sdk = Slack.getInstance(config, sdkClient);
        this.token = token;
        slackUploader = new SlackUploader(http, this);
        historyReader = new SlackHistory(this, token, clock);
        pauses = new RateLimitPauses(clock);
        responseUrls = new ResponseUrls(http, apiUrl, clock);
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
        var posted = post(post, MessageKeyMetadata.of(post.key()));
        // The metadata only helps to avoid a duplicate, so no message may fail for it. A refused post has had no
        // effect.
        var mayBeMetadata = posted instanceof Result.Refused<String> no
                && (no.error().contains("metadata")
                        || (post.message().blocks().isEmpty()
                                && (no.reach() == Result.Scope.MESSAGE || no.reach() == Result.Scope.UNCLEAR)));
        return mayBeMetadata ? post(post, null) : posted;
    }

    private Result<String> post(Post<SlackMessage> post, Message.@Nullable Metadata metadata) {
        return callIn(
                post.channel(),
                "chat.postMessage",
                slack -> slack.chatPostMessage(request -> request.channel(post.channel())
                        .threadTs(post.thread().orElse(null))
                        .replyBroadcast(post.broadcast())
                        .text(post.message().text())
                        .blocksAsString(blocksOrNull(post.message()))
                        .metadata(metadata)
                        .unfurlLinks(false)
                        .unfurlMedia(false)),
                answer -> Objects.requireNonNull(answer.getTs()));
    }

    private static @Nullable String blocksOrNull(SlackMessage message) {
        return message.blocks().isEmpty() ? null : BlockKit.toJson(message.blocks());
    }

    @Override
    public Result<String> update(String channel, String ts, SlackMessage message) {
        return call(
                        "chat.update",
                        slack -> slack.chatUpdate(request -> request.channel(channel)
                                .ts(ts)
                                .text(message.text())
                                .blocksAsString(BlockKit.toJson(message.blocks()))
                                // This is the default only for a new message.
                                .parse("none")),
                        answer -> answer.getMessage() != null
                                && "tombstone".equals(answer.getMessage().getSubtype()))
                .flatMap(isDeleted ->
                        isDeleted ? errorToResult("chat.update", "message_not_found") : new Result.Done<>(ts));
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
                        .blocksAsString(blocksOrNull(message))),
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
        return getPermalink(channel, ts) instanceof Result.Done<String>(var url) ? Optional.of(url) : Optional.empty();
    }

    /// Asks for the permalink, which has a higher rate limit than the history. Nobody but its author can edit a
    /// message.
    @Override
    public Result<Boolean> isIntact(String channel, String ts) {
        var found = getPermalink(channel, ts);
        return found instanceof Result.Refused<String> no && no.reach() == Result.Scope.THREAD
                ? new Result.Done<>(false)
                : found.map(_ -> true);
    }

    /// A deleted file leaves its message, with a tombstone that has no title. Asked for the replies to a reply, Slack
    /// returns only that reply.
    @Override
    public Result<Boolean> isFileIntact(String channel, String ts) {
        return isIntact(channel, ts).flatMap(exists -> exists ? hasFile(channel, ts) : new Result.Done<>(false));
    }

    private Result<Boolean> hasFile(String channel, String ts) {
        return listOwnMessages(channel, Optional.of(ts), Instant.EPOCH)
                .flatMap(messages -> messages.stream()
                        .filter(message -> message.id().equals(ts))
                        .findFirst()
                        .<Result<Boolean>>map(message ->
                                new Result.Done<>(!message.fileTitles().isEmpty()))
                        .orElseGet(() -> new Result.Unknown<>("Slack did not return the message")));
    }

    private Result<String> getPermalink(String channel, String ts) {
        return call(
                "chat.getPermalink",
                slack -> slack.chatGetPermalink(
                        request -> request.channel(channel).messageTs(ts)),
                answer -> Objects.requireNonNull(answer.getPermalink()));
    }

    /// Returns the SDK, set up with the same URL and the same timeouts.
    public Slack sdk() {
        return sdk;
    }

    @Override
    public void close() {
        HttpClients.close(http);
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
            return answer.getError() == null
                    ? new Result.Unknown<>(name + ": the answer is not Slack's")
                    : errorToResult(name, answer.getError());
        } catch (SlackApiException e) {
            return statusToResult(name, e.getResponse().code(), e.getResponse().header("Retry-After"));
        } catch (HttpClients.NotSentException e) {
            return new Result.Unreached<>(name + ": " + e.getMessage());
        } catch (IOException | RuntimeException e) {
            return new Result.Unknown<>(name + ": " + e.getClass().getSimpleName());
        }
    }

    private static SlackConfig configureSdk(String apiUrl) {
        var config = new SlackConfig();
        config.setMethodsEndpointUrlPrefix(apiUrl);
        // Each kind of statistics has a thread that never ends. The general switch misses this one.
        config.getSCIM2Config().setStatsEnabled(false);
        config.setStatsEnabled(false);
        config.setTokenExistenceVerificationEnabled(false);
        // The SDK has its own reading of HTTPS_PROXY, which knows no NO_PROXY.
        config.setProxyUrl(null);
        return config;
    }

    private MethodsClient methods() {
        return sdk.methods(token.secret());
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
        // The SDK also fails on an empty answer, which does not tell whether Slack has acted.
        return status >= 500 || status / 100 == 2
                ? new Result.Unknown<>(name + ": HTTP " + status)
                : SlackErrors.toResult("http_" + status, name, this::isSlackAnswering);
    }

    static Duration parseRetryAfter(@Nullable String retryAfter) {
        return retryAfter != null && retryAfter.matches("[0-9]{1,5}")
                ? Duration.ofSeconds(Math.max(1, Long.parseLong(retryAfter)))
                : DEFAULT_PAUSE;
    }
}
