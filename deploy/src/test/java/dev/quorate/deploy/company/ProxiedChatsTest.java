package dev.quorate.deploy.company;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.discord.fake.FakeDiscord;
import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.WallClock;
import dev.quorate.deploy.Main;
import dev.quorate.deploy.config.ConfigurationFolder;
import dev.quorate.deploy.mattermost.FakeMattermost;
import dev.quorate.deploy.serve.SimulatedBot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// All three chats have a private authority's certificate, and the bot has a real proxy that demands a login.
@Tag("long")
@Tag("chats")
final class ProxiedChatsTest {
    private static final String SLACK_ROOM = "C024BE91L";
    private static final String SLACK_ALICE = "U024BE7LH";
    private static final String DISCORD_ROOM = "1100000000000000001";
    private static final String DISCORD_ALICE = "1000000000000000001";

    @AutoClose
    private final FakeSlack slack = FakeSlack.start(new WallClock());

    @AutoClose
    private final FakeDiscord discord = FakeDiscord.start(new WallClock());

    @AutoClose
    private final FakeMattermost mattermost = new FakeMattermost();

    @AutoClose
    private final Tinyproxy proxy;

    @AutoClose
    private final TlsFront front;

    private final ConfigurationFolder folder;
    private final Path log;

    ProxiedChatsTest(@TempDir Path temporary) throws Exception {
        proxy = new Tinyproxy(temporary, "");
        front = new TlsFront(temporary);
        log = temporary.resolve("log");
        folder = ConfigurationFolder.in(temporary);
        folder.put("slack-bot", FakeSlack.BOT_TOKEN, "rw-------");
        folder.put("slack-app", FakeSlack.APP_TOKEN, "rw-------");
        folder.put("discord-token", FakeDiscord.TOKEN, "rw-------");
        folder.put("mattermost-token", FakeMattermost.TOKEN, "rw-------");
        slack.behind(
                url -> front.before(url.startsWith("ws") ? url : slack.apiUrl().replace("/api/", "")));
        slack.channel(SLACK_ROOM, SLACK_ALICE);
        discord.channel(DISCORD_ROOM);
    }

    @Test
    void calls_sockets_and_files_of_every_chat_go_through_the_proxy() throws Exception {
        var cluster = "endpoints: [\"http://10.0.1.1:2379\", \"http://10.0.1.2:2379\", \"http://10.0.1.3:2379\"],"
                + " ssh: {user: core, key: id_ed25519, known-hosts: known_hosts}";
        configure(cluster, ", ca-file: company.pem");
        var inDiscord = discord.person(DISCORD_ALICE);
        var bot = start(SimulatedBot.class, folder.file().toString());
        try {
            Await.until(
                    "three sockets",
                    () -> slack.openSockets() == 1 && discord.connections() == 1 && mattermost.isConnected());
            var ask = "preview replace member 10.0.1.2";
            slack.person(SLACK_ALICE).mentions(SLACK_ROOM, ask);
            Await.until("a file in Slack", () -> slack.transcript(SLACK_ROOM).contains("[file plan-"));
            mattermost.says("alice", "ops", "", "@quorate " + ask);
            Await.until("a file in Mattermost", () -> !mattermost.files.isEmpty());
            var _ = inDiscord.mentions(DISCORD_ROOM, ask);
            Await.until("a file in Discord", this::discordHasAFile);
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "\n" + Files.readString(log), e);
        } finally {
            bot.destroyForcibly().waitFor();
        }

        assertThat(front.callers).containsExactly(Tinyproxy.SOURCE);
        assertThat(log).content().doesNotContain(Tinyproxy.PASSWORD);
    }

    private boolean discordHasAFile() {
        return discord.messages(DISCORD_ROOM).stream()
                .map(message -> message.path("id").asText())
                .filter(card -> discord.thread(card).isPresent())
                .flatMap(card -> discord.messages(card).stream())
                .anyMatch(message -> !message.path("attachments").isEmpty());
    }

    @Test
    void check_names_the_proxy_and_the_authority_that_is_not_trusted() throws Exception {
        configure("endpoints: [\"http://127.0.0.1:1\"]", "");
        folder.write(
                Files.readString(folder.file()).replace("mattermost-token", "mattermost-token, ca-file: company.pem"));

        var check = start(Main.class, "check", "--config", folder.file().toString());
        try {
            assertThat(check.waitFor(Await.DEADLINE)).isTrue();
        } finally {
            check.destroyForcibly();
        }

        var untrusted =
                ": localhost:\\d+: its certificate is signed by \"CN=Example Corp Root\", an authority that this"
                        + " machine does not trust";
        assertThat(log)
                .content()
                .containsPattern("slack" + untrusted)
                .containsPattern("discord" + untrusted)
                .contains(
                        "go through the proxy " + proxy.address() + " (HTTPS_PROXY)",
                        "mattermost: the bot is in channel")
                .doesNotContain("PKIX", Tinyproxy.PASSWORD);
    }

    private void configure(String cluster, String trust) {
        var server = mattermost.settings(FakeMattermost.TOKEN);
        folder.write(String.join(
                "\n",
                "store: sqlite:quorate.db",
                "clusters:",
                "  prod: {%s, rooms: [\"slack:%s\", \"discord:%s\", \"mattermost:%s\"]}"
                        .formatted(cluster, SLACK_ROOM, DISCORD_ROOM, FakeMattermost.id("ops")),
                "people:",
                "  alice: {slack: %s, discord: \"%s\", mattermost: %s, groups: [etcd-oncall]}"
                        .formatted(SLACK_ALICE, DISCORD_ALICE, FakeMattermost.id("alice")),
                "  bob: {mattermost: %s, groups: [etcd-oncall]}".formatted(FakeMattermost.id("bob")),
                "chats:",
                "  slack: {mode: socket, bot-token-file: slack-bot, app-token-file: slack-app, api-url: \"%s\"%s}"
                        .formatted(front.before(slack.apiUrl()), trust),
                "  discord: {token-file: discord-token, guilds: [\"%s\"], api-url: \"%s\", gateway-url: \"%s\"%s}"
                        .formatted(
                                FakeDiscord.GUILD,
                                front.before(discord.apiUrl()),
                                front.before(discord.gatewayUrl()),
                                trust),
                "  mattermost: {token-file: mattermost-token, url: \"%s\", socket-url: \"%s\"%s}"
                        .formatted(
                                front.before(server.url()),
                                front.before(server.socketUrl().orElseThrow()),
                                trust)));
    }

    private Process start(Class<?> main, String... arguments) throws IOException {
        var line = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                main.getName()));
        line.addAll(List.of(arguments));
        var process = new ProcessBuilder(line).redirectErrorStream(true).redirectOutput(log.toFile());
        process.environment()
                .keySet()
                .removeIf(name -> name.toLowerCase(Locale.ROOT).endsWith("_proxy"));
        process.environment().put("HTTPS_PROXY", proxy.url());
        return process.start();
    }
}
