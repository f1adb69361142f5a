package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.gson.JsonObject;
import dev.quorate.chat.discord.fake.FakeDiscord;
import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.WallClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The story of the README on Discord, and on Discord and Slack together: a real bot and real hosts, and chats
/// that note whatever the real ones forbid.
@Tag("lab")
@Tag("chats")
final class DiscordLabTest {
    private static final String OPS = "1100000000000000001";
    private static final String ALICE = "1000000000000000001";
    private static final String BOB = "1000000000000000002";
    private static final String CHANNEL = "C024BE91L";
    private static final String ALICE_IN_SLACK = "U024BE7LH";
    private static final String BOB_IN_SLACK = "U024BE7LJ";

    @TempDir
    private Path folder;

    @BeforeEach
    void renew() throws InterruptedException {
        Lab.renew();
    }

    @Tag("smoke")
    @Test
    void a_wiped_member_is_replaced_from_a_channel_that_says_everything_twice() throws Exception {
        try (var discord = opened()) {
            discord.faults().doubled(true);
            var old = Etcd.idOf(2);
            try (var _ = LabBot.in(folder, onDiscord(discord))) {
                isFoundGood();
                Lab.hurt(2, "wipe");
                Lab.awaitSurvivors();
                asksOn(discord);
                var card = cardOn(discord);
                approvesOn(discord, ALICE, card);
                Await.until("the refusal", () -> discord.transcript(OPS).contains("approve their own plan"));
                approvesOn(discord, BOB, card);
                Await.until("the vote", () -> discord.transcript(OPS).contains("approved by bob"));
                discord.cutSockets();
                isToldToItsEnd(discord, card);
            } finally {
                keep("discord-thread.txt", discord.transcript(OPS));
            }
            assertThat(discord.violations()).isEmpty();
            isReplaced(old);
        }
    }

    @Test
    void a_night_with_a_lost_quorum_can_be_read_from_the_channel() throws Exception {
        try (var discord = opened()) {
            var old = Etcd.idOf(2);
            var settings = onDiscord(discord);
            settings.putAll(LostQuorumNight.WATCH);
            try (var _ = LabBot.in(folder, settings)) {
                var night = new LostQuorumNight(() -> discord.transcript(OPS));
                night.losesAndRegainsItsQuorum();
                asksOn(discord);
                approvesOn(discord, BOB, cardOn(discord));
                night.isToldToItsEnd();
            } finally {
                keep("discord-night.txt", discord.transcript(OPS));
            }
            assertThat(discord.violations()).isEmpty();
            isReplaced(old);
        }
    }

    @Test
    void asked_in_slack_and_approved_on_discord() throws Exception {
        try (var slack = FakeSlack.start(new WallClock());
                var discord = opened()) {
            slack.channel(CHANNEL, ALICE_IN_SLACK, BOB_IN_SLACK);
            var old = Etcd.idOf(2);
            try (var _ = LabBot.in(folder, onBoth(slack, discord))) {
                Lab.hurt(2, "wipe");
                Lab.awaitSurvivors();
                Await.until("a socket", () -> slack.openSockets() > 0);
                slack.person(ALICE_IN_SLACK).mentions(CHANNEL, "replace member 10.0.1.2 because its disk is gone");
                var there = cardIn(slack);
                var here = cardOn(discord);
                approvesOn(discord, ALICE, here);
                Await.until(
                        "one person with two accounts is one person",
                        () -> slack.transcript(CHANNEL, there).contains("approve their own plan"));
                approvesOn(discord, BOB, here);
                isToldToItsEnd(discord, here);
                isToldToItsEnd(slack, there);
            } finally {
                keep("discord-and-slack.txt", slack.transcript(CHANNEL) + "\n\n" + discord.transcript(OPS));
            }
            assertThat(slack.violations()).isEmpty();
            assertThat(discord.violations()).isEmpty();
            isReplaced(old);
        }
    }

    @Test
    void asked_on_discord_and_approved_in_slack() throws Exception {
        try (var slack = FakeSlack.start(new WallClock());
                var discord = opened()) {
            slack.channel(CHANNEL, ALICE_IN_SLACK, BOB_IN_SLACK);
            var old = Etcd.idOf(2);
            try (var _ = LabBot.in(folder, onBoth(slack, discord))) {
                Lab.hurt(2, "wipe");
                Lab.awaitSurvivors();
                asksOn(discord);
                var here = cardOn(discord);
                var there = cardIn(slack);
                slack.person(ALICE_IN_SLACK).clicks(CHANNEL, there, "approve");
                Await.until(
                        "one person with two accounts is one person",
                        () -> discord.transcript(OPS).contains("approve their own plan"));
                slack.person(BOB_IN_SLACK).clicks(CHANNEL, there, "approve");
                isToldToItsEnd(slack, there);
                isToldToItsEnd(discord, here);
            } finally {
                keep("slack-and-discord.txt", slack.transcript(CHANNEL) + "\n\n" + discord.transcript(OPS));
            }
            assertThat(slack.violations()).isEmpty();
            assertThat(discord.violations()).isEmpty();
            isReplaced(old);
        }
    }

    private static FakeDiscord opened() throws InterruptedException {
        var discord = FakeDiscord.start(new WallClock());
        discord.channel(OPS);
        discord.person(ALICE);
        discord.person(BOB);
        return discord;
    }

