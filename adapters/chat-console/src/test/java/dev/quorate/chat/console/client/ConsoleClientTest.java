package dev.quorate.chat.console.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.console.ConsoleFixture;
import dev.quorate.chat.console.ConsoleProtocol;
import dev.quorate.chat.console.ListenException;
import dev.quorate.chat.console.Samples;
import dev.quorate.chat.console.SocketPeer;
import dev.quorate.core.finding.Report;
import dev.quorate.core.notice.MemberNames;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.RealDeadlines;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `quorate chat -c`, against a real socket.
final class ConsoleClientTest {
    @TempDir
    Path directory;

    private String typed = "";
    private boolean journal;
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @Test
    void a_question_prints_its_answer_with_the_time() throws Exception {
        try (var fixture = lodge().on("members", new Notice.Answered("ID   NAME\n1609 node2"))) {
            assertThat(said("members")).isEqualTo(0);
            assertThat(out()).isEqualTo("""
                02:11:40 UTC ID   NAME
                             1609 node2
                """);
            assertThat(fixture.nextReceived().text()).isEqualTo("members");
        }
    }

    @Test
    void people_read_a_members_name_and_json_keeps_the_plain_address() throws Exception {
        var answer = new Notice.Reported(Report.of(List.of(Report.Row.text("10.0.1.2 is down."))));
        var names = new MemberNames(Map.of("10.0.1.2", "node2"));
        try (var _ = lodge().on("diagnose", (to, place) -> to.showNotice(place, answer, names))) {
            run(options("diagnose", true, false, Optional.empty()));
            assertThat(out()).contains("10.0.1.2 is down.").doesNotContain("node2");

            said("diagnose");
            assertThat(out()).contains("node2 (10.0.1.2) is down.");
        }
    }

    @Test
    void an_unhealthy_cluster_is_exit_code_1() throws Exception {
        try (var _ = lodge().on("health", Samples.health(false))) {
            assertThat(said("health")).isEqualTo(1);
            assertThat(out()).isEqualTo("02:11:40 UTC unhealthy: 10.0.1.2 is down\n");
        }
    }

    @Test
    void json_is_one_object_a_line_of_ascii() throws Exception {
        try (var _ = lodge().on("members", new Notice.Answered("M\u00fcnchen\nBerlin"))) {
            assertThat(run(options("members", true, false, Optional.empty()))).isEqualTo(0);
            assertThat(out())
                    .startsWith("{\"at\":\"2026-11-22T02:11:40Z\",\"kind\":\"answer\",\"room\":\"console:ops\",")
                    .endsWith("\"text\":\"M\\u00FCnchen\\nBerlin\"}\n");
        }
    }

    @Test
    void with_the_journal_a_run_is_told_from_the_plan_to_its_end() throws Exception {
        journal = true;
        try (var _ = lodge().on(
                        "replace member 10.0.1.2",
                        Samples.card(RunState.WAITING),
                        Samples.voted("bob", true),
                        Samples.card(RunState.RUNNING, "bob", "carol"),
                        Samples.changed(RunState.RUNNING),
                        new Notice.Abridged(Samples.step(1, Notice.StepState.STARTED), ""),
                        Samples.journal("raft: stopped", "closed"),
                        Samples.step(1, Notice.StepState.VERIFIED),
                        Samples.changed(RunState.DONE))) {
            assertThat(said("replace member 10.0.1.2")).isEqualTo(0);
            assertThat(out())
                    .startsWith(
                            "02:11:40 UTC Replace member 10.0.1.2 in prod-eu   Needs 2 approvals from etcd-oncall (not"
                                    + " alice), until 02:26:40 UTC\n")
                    .containsOnlyOnce("1 Stop etcd")
                    .contains("\nNow    2 of 3 members up, can lose 0\n", "\nSay: approve " + Samples.PLAN)
                    .endsWith("""
                        02:11:40 UTC bob said yes to PLAN.
                        02:11:40 UTC running: plan PLAN
                        02:11:40 UTC started: step 1
                        02:11:40 UTC | 10.0.1.2 etcd2.service: raft: stopped
                        02:11:40 UTC | 10.0.1.2 etcd2.service: closed
                        02:11:40 UTC verified: step 1
                        02:11:40 UTC done: plan PLAN
                        """.replace("PLAN", Samples.PLAN));
        }
    }

