package dev.quorate.deploy.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.gson.JsonParser;
import dev.quorate.chat.discord.DiscordChat;
import dev.quorate.chat.discord.fake.FakeDiscord;
import dev.quorate.chat.slack.SlackChat;
import dev.quorate.chat.slack.SlackSettings;
import dev.quorate.chat.slack.api.SlackToken;
import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.chat.slack.inbound.SlackMenus;
import dev.quorate.core.approval.Person;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.port.memory.MemoryPeople;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.deploy.kept.KeptCluster;
import dev.quorate.runbooks.stage.TestBot;
import dev.quorate.runbooks.stage.TestCluster;
import dev.quorate.store.SqlAuditRecord;
import dev.quorate.store.SqliteAuditRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A bot of version 0.1.0 showed two runs in Slack and Discord, and was killed. The plan for `waiting` has no vote
/// yet. The run on `halfway` is in step 7. Thirteen of its notices wait for each chat, and the first of them, which
/// says `Answered: step 5`, stands there though the store does not know it. The resources hold the store and both
/// channels.
@Tag("slow")
@Tag("programs")
final class ReleasedThreadsTest {
    private static final Instant SOON_AFTER = Instant.parse("2026-12-25T18:27:00Z");
    private static final String IN_SLACK = "C0OPS0001";
    private static final String IN_DISCORD = "1100000000000000001";
    private static final Map<String, String> ALICE = Map.of("slack", "U0ALICE01", "discord", "1000000000000000001");
    private static final Map<String, String> BOB = Map.of("slack", "U0BOB0001", "discord", "1000000000000000002");

    private final Clock wall = ShiftedClock.startingAt(SOON_AFTER);
    private final Clock clock = new SettableClock(SOON_AFTER);

    @TempDir
    Path folder;

    @Test
    void open_runs_go_on_in_their_threads_and_no_message_is_lost() throws Exception {
        try (var journal = SqliteAuditRecord.open(unpacked("quorate.db.gz", "quorate.db"));
                var slack = slack();
                var discord = discord();
                var engine = engine(journal.store());
                var inSlack = chat(slack, needs(journal.store(), engine));
                var inDiscord = chat(discord, engine, needs(journal.store(), engine))) {
            var store = journal.store();
            var waiting = run(store, "waiting");
            var cards = Map.of("slack", cards(store, "slack"), "discord", cards(store, "discord"));
            // The cards of 0.1.0 had another layout, which the bot cannot repeat.
            cards.get("slack").forEach(slack::allowsAnyEditOf);
            cards.get("discord").forEach(discord::allowsAnyEditOf);
            engine.connect(List.of(inSlack, inDiscord));
            engine.recover();
            inSlack.start(engine, SlackMenus.NONE);
            inDiscord.start(engine);
            Await.until(
                    "both chats",
                    () -> inSlack.receiveFailure().isEmpty()
                            && inDiscord.receiveFailure().isEmpty());

            slack.person(id(BOB, "slack")).clicks(IN_SLACK, card(store, "slack", waiting), "approve");

            for (var cluster : List.of("waiting", "halfway")) {
                awaitTold(journal, cluster);
            }
            assertThat(Map.of("slack", cards(store, "slack"), "discord", cards(store, "discord")))
                    .isEqualTo(cards);
            for (var cluster : List.of("waiting", "halfway")) {
                var run = run(store, cluster);
                var ts = card(store, "slack", run);
                var id = card(store, "discord", run);
                assertThat(slack.reads(slack.message(IN_SLACK, ts).orElseThrow()))
                        .contains("Done: replace")
                        .doesNotContain("[Stop", "[Approve");
                assertThat(FakeDiscord.readsWithoutEmbeds(
                                discord.message(IN_DISCORD, id).orElseThrow()))
                        .startsWith("**Done");
                assertThread(
                        "slack",
                        cluster,
                        slack.messages(IN_SLACK).stream()
                                .filter(one -> one.has("thread_ts")
                                        && one.get("thread_ts").getAsString().equals(ts))
                                .map(one -> one.get("text").getAsString())
                                .collect(Collectors.joining("\n")));
                assertThread(
                        "discord",
                        cluster,
                        discord.messages(id).stream()
                                .map(FakeDiscord::readsWithoutEmbeds)
                                .collect(Collectors.joining("\n")));
            }
            assertThat(slack.violations()).isEmpty();
            assertThat(discord.violations()).isEmpty();
        }
    }

