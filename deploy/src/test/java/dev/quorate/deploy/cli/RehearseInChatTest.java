package dev.quorate.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.discord.fake.FakeDiscord;
import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.LongDeadlines;
import dev.quorate.core.testing.WallClock;
import dev.quorate.deploy.Main;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFolder;
import dev.quorate.deploy.mattermost.FakeMattermost;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `quorate rehearse --room`, from the command line to the fakes of the three chats.
@Tag("slow")
@Tag("programs")
final class RehearseInChatTest {
    private static final String LABEL = "Rehearsal: nothing real is changed.";
    private static final String SLACK_ROOM = "C024BE91L";
    private static final String SLACK_USER = "U024BE7LH";
    private static final String DISCORD_ROOM = "1100000000000000001";
    private static final String DISCORD_USER = "1000000000000000001";

    private final SkippingClock clock = new SkippingClock();

    @AutoClose
    private final FakeSlack slack = FakeSlack.start(clock);

    @AutoClose
    private final FakeDiscord discord = FakeDiscord.start(clock);

    @AutoClose
    private final FakeMattermost mattermost = new FakeMattermost();

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
    private final ConfigurationFolder folder;
    private final String chats;

    RehearseInChatTest(@TempDir Path temporary) throws IOException, InterruptedException {
        slack.channel(SLACK_ROOM, slack.person(SLACK_USER).id());
        discord.channel(DISCORD_ROOM);
        var _ = discord.person(DISCORD_USER);
        folder = ConfigurationFolder.in(temporary);
        folder.put("slack-bot", FakeSlack.BOT_TOKEN, "rw-------");
        folder.put("slack-app", FakeSlack.APP_TOKEN, "rw-------");
        folder.put("discord-token", FakeDiscord.TOKEN, "rw-------");
        folder.put("mattermost-token", FakeMattermost.TOKEN, "rw-------");
        var server = mattermost.settings(FakeMattermost.TOKEN);
        chats = """
            chats:
              slack: {mode: socket, bot-token-file: slack-bot, app-token-file: slack-app, api-url: "%s"}
              discord: {token-file: discord-token, guilds: ["%s"], api-url: "%s", gateway-url: "%s"}
              mattermost: {token-file: mattermost-token, url: "%s", socket-url: "%s"}
            """.formatted(
                        slack.apiUrl(),
                        FakeDiscord.GUILD,
                        discord.apiUrl(),
                        discord.gatewayUrl(),
                        server.url(),
                        server.socketUrl().orElseThrow());
        folder.write(chats);
    }

    @Test
    void a_click_in_slack_replaces_the_member_and_nothing_else_of_a_production_file_is_opened() {
        folder.write(chats + """
              console: {socket: chat.sock}
            store: sqlite:real.db
            defaults: {rooms: ["console:ops", "slack:C024BE91L"]}
            clusters:
              prod: {endpoints: ["http://127.0.0.1:1"], ssh: {user: core, key: missing}}
            """);
        slack.channel("C0OTHER01", slack.person("U0OTHER01").id());
        var rehearsal = start();
        var plan = awaitPlan();
        slack.person("U0OTHER01").mentions("C0OTHER01", "approve " + plan);
        slack.person("U0OTHER01").forges("C0OTHER01", slackCard(), "approve", "a".repeat(64));
        slack.awaitAcknowledgements();

        slack.person(SLACK_USER).clicks(SLACK_ROOM, slackCard(), "approve");

        assertEnds(rehearsal, 0, "ok    receive a click", "ok    confirm the voter", "ok    edit", "ok    upload");
        assertThat(slack.transcript(SLACK_ROOM, slackCard()))
                .contains("Started etcd.service", "3 of 3", "Result:", ".png");
        assertThat(slack.messages(SLACK_ROOM))
                .allSatisfy(message -> assertThat(slack.reads(message)).contains(LABEL));
        assertThat(slack.sent("C0OTHER01")).isEmpty();
        assertThat(slack.violations()).isEmpty();
        assertThat(output()).contains("answer one person: not tried").doesNotContain("U0OTHER01", "warn ");
        assertThat(folder.folder()).isDirectoryNotContaining("glob:**/{real.db,chat.sock}*");
        assertThat(output())
                .contains(
                        "quorate init --add-chat slack:" + SLACK_ROOM + " --add-person ", "--config " + folder.file());
    }

