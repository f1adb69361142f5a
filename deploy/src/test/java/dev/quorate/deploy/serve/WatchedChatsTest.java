package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dev.quorate.chat.console.ListenException;
import dev.quorate.chat.discord.fake.FakeDiscord;
import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.Place;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.RealDeadlines;
import dev.quorate.core.testing.WallClock;
import dev.quorate.deploy.cli.Cli;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFolder;
import dev.quorate.deploy.mattermost.FakeMattermost;
import dev.quorate.deploy.postgres.PostgresServer;
import dev.quorate.deploy.wiring.ClusterConnector;
import dev.quorate.deploy.wiring.SystemClock;
import dev.quorate.store.SqliteAuditRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The served bot speaks first in all three chats, at the watch's real pace.
@Tag("long")
@Tag("monitoring")
final class WatchedChatsTest {
    private static final String SLACK_ROOM = "C024BE91L";
    private static final String ALICE = "U024BE7LH";
    private static final String BOB = "U024BE7LJ";
    private static final String DISCORD_ROOM = "1100000000000000001";
    private static final String DISCORD_ALICE = "1000000000000000001";
    private static final String CAUSE = "because its data is gone";

    @AutoClose
    private final FakeSlack slack = FakeSlack.start(new WallClock());

    @AutoClose
    private final FakeDiscord discord = FakeDiscord.start(new WallClock());

    @AutoClose
    private final FakeMattermost mattermost = new FakeMattermost();

    @AutoClose
    private final RecordingServer alertmanager = new RecordingServer();

    private final SystemClock clock = new SystemClock();
    private final SimulatedCluster cluster = new SimulatedCluster(new ClusterName("prod"), 3, clock);
    private final ConfigurationFolder folder;

    WatchedChatsTest(@TempDir Path temporary) throws IOException, InterruptedException {
        slack.channel(SLACK_ROOM, ALICE, BOB);
        discord.channel(DISCORD_ROOM);
        var _ = discord.person(DISCORD_ALICE);
        folder = ConfigurationFolder.in(temporary);
        folder.put("slack-bot", FakeSlack.BOT_TOKEN, "rw-------");
        folder.put("slack-app", FakeSlack.APP_TOKEN, "rw-------");
        folder.put("discord-token", FakeDiscord.TOKEN, "rw-------");
        folder.put("mattermost-token", FakeMattermost.TOKEN, "rw-------");
        var server = mattermost.settings(FakeMattermost.TOKEN);
        folder.write(String.join(
                "\n",
                "store: sqlite:quorate.db",
                "clusters:",
                "  prod:",
                "    endpoints: [\"http://10.0.1.1:2379\", \"http://10.0.1.2:2379\", \"http://10.0.1.3:2379\"]",
                "    ssh: {user: core, key: id_ed25519, known-hosts: known_hosts}",
                "    rooms: [\"slack:%s\", \"discord:%s\", \"mattermost:%s\"]"
                        .formatted(SLACK_ROOM, DISCORD_ROOM, FakeMattermost.id("ops")),
                "    watch: {call: [tonight]}",
                "people:",
                "  alice: {slack: %s, discord: \"%s\", mattermost: %s, groups: [etcd-oncall, tonight]}"
                        .formatted(ALICE, DISCORD_ALICE, FakeMattermost.id("alice")),
                "  bob: {slack: %s, groups: [etcd-oncall]}".formatted(BOB),
                "  carol: {mattermost: %s}".formatted(FakeMattermost.id("carol")),
                "alertmanager: {url: \"%s\"}".formatted(alertmanager.url()),
                "chats:",
                "  slack: {mode: socket, bot-token-file: slack-bot, app-token-file: slack-app, api-url: \"%s\"}"
                        .formatted(slack.apiUrl()),
                "  discord: {token-file: discord-token, guilds: [\"%s\"], api-url: \"%s\", gateway-url: \"%s\"}"
                        .formatted(FakeDiscord.GUILD, discord.apiUrl(), discord.gatewayUrl()),
                "  mattermost: {token-file: mattermost-token, url: \"%s\", socket-url: \"%s\"}"
                        .formatted(server.url(), server.socketUrl().orElseThrow())));
    }

