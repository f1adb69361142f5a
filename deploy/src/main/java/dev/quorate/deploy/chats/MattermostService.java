package dev.quorate.deploy.chats;

import dev.quorate.chat.mattermost.MattermostChat;
import dev.quorate.chat.mattermost.MattermostSettings;
import dev.quorate.chat.mattermost.MattermostSetupCheck;
import dev.quorate.core.delivery.chat.SetupCheckResult;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.network.Network;
import dev.quorate.core.port.Clock;
import dev.quorate.deploy.chats.ChatKind.RequiredKey;
import dev.quorate.deploy.yaml.CaFileSetting;
import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.deploy.yaml.YamlField;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The Mattermost settings from the configuration.
record MattermostService(String url, Optional<String> socketUrl, SecretFile token, OutboundNetwork way)
        implements ChatService {
    private static final Pattern ID = Pattern.compile("[a-z0-9]{26}");
    static final ChatKind KIND = new ChatKind(
            "mattermost",
            new ChatKind.IdFormat(ID, "a user id such as 9tq4xk1mfjg6ursb3hzw8ycdoe"),
            new ChatKind.IdFormat(ID, "mattermost:4xp9fdt77pncbef59f4k1qe83o"),
            _ -> List.of(
                    RequiredKey.of("url", "", "the address of your Mattermost server"),
                    RequiredKey.of("token-file", "mattermost-token", "the bot account's token")),
            MattermostService::read);

    private static ChatService read(YamlField field) {
        var section = field.asSection(List.of("url", "token-file", "socket-url", CaFileSetting.KEY));
        section.require("url", "https://chat.example.com");
        return new MattermostService(
                section.findBaseUrl("url").orElseThrow(),
                section.find("socket-url").map(url -> url.asUrl("wss", "ws")),
                section.requireSecretFile("token-file", "mattermost-token"),
                OutboundNetwork.read(section));
    }

    @Override
    public String name() {
        return KIND.name();
    }

    @Override
    public String describe() {
        return "Mattermost";
    }

    @Override
    public boolean hasButtons() {
        return false;
    }

    @Override
    public List<SecretFile> secrets() {
        return List.of(token);
    }

    @Override
    public Connection connect(Dependencies dependencies, Supplier<Engine> engine) throws IOException {
        var chat = new MattermostChat(readSettings(way.createNetwork()), dependencies.forChat(name()));
        return new Connection(describe(), chat, chat::start, chat::close);
    }

    @Override
    public List<SetupCheckResult> checkSetup(List<String> rooms, Map<String, String> people, Clock clock)
            throws IOException {
        return way.checkConnectivity(
                Stream.concat(Stream.of(url), socketUrl.stream()).toList(),
                network -> MattermostSetupCheck.run(readSettings(network), rooms, people, clock));
    }

    private MattermostSettings readSettings(Network network) throws IOException {
        return token.readAs(secret -> new MattermostSettings(url, socketUrl, secret, network));
    }
}
