package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.discord.fake.FakeDiscord;
import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.WallClock;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// An overwritten key of a real etcd gets its value back, by the buttons and forms of Slack and Discord.
@Tag("slow")
@Tag("programs")
final class RevertKeysInChatsTest extends ServedKeysFixture {
    private static final String KEY = "/app/config/db";
    private static final String REASON = "a script wrote the wrong value";

    private static final String CHANNEL = "C024BE91L";
    private static final String ALICE_IN_SLACK = "U024BE7LH";
    private static final String BOB_IN_SLACK = "U024BE7LJ";

    private static final String OPS = "1100000000000000001";
    private static final String ALICE = "1000000000000000001";
    private static final String BOB = "1000000000000000002";

    @BeforeEach
    void writeRightValue() throws IOException {
        startEtcd();
        client.put(KEY, SECRET + "right");
    }

    @Test
    void the_button_in_slack_undoes_an_overwrite() throws Exception {
        var slack = startSlack();
        var button = "say:revert keys " + KEY + " from " + client.revision() + " to " + overwrite();

        var alice = slack.person(ALICE_IN_SLACK);
        alice.mentions(CHANNEL, "changes " + KEY);
        alice.clicksInWhisper(CHANNEL, awaitMessage(() -> slack.whispers(CHANNEL), button), button);
        var card = awaitMessage(() -> slack.messages(CHANNEL), "\"action_id\":\"approve");
        var approve = card.toString().replaceFirst(".*?\"action_id\":\"(approve[^\"]*).*", "$1");
        assertThat(read(KEY)).containsValue(SECRET + "wrong");

        var bob = slack.person(BOB_IN_SLACK);
        bob.clicks(CHANNEL, card.get("ts").getAsString(), approve);
        bob.submits(Await.value("the form", slack::lastView), Map.of("reason", REASON))
                .awaitAnswer();
        Await.until("the result", () -> slack.transcript(CHANNEL).contains("I reverted 1 key"));

        assertThat(read(KEY)).isEqualTo(Map.of(KEY, SECRET + "right"));
        assertThat(slack.sent(CHANNEL) + " " + slack.whispers(CHANNEL) + slack.lastView())
                .contains("revert keys * from plan ")
                .doesNotContain(SECRET);
        assertThat(slack.violations()).isEmpty();
    }

    @Test
    void the_button_on_discord_undoes_an_overwrite() throws Exception {
        var discord = startDiscord();
        var button = "say:revert keys " + KEY + " from " + client.revision() + " to " + overwrite();

        discord.person(ALICE).commands(OPS, "quorate-changes", "keys", KEY).awaitAnswer();
        var answer = awaitMessage(() -> discord.whispers(OPS), button);
        assertThat(discord.messages(OPS).toString()).doesNotContain(KEY);
        discord.person(ALICE).clicks(OPS, answer.path("id").asText(), button).awaitAnswer();

        approveAndCheck(discord, Map.of("reason", REASON));
    }

    @Test
    void the_slash_command_on_discord_undoes_only_the_kind_in_its_field() throws Exception {
        var discord = startDiscord();
        var before = client.revision();
        client.put("/app/new", SECRET + "new");
        var after = overwrite();

        discord.person(ALICE)
                .commands(
                        OPS,
                        "quorate-revert-keys",
                        "keys",
                        "/app/",
                        "snapshot",
                        Long.toString(before),
                        "to",
                        Long.toString(after),
                        "only",
                        "overwritten",
                        "including",
                        "changed",
                        "reason",
                        REASON)
                .awaitAnswer();

        approveAndCheck(discord, Map.of());
        assertThat(read("/app/")).containsKey("/app/new");
    }

    private void approveAndCheck(FakeDiscord discord, Map<String, String> inputs) throws IOException {
        var card = awaitMessage(() -> discord.messages(OPS), "\"custom_id\":\"approve");
        var approve = card.toString().replaceFirst(".*?\"custom_id\":\"(approve[^\"]*).*", "$1");
        assertThat(read(KEY)).containsValue(SECRET + "wrong");

        var form = discord.person(BOB).clicks(OPS, card.path("id").asText(), approve);
        var shown = form.awaitAnswer();
        discord.person(BOB).submits(form, inputs).awaitAnswer();
        Await.until("the result", () -> discord.transcript(OPS).contains("I reverted 1 key"));

        assertThat(read(KEY)).isEqualTo(Map.of(KEY, SECRET + "right"));
        assertThat(discord.transcript(OPS) + discord.sent(OPS) + discord.whispers(OPS) + shown)
                .contains("revert keys * from plan ")
                .doesNotContain(SECRET);
        assertThat(discord.violations()).isEmpty();
    }

    /// Returns the revision of the wrong value. After the compaction, only the change log has the right one.
    private long overwrite() {
        client.put(KEY, SECRET + "wrong");
        var revision = client.revision();
        compactAfterLog();
        return revision;
    }

    private static <T> T awaitMessage(Supplier<List<T>> messages, String part) {
        return Await.value(
                "a message with " + part,
                () -> messages.get().stream()
                        .filter(message -> message.toString().contains(part))
                        .findFirst());
    }

    private FakeSlack startSlack() throws InterruptedException {
        var slack = FakeSlack.start(new WallClock());
        open.add(slack);
        slack.channel(CHANNEL, ALICE_IN_SLACK, BOB_IN_SLACK);
        Stream.of(ALICE_IN_SLACK, BOB_IN_SLACK).forEach(slack::person);
        writeToken("bot-token", FakeSlack.BOT_TOKEN);
        writeToken("app-token", FakeSlack.APP_TOKEN);
        var settings = "mode: socket, bot-token-file: bot-token, app-token-file: app-token, api-url: \"%s\""
                .formatted(slack.apiUrl());
        startBotIn("slack", settings, CHANNEL, ALICE_IN_SLACK, BOB_IN_SLACK);
        Await.until("a socket", () -> slack.openSockets() > 0);
        return slack;
    }

    private FakeDiscord startDiscord() throws InterruptedException {
        var discord = FakeDiscord.start(new WallClock());
        open.add(discord);
        discord.channel(OPS);
        Stream.of(ALICE, BOB).forEach(discord::person);
        writeToken("bot-token", FakeDiscord.TOKEN);
        var settings = "token-file: bot-token, guilds: [\"%s\"], api-url: \"%s\", gateway-url: \"%s\""
                .formatted(FakeDiscord.GUILD, discord.apiUrl(), discord.gatewayUrl());
        startBotIn("discord", settings, OPS, ALICE, BOB);
        Await.until("the commands", () -> !discord.commands(FakeDiscord.GUILD).isEmpty());
        return discord;
    }

    private void writeToken(String file, String token) {
        ServedBot.folder(home.resolve("bot")).put(file, token, "rw-------");
    }

    private void startBotIn(String chat, String settings, String room, String alice, String bob) {
        startBotWithLog(yaml -> yaml.replace("rooms: [", "rooms: [\"%s:%s\", ".formatted(chat, room))
                .replace("alice: {", "alice: {%s: \"%s\", ".formatted(chat, alice))
                .replace("bob: {", "bob: {%s: \"%s\", ".formatted(chat, bob))
                .replace("chats:\n", "chats:\n  %s: {%s}\n".formatted(chat, settings)));
    }
}
