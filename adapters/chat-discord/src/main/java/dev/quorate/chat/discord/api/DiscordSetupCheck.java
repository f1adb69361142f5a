package dev.quorate.chat.discord.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.quorate.core.delivery.chat.ChatSetupCheck;
import dev.quorate.core.delivery.chat.SetupCheckResult;
import dev.quorate.core.network.Network;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import net.dv8tion.jda.api.Permission;

/// Checks the setup before the bot runs: its token is valid, it is in its servers, and it has the permissions it needs
/// in its rooms. Looks up the people too. Changes nothing and posts nothing.
public final class DiscordSetupCheck extends ChatSetupCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int FEW_SESSIONS = 50;

    private final DiscordRest rest;
    private final DiscordDirectory directory;
    private final String apiUrl;
    private final Set<String> guilds;

    /// Holds each server that the bot is in, and the bot's membership there.
    private final Map<String, JsonNode> servers = new HashMap<>();

    private final Map<String, JsonNode> ownMemberships = new HashMap<>();
    private final Set<String> serversWithRoom = new TreeSet<>();

    private DiscordSetupCheck(DiscordRest rest, String apiUrl, Set<String> guilds, Clock clock) {
        super(clock);
        directory = new DiscordDirectory(rest, guilds, clock);
        this.rest = rest;
        this.apiUrl = apiUrl;
        this.guilds = guilds;
    }

    /// Runs the checks. May take seconds.
    ///
    /// - `channels`: the ids of the rooms that clusters are bound to
    /// - `people`: their names by account id
    public static List<SetupCheckResult> run(
            String apiUrl,
            Network network,
            DiscordToken token,
            Set<String> guilds,
            List<String> channels,
            Map<String, String> people,
            Clock clock) {
        try (var rest = new DiscordRest(apiUrl, token, network, new CircuitBreaker(clock), clock)) {
            var check = new DiscordSetupCheck(rest, apiUrl, Set.copyOf(guilds), clock);
            check.checkAll(channels, people, new DiscordClient(rest, new InteractionTokens(clock)));
            return check.results();
        }
    }

    private void checkAll(List<String> channels, Map<String, String> people, DiscordClient client) {
        var us = tryCall("token", RestCall.get("users/@me"));
        if (us.isEmpty()) {
            return;
        }
        reportOk("token: we are " + us.get().path("username").asText());
        checkApplication();
        checkSessionLimit();
        var self = us.get().path("id").asText();
        guilds.stream().sorted().forEach(guild -> checkServer(guild, self));
        var tried = limitRooms(channels, "check by hand that the bot is in the others and may write there");
        if (checkRooms(tried, client, this::checkRoom).size() < channels.size()) {
            // The other rooms may be in any of the servers.
            serversWithRoom.addAll(servers.keySet());
        }
        if (!serversWithRoom.isEmpty()) {
            checkPeople(people, id -> checkAnywhere(serversWithRoom, guild -> directory.checkGuildMember(id, guild)));
        }
    }

    private void checkApplication() {
        tryCall("application", RestCall.get("applications/@me")).ifPresent(app -> {
            var endpoint = app.path("interactions_endpoint_url");
            if (endpoint.isTextual()) {
                var what = "its interactions go to " + endpoint.asText() + ", and no button would reach the bot";
                reportFailure("application: " + what, "empty Interactions Endpoint URL in the developer portal");
            }
            if (app.path("bot_public").asBoolean()) {
                reportWarning(
                        "application: anybody may add the bot to a server",
                        "turn off Public Bot in the developer portal");
            }
        });
    }

    /// Discord revokes the token of a bot that starts too many sessions in a day.
    private void checkSessionLimit() {
        tryCall("gateway", RestCall.get("gateway/bot")).ifPresent(gateway -> {
            var limit = gateway.path("session_start_limit");
            var left = limit.path("remaining").asInt();
            if (left < FEW_SESSIONS) {
                reportWarning(
                        "gateway: only " + left + " of " + limit.path("total").asInt() + " sessions may begin today",
                        "find out what starts the bot so often before you start it again");
            } else {
                reportOk("gateway: " + left + " sessions may begin today");
            }
        });
    }

    private void checkServer(String guild, String self) {
        var server = tryCall("server " + guild, RestCall.get("guilds/{}", guild));
        var member = server.flatMap(_ -> tryCall("server " + guild, RestCall.get("guilds/{}/members/{}", guild, self)));
        if (member.isEmpty()) {
            return;
        }
        servers.put(guild, server.get());
        ownMemberships.put(guild, member.get());
        reportOk("server " + guild + ": I am in " + server.get().path("name").asText());
        var granted = DiscordPermissions.effectivePermissions(server.get(), member.get(), MissingNode.getInstance());
        if (DiscordPermissions.has(granted, Permission.ADMINISTRATOR)) {
            reportWarning(
                    "server " + guild + ": the bot is an administrator",
                    "remove Administrator from its role, so that a stolen token can do less");
        }
    }

    private Optional<Refusal> checkRoom(String channel) {
        return directory.checkRoom(directory.fetchChannel(channel), room -> {
            serversWithRoom.add(room.path("guild_id").asText());
            checkPermissions(channel, room);
            return Optional.empty();
        });
    }

    private void checkPermissions(String channel, JsonNode room) {
        var guild = room.path("guild_id").asText();
        var server = servers.get(guild);
        var self = ownMemberships.get(guild);
        if (server == null || self == null) {
            return;
        }
        var granted = DiscordPermissions.effectivePermissions(server, self, room);
        var where = "room " + channel + " (#" + room.path("name").asText() + ")";
        var missing = missingPermissions(granted, DiscordPermissions.requiredPermissions());
        var threads = missingPermissions(granted, DiscordPermissions.threadPermissions());
        if (missing.isEmpty() && threads.isEmpty()) {
            reportOk(where + ": I have all permissions that I need");
        }
        missing.forEach(permission -> reportFailure(
                where + ": " + permission.getName() + " is missing, "
                        + DiscordPermissions.requiredPermissions().get(permission),
                "give it to the bot's role there"));
        if (!threads.isEmpty()) {
            var what = DiscordPermissions.joinNames(threads) + " is missing, so runs are posted in the channel itself";
            reportWarning(where + ": " + what, "give it to the bot's role there");
        }
    }

    private static List<Permission> missingPermissions(long granted, Map<Permission, String> needed) {
        return needed.keySet().stream()
                .filter(permission -> !DiscordPermissions.has(granted, permission))
                .sorted()
                .toList();
    }

    private Optional<JsonNode> tryCall(String what, RestCall call) {
        switch (rest.call(call, TIMEOUT)) {
            case RestReply.Done(var body) -> {
                return Optional.of(body);
            }
            case RestReply.Refused refused ->
                reportFailure(what + ": Discord says " + DiscordErrors.describeError(refused), adviceFor(refused));
            case RestReply.RetryLater _ ->
                reportFailure(what + ": Discord is rate-limiting the bot", "try again in a minute");
            case RestReply.Unreached _ ->
                reportFailure(what + ": no answer from " + apiUrl, "check the network, or chats.discord.api-url");
            case RestReply.Unknown(var why) ->
                reportFailure(what + ": no answer from " + apiUrl + " (" + why + ")", "try again in a minute");
        }
        return Optional.empty();
    }

    private static String adviceFor(RestReply.Refused refused) {
        return refused.hasCode(DiscordErrorCodes.UNKNOWN_GUILD)
                        || (refused.hasCode(DiscordErrorCodes.MISSING_ACCESS) && refused.status() == 403)
                ? "add the bot to that server and let it see the room, or correct the id in the configuration"
                : DiscordErrors.adviceFor(refused);
    }
}
