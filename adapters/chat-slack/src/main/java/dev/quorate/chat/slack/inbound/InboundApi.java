package dev.quorate.chat.slack.inbound;

import com.slack.api.Slack;
import com.slack.api.methods.SlackApiException;
import com.slack.api.methods.SlackApiTextResponse;
import com.slack.api.model.view.View;
import dev.quorate.chat.slack.api.SlackCall;
import dev.quorate.chat.slack.cards.BlockKit;
import dev.quorate.core.delivery.chat.Result;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The API calls of the inbound side: get the bot's identity, get the socket's URL, open a form.
final class InboundApi implements FormOpener {
    private static final Logger LOG = LoggerFactory.getLogger(InboundApi.class);
    private static final Duration MIN_RETRY_DELAY = Duration.ofSeconds(1);

    private final Slack slack;
    private final String botToken;
    private final Optional<String> appToken;

    /// `appToken` is for Socket Mode only.
    InboundApi(Slack slack, String botToken, Optional<String> appToken) {
        this.slack = slack;
        this.botToken = botToken;
        this.appToken = appToken;
    }

    Result<BotIdentity> fetchIdentity() {
        return call(
                "auth.test",
                "bot-token-file",
                botToken,
                methods -> methods.authTest(request -> request),
                answer -> new BotIdentity(
                        Objects.requireNonNull(answer.getUserId()),
                        Objects.requireNonNull(answer.getTeamId()),
                        Objects.requireNonNullElse(answer.getEnterpriseId(), "")));
    }

    Result<String> fetchSocketUrl() {
        return call(
                "apps.connections.open",
                "app-token-file",
                appToken.orElseThrow(),
                methods -> methods.appsConnectionsOpen(request -> request),
                answer -> Objects.requireNonNull(answer.getUrl()));
    }

    @Override
    public boolean open(String trigger, View view) {
        try {
            var answer = slack.methods(botToken)
                    .viewsOpen(request -> request.triggerId(trigger).viewAsString(BlockKit.toJson(view)));
            if (!answer.isOk()) {
                LOG.warn("Slack did not open a form: {}", answer.getError());
            }
            return answer.isOk();
        } catch (IOException | SlackApiException | RuntimeException e) {
            LOG.warn("Slack did not open a form: {}", e.getMessage());
            return false;
        }
    }

    private <R extends SlackApiTextResponse, T> Result<T> call(
            String method, String tokenFile, String token, SlackCall<R> call, Function<R, T> value) {
        try {
            var answer = call.sendWith(slack.methods(token));
            return answer.isOk()
                    ? new Result.Done<>(value.apply(answer))
                    : errorToResult(method, tokenFile, String.valueOf(answer.getError()));
        } catch (SlackApiException e) {
            var wait = parseRetryAfter(e);
            var why = method + " was answered " + e.getResponse().code();
            return wait.isZero() ? new Result.Unreached<>(why) : new Result.Later<>(wait);
        } catch (IOException e) {
            return new Result.Unreached<>(method + " got no answer: " + e.getMessage());
        } catch (RuntimeException e) {
            // The SDK throws this for an empty answer or a proxy's page; so does a missing field.
            LOG.debug("{} was answered oddly", method, e);
            return new Result.Unreached<>(method + " got an answer that is not Slack's; look at the proxy on the way");
        }
    }

    private static <T> Result<T> errorToResult(String method, String tokenFile, String error) {
        var advice = ConnectionAdvice.forError(error, tokenFile);
        if (advice.isEmpty()) {
            return new Result.Unreached<>(method + " was answered `" + error + "`");
        }
        var whatToDo = "Slack refused " + method + " with `" + error + "`. " + advice.get();
        return new Result.Refused<>(error, whatToDo, Result.Scope.ACCOUNT);
    }

    private static Duration parseRetryAfter(SlackApiException e) {
        var header = e.getResponse().header("Retry-After", "");
        if (header == null || header.isEmpty() || !header.chars().allMatch(Character::isDigit)) {
            return Duration.ZERO;
        }
        var asked = Duration.ofSeconds(Long.parseLong(header.substring(0, Math.min(5, header.length()))));
        return asked.compareTo(MIN_RETRY_DELAY) < 0 ? MIN_RETRY_DELAY : asked;
    }
}