    @Test
    void a_run_gets_the_lines_of_a_thread_and_a_halt_the_last_lines_of_its_host() throws Exception {
        try (var _ = halting()) {
            assertThat(said("retry")).isEqualTo(4);
            assertThat(out()).isEqualTo("""
                02:11:40 UTC step 1 in short
                02:11:40 UTC | 10.0.1.2 etcd2.service: bind: address already in use
                02:11:40 UTC needs-person: plan PLAN
                """.replace("PLAN", Samples.PLAN));
        }
    }

    @Test
    void a_step_shows_the_milestones_and_errors_of_its_journal_as_they_come_and_no_flood() throws Exception {
        var flood = IntStream.range(0, 26).mapToObj(at -> "Failed to reach " + (char) ('a' + at));
        try (var _ = lodge().on(
                        "retry",
                        Samples.journal(
                                "Starting etcd...", "added peer 7ac9", "Starting etcd...", "panic: 1", "panic: 2"),
                        Samples.journal(flood.toArray(String[]::new)),
                        Samples.journal("{\"level\":\"info\",\"msg\":\"ready to serve client requests\"}"),
                        new Notice.Abridged(Samples.step(1, Notice.StepState.VERIFIED), ""),
                        Samples.journal("Starting etcd..."),
                        Samples.changed(RunState.DONE))) {
            assertThat(said("retry")).isEqualTo(0);
            assertThat(out().lines().map(line -> line.replaceFirst(".* etcd2.service: ", "")))
                    .startsWith("Starting etcd...", "panic: 1", "Failed to reach a")
                    .containsSequence("Failed to reach d", "ready to serve client requests", "Starting etcd...")
                    .hasSize(9);
        }
    }

    @Test
    void json_has_every_line_in_full() throws Exception {
        try (var _ = halting()) {
            assertThat(run(options("retry", true, false, Optional.empty()))).isEqualTo(4);
            assertThat(out())
                    .hasLineCount(6)
                    .contains("started: step 1", "raft: stopped", "verified: step 1")
                    .doesNotContain("brief", "in short");
        }
    }

    private ConsoleFixture halting() throws ListenException {
        return lodge().on(
                        "retry",
                        new Notice.Abridged(Samples.step(1, Notice.StepState.STARTED), ""),
                        Samples.journal("raft: stopped"),
                        new Notice.Abridged(Samples.step(1, Notice.StepState.VERIFIED), "step 1 in short"),
                        new Notice.Abridged(Samples.step(2, Notice.StepState.STARTED), ""),
                        Samples.journal("bind: address already in use"),
                        Samples.changed(RunState.NEEDS_PERSON));
    }

    @Test
    void a_fault_told_to_the_room_is_no_complaint_about_the_command() throws Exception {
        var fault = new Notice.Broken("", "The record of a run asked for in another chat cannot be written.");
        try (var fixture = lodge()) {
            var room = new Place("console:ops", "");
            fixture.on("status", (to, place) -> {
                to.showNotice(room, fault);
                to.showNotice(place, new Notice.Answered("Nothing is open in this room."));
            });
            fixture.chat.showNotice(room, fault);
            assertThat(said("status")).isEqualTo(0);
            assertThat(out()).endsWith("Nothing is open in this room.\n").doesNotContain("cannot be written");
        }
    }

    @Test
    void without_waiting_the_posted_plan_is_the_end() throws Exception {
        try (var _ = lodge().on("replace member 10.0.1.2", Samples.card(RunState.WAITING))) {
            assertThat(run(options("replace member 10.0.1.2", false, true, Optional.empty())))
                    .isEqualTo(0);
        }
    }

    @Test
    void time_that_is_up_is_exit_code_3() throws Exception {
        try (var _ = lodge()) {
            assertThat(run(options("nobody answers", false, false, Optional.of(Duration.ofMillis(50)))))
                    .isEqualTo(3);
            assertThat(err()).contains("timed out while waiting");
        }
    }

    @Test
    @RealDeadlines
    void a_card_that_is_over_ends_the_wait_although_the_last_sentence_was_lost() throws Exception {
        try (var _ = lodge().on("x", Samples.card(RunState.WAITING), Samples.card(RunState.STOPPED))) {
            assertThat(said("x")).isEqualTo(4);
        }
    }

