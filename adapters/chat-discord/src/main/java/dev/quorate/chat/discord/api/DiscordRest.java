package dev.quorate.chat.discord.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.json.ForeignJson;
import dev.quorate.core.network.HttpClients;
import dev.quorate.core.network.Network;
import dev.quorate.core.port.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Discord's REST API, one try for each call.
public final class DiscordRest implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DiscordRest.class);
    private static final String USER_AGENT = "DiscordBot (https://quorate.invalid, "
            + Objects.requireNonNullElse(DiscordRest.class.getPackage().getImplementationVersion(), "0") + ")";
    private static final Duration DEFAULT_PAUSE = Duration.ofSeconds(5);
    /// Too many edits of messages that are older than an hour. Newer ones may still be edited.
    private static final int OLD_EDIT_LIMIT_CODE = 30_046;

    private static final int MAX_LOGGED_LENGTH = 300;

    private final String apiUrl;
    private final DiscordToken token;
    private final Clock clock;
    private final OkHttpClient http;

    /// OkHttp does not test an idle connection before a GET, so the first one after Discord has closed it fails.
    private final OkHttpClient retryingHttp;

    private final RateLimitBuckets buckets;

    /// - `apiUrl`: the base of the REST API with its slash, `https://discord.com/api/v10/`
    /// - `breaker`: one for all clients of Discord in this process
    public DiscordRest(String apiUrl, DiscordToken token, Network network, CircuitBreaker breaker, Clock clock) {
        this.apiUrl = apiUrl;
        this.token = token;
        this.clock = clock.monotonic();
        http = HttpClients.buildForChat(new OkHttpClient.Builder().addInterceptor(breaker), network);
        retryingHttp = http.newBuilder().retryOnConnectionFailure(true).build();
        buckets = new RateLimitBuckets(clock);
    }

    /// Makes the call once, unless it is already known that Discord would refuse it as too fast.
    RestReply call(RestCall call) {
        var wait = buckets.takeOrDelay(call);
        if (wait.isPresent()) {
            return new RestReply.RetryLater(wait.get());
        }
        try {
            var share = buckets.reserveGlobalTurn(call);
            if (share.isPositive()) {
                clock.pause(share);
            }
            return send(call);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new RestReply.Unreached(call.name() + ": Quorate is shutting down");
        }
    }

    /// Makes a read-only call that somebody waits for. Waits out rate limits for at most `timeout`.
    RestReply call(RestCall call, Duration timeout) {
        var reply = call(call);
        if (!(reply instanceof RestReply.RetryLater(var pause)) || pause.compareTo(timeout) > 0) {
            return reply;
        }
        try {
            clock.pause(pause);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return reply;
        }
        return call(call, timeout.minus(pause));
    }

    @Override
    public void close() {
        HttpClients.close(http);
    }

    /// Sends the call. Reports only an exception's type, because its message may quote a URL with a token.
    private RestReply send(RestCall call) {
        var client = call.method().equals("GET") ? retryingHttp : http;
        try (var answer = client.newCall(buildRequest(call)).execute()) {
            buckets.readHeaders(call, answer.headers());
            return readReply(call, answer);
        } catch (CircuitBreaker.OpenException e) {
            return new RestReply.RetryLater(
                    Duration.between(clock.now(), e.until()).plusMillis(1));
        } catch (HttpClients.NotSentException e) {
            return new RestReply.Unreached(call.name() + ": no connection");
        } catch (IOException e) {
            return new RestReply.Unknown(call.name() + ": " + e.getClass().getSimpleName());
        }
    }

    private Request buildRequest(RestCall call) {
        var request = new Request.Builder()
                .url(apiUrl + call.path())
                .header("User-Agent", USER_AGENT)
                .method(call.method(), call.body().orElse(null));
        return call.isOpen()
                ? request.build()
                : request.header("Authorization", "Bot " + token.secret()).build();
    }

    private RestReply readReply(RestCall call, Response answer) throws IOException {
        var status = answer.code();
        var text = answer.body().string();
        if (status >= 500) {
            return new RestReply.Unknown(call.name() + ": HTTP " + status);
        }
        var body = ForeignJson.parse(text);
        if (answer.isSuccessful()) {
            return text.isEmpty() || body.isContainerNode()
                    ? new RestReply.Done(body)
                    : new RestReply.Unknown(call.name() + ": HTTP " + status + " with an answer that is no JSON");
        }
        return status == 429 ? onRateLimited(call, answer, body) : toRefusal(call, status, body);
    }

    private RestReply onRateLimited(RestCall call, Response answer, JsonNode body) {
        var told = RateLimitBuckets.parseNumber(body.path("retry_after").asText());
        var pause = told.or(() -> RateLimitBuckets.parseNumber(answer.header("Retry-After")))
                .map(RateLimitBuckets::toDuration)
                .filter(Duration::isPositive)
                .orElse(DEFAULT_PAUSE);
        var scope = answer.header("X-RateLimit-Scope");
        var isGlobal = "global".equals(scope) || body.path("global").asBoolean();
        if (body.path("code").asInt() != OLD_EDIT_LIMIT_CODE) {
            buckets.block(call, pause, isGlobal);
        }
        LOG.warn("{} was too fast for Discord ({}): again in {} ms", call.name(), scope, pause.toMillis());
        return new RestReply.RetryLater(pause);
    }

    private static RestReply toRefusal(RestCall call, int status, JsonNode body) {
        var errors = body.path("errors").toString();
        if (!errors.isEmpty()) {
            LOG.warn("{}: {}", call.name(), errors.substring(0, Math.min(MAX_LOGGED_LENGTH, errors.length())));
        }
        return new RestReply.Refused(
                status, body.path("code").asInt(), body.path("message").asText());
    }
}