    private static void asksOn(FakeDiscord discord) throws InterruptedException {
        Await.until("the commands", () -> !discord.commands(FakeDiscord.GUILD).isEmpty());
        discord.person(ALICE)
                .commands(OPS, "quorate replace-member", "member", "10.0.1.2", "reason", "its disk is gone")
                .awaitAnswer();
    }

    private static void approvesOn(FakeDiscord discord, String person, ObjectNode card) {
        var button = button(card);
        var form = discord.person(person).clicks(OPS, card.path("id").asText(), button);
        form.awaitAnswer();
        discord.person(person).submits(form, Map.of()).awaitAnswer();
    }

    private static String button(ObjectNode card) {
        return card.findValuesAsText("custom_id").stream()
                .filter(id -> id.startsWith("approve:"))
                .findFirst()
                .orElseThrow();
    }

    private static ObjectNode cardOn(FakeDiscord discord) {
        return Await.value(
                "a card on Discord",
                () -> discord.messages(OPS).stream()
                        .filter(message -> message.toString().contains("\"approve:"))
                        .findFirst());
    }

    private static String cardIn(FakeSlack slack) {
        return Await.<JsonObject>value(
                        "a card in Slack",
                        () -> slack.messages(CHANNEL).stream()
                                .filter(message -> message.toString().contains("\"action_id\":\"approve\""))
                                .findFirst())
                .get("ts")
                .getAsString();
    }

    private static void isToldToItsEnd(FakeDiscord discord, ObjectNode card) {
        var id = card.path("id").asText();
        Await.until("the end on Discord", () -> discord.transcript(OPS).contains("Result:"));
        Await.until("the picture on Discord", () -> discord.transcript(OPS).contains(".png"));
        Await.until("the end on its card", () -> ended(discord.message(OPS, id)));
        assertThat(discord.transcript(OPS))
                .containsSubsequence("Running", "step 3 of", "step 10 of", "Done:")
                .contains("approved by bob", "-step-8-10.0.1.2.log")
                .doesNotContain("approved by alice");
    }

    private static boolean ended(Optional<ObjectNode> card) {
        return card.filter(message -> message.findValues("custom_id").isEmpty()
                        && FakeDiscord.readsWithoutEmbeds(message).startsWith("**Done:"))
                .isPresent();
    }

    private static void isToldToItsEnd(FakeSlack slack, String card) {
        Await.until("the end in Slack", () -> slack.transcript(CHANNEL, card).contains("Result:"));
        Await.until(
                "the picture in Slack", () -> slack.transcript(CHANNEL, card).contains(".png]"));
        Await.until(
                "the end on its card",
                () -> slack.message(CHANNEL, card)
                        .filter(message -> !message.toString().contains("action_id"))
                        .isPresent());
        assertThat(slack.transcript(CHANNEL, card)).contains("approved by bob").doesNotContain("approved by alice");
    }

    private void isReplaced(String old) throws InterruptedException {
        Etcd.endsWithout(old);
    }

    private void isFoundGood() throws InterruptedException {
        try (var check = LabBot.quorate(
                "check", "--config", folder.resolve("quorate.yaml").toString())) {
            assertThat(check.end().text()).contains("discord: ").doesNotContain("fail  discord");
        }
    }

    private Map<String, String> onDiscord(FakeDiscord discord) throws IOException {
        secret("discord-token", FakeDiscord.TOKEN);
        var settings = new LinkedHashMap<String, String>();
        settings.put("rooms: [\"console:ops\"]", "rooms: [\"console:ops\", \"discord:" + OPS + "\"]");
        settings.put("alice: {unix", "alice: {discord: \"" + ALICE + "\", unix");
        settings.put("bob: {unix", "bob: {discord: \"" + BOB + "\", unix");
        settings.put("chats:\n", "chats:\n" + line(discord));
        return settings;
    }

    private Map<String, String> onBoth(FakeSlack slack, FakeDiscord discord) throws IOException {
        secret("discord-token", FakeDiscord.TOKEN);
        secret("slack-bot", FakeSlack.BOT_TOKEN);
        secret("slack-app", FakeSlack.APP_TOKEN);
        var settings = new LinkedHashMap<String, String>();
        settings.put(
                "rooms: [\"console:ops\"]",
                "rooms: [\"console:ops\", \"slack:" + CHANNEL + "\", \"discord:" + OPS + "\"]");
        settings.put("alice: {unix", "alice: {slack: " + ALICE_IN_SLACK + ", discord: \"" + ALICE + "\", unix");
        settings.put("bob: {unix", "bob: {slack: " + BOB_IN_SLACK + ", discord: \"" + BOB + "\", unix");
        settings.put(
                "chats:\n",
                "chats:\n  slack: {mode: socket, bot-token-file: slack-bot, app-token-file: slack-app, api-url: \""
                        + slack.apiUrl() + "\"}\n" + line(discord));
        return settings;
    }

    private static String line(FakeDiscord discord) {
        return "  discord: {token-file: discord-token, guilds: [\"" + FakeDiscord.GUILD + "\"], api-url: \""
                + discord.apiUrl() + "\", gateway-url: \"" + discord.gatewayUrl() + "\"}\n";
    }

    private void secret(String name, String value) throws IOException {
        var file = Files.createFile(
                folder.resolve(name),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, value);
    }

    private static void keep(String name, String text) throws IOException {
        Files.writeString(Lab.checkout().resolve("deploy/target/" + name), text);
    }
}