    @Test
    void a_run_that_was_asked_for_in_another_chat_is_approved_and_followed_to_its_end() throws Exception {
        try (var fixture = lodge()) {
            var room = new Place("console:ops", "");
            fixture.chat.showNotice(room, Samples.card(RunState.WAITING));
            fixture.on("approve " + Samples.PLAN, (to, place) -> {
                to.showNotice(room, Samples.voted("bob", true));
                to.showNotice(room, Samples.card(RunState.RUNNING, "bob"));
                to.showNotice(place, Samples.voted("bob", true));
                to.showNotice(room, Samples.step(1, Notice.StepState.VERIFIED));
                to.showNotice(room, Samples.changed(RunState.DONE));
            });
            assertThat(said("approve " + Samples.PLAN)).isEqualTo(0);
            assertThat(out())
                    .contains("bob said yes")
                    .contains("verified: step 1")
                    .endsWith("done: plan PLAN\n".replace("PLAN", Samples.PLAN));
        }
    }

    @Test
    void each_line_of_the_standard_input_is_said_once_the_one_before_is_finished() throws Exception {
        typed = "members\n\nhealth\n  help";
        try (var fixture = lodge().on("members", new Notice.Answered("1609 node2"))
                .on("health", Samples.health(false))
                .on("help", new Notice.Answered("Say `health`."))) {
            assertThat(said("-")).as("the last that was not good").isEqualTo(1);
            assertThat(out()).isEqualTo("""
                02:11:40 UTC 1609 node2

                02:11:40 UTC unhealthy: 10.0.1.2 is down

                02:11:40 UTC Say `health`.

                """);
            assertThat(fixture.heard).extracting(IncomingMessage::text).containsExactly("members", "health", "help");
        }
    }

    @Test
    @RealDeadlines
    void a_pipe_without_a_command_listens_to_the_room_until_it_has_one() throws Exception {
        try (var fixture = lodge().on("health", Samples.health(false))) {
            var pipe = new PipedOutputStream();
            var client = new ConsoleClient(
                    options("-", false, false, Optional.empty()),
                    new PipedInputStream(pipe),
                    new PrintStream(out, true, StandardCharsets.UTF_8),
                    new PrintStream(err, true, StandardCharsets.UTF_8));
            var task = new FutureTask<>(client::runOnPipe);
            Thread.ofVirtual().start(task);
            fixture.tell("console:ops", new Notice.Answered("Calling bob."));
            Await.until("the room's line", () -> out().contains("Calling bob."));
            pipe.write("health\n".getBytes(StandardCharsets.UTF_8));
            pipe.close();
            assertThat(Await.result("the client", task)).isEqualTo(1);
            assertThat(out()).containsOnlyOnce("unhealthy: 10.0.1.2 is down");
        }
    }

    @Test
    void a_line_without_a_bot_does_not_end_the_others() throws Exception {
        typed = "members\nhealth\n";
        assertThat(said("-")).isEqualTo(2);
        assertThat(out()).isEqualTo("\n\n");
        assertThat(err().lines()).hasSize(2);
    }

    @Test
    void without_a_bot_it_says_how_to_start_one() throws Exception {
        assertThat(said("health")).isEqualTo(2);
        assertThat(err())
                .isEqualTo("quorate: no bot listens at " + socket()
                        + ". If it is just starting, try again in a few seconds. Otherwise start it with `sudo"
                        + " systemctl start quorate` or `quorate serve --config FILE`.\n");
        assertThat(out()).isEmpty();
    }

    @Test
    void a_room_that_is_not_there_and_a_mask_that_is_not_allowed_are_wrong_usage() throws Exception {
        try (var _ = lodge()) {
            var options = options("health", false, false, Optional.empty());
            assertThat(run(with(options, Optional.of("kitchen"), Optional.empty())))
                    .isEqualTo(2);
            assertThat(out()).contains("There is no room kitchen");
            assertThat(run(with(options, Optional.of("ops"), Optional.of("alice"))))
                    .isEqualTo(2);
            assertThat(out()).contains("allow-as is not set");
        }
    }