    @Test
    void an_alarm_calls_people_offers_the_cure_outlives_a_restart_and_gets_its_all_clear() throws InterruptedException {
        cluster.wipeMemberData(2);
        try (var _ = new Serving()) {
            awaitInAllChats(CAUSE);
        }
        var message = inSlack(CAUSE).getFirst();
        var id = message.get("ts").getAsString();
        assertThat(message.toString()).contains("<@" + ALICE + ">").doesNotContain("<@" + BOB + ">");
        assertThat(discord.rings()).singleElement().asString().contains(DISCORD_ALICE);
        assertThat(mattermost.told()).singleElement().asString().contains("@alice");

        try (var _ = new Serving()) {
            var _ = slack.person(ALICE).clicks(SLACK_ROOM, id, "say:replace member 10.0.1.2");
            Await.until("the card", () -> !inSlack("\"approve").isEmpty());
            var plan = slack.transcript(SLACK_ROOM).replaceFirst("(?s).*and type: approve (\\w+).*", "$1");
            var _ = slack.person(ALICE).mentions(SLACK_ROOM, "approve " + plan + " because I am sure");
            Await.until("the refusal", () -> slack.sent(SLACK_ROOM).toString().contains("does not count"));
            var _ = slack.person(BOB).mentions(SLACK_ROOM, "approve " + plan + " because its disk died");
            awaitInAllChats("It is outdated.");

            var _ = slack.person(BOB).mentions(SLACK_ROOM, "quiet prod 2h because we move the rack");
            awaitInAllChats("bob has muted my calls");
        }
        assertThat(slack.message(SLACK_ROOM, id).orElseThrow().toString())
                .containsSubsequence("Resolved.", "I detected this", CAUSE);
        assertThat(inSlack("Impact:")).singleElement().asString().contains("<@" + ALICE + ">");
        assertThat(slack.violations()).isEmpty();
        assertThat(discord.violations()).isEmpty();
        assertThat(record("list")).contains("Mute calls about prod until", "bob");
        assertThat(record("verify")).contains("matches its hashes");
    }

    @Test
    @RealDeadlines
    void an_alertmanager_that_hangs_holds_back_no_call_and_each_chat_has_a_button_for_ack()
            throws InterruptedException {
        alertmanager.hangs = true;
        cluster.kill(2);
        try (var _ = new Serving()) {
            awaitInAllChats("prod is degraded");
            var inSlack = inSlack("prod is degraded").getFirst();
            var button = inSlack.toString().replaceFirst(".*\"(say:ack \\w+)\".*", "$1");
            var _ = slack.person(BOB).clicks(SLACK_ROOM, inSlack.get("ts").getAsString(), button);
            awaitInAllChats("bob has been working on it");

            cluster.kill(3);
            awaitInAllChats("acknowledged an earlier call");
            var inDiscord = discord.messages(DISCORD_ROOM).stream()
                    .filter(message -> message.toString().contains("prod is without quorum"))
                    .filter(message -> message.toString().contains(button))
                    .findFirst()
                    .orElseThrow();
            var _ = discord.person(DISCORD_ALICE)
                    .clicks(DISCORD_ROOM, inDiscord.path("id").asText(), button);
            awaitInAllChats("alice has taken this incident");
            mattermost.clicksReaction("carol");
            awaitInAllChats("carol has taken this incident");
            var _ = slack.person(BOB).writes(SLACK_ROOM, inSlack.get("ts").getAsString(), "ack prod");
            Await.until(
                    "the answer", () -> !inSlack("bob takes over from carol").isEmpty());

            awaitInAllChats("I cannot page anybody");
            alertmanager.hangs = false;
            Await.until("the page", () -> alertmanager.bodies.toString().contains("\"owner\":\"bob\""));
        }
        assertThat(inSlack("I cannot page anybody")).hasSize(1);
        assertThat(slack.violations()).isEmpty();
        assertThat(discord.violations()).isEmpty();
    }