    @Test
    void without_any_file_of_settings_the_channel_sees_the_whole_night_and_no_button_outlives_it() {
        var rehearsal = start(
                folder.folder().resolve("none.yaml"),
                "--room=slack:" + SLACK_ROOM,
                "--set=api-url=" + slack.apiUrl(),
                "--set=bot-token-file=" + folder.folder().resolve("slack-bot"),
                "--set=app-token-file=" + folder.folder().resolve("slack-app"));
        awaitPlan();
        assertThat(readChannel())
                .containsSubsequence(
                        "etcd is down on 10.0.1.2 because its data is gone",
                        RehearsalBot.QUESTIONS.getFirst(),
                        RehearsalBot.QUESTIONS.getLast(),
                        "Replace member 10.0.1.2");
        slack.person(SLACK_USER).mentions(SLACK_ROOM, "give me a timeline for the postmortem");
        Await.until("the post-mortem", () -> slack.sent(SLACK_ROOM).toString().contains("Post-mortem: "));
        RehearsalBot.QUESTIONS.forEach(question -> slack.person(SLACK_USER).mentions(SLACK_ROOM, question));
        Await.until("the warning", () -> slack.sent(SLACK_ROOM).toString().contains("do not reboot 10.0.1.1"));
        Await.until(
                "the cause",
                () -> slack.messages(SLACK_ROOM).stream()
                        .anyMatch(message ->
                                message.has("thread_ts") && slack.reads(message).contains("because its data is gone")));

        slack.person(SLACK_USER).clicks(SLACK_ROOM, slackCard(), "approve");

        assertEnds(rehearsal, 0, "quorate init --no-ssh ENDPOINT --add-chat", "next: run the command above");
        assertThat(readChannel()).contains("Resolved. rehearsal is healthy");
        assertThat(slack.sent(SLACK_ROOM))
                .noneMatch(sent -> sent.matches("(?s).*\"button\".*\"(replace member|diagnose|ack) [\\w.]+\".*"));
        assertThat(slack.violations()).isEmpty();
        assertCommandConnects("slack", SLACK_USER, SLACK_ROOM);
    }

    private String readChannel() {
        return slack.messages(SLACK_ROOM).stream().map(slack::reads).collect(Collectors.joining("\n"));
    }

    @Test
    void a_second_rehearsal_in_discord_gets_a_card_of_its_own_and_leaves_other_channels_alone() {
        var other = "1100000000000000002";
        discord.channel(other);
        var user = discord.person(DISCORD_USER);
        var first = start("--room=discord:" + DISCORD_ROOM);
        user.mentions(DISCORD_ROOM, "deny " + awaitPlan() + " because I want to see that");
        assertEnds(first, 1, "The plan was denied", "next: run this command again");
        printed.reset();
        // Discord lets a bot begin only one session in five seconds.
        clock.skip(Duration.ofSeconds(6));

        var second = start("--room=discord:" + DISCORD_ROOM);
        awaitPlan();
        var card = discord.messages(DISCORD_ROOM).getLast();
        var id = card.path("id").asText();
        Await.until("the commands", () -> !discord.commands(FakeDiscord.GUILD).isEmpty());
        var elsewhere = user.commands(other, "quorate status");
        assertThat(user.commands(DISCORD_ROOM, "quorate status").awaitAnswer().toString())
                .contains(LABEL);
        var form =
                user.clicks(DISCORD_ROOM, id, card.findValuesAsText("custom_id").getFirst());
        form.awaitAnswer();
        user.submits(form, Map.of());

        assertEnds(second, 0, "ok    receive a click", "ok    upload");
        assertThat(elsewhere.isAnswered()).isFalse();
        assertThat(discord.transcript(id)).contains("Started etcd.service", "3 of 3", "Result:");
        assertThat(discord.sent(DISCORD_ROOM))
                .isNotEmpty()
                .allMatch(sent -> sent.toString().contains(LABEL));
        assertThat(discord.sent(id))
                .isNotEmpty()
                .allMatch(sent -> sent.toString().contains(LABEL));
        assertThat(discord.violations()).isEmpty();
        assertCommandConnects("discord", DISCORD_USER, DISCORD_ROOM);
    }