    @Test
    void a_run_is_followed_across_a_restart_of_the_bot() throws Exception {
        var fixture = lodge().on("go", Samples.card(RunState.WAITING), Samples.changed(RunState.PAUSED));
        var client = start(options("go", false, false, Optional.empty()));
        fixture.nextReceived();
        fixture.close();
        try (var again = new ConsoleFixture(socket(), false, SocketPeer::fromKernel, Samples.AT.plusSeconds(5))) {
            again.tell("console:ops", Samples.changed(RunState.RUNNING));
            again.tell("console:ops", Samples.changed(RunState.DONE));
            assertThat(Await.result("the exit code", client)).isEqualTo(0);
        }
        assertThat(out()).contains("paused: ", "running: ", "done: ");
        assertThat(err()).contains("the connection to the bot was lost").contains("the bot is back");
    }

    @Test
    void a_question_is_not_asked_again_of_a_bot_that_was_restarted() throws Exception {
        var fixture = lodge();
        var client = start(options("health", false, false, Optional.empty()));
        fixture.nextReceived();
        fixture.close();
        try (var again = new ConsoleFixture(socket(), false, SocketPeer::fromKernel, Samples.AT.plusSeconds(5))) {
            assertThat(Await.result("the exit code", client)).isEqualTo(3);
            assertThat(again.heard).isEmpty();
        }
        assertThat(err()).contains("restarted before it answered");
    }

    @Test
    void a_bot_that_stays_away_is_given_up() throws Exception {
        var fixture = lodge().on("go", Samples.card(RunState.WAITING));
        var options = options("go", false, false, Optional.empty());
        var client = start(new ClientOptions(
                options.socket(),
                options.room(),
                options.as(),
                options.command(),
                false,
                false,
                false,
                Optional.empty(),
                false,
                false,
                Optional.empty(),
                Duration.ofMillis(10)));
        fixture.nextReceived();
        fixture.close();
        assertThat(Await.result("the exit code", client)).isEqualTo(3);
        assertThat(err()).contains("did not come back");
    }

    @Test
    void colors_and_hostile_lines_do_not_mix() throws Exception {
        var colors = new TranscriptFormatter(new LineColors(true), true);
        var line = ConsoleProtocol.newObject()
                .put("kind", "journal")
                .put("host", "h\u001b[2J")
                .put("text", "a\rb\u202e");
        assertThat(colors.format(new ChatLine(line)))
                .containsExactly("\u001b[2m             | h\\u{1b}[2J : a\\u{d}b\\u{202e}\u001b[0m");
    }

    @Test
    void a_here_document_in_a_refusal_ends_when_it_is_pasted_from_the_terminal() {
        var line = ConsoleProtocol.newObject()
                .put("kind", "refusal")
                .put("text", "Paste:\n  bash <<'END_1'\n  true\nEND_1\nOTHER");

        assertThat(new TranscriptFormatter(new LineColors(false), false).format(new ChatLine(line)))
                .endsWith("               true", "END_1", "             OTHER");
    }

    private Path socket() {
        return directory.resolve("chat.sock");
    }

    private ConsoleFixture lodge() throws ListenException {
        return ConsoleFixture.at(socket());
    }

    private int said(String command) {
        return run(options(command, false, false, Optional.empty()));
    }

    private int run(ClientOptions options) {
        return new ConsoleClient(
                        options,
                        new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8)),
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8))
                .run();
    }

    private FutureTask<Integer> start(ClientOptions options) {
        var task = new FutureTask<>(() -> run(options));
        Thread.ofVirtual().start(task);
        return task;
    }

    private String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    private String err() {
        return err.toString(StandardCharsets.UTF_8);
    }

    private ClientOptions options(String command, boolean json, boolean noWait, Optional<Duration> timeout) {
        return new ClientOptions(
                socket(),
                Optional.of("ops"),
                Optional.empty(),
                Optional.of(command),
                json,
                journal,
                noWait,
                timeout,
                false,
                false,
                Optional.empty(),
                Await.DEADLINE);
    }

    private static ClientOptions with(ClientOptions options, Optional<String> room, Optional<String> as) {
        return new ClientOptions(
                options.socket(),
                room,
                as,
                options.command(),
                options.json(),
                options.journal(),
                options.noWait(),
                options.timeout(),
                options.terminal(),
                options.color(),
                options.history(),
                options.reconnectTimeout());
    }
}
