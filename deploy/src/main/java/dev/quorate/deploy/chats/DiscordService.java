package dev.quorate.deploy.chats;

import dev.quorate.chat.discord.DiscordChat;
import dev.quorate.chat.discord.DiscordSettings;
import dev.quorate.chat.discord.api.DiscordSetupCheck;
import dev.quorate.chat.discord.api.DiscordToken;
import dev.quorate.chat.discord.inbound.DiscordGateway;
import dev.quorate.core.delivery.chat.SetupCheckResult;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.port.Clock;
import dev.quorate.deploy.chats.ChatKind.RequiredKey;
import dev.quorate.deploy.yaml.CaFileSetting;
import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.deploy.yaml.YamlField;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// - `guilds`: events from any other guild are ignored
/// - `apiUrl`: the base of the REST API, with a trailing slash
/// - `gatewayUrl`: overrides Discord's own
record DiscordService(
        SecretFile token, Set<String> guilds, String apiUrl, Optional<String> gatewayUrl, OutboundNetwork way)
        implements ChatService {
    private static final String DEFAULT_API_URL = "https://discord.com/api/v10/";
    private static final Pattern ID = Pattern.compile("[0-9]{15,20}");

    static final ChatKind KIND = new ChatKind(
            "discord",
            new ChatKind.IdFormat(ID, "a user id such as \"80351110224678912\""),
            new ChatKind.IdFormat(ID, "discord:1098765432109876543"),
            _ -> List.of(
                    RequiredKey.of("token-file", "discord-token", "the bot's token"),
                    new RequiredKey("guilds", "", "the id of your Discord server", true)),
            DiscordService::read);

    DiscordService {
        guilds = Set.copyOf(guilds);
    }

    private static ChatService read(YamlField field) {
        var section = field.asSection(List.of("token-file", "guilds", "api-url", "gateway-url", CaFileSetting.KEY));
        var example = "[\"290926798626357999\"]";
        var guilds = section.require("guilds", example);
        var ids = guilds.asTexts(example);
        for (var id : ids) {
            if (!ID.matcher(id).matches()) {
                throw guilds.error(id + " is not the id of a guild; write " + example);
            }
        }
        return new DiscordService(
                section.requireSecretFile("token-file", "discord-token"),
                Set.copyOf(ids),
                section.findBaseUrl("api-url").orElse(DEFAULT_API_URL),
                section.find("gateway-url").map(url -> url.asUrl("wss", "ws")),
                OutboundNetwork.read(section));
    }

    @Override
    public String name() {
        return KIND.name();
    }

    @Override
    public String describe() {
        return "Discord";
    }

    @Override
    public List<SecretFile> secrets() {
        return List.of(token);
    }

    @Override
    public Connection connect(Dependencies dependencies, Supplier<Engine> engine) throws IOException {
        var discord = new DiscordChat(
                new DiscordSettings(apiUrl, gatewayUrl, token.readAs(DiscordToken::new), guilds, way.createNetwork()),
                new DiscordChat.SlashCommands(
                        engine.get().listCommands(),
                        (kind, room, cluster, typed) -> engine.get().suggestValues(kind, room, cluster, typed)),
                dependencies.forChat(name()));
        return new Connection("Discord", discord, discord::start, discord::close);
    }

    @Override
    public List<SetupCheckResult> checkSetup(List<String> rooms, Map<String, String> people, Clock clock)
            throws IOException {
        var gateway = gatewayUrl.or(
                () -> Optional.of(DiscordGateway.Address.DEFAULT_URL).filter(_ -> apiUrl.equals(DEFAULT_API_URL)));
        return way.checkConnectivity(
                Stream.concat(Stream.of(apiUrl), gateway.stream()).toList(),
                network -> DiscordSetupCheck.run(
                        apiUrl, network, token.readAs(DiscordToken::new), guilds, rooms, people, clock));
    }
}
