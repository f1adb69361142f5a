package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.discord.fake.FakeDiscord;
import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.FreePorts;
import dev.quorate.core.testing.WallClock;
import dev.quorate.deploy.mattermost.FakeMattermost;
import dev.quorate.deploy.page.Visitor;
import dev.quorate.deploy.serve.RecordingServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// One bot for the lab's hosts, with every outlet at once. It keeps all that leaves through each of them.
final class TappedBot implements AutoCloseable {
    enum Outlet {
        SLACK,
        DISCORD,
        MATTERMOST,
        TERMINAL,
        /// The socket of a terminal that only follows the room.
        READER,
        PAGE,
        RECORD,
        ALERTMANAGER
    }

    private static final List<Outlet> CHATS = List.of(Outlet.SLACK, Outlet.DISCORD, Outlet.MATTERMOST);

    private static final String DISCORD_ROOM = "1100000000000000001";
    private static final String DISCORD_ALICE = "1000000000000000001";
    private static final Pattern LINK = Pattern.compile("href=\"(/(?:clusters|runs|incidents)/[\\w-]+)");

    private final Map<Outlet, List<String>> sent = new EnumMap<>(Outlet.class);
    private final FakeSlack slack = FakeSlack.start(new WallClock());
    private final FakeDiscord discord = FakeDiscord.start(new WallClock());
    private final FakeMattermost mattermost = new FakeMattermost();
    private final RecordingServer alertmanager = new RecordingServer();
    private final int port = FreePorts.claim();
    private final Visitor visitor = new Visitor("http://127.0.0.1:" + port);
    private final LabBot bot;
    private final ConnectedUser reader;

    TappedBot(Path folder) throws IOException, InterruptedException {
        slack.channel(SlackRoom.ID, SlackRoom.ALICE);
        slack.tap(text -> keep(Outlet.SLACK, text));
        discord.channel(DISCORD_ROOM);
        var _ = discord.person(DISCORD_ALICE);
        discord.tap(text -> keep(Outlet.DISCORD, text));
        mattermost.tap(text -> keep(Outlet.MATTERMOST, text));
        bot = LabBot.in(folder, configure(folder));
        reader = new ConnectedUser(bot.socket(), "alice");
        Thread.startVirtualThread(this::hearTheRoom);
        Await.until(
                "three connected chats",
                () -> slack.openSockets() > 0
                        && mattermost.isConnected()
                        && !discord.commands(FakeDiscord.GUILD).isEmpty());
        var link = Pattern.compile("http://\\S+/login\\?[\\w=-]+")
                .matcher(says("alice", "page").text())
                .results()
                .findFirst();
        var _ = visitor.signIn(link.orElseThrow().group());
    }

    private Map<String, String> configure(Path folder) throws IOException {
        SlackRoom.secret(folder, "slack-bot", FakeSlack.BOT_TOKEN);
        SlackRoom.secret(folder, "slack-app", FakeSlack.APP_TOKEN);
        SlackRoom.secret(folder, "discord-token", FakeDiscord.TOKEN);
        SlackRoom.secret(folder, "mattermost-token", FakeMattermost.TOKEN);
        var server = mattermost.settings(FakeMattermost.TOKEN);
        return Map.of(
                "clusters:\n",
                "defaults: {watch: {member-down: 0s}}\nclusters:\n",
                "\"console:ops\"",
                "\"console:ops\", \"slack:%s\", \"discord:%s\", \"mattermost:%s\""
                        .formatted(SlackRoom.ID, DISCORD_ROOM, FakeMattermost.id("ops")),
                "alice: {unix",
                "alice: {slack: %s, discord: \"%s\", mattermost: %s, unix"
                        .formatted(SlackRoom.ALICE, DISCORD_ALICE, FakeMattermost.id("alice")),
                "chats:\n",
                """
                http: {listen: %d}
                alertmanager: {url: "%s"}
                chats:
                  slack: {mode: socket, bot-token-file: slack-bot, app-token-file: slack-app, api-url: "%s"}
                  discord: {token-file: discord-token, guilds: ["%s"], api-url: "%s", gateway-url: "%s"}
                  mattermost: {token-file: mattermost-token, url: "%s", socket-url: "%s"}
                """.formatted(
                                port,
                                alertmanager.url(),
                                slack.apiUrl(),
                                FakeDiscord.GUILD,
                                discord.apiUrl(),
                                discord.gatewayUrl(),
                                server.url(),
                                server.socketUrl().orElseThrow()));
    }