    @Test
    void a_typed_approval_in_mattermost_replaces_the_member() {
        var rehearsal = start("--room=mattermost:" + FakeMattermost.id("ops"));

        mattermost.says("bob", "ops", "", "@quorate approve " + awaitPlan());

        assertEnds(rehearsal, 0, "ok    receive a typed message", "ok    upload");
        assertThat(output()).doesNotContainIgnoringCase("click");
        assertThat(mattermost.told())
                .allMatch(text -> text.startsWith(LABEL))
                .anyMatch(text -> text.contains("Result:"));
        assertCommandConnects("mattermost", FakeMattermost.id("bob"), FakeMattermost.id("ops"));
    }

    @Test
    void a_guest_cannot_approve_and_an_interrupt_closes_every_card() {
        slack.changeUser(slack.person("U0GUEST01").id(), user -> user.addProperty("is_restricted", true));
        var rehearsal = start("--room=slack:" + SLACK_ROOM);
        awaitPlan();
        slack.person("U0GUEST01").clicks(SLACK_ROOM, slackCard(), "approve");
        Await.until("the refusal", () -> output().contains("is a guest"));
        slack.person(SLACK_USER).mentions(SLACK_ROOM, "remove member 10.0.1.2 because I want to see that");
        Await.until("a second card", () -> countLiveCards() == 2);

        rehearsal.thread().interrupt();

        assertEnds(rehearsal, 1, "was interrupted", "fail  confirm the voter", "is a guest", "next: correct");
        assertThat(countLiveCards()).isZero();
    }

    @Test
    void a_signal_lets_the_process_close_its_card_and_print_the_report() throws IOException {
        var log = folder.folder().resolve("output");
        var process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        LongDeadlines.jvmOption(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "rehearse",
                        "--room=slack:" + SLACK_ROOM,
                        "--config=" + folder.file())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            Await.until("the plan", () -> Files.readString(log).contains("type: approve"));
        } finally {
            process.destroy();
        }

