package dev.quorate.chat.slack.api;

import com.slack.api.Slack;
import com.slack.api.methods.SlackApiException;
import com.slack.api.methods.SlackApiTextResponse;
import com.slack.api.methods.response.auth.AuthTestResponse;
import dev.quorate.core.delivery.chat.ChatSetupCheck;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.delivery.chat.SetupCheckResult;
import dev.quorate.core.network.Network;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Checks the app before the bot runs: its tokens are valid, it has exactly the scopes that we need, and it is in its
/// rooms. Changes nothing and posts nothing.
public final class SetupCheck extends ChatSetupCheck {
    private static final String SCOPES = "x-oauth-scopes";

    private final Slack sdk;
    private final String apiUrl;
    private final Token botToken;

    private SetupCheck(Slack sdk, String apiUrl, Token botToken) {
        this.sdk = sdk;
        this.apiUrl = apiUrl;
        this.botToken = botToken;
    }

    /// Runs the checks. May take seconds.
    ///
    /// - `appToken`: with Socket Mode only
    /// - `channels`: the ids of the rooms that clusters are bound to
    public static List<SetupCheckResult> of(
            String apiUrl, Network network, Token botToken, Optional<Token> appToken, List<String> channels) {
        var http = new SlackHttp(apiUrl, network);
        try {
            var check = new SetupCheck(http.sdk(), apiUrl, botToken);
            appToken.ifPresent(check::appToken);
            check.botToken(channels);
            return check.results();
        } finally {
            http.close();
        }
    }

    private void botToken(List<String> channels) {
        var us = answered("bot token", botToken, slack -> slack.authTest(request -> request), "");
        us.ifPresent(answer -> {
            reportGood("bot token: we are " + answer.getUser() + " in the workspace " + answer.getTeam());
            scopes(answer);
            checkRooms(
                    channels,
                    channel -> room(channel, answer),
                    "check by hand that the bot is in the others, and that nobody else is");
        });
    }

    private void appToken(Token appToken) {
        answered(
                        "app token",
                        appToken,
                        slack -> slack.appsConnectionsOpen(request -> request),
                        "put an app-level token with the scope " + Permissions.ofAppToken()
                                + " into its file (docs/start/slack.md)")
                .ifPresent(_ -> reportGood("app token: Socket Mode may be used"));
    }

    private void scopes(AuthTestResponse answer) {
        var granted = granted(answer.getHttpResponseHeaders());
        var needed = Permissions.reasons();
        if (granted.isEmpty()) {
            reportPoor("scopes: Slack did not say which are granted", "compare them with deploy/slack-manifest.yaml");
            return;
        }
        new TreeSet<>(needed.keySet())
                .stream()
                        .filter(scope -> !granted.contains(scope))
                        .forEach(scope -> reportBad(
                                "scope " + scope + " is missing: " + String.join(", ", new TreeSet<>(needed.get(scope)))
                                        + " will not work",
                                "add it to the app and reinstall the app"));
        var more = new TreeSet<>(granted);
        more.removeAll(needed.keySet());
        if (!more.isEmpty()) {
            reportPoor(
                    "scopes: " + String.join(", ", more) + " are granted and not needed",
                    "remove them, so that a stolen token can do less");
        }
        if (granted.containsAll(needed.keySet())) {
            reportGood("scopes: all " + needed.size() + " that are needed are granted");
        }
    }

    private static Set<String> granted(@Nullable Map<String, List<String>> headers) {
        var granted = new TreeSet<String>();
        if (headers != null) {
            headers.forEach((name, values) -> {
                if (name.equalsIgnoreCase(SCOPES)) {
                    values.forEach(value -> granted.addAll(Arrays.asList(value.split("[,\\s]+", -1))));
                }
            });
        }
        granted.remove("");
        return granted;
    }

    private void room(String channel, AuthTestResponse us) {
        var home = Directory.home(us);
        answered("room " + channel, botToken, slack -> slack.conversationsInfo(request -> request.channel(channel)), "")
                .ifPresent(answer -> AccountEligibility.about(answer.getChannel(), channel, home)
                        .ifPresentOrElse(
                                doubt -> reportBad("room " + channel + ": " + doubt.why(), doubt.instead()),
                                () -> reportGood("room " + channel + ": I am in #"
                                        + answer.getChannel().getName())));
    }

    private <T extends SlackApiTextResponse> Optional<T> answered(
            String what, Token token, SlackCall<T> call, String instead) {
        try {
            var answer = call.sendWith(sdk.methods(token.secret()));
            if (answer.isOk()) {
                return Optional.of(answer);
            }
            reportBad(
                    what + ": Slack says " + answer.getError(),
                    instead.isEmpty() ? advice(answer.getError()) : instead);
        } catch (SlackApiException e) {
            reportBad(what + ": Slack answers " + e.getResponse().code(), "try again in a minute");
        } catch (IOException e) {
            reportBad(
                    what + ": no answer from " + apiUrl + " (" + e.getMessage() + ")",
                    "check the network, or chats.slack.api-url");
        } catch (RuntimeException e) {
            // The SDK throws this when it gets a proxy's page.
            reportBad(
                    what + ": " + apiUrl + " does not answer as Slack does",
                    "check your HTTP proxy, or chats.slack.api-url");
        }
        return Optional.empty();
    }

    private static String advice(String error) {
        return Advice.<String>of(error, "what the bot does", () -> true)
                        instanceof Result.Refused<String>(_, var whatToDo, _)
                ? whatToDo
                : "try again in a minute";
    }
}