    private void hearTheRoom() {
        try {
            reader.hearAll().forEach(line -> keep(Outlet.READER, line));
        } catch (UncheckedIOException _) {
            // The connection is closed at the end of the test.
        }
    }

    /// Sends the command in the terminal.
    Ended says(String person, String command, String... options) throws InterruptedException {
        var ended = bot.says(person, command, options);
        keep(Outlet.TERMINAL, String.join("\n", ended.lines()));
        return ended;
    }

    /// Asks in all chats at once and then in the terminal, and waits until all have got the pattern `answer`. The
    /// terminal's client comes last, because its start takes the processors that the lab's hosts need to answer.
    void asksEverywhere(String question, String answer) throws InterruptedException {
        var before = countSent();
        var _ = slack.person(SlackRoom.ALICE).mentions(SlackRoom.ID, question);
        var _ = discord.person(DISCORD_ALICE).mentions(DISCORD_ROOM, question);
        mattermost.says("alice", "ops", "", "@quorate " + question);
        awaitInChats(before, answer);
        assertThat(says("alice", question).text()).containsPattern(answer);
    }

    /// Returns how much each outlet has got so far, for [#awaitInChats].
    synchronized Map<Outlet, Integer> countSent() {
        var counts = new HashMap<Outlet, Integer>();
        sent.forEach((outlet, texts) -> counts.put(outlet, texts.size()));
        return counts;
    }

    void awaitInChats(Map<Outlet, Integer> since, String pattern) {
        var wanted = Pattern.compile(pattern);
        for (var chat : CHATS) {
            Await.until(
                    "`" + pattern + "` in " + chat,
                    () -> listSent(chat).stream()
                            .skip(since.getOrDefault(chat, 0))
                            .anyMatch(wanted.asPredicate()));
        }
    }

    /// Opens the overview, the record, each cluster, run and incident that they link to, and all exports.
    void visitsEveryPage() {
        var paths = new ArrayList<>(List.of("/", "/?q=", "/record", "/record.csv"));
        for (var at = 0; at < paths.size(); at++) {
            var page = visitor.get(paths.get(at));
            assertThat(page.statusCode()).as(paths.get(at)).isEqualTo(200);
            keep(Outlet.PAGE, paths.get(at) + "\n" + page.body());
            for (var link : LINK.matcher(page.body()).results().toList()) {
                var path = link.group(1);
                if (!paths.contains(path)) {
                    paths.addAll(List.of(path, path + "?export=md", path + "?export=html"));
                }
            }
        }
    }

    /// Shows and exports each run and incident. Returns the JSON exports, which alone are not kept.
    String readsTheRecord() throws InterruptedException {
        var exports = new StringBuilder();
        for (var line : readRecord(startRecord("list --json")).json()) {
            var id = line.path(line.path("kind").asText()).asText();
            var programs = Stream.of("show %s", "show %s --json", "export %s --format md", "export %s --format html")
                    .map(words -> startRecord(words.formatted(id)))
                    .toList();
            try (var export = startRecord("export " + id + " --format json")) {
                for (var program : programs) {
                    var _ = readRecord(program);
                }
                var json = export.end().requireSuccess();
                assertThat(String.join(" ", json.err())).contains("This export is not masked");
                exports.append(json.text());
            } finally {
                programs.forEach(Program::close);
            }
        }
        return exports.toString();
    }

    private Program startRecord(String words) {
        return LabBot.quorate(
                Stream.concat(Stream.of(("record " + words).split(" ")), Stream.of("--config", bot.config()))
                        .toArray(String[]::new));
    }

    private Ended readRecord(Program program) throws InterruptedException {
        try (program) {
            var ended = program.end().requireSuccess();
            keep(Outlet.RECORD, String.join("\n", ended.lines()));
            return ended;
        }
    }

    /// Returns all that has left through this outlet.
    String read(Outlet outlet) {
        return String.join("\n", outlet == Outlet.ALERTMANAGER ? alertmanager.bodies : listSent(outlet));
    }

    /// Backslashes are dropped, so that neither JSON nor a chat's markup hides a word from a search.
    private synchronized void keep(Outlet outlet, String text) {
        sent.computeIfAbsent(outlet, _ -> new ArrayList<>())
                .add(text.replace("\\n", "\n").replace("\\", ""));
    }

    private synchronized List<String> listSent(Outlet outlet) {
        return List.copyOf(sent.getOrDefault(outlet, List.of()));
    }

    List<String> log() {
        return bot.log();
    }

    @Override
    public void close() {
        reader.close();
        bot.close();
        alertmanager.close();
        mattermost.close();
        discord.close();
        slack.close();
    }
}
