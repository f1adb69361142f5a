package dev.quorate.deploy.chatfaults;

import dev.quorate.chat.discord.DiscordChat;
import dev.quorate.chat.discord.DiscordSettings;
import dev.quorate.chat.discord.api.DiscordToken;
import dev.quorate.chat.discord.fake.FakeDiscord;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.core.testing.WallClock;
import dev.quorate.deploy.forgery.ForgeryStage;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

final class FailingDiscord implements FailingService {
    private static final String CHANNEL = "1100000000000000001";

    private final FakeDiscord discord = FakeDiscord.start(new WallClock());
    private final FailingFront front =
            new FailingFront(discord.apiUrl(), 400, "{\"code\":999999,\"message\":\"Never heard of\"}");

    FailingDiscord() throws IOException, InterruptedException {
        PEOPLE.forEach(person -> discord.person(idOf(person)));
        discord.channel(CHANNEL);
    }

    @Override
    public FailingFront front() {
        return front;
    }

    @Override
    public String room() {
        return "discord:" + CHANNEL;
    }

    @Override
    public String idOf(String person) {
        return "100000000000000000" + (PEOPLE.indexOf(person) + 1);
    }

    @Override
    public RemoteChat<?> start(ForgeryStage stage, RemoteChat.Dependencies bot) {
        var settings = new DiscordSettings(
                front.before(discord.apiUrl()),
                Optional.of(discord.gatewayUrl()),
                new DiscordToken(FakeDiscord.TOKEN),
                Set.of(FakeDiscord.GUILD),
                DirectNetwork.INSTANCE);
        var engine = stage.engine();
        var chat = new DiscordChat(
                settings, new DiscordChat.SlashCommands(engine.listCommands(), engine::suggestValues), bot);
        stage.connect(chat);
        chat.start(engine);
        return chat;
    }

    @Override
    public void mention(String person, String words) {
        discord.person(idOf(person)).mentions(CHANNEL, words);
    }

    @Override
    public boolean clickApprove(String name, String card, String digest) {
        var person = discord.person(idOf(name));
        var click = person.clicks(CHANNEL, card, "approve:" + digest);
        if (front.isFailing("POST interactions")) {
            Await.until("the failed answer to the click", () -> front.failures.get() > 0);
            return false;
        }
        click.awaitAnswer();
        person.submits(click, Map.of());
        return true;
    }

    @Override
    public String transcript() {
        return Stream.concat(Stream.of(CHANNEL), discord.stage().threads(CHANNEL).stream())
                .flatMap(channel ->
                        Stream.concat(discord.messages(channel).stream(), discord.whispers(channel).stream()))
                .map(FakeDiscord::readsWithoutEmbeds)
                .collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        front.close();
        discord.close();
    }
}