    @Test
    @RealDeadlines
    void a_lost_quorum_is_called_and_ended_while_the_store_refuses_every_write() throws SQLException {
        try (var _ = new Serving();
                var store = DriverManager.getConnection(
                        "jdbc:sqlite:" + folder.folder().resolve("quorate.db"));
                var sql = store.createStatement()) {
            for (var table : List.of("letter", "memo")) {
                sql.execute("create trigger no_" + table + " before insert on " + table
                        + " begin select raise(abort, 'full'); end");
            }
            cluster.kill(2);
            cluster.kill(3);
            awaitInAllChats("prod is without quorum");
            assertThat(discord.rings()).singleElement().asString().contains(DISCORD_ALICE);

            cluster.revive(2);
            cluster.revive(3);
            awaitInAllChats("Resolved. prod is healthy");
        }
        assertThat(inSlack("I detected this")).hasSize(1);
        assertThat(slack.violations()).isEmpty();
        assertThat(discord.violations()).isEmpty();
    }

    @Test
    @RealDeadlines
    void a_lost_quorum_that_takes_the_bots_database_with_it_is_called(@TempDir Path data) throws IOException {
        try (var database = PostgresServer.in(data)) {
            folder.write(Files.readString(folder.file())
                    .replace(
                            "sqlite:quorate.db",
                            database.url()
                                    + "\n"
                                    + "store-password-file: etcd-password\n"
                                    + "store-key-file: store-key\n"
                                    + "store-folder: ."));
            try (var _ = new Serving()) {
                database.kill();
                cluster.kill(2);
                cluster.kill(3);
                awaitInAllChats("My own database is unreachable too");
                assertThat(inSlack("My own database is unreachable too").toString())
                        .contains("prod is without quorum", "<@" + ALICE + ">")
                        .doesNotContain("say:", "`ack`");
                Await.until("the page", () -> alertmanager.bodies.toString().contains("QuorateOutage"));

                awaitInAllChats("I cannot use my own database");
                database.comeBack();
                awaitInAllChats("My own database works again");
                Await.until(
                        "the leader's own message, with its cure",
                        () -> !inSlack("say:").isEmpty());
                var incident = inSlack("say:ack").toString().replaceFirst(".*\"say:ack (\\w+)\".*", "$1");
                Await.until(
                        "both calls in one incident",
                        () -> record("show", incident).contains("2 times in all"));
            }
        }
        assertThat(cluster.acts()).isEmpty();
    }

    @Test
    void a_store_that_refuses_writes_is_announced_once_and_questions_are_answered_also_after_a_reload()
            throws SQLException, InterruptedException {
        try (var serving = new Serving();
                var store = DriverManager.getConnection(
                        "jdbc:sqlite:" + folder.folder().resolve("quorate.db"));
                var sql = store.createStatement()) {
            var _ = slack.person(ALICE).mentions(SLACK_ROOM, "save snapshot");
            awaitInAllChats("napshot");
            var tables = List.of("letter", "memo", "delivery", "run_event");
            for (var table : tables) {
                sql.execute("create trigger no_" + table + " before insert on " + table
                        + " begin select raise(abort, 'full'); end");
            }
            awaitInAllChats("I cannot save my own records");
            serving.reload();
            askInAllChats("health");
            awaitInAllChats("prod is healthy");
            askInAllChats("restart members");
            awaitInAllChats("I cannot record this command");
            for (var table : tables) {
                sql.execute("drop trigger no_" + table);
            }
            awaitInAllChats("I can save my records again");
            askInAllChats("whoami");
            awaitInAllChats("etcd-oncall");
        }
        assertThat(inSlack("I start no repair")).hasSize(1);
        assertThat(inSlack("prod is healthy")).hasSize(1);
        assertThat(inSlack("I can save my records again")).hasSize(1);
        assertThat(slack.violations()).isEmpty();
        assertThat(discord.violations()).isEmpty();
    }

    @Test
    void a_reload_keeps_the_chats_that_have_not_changed_and_what_is_said_meanwhile_is_answered_once()
            throws InterruptedException {
        try (var serving = new Serving()) {
            serving.stopForReload();
            assertThat(slack.openSockets()).isOne();
            askInAllChats("health");
            serving.start();
            awaitInAllChats("prod is healthy");
            assertThat(slack.hellos()).isOne();
            var threads = Thread.getAllStackTraces().keySet();
            folder.put("slack-bot", FakeSlack.BOT_TOKEN + "\n", "rw-------");
            serving.reload();
            assertThat(slack.hellos()).isEqualTo(2);
            assertThat(Thread.getAllStackTraces().keySet().stream().filter(thread -> !threads.contains(thread)))
                    .noneMatch(thread -> thread.getName().contains("slack-api-metrics"));
        }
        assertThat(inSlack("prod is healthy")).hasSize(1);
        assertThat(mattermost.told()).hasSize(1);
    }