    private static void assertThread(String chat, String cluster, String thread) {
        var lines = cluster.equals("halfway")
                ? List.of(
                        "step 3 of 14: removed",
                        "step 5 of 14: added",
                        "step 6 of 14: Write",
                        "step 10 of 14",
                        "Result:")
                : List.of("waiting for approval", "step 3 of 14", "step 10 of 14", "Result:");
        assertThat(thread).containsSubsequence(lines);
        // In Discord, the bot does not recognize the message that the store does not know, and posts it again.
        lines.stream()
                .filter(line -> !(chat.equals("discord") && line.startsWith("step 5")))
                .forEach(line -> assertThat(thread).containsOnlyOnce(line));
        // People are called where they spoke: bob in Slack, and alice in Discord for `halfway`, else in Slack.
        var end = thread.substring(thread.indexOf("Result:"));
        var isSlack = chat.equals("slack");
        assertThat(end.contains("<@" + id(BOB, chat) + ">")).isEqualTo(isSlack);
        assertThat(end.contains("<@" + id(ALICE, chat) + ">")).isEqualTo(isSlack == cluster.equals("waiting"));
    }

    static void awaitTold(SqlAuditRecord journal, String cluster) {
        ReleasedStore.isDone(journal, cluster);
        Await.until(
                cluster + " to be told",
                () -> journal.outbox().pending("slack", 0, 1).isEmpty()
                        && journal.outbox().pending("discord", 0, 1).isEmpty());
    }

    private static List<String> cards(Store store, String chat) {
        return List.of(card(store, chat, run(store, "waiting")), card(store, chat, run(store, "halfway")));
    }

    static String card(Store store, String chat, RunProgress run) {
        return store.outbox().metadata(chat, "card/" + run.run()).orElseThrow().split(" ", 2)[1];
    }

    private static RunProgress run(Store store, String cluster) {
        return RunProgress.of(store.auditRecord()
                .entries(store.auditRecord().runs(new ClusterName(cluster)).getFirst()));
    }

    private static String id(Map<String, String> person, String chat) {
        return person.getOrDefault(chat, "");
    }

    private Engine engine(Store store) throws IOException {
        var oncall = Set.of("etcd-oncall");
        var people = new HashMap<Account, Person>();
        ALICE.forEach((chat, id) -> people.put(Account.ofId(chat, id), new Person("alice", oncall)));
        BOB.forEach((chat, id) -> people.put(Account.ofId(chat, id), new Person("bob", oncall)));
        return TestBot.builder(clock, store)
                .clusters(List.of(watched("waiting"), watched("halfway")))
                .people(new MemoryPeople(people))
                .build();
    }

    private TestCluster watched(String name) throws IOException {
        var cluster = KeptCluster.ofThree(unpacked(name + ".txt", name), name, clock);
        return cluster.watched(List.of("slack:" + IN_SLACK, "discord:" + IN_DISCORD));
    }

    private RemoteChat.Dependencies needs(Store store, Engine engine) {
        return new RemoteChat.Dependencies(
                store, _ -> List.of(), engine::chooseEndpoint, wall, Optional.empty(), ChatDecorator.NONE);
    }

    private FakeSlack slack() throws IOException, InterruptedException {
        var slack = FakeSlack.start(wall);
        slack.channel(
                IN_SLACK,
                slack.person(id(ALICE, "slack")).id(),
                slack.person(id(BOB, "slack")).id());
        lines("slack.jsonl.gz")
                .forEach(line ->
                        slack.restore(IN_SLACK, JsonParser.parseString(line).getAsJsonObject()));
        return slack;
    }

    private FakeDiscord discord() throws IOException, InterruptedException {
        var discord = FakeDiscord.start(wall);
        discord.channel(IN_DISCORD);
        discord.person(id(ALICE, "discord"));
        discord.person(id(BOB, "discord"));
        for (var line : lines("discord.jsonl.gz")) {
            discord.stage().restore((ObjectNode) new ObjectMapper().readTree(line));
        }
        return discord;
    }

    static SlackChat chat(FakeSlack slack, RemoteChat.Dependencies dependencies) {
        var socket = new SlackSettings.Mode.Socket(new SlackToken(FakeSlack.APP_TOKEN));
        return new SlackChat(
                new SlackSettings(slack.apiUrl(), new SlackToken(FakeSlack.BOT_TOKEN), socket, DirectNetwork.INSTANCE),
                dependencies);
    }

    private static DiscordChat chat(FakeDiscord discord, Engine engine, RemoteChat.Dependencies dependencies) {
        var token = new dev.quorate.chat.discord.api.DiscordToken(FakeDiscord.TOKEN);
        return new DiscordChat(
                new dev.quorate.chat.discord.DiscordSettings(
                        discord.apiUrl(),
                        Optional.of(discord.gatewayUrl()),
                        token,
                        Set.of(FakeDiscord.GUILD),
                        DirectNetwork.INSTANCE),
                new DiscordChat.SlashCommands(engine.listCommands(), engine::suggestValues),
                dependencies);
    }

    private Path unpacked(String resource, String name) throws IOException {
        return Files.write(folder.resolve(name), ReleasedStore.bytes("released-threads", resource));
    }

    private static List<String> lines(String resource) throws IOException {
        return new String(ReleasedStore.bytes("released-threads", resource), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }
}
