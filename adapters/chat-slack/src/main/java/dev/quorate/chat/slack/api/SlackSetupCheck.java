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
public final class SlackSetupCheck extends ChatSetupCheck {
    private static final String SCOPES_HEADER = "x-oauth-scopes";

    private final Slack sdk;
    private final String apiUrl;
    private final SlackToken botToken;

    private SlackSetupCheck(Slack sdk, String apiUrl, SlackToken botToken) {
        this.sdk = sdk;
        this.apiUrl = apiUrl;
        this.botToken = botToken;
    }

    /// Runs the checks. May take seconds.
    ///
    /// - `appToken`: with Socket Mode only
    /// - `channels`: the ids of the rooms that clusters are bound to
    public static List<SetupCheckResult> run(
            String apiUrl, Network network, SlackToken botToken, Optional<SlackToken> appToken, List<String> channels) {
        var http = new SlackHttp(apiUrl, network);
        try {
            var check = new SlackSetupCheck(http.sdk(), apiUrl, botToken);
            appToken.ifPresent(check::checkAppToken);
            check.checkBotToken(channels);
            return check.results();
        } finally {
            http.close();
        }
    }

    private void checkBotToken(List<String> channels) {
        var us = tryCall("bot token", botToken, slack -> slack.authTest(request -> request), "");
        us.ifPresent(answer -> {
            reportOk("bot token: we are " + answer.getUser() + " in the workspace " + answer.getTeam());
            checkScopes(answer);
            var advice = "check by hand that the bot is in the others, and that nobody else is";
            checkRooms(channels, channel -> checkRoom(channel, answer), advice);
        });
    }

    private void checkAppToken(SlackToken appToken) {
        var advice = "put an app-level token with the scope " + SlackScopes.appTokenScope()
                + " into its file (docs/start/slack.md)";
        tryCall("app token", appToken, slack -> slack.appsConnectionsOpen(request -> request), advice)
                .ifPresent(_ -> reportOk("app token: Socket Mode may be used"));
    }

    private void checkScopes(AuthTestResponse answer) {
        var granted = grantedScopes(answer.getHttpResponseHeaders());
        var needed = SlackScopes.usesByScope();
        if (granted.isEmpty()) {
            reportWarning(
                    "scopes: Slack did not say which are granted", "compare them with deploy/slack-manifest.yaml");
            return;
        }
        for (var scope : new TreeSet<>(needed.keySet())) {
            if (!granted.contains(scope)) {
                var uses = String.join(", ", new TreeSet<>(needed.get(scope)));
                reportFailure(
                        "scope " + scope + " is missing: " + uses + " will not work",
                        "add it to the app and reinstall the app");
            }
        }
        var more = new TreeSet<>(granted);
        more.removeAll(needed.keySet());
        if (!more.isEmpty()) {
            reportWarning(
                    "scopes: " + String.join(", ", more) + " are granted and not needed",
                    "remove them, so that a stolen token can do less");
        }
        if (granted.containsAll(needed.keySet())) {
            reportOk("scopes: all " + needed.size() + " that are needed are granted");
        }
    }

    private static Set<String> grantedScopes(@Nullable Map<String, List<String>> headers) {
        var granted = new TreeSet<String>();
        if (headers != null) {
            headers.forEach((name, values) -> {
                if (name.equalsIgnoreCase(SCOPES_HEADER)) {
                    values.forEach(value -> granted.addAll(Arrays.asList(value.split("[,\\s]+", -1))));
                }
            });
        }
        granted.remove("");
        return granted;
    }

    private void checkRoom(String channel, AuthTestResponse us) {
        var workspace = SlackDirectory.toWorkspace(us);
        var where = "room " + channel;
        var room = tryCall(where, botToken, slack -> slack.conversationsInfo(request -> request.channel(channel)), "");
        room.ifPresent(answer -> SlackEligibility.checkRoom(answer.getChannel(), channel, workspace)
                .ifPresentOrElse(
                        refusal -> reportFailure(where + ": " + refusal.why(), refusal.instead()),
                        () -> reportOk(
                                where + ": I am in #" + answer.getChannel().getName())));
    }

    private <T extends SlackApiTextResponse> Optional<T> tryCall(
            String what, SlackToken token, SlackCall<T> call, String instead) {
        try {
            var answer = call.sendWith(sdk.methods(token.secret()));
            if (answer.isOk()) {
                return Optional.of(answer);
            }
            reportFailure(
                    what + ": Slack says " + answer.getError(),
                    instead.isEmpty() ? adviceFor(answer.getError()) : instead);
        } catch (SlackApiException e) {
            reportFailure(what + ": Slack answers " + e.getResponse().code(), "try again in a minute");
        } catch (IOException e) {
            reportFailure(
                    what + ": no answer from " + apiUrl + " (" + e.getMessage() + ")",
                    "check the network, or chats.slack.api-url");
        } catch (RuntimeException e) {
            // The SDK throws this when it gets a proxy's page.
            reportFailure(
                    what + ": " + apiUrl + " does not answer as Slack does",
                    "check your HTTP proxy, or chats.slack.api-url");
        }
        return Optional.empty();
    }

    private static String adviceFor(String error) {
        return SlackErrors.<String>toResult(error, "what the bot does", () -> true)
                        instanceof Result.Refused<String>(_, var whatToDo, _)
                ? whatToDo
                : "try again in a minute";
    }
}
