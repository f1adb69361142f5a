package dev.quorate.deploy.chats;

import dev.quorate.chat.slack.SlackChat;
import dev.quorate.chat.slack.SlackSettings;
import dev.quorate.chat.slack.api.SlackSetupCheck;
import dev.quorate.chat.slack.api.SlackToken;
import dev.quorate.chat.slack.inbound.SlackMenus;
import dev.quorate.core.delivery.chat.SetupCheckResult;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.port.Clock;
import dev.quorate.deploy.chats.ChatKind.RequiredKey;
import dev.quorate.deploy.yaml.CaFileSetting;
import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.deploy.yaml.YamlField;
import dev.quorate.deploy.yaml.YamlSection;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// - `apiUrl`: the base of the Web API, with a slash at its end
record SlackService(Mode mode, SecretFile botToken, String apiUrl, OutboundNetwork way) implements ChatService {
    static final ChatKind KIND = new ChatKind(
            "slack",
            new ChatKind.IdFormat(Pattern.compile("[UW][A-Z0-9]{2,20}"), "a member id such as U024BE7LH"),
            new ChatKind.IdFormat(Pattern.compile("[CDG][A-Z0-9]{2,20}"), "slack:C024BE91L"),
            SlackService::listRequiredKeys,
            SlackService::read);

    private static final List<String> KEYS = List.of(
            "mode", "bot-token-file", "app-token-file", "listen", "signing-secret-file", "api-url", CaFileSetting.KEY);
    private static final String DEFAULT_API_URL = "https://slack.com/api/";
    private static final Pattern LISTEN_ADDRESS = Pattern.compile("(?:\\[[0-9A-Fa-f:]+]|[A-Za-z0-9.-]+):([0-9]{1,5})");

    private sealed interface Mode {
        SecretFile secret();
    }

    private record SocketMode(SecretFile secret) implements Mode {}

    /// `listen` is HOST:PORT, with an IPv6 address in brackets.
    private record HttpMode(String listen, SecretFile secret) implements Mode {
        InetSocketAddress address() {
            var colon = listen.lastIndexOf(':');
            var host = listen.substring(0, colon).replaceAll("^\\[|]$", "");
            return new InetSocketAddress(host, Integer.parseInt(listen.substring(colon + 1)));
        }
    }

    private static List<RequiredKey> listRequiredKeys(Map<String, String> given) {
        return List.of(
                RequiredKey.of("mode", "socket", "socket or http"),
                RequiredKey.of("bot-token-file", "slack-bot", "the bot token (xoxb-...)"),
                "http".equals(given.get("mode"))
                        ? RequiredKey.of("signing-secret-file", "slack-signing", "the signing secret")
                        : RequiredKey.of("app-token-file", "slack-app", "the app-level token (xapp-...)"));
    }

    private static ChatService read(YamlField field) {
        var section = field.asSection(KEYS);
        var mode = section.require("mode", "socket");
        var read = switch (mode.asText("socket or http")) {
            case "socket" -> readSocketMode(section);
            case "http" -> readHttpMode(section);
            default -> throw mode.error("unknown value; write socket or http");
        };
        return new SlackService(
                read,
                section.requireSecretFile("bot-token-file", "slack-bot"),
                section.findBaseUrl("api-url").orElse(DEFAULT_API_URL),
                OutboundNetwork.read(section));
    }

    private static Mode readSocketMode(YamlSection section) {
        rejectKey(section, "listen", "http");
        rejectKey(section, "signing-secret-file", "http");
        return new SocketMode(section.requireSecretFile("app-token-file", "slack-app"));
    }

    private static Mode readHttpMode(YamlSection section) {
        rejectKey(section, "app-token-file", "socket");
        var example = "127.0.0.1:8080";
        var listen = section.require("listen", example);
        var match = LISTEN_ADDRESS.matcher(listen.asText(example));
        if (!match.matches() || Integer.parseInt(match.group(1)) > 65535) {
            throw listen.error("not HOST:PORT; write one such as " + example);
        }
        return new HttpMode(match.group(), section.requireSecretFile("signing-secret-file", "slack-signing"));
    }

    private static void rejectKey(YamlSection section, String key, String mode) {
        section.find(key).ifPresent(field -> {
            throw field.error("only mode: " + mode + " uses it; remove the key or write mode: " + mode);
        });
    }

    @Override
    public String name() {
        return KIND.name();
    }

    @Override
    public String describe() {
        return switch (mode) {
            case SocketMode _ -> "Slack by socket";
            case HttpMode(var listen, _) -> "Slack by HTTP at " + listen;
        };
    }

    @Override
    public List<SecretFile> secrets() {
        return List.of(botToken, mode.secret());
    }

    @Override
    public Connection connect(Dependencies dependencies, Supplier<Engine> engine) throws IOException {
        var slack = createChat(dependencies);
        var menus = new SlackMenus(
                engine.get().listCommands(),
                (kind, room) -> SlackMenus.of(engine.get()).candidates().apply(kind, room),
                account -> engine.get().openCardsByCluster(account));
        return new Connection("Slack", slack, handler -> slack.start(handler, menus), slack::close);
    }

    /// Over HTTP, Slack may call any bot. In socket mode only the leader connects.
    @Override
    public Optional<Connection> connectAsStandby(Dependencies dependencies) throws IOException {
        if (mode instanceof SocketMode) {
            return Optional.empty();
        }
        var slack = createChat(dependencies);
        return Optional.of(
                new Connection("Slack", slack, handler -> slack.listen(handler, SlackMenus.NONE), slack::close));
    }

    private SlackChat createChat(Dependencies dependencies) throws IOException {
        var secret = mode.secret().readAs(SlackToken::new);
        var token = botToken.readAs(SlackToken::new);
        SlackSettings.Mode listening = switch (mode) {
            case SocketMode _ -> new SlackSettings.Mode.Socket(secret);
            case HttpMode http -> new SlackSettings.Mode.Http(http.address(), secret);
        };
        var settings = new SlackSettings(apiUrl, token, listening, way.createNetwork());
        return new SlackChat(settings, dependencies.forChat(name()));
    }

    @Override
    public List<SetupCheckResult> checkSetup(List<String> rooms, Map<String, String> people, Clock clock)
            throws IOException {
        var appToken = mode instanceof SocketMode(var file)
                ? Optional.of(file.readAs(SlackToken::new))
                : Optional.<SlackToken>empty();
        return way.checkConnectivity(
                urlsToCheck(),
                network -> SlackSetupCheck.run(
                        apiUrl, network, botToken.readAs(SlackToken::new), appToken, rooms, people, clock));
    }

    /// Slack hands out addresses on other hosts for files and sockets, which a proxy may not allow.
    private List<String> urlsToCheck() {
        if (!apiUrl.equals(DEFAULT_API_URL)) {
            return List.of(apiUrl);
        }
        var files = "https://files.slack.com/";
        return mode instanceof SocketMode
                ? List.of(DEFAULT_API_URL, files, "wss://wss-primary.slack.com/")
                : List.of(DEFAULT_API_URL, files);
    }
}