    @Test
    void a_backlog_over_the_limit_is_cut_at_the_start_and_its_delivery_goes_on() {
        try (var store = SqliteAuditRecord.open(folder.folder().resolve("quorate.db"))) {
            var room = new Place("mattermost:" + FakeMattermost.id("ops"), "");
            var line = new Outbox.Outgoing(room, new Notice.Answered("late"));
            store.outbox().put(clock.now(), Collections.nCopies(5_100, line));
        }
        try (var _ = new Serving();
                var store = SqliteAuditRecord.openForReading(folder.folder().resolve("quorate.db"))) {
            Await.until(
                    "the note",
                    () -> store.outbox()
                            .pending("mattermost", 0, 6_000)
                            .getLast()
                            .outgoing()
                            .notice()
                            .text()
                            .contains("I dropped"));
            var before = mattermost.told().size();
            Await.until("more posts", () -> mattermost.told().size() > before + 1);
            assertThat(store.countUndelivered("mattermost").entries()).isLessThanOrEqualTo(5_001);
        }
    }

    private void askInAllChats(String text) {
        var _ = slack.person(ALICE).mentions(SLACK_ROOM, text);
        var _ = discord.person(DISCORD_ALICE).mentions(DISCORD_ROOM, text);
        mattermost.says("alice", "ops", "", "@quorate " + text);
    }

    private void awaitInAllChats(String words) {
        try {
            Await.until(words, () -> isInAllChats(words));
        } catch (AssertionError e) {
            throw new AssertionError(
                    String.join(
                            "\n",
                            e.getMessage(),
                            slack.transcript(SLACK_ROOM),
                            discord.transcript(DISCORD_ROOM),
                            mattermost.told().toString()),
                    e);
        }
    }

    private boolean isInAllChats(String words) {
        return !inSlack(words).isEmpty()
                && discord.transcript(DISCORD_ROOM).contains(words)
                && mattermost.told().toString().replace("\\", "").contains(words);
    }

    private List<JsonObject> inSlack(String words) {
        return slack.messages(SLACK_ROOM).stream()
                .filter(message -> message.has("bot_id") && message.toString().contains(words))
                .toList();
    }

    private String record(String... words) {
        var out = new ByteArrayOutputStream();
        var stream = new PrintStream(out, true, StandardCharsets.UTF_8);
        var exit = new Cli(stream, stream)
                .run(Stream.of(new String[] {"record"}, words, new String[] {
                            "--config", folder.file().toString()
                        })
                        .flatMap(Stream::of)
                        .toArray(String[]::new));
        var said = out.toString(StandardCharsets.UTF_8);
        assertThat(exit).as(said).isZero();
        return said;
    }

    private final class Serving implements AutoCloseable {
        private final ReloadTracker reloads = new ReloadTracker(clock);
        private LeadershipLoop loop;
        private Thread thread;

        Serving() {
            start();
        }

        void reload() {
            stopForReload();
            start();
        }

        void stopForReload() {
            loop.stopForReload();
            thread.interrupt();
            Await.until("the bot's end", () -> !thread.isAlive());
        }

        void start() {
            var isReady = new AtomicBoolean();
            loop = new LeadershipLoop(
                    ConfigurationFile.read(folder.file()),
                    _ -> new ClusterConnector.OpenPorts(cluster, cluster, List.of()),
                    clock,
                    ServeParts.web(),
                    reloads,
                    () -> isReady.set(true));
            thread = Thread.ofPlatform().name("served bot").start(this::serve);
            Await.until("the start", isReady::get);
            Await.until(
                    "three sockets",
                    () -> slack.openSockets() == 1 && discord.connections() == 1 && mattermost.isConnected());
        }

        private void serve() {
            try {
                loop.run();
            } catch (ListenException e) {
                throw new AssertionError(e);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void close() {
            loop.stop();
            thread.interrupt();
            Await.until("the bot's end", () -> !thread.isAlive() && slack.openSockets() == 0);
        }
    }
}
