package dev.quorate.deploy.channellog;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.chat.discord.DiscordChat;
import dev.quorate.chat.discord.DiscordSettings;
import dev.quorate.chat.discord.api.DiscordToken;
import dev.quorate.chat.discord.fake.FakeDiscord;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.port.Clock;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.ChatMarkup;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.deploy.chatfaults.FailingFront;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

final class DiscordChannel implements ChatRoom {
    private static final String CHANNEL = "1100000000000000001";

    /// The type of the message with which a thread repeats its root.
    private static final int THREAD_STARTER = 21;

    private final FakeDiscord discord;
    private final FailingFront front;

    DiscordChannel(Clock clock) throws IOException, InterruptedException {
        discord = FakeDiscord.start(clock);
        front = new FailingFront(discord.apiUrl(), 403, "{\"code\":50013,\"message\":\"Missing Permissions\"}");
        PEOPLE.forEach(person -> discord.person(idOf(person)));
        discord.channel(CHANNEL);
    }

    @Override
    public FailingFront front() {
        return front;
    }

    @Override
    public String name() {
        return "discord:" + CHANNEL;
    }

    @Override
    public String idOf(String person) {
        return "100000000000000000" + (PEOPLE.indexOf(person) + 1);
    }

    @Override
    public RemoteChat<?> connect(Engine engine, RemoteChat.Dependencies bot) {
        Await.until("the end of the last bot's session", () -> discord.connections() == 0);
        var settings = new DiscordSettings(
                front.before(discord.apiUrl()),
                Optional.of(discord.gatewayUrl()),
                new DiscordToken(FakeDiscord.TOKEN),
                Set.of(FakeDiscord.GUILD),
                DirectNetwork.INSTANCE);
        var chat = new DiscordChat(
                settings, new DiscordChat.SlashCommands(engine.listCommands(), engine::suggestValues), bot);
        engine.connect(List.of(chat));
        engine.recover();
        chat.start(engine);
        return chat;
    }

    @Override
    public void mention(String person, String words) {
        discord.person(idOf(person)).mentions(CHANNEL, words);
    }

    @Override
    public List<Post> read() {
        return read(CHANNEL);
    }

    private List<Post> read(String channel) {
        return discord.messages(channel).stream()
                .filter(message -> message.path("type").asInt() != THREAD_STARTER)
                .map(this::toPost)
                .toList();
    }

    private Post toPost(JsonNode message) {
        var id = message.path("id").asText();
        var buttons = message.findParents("custom_id").stream()
                .map(button -> button.path("label").asText());
        var files = message.path("attachments")
                .valueStream()
                .collect(Collectors.toMap(
                        file -> file.path("filename").asText(),
                        file -> new String(discord.file(file.path("id").asText()), StandardCharsets.UTF_8)));
        return new Post(
                message.at("/author/id").asText().equals(FakeDiscord.BOT_USER),
                nameMentions(ChatMarkup.toPlainText(FakeDiscord.readsWithoutEmbeds(message))),
                buttons.toList(),
                files,
                discord.thread(id).isPresent() ? read(id) : List.of());
    }

    @Override
    public List<String> violations() {
        return discord.violations();
    }

    @Override
    public void close() {
        front.close();
        discord.close();
    }
}
