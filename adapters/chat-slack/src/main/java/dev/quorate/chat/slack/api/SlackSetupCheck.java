package dev.quorate.chat.slack.api;

import com.slack.api.methods.SlackApiException;
import com.slack.api.methods.SlackApiTextResponse;
import com.slack.api.methods.response.auth.AuthTestResponse;
import dev.quorate.core.delivery.chat.ChatSetupCheck;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.delivery.chat.SetupCheckResult;
import dev.quorate.core.network.Network;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.Clock;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Checks the app before the bot runs: its tokens are valid, it has exactly the scopes that we need, and its rooms
/// and people count. Changes nothing and posts nothing.
public final class SlackSetupCheck extends ChatSetupCheck {
    private static final String SCOPES_HEADER = "x-oauth-scopes";

    private final SlackClient api;
    private final SlackDirectory directory;
    private final String apiUrl;
    private final SlackToken botToken;

    private SlackSetupCheck(SlackClient api, String apiUrl, SlackToken botToken, Clock clock) {
        super(clock);
        this.api = api;
        directory = new SlackDirectory(api, botToken, clock);
        this.apiUrl = apiUrl;
        this.botToken = botToken;
    }

    /// Runs the checks. May take seconds.
    ///
    /// - `appToken`: with Socket Mode only
    /// - `channels`: the ids of the rooms that clusters are bound to
    /// - `people`: their names by account id
    public static List<SetupCheckResult> run(
            String apiUrl,
            Network network,
            SlackToken botToken,
            Optional<SlackToken> appToken,
            List<String> channels,
            Map<String, String> people,
            Clock clock) {
        try (var api = new SlackClient(apiUrl, botToken, network, clock)) {
            var check = new SlackSetupCheck(api, apiUrl, botToken, clock);
            appToken.ifPresent(check::checkAppToken);
            check.checkBotToken(channels, people);
            return check.results();
        }
    }

    private void checkBotToken(List<String> channels, Map<String, String> people) {
        var us = tryCall("bot token", botToken, slack -> slack.authTest(request -> request), "");
        us.ifPresent(answer -> {
            reportOk("bot token: we are " + answer.getUser() + " in the workspace " + answer.getTeam());
            checkScopes(answer);
            var advice = "check by hand that the bot is in the others, and that nobody else is";
            checkRooms(limitRooms(channels, advice), api, this::checkRoom);
            checkPeople(people, directory::checkAccount);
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

    private Optional<Refusal> checkRoom(String channel) {
        var refusal = directory.checkRoom(channel);
        if (refusal.isEmpty()) {
            directory
                    .cachedRoom(channel)
                    .ifPresent(room -> reportOk("room " + channel + ": I am in #" + room.getName()));
        }
        return refusal;
    }

    private <T extends SlackApiTextResponse> Optional<T> tryCall(
            String what, SlackToken token, SlackCall<T> call, String instead) {
        try {
            var answer = call.sendWith(api.sdk().methods(token.secret()));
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