        assertThat(Await.exitCode("the end", process)).isNotZero();
        assertThat(countLiveCards()).isZero();
    }

    @Test
    void without_events_the_plan_expires_and_the_report_says_what_to_check() {
        var rehearsal = start("--room=slack:" + SLACK_ROOM);
        awaitPlan();

        clock.skip(Duration.ofMinutes(16));

        assertEnds(rehearsal, 3, "The plan expired", "none arrived", "next: no event arrived");
        assertThat(countLiveCards()).isZero();
    }

    @Test
    void a_refused_upload_fails_the_rehearsal_although_the_repair_is_done() {
        var rehearsal = start("--room=slack:" + SLACK_ROOM);
        awaitPlan();
        slack.faults().only("files.getUploadURLExternal");
        slack.faults().answerOddly("{\"ok\":false,\"error\":\"file_uploads_disabled\"}");

        slack.person(SLACK_USER).clicks(SLACK_ROOM, slackCard(), "approve");

        assertEnds(
                rehearsal, 1, "member was replaced", "fail  upload a file", "file_uploads_disabled", "next: correct");
    }

    @Test
    void a_card_that_never_appears_ends_with_a_report() {
        slack.faults().only("chat.postMessage");
        slack.faults().serverErrors(Integer.MAX_VALUE);
        var rehearsal = start("--room=slack:" + SLACK_ROOM);
        Await.until("the request", () -> output().contains("colleague asks"));
        var before = slack.calls();
        Await.until("repeated attempts", () -> slack.calls() > before + 3);

        Await.until("the end", () -> {
            clock.skip(Duration.ofMinutes(1));
            return rehearsal.exitCode().isDone();
        });

        assertEnds(rehearsal, 3, "did not appear", "fail  post in the channel", "HTTP 5", "next: correct");
    }

    @Test
    void a_wrong_channel_or_token_fails_before_anything_is_posted() {
        assertEnds(start("--room=slack:C0MISSING"), 1, "fail ", "C0MISSING", "Nothing was posted");
        printed.reset();
        folder.put("slack-bot", "xoxb-wrong", "rw-------");
        assertEnds(start("--room=slack:" + SLACK_ROOM), 1, "fail ", "invalid_auth", "Nothing was posted");
        assertThat(slack.sent(SLACK_ROOM)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--room=slack:#ops | '' | as in --room slack:C024BE91L or",
                "--socket=chat.sock | '' | takes neither --room nor --config",
                "--room=slack:C024BE91L | '' | Put the bot token (xoxb-...) into the file slack-bot",
                "--room=discord:1100000000000000001 | '' | --set guilds=VALUE",
                "--room=slack:C024BE91L | store: sqlite:real.db | into the file slack-app",
                "-- | store: sqlite:real.db | Name the channel",
                "-- | clusters: {a: {rooms: [slack:C01, slack:C02]}} | --room slack:C01 or --room slack:C02."
            })
    void wrong_usage_is_told_what_to_type(String option, String yaml, String advice) {
        assertThat(new Cli(out, out).run("rehearse", "--config=" + folder.write(yaml), option))
                .isEqualTo(2);
        assertThat(output()).contains(advice);
    }

    private record Started(Thread thread, FutureTask<Integer> exitCode) {}

    private Started start(String... options) {
        return start(folder.file(), options);
    }

    private Started start(Path config, String... options) {
        var words = Stream.concat(Stream.of("rehearse", "--config=" + config), Stream.of(options));
        var task = new FutureTask<>(
                CommandList.parse(clock, new CommandOutput(out, out), words.toArray(String[]::new))::run);
        return new Started(Thread.ofVirtual().start(task), task);
    }

    private String awaitPlan() {
        var prompt = Pattern.compile("type: approve (\\w{8})");
        return Await.value("the plan", () -> prompt.matcher(output()).results().findFirst())
                .group(1);
    }

    private void assertEnds(Started rehearsal, int exitCode, String... report) {
        var actual = Await.result("the end", rehearsal.exitCode());
        assertThat(output()).containsSubsequence(report);
        assertThat(actual).as(output()).isEqualTo(exitCode);
    }

    /// Runs the printed command on a configuration that has only the terminal chat.
    private void assertCommandConnects(String chat, String user, String channel) {
        var command = output().lines()
                .filter(line -> line.contains("quorate init"))
                .findFirst()
                .orElseThrow();
        var words = command.substring(command.indexOf("--add-chat"))
                .replace("'", "")
                .replaceFirst(" --config .*", "");
        var config = folder.put("bot.yaml", ConfigurationFolder.CONSOLE_ONLY, "rw-r--r--");

        assertThat(new Cli(out, out).run(("init --config " + config + " " + words).split(" ", -1)))
                .as(output())
                .isZero();

        var configuration = ConfigurationFile.read(config);
        assertThat(configuration.rooms()).containsExactly("console:ops", chat + ":" + channel);
        assertThat(configuration.people().findByAccount(People.Account.ofId(chat, user)))
                .isPresent();
        assertThat(ConfigurationFile.readChatKeys(config, chat))
                .isEqualTo(ConfigurationFile.readChatKeys(folder.file(), chat));
    }

    private String slackCard() {
        return slack.messages(SLACK_ROOM).stream()
                .filter(message -> slack.reads(message).contains(", made at "))
                .findFirst()
                .orElseThrow()
                .get("ts")
                .getAsString();
    }

    private long countLiveCards() {
        return slack.messages(SLACK_ROOM).stream()
                .filter(message -> message.toString().contains("\"action_id\":\"approve"))
                .count();
    }

    private String output() {
        return printed.toString(StandardCharsets.UTF_8);
    }

    /// The real time, plus what a test has skipped.
    private static final class SkippingClock implements Clock {
        private final Clock real = new WallClock();
        private Duration skipped = Duration.ZERO;

        synchronized void skip(Duration time) {
            skipped = skipped.plus(time);
        }

        @Override
        public synchronized Instant now() {
            return real.now().plus(skipped);
        }

        @Override
        public void pause(Duration time) throws InterruptedException {
            real.pause(time);
        }
    }
}
