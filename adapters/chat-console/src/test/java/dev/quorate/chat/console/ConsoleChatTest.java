package dev.quorate.chat.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.Origin;
import dev.quorate.core.approval.Request;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.data.WipedDataCause;
import dev.quorate.core.finding.Report;
import dev.quorate.core.json.StoredJson;
import dev.quorate.core.layout.MessageLayout;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Rooms behind a real socket.
final class ConsoleChatTest {
    private static final String ME = System.getProperty("user.name");

    @TempDir
    Path directory;

    private Path socket;
    private ConsoleFixture fixture;

    @BeforeEach
    void open() throws Exception {
        socket = directory.resolve("chat.sock");
        fixture = ConsoleFixture.at(socket);
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void whoever_speaks_is_the_user_that_the_kernel_names() throws Exception {
        try (var rawClient = fixture.rawClient().in("ops")) {
            rawClient.send("{\"say\":\"health\"}");
            var thread = rawClient.next().path("heard").asText();
            assertThat(fixture.nextReceived())
                    .isEqualTo(IncomingMessage.addressed(
                            People.Account.ofId("unix", ME), new Place("console:ops", thread), "health"));
        }
    }

    @Test
    void a_private_link_reaches_the_asker_and_neither_the_room_nor_its_backlog() throws Exception {
        fixture.on("page", (chat, place) -> {
            var _ = chat.sendPrivateLink(place, "yours", new MessageLayout.Link("Open", "http://secret"));
            chat.showNotice(place, new Notice.Answered("end"));
        });
        try (var asker = fixture.rawClient().in("ops");
                var other = fixture.rawClient().in("ops")) {
            asker.send("{\"say\":\"page\"}");
            assertThat(asker.textsUpTo("end")).contains("yours\nhttp://secret");
            assertThat(other.textsUpTo("end").toString()).doesNotContain("secret");
            try (var late = fixture.rawClient().in("ops")) {
                assertThat(late.textsUpTo("end").toString()).doesNotContain("secret");
            }
        }
    }

    @Test
    void a_log_line_of_a_pod_keeps_its_host_and_gets_the_own_name_of_the_pod() throws Exception {
        var pod = new Address("etcd-1.etcd.store.svc.cluster.local");
        var like = Samples.card(RunState.RUNNING).card();
        var plan = PodNames.of(Stream.of(pod)).addTo(like.plan());
        var request = new Request(
                plan, StoredJson.digestOfNew(plan), like.request().rule(), Samples.AT, Samples.AT, Origin.UNKNOWN);
        var card = new Card(
                like.run(),
                request,
                like.state(),
                like.mark(),
                0,
                List.of(),
                "",
                Samples.AT,
                Duration.ZERO,
                like.via(),
                Card.Now.UNKNOWN);
        fixture.on("status", (chat, place) -> {
            chat.showNotice(place, new Notice.CardShown(card));
            chat.showNotice(
                    place, new Notice.HostLines(like.run(), "plan", like.mark(), pod, "etcd", List.of("ready")));
        });
        try (var rawClient = fixture.rawClient().in("ops")) {
            rawClient.send("{\"say\":\"status\"}");
            assertThat(rawClient.next().has("heard")).isTrue();
            assertThat(rawClient.next().path("kind").asText()).isEqualTo("plan");

            var line = rawClient.next();
            assertThat(line.path("host").asText()).isEqualTo(pod.value());
            assertThat(line.path("pod").asText()).isEqualTo("etcd-1");
        }
    }

    @Test
    void each_thing_said_opens_a_thread_and_its_answers_come_back_in_it() throws Exception {
        fixture.on("members", new Notice.Answered("three"));
        try (var rawClient = fixture.rawClient().in("ops")) {
            rawClient.send("{\"say\":\"members\"}").send("{\"say\":\"members\"}");
            var first = rawClient.next().path("heard").asText();
            assertThat(rawClient.next().path("thread").asText()).isEqualTo(first);
            var second = rawClient.next().path("heard").asText();
            assertThat(rawClient.next().path("thread").asText())
                    .isEqualTo(second)
                    .isNotEqualTo(first);
        }
    }

    /// Both bots begin threads in the same second, and what is said in them is kept in one store.
    @Test
    void no_two_bots_ever_begin_the_same_thread() throws Exception {
        var threads = new HashSet<String>();
        for (var number = 0; number < 20; number++) {
            try (var bot = ConsoleFixture.at(directory.resolve(number + ".sock"));
                    var rawClient = bot.rawClient().in("ops")) {
                rawClient.send("{\"say\":\"health\"}");
                threads.add(rawClient.next().path("heard").asText());
            }
        }
        assertThat(threads).hasSize(20);
    }

    @Test
    void what_was_told_before_is_shown_with_the_time_of_then() throws Exception {
        try (var rawClient = fixture.rawClient().in("ops")) {
            var then = Samples.AT.minusSeconds(60);
            fixture.chat.show(new Place("console:ops", "elsewhere"), new Notice.Answered("three"), then);
            assertThat(rawClient.next().path("at").asText()).isEqualTo(then.toString());
        }
    }

    @Test
    void nobody_speaks_as_somebody_else_without_allow_as() throws Exception {
        try (var rawClient = fixture.rawClient()) {
            rawClient.send("{\"room\":\"ops\",\"as\":\"alice\"}");
            assertThat(rawClient.text()).contains("allow-as is not set").contains("Connect without `as`");
            rawClient.send("{\"say\":\"health\"}");
            assertThat(rawClient.text()).contains("Say hello first");
            assertThat(fixture.heard).isEmpty();
        }
    }

    @Test
    void with_allow_as_root_speaks_as_anybody_and_the_others_see_who_it_was() throws Exception {
        try (var drill = new ConsoleFixture(
                        directory.resolve("drill.sock"), true, _ -> new SocketPeer("root", true, Optional.empty()));
                var rawClient = drill.rawClient();
                var other = drill.rawClient().in("ops")) {
            rawClient.send("{\"room\":\"ops\",\"as\":\"alice\"}").send("{\"say\":\"approve 7f3a\"}");
            assertThat(drill.nextReceived().account()).hasToString("unix:alice said by root");
            assertThat(other.next().path("who").asText()).isEqualTo("alice (said by root)");
        }
    }

    @Test
    void whoever_is_somebody_else_by_sudo_is_named_with_their_own_login() throws Exception {
        SocketPeer.Source sudo = _ -> new SocketPeer("bob", false, Optional.of("alice"));
        try (var chat = new ConsoleFixture(directory.resolve("sudo.sock"), false, sudo);
                var rawClient = chat.rawClient().in("ops");
                var other = chat.rawClient().in("ops")) {
            rawClient.send("{\"say\":\"approve 7f3a\"}");
            assertThat(chat.nextReceived().account()).isEqualTo(People.Account.of("unix:bob, logged in as alice"));
            assertThat(other.next().path("who").asText()).isEqualTo("bob, logged in as alice");
        }
    }

    @Test
    void with_allow_as_only_root_speaks_as_anybody() throws Exception {
        try (var drill = new ConsoleFixture(
                        directory.resolve("drill.sock"),
                        true,
                        _ -> new SocketPeer("mallory", false, Optional.empty()));
                var rawClient = drill.rawClient()) {
            rawClient.send("{\"room\":\"ops\",\"as\":\"alice\"}");
            assertThat(rawClient.text()).contains("only root may, and you are mallory");
        }
    }

    @Test
    void everybody_in_a_room_sees_everything_and_other_rooms_nothing_of_it() throws Exception {
        try (var one = fixture.rawClient().in("ops");
                var two = fixture.rawClient().in("ops");
                var far = fixture.rawClient().in("dev")) {
            fixture.tell("console:ops", new Notice.Answered("for ops"));
            fixture.tell("console:dev", new Notice.Answered("for dev"));
            assertThat(one.text()).isEqualTo("for ops");
            assertThat(two.text()).isEqualTo("for ops");
            assertThat(far.text()).isEqualTo("for dev");
        }
    }

    @Test
    void what_somebody_says_is_overheard_by_the_others_and_not_echoed() throws Exception {
        fixture.on("hello", new Notice.Answered("good morning"));
        try (var one = fixture.rawClient().in("ops");
                var two = fixture.rawClient().in("ops")) {
            one.send("{\"say\":\"hello\"}");
            assertThat(one.next().has("heard")).isTrue();
            assertThat(one.text()).isEqualTo("good morning");
            var overheard = two.next();
            assertThat(overheard.path("kind").asText()).isEqualTo("said");
            assertThat(overheard.path("who").asText()).isEqualTo(ME);
            assertThat(two.text()).isEqualTo("good morning");
        }
    }

    @Test
    void an_unknown_room_is_answered_with_those_there_are() throws Exception {
        try (var rawClient = fixture.rawClient()) {
            assertThat(rawClient.send("{\"room\":\"kitchen\"}").text())
                    .isEqualTo("There is no room kitchen. Choose one of console:ops, console:dev.");
            assertThat(rawClient.send("{}").text()).startsWith("Say which room.");
            assertThat(rawClient.in("ops")).isNotNull();
        }
    }

    @Test
    void garbage_is_answered_and_the_conversation_goes_on() throws Exception {
        fixture.on("health", Samples.health(true));
        try (var rawClient = fixture.rawClient().in("ops")) {
            for (var garbage : new String[] {
                "",
                "null",
                "[]",
                "7",
                "{",
                "\u0000\u0001",
                "{\"say\":{}}",
                "{\"say\":1}",
                "{\"say\":\"a\"}{}",
                "[[[[[[[[[[[[[[[[[[[[[[[[[[[[",
                "{\"say\":\"a\",\"say\":\"b\"}"
            }) {
                assertThat(rawClient.send(garbage).next().path("kind").asText())
                        .as(garbage)
                        .isEqualTo("error");
            }
            assertThat(rawClient.send("{\"shout\":\"health\"}").text()).contains("no field `shout`");
            assertThat(rawClient.send("{\"say\":\"a\",\"complete\":\"b\"}").text())
                    .contains("a line of their own");
            assertThat(rawClient.send("{\"room\":\"dev\"}").text()).contains("in a room already");
            assertThat(rawClient.send("{\"say\":\" \"}").text()).contains("nothing");
            assertThat(rawClient.send("{\"say\":\"health\"}").next().has("heard"))
                    .isTrue();
            assertThat(fixture.nextReceived().text()).isEqualTo("health");
            assertThat(fixture.heard).isEmpty();
        }
    }

    @Test
    void a_line_that_is_too_long_is_skipped_and_the_next_one_handled() throws Exception {
        try (var rawClient = fixture.rawClient().in("ops")) {
            rawClient.send("{\"say\":\"" + "x".repeat(ConsoleProtocol.MAX_REQUEST_BYTES) + "\"}");
            assertThat(rawClient.text()).contains("longer than 65536 bytes");
            rawClient.send("{\"say\":\"" + "x".repeat(5000) + "\"}");
            assertThat(rawClient.text()).contains("1 to 4000 characters").contains("5000");
            rawClient.send("{\"say\":\"health\"}");
            assertThat(fixture.nextReceived().text()).isEqualTo("health");
        }
    }

    @Test
    void a_cause_that_comes_after_the_call_is_printed_whole_and_only_once() throws Exception {
        var headline = Report.Row.headline("prod is degraded.");
        var cause = WipedDataCause.DATA_WIPED.on(new Address("10.0.1.2"), "Its data is gone.");
        var explained =
                Report.of(List.of(headline, Report.Row.text(cause.summary()))).about(List.of(cause));
        tellIncident(Notice.Incident.Stage.BEGUN, Report.of(List.of(headline)));
        tellIncident(Notice.Incident.Stage.CHANGED, explained);
        tellIncident(Notice.Incident.Stage.CHANGED, explained);

        try (var rawClient = fixture.rawClient().in("ops")) {
            assertThat(rawClient.text()).isEqualTo(headline.text());
            assertThat(rawClient.next().has(ConsoleProtocol.BRIEF_FIELD)).isFalse();
            assertThat(rawClient.next().path(ConsoleProtocol.BRIEF_FIELD).asText())
                    .isEqualTo(headline.text());
        }
    }

    private void tellIncident(Notice.Incident.Stage stage, Report report) {
        fixture.tell(
                "console:ops",
                new Notice.Incident("prod/members/1", "prod", stage, report, List.of(), Optional.empty()));
    }

    @Test
    void whoever_comes_later_reads_the_last_lines_and_every_open_card() throws Exception {
        fixture.tell("console:ops", Samples.card(RunState.WAITING));
        for (var number = 0; number < 2 * ConsoleRoom.BACKLOG_LINES; number++) {
            fixture.tell("console:ops", new Notice.Answered("line " + number));
        }
        fixture.tell("console:ops", new Notice.Answered("mark"));
        try (var rawClient = fixture.rawClient().in("ops")) {
            assertThat(rawClient.next().path("kind").asText()).isEqualTo("plan");
            assertThat(rawClient.textsUpTo("mark"))
                    .hasSize(ConsoleRoom.BACKLOG_LINES - 1)
                    .startsWith("line 501");
        }
    }

    @Test
    void a_card_that_is_over_is_not_shown_to_those_who_come_later() throws Exception {
        fixture.tell("console:ops", Samples.card(RunState.WAITING));
        fixture.tell("console:ops", Samples.card(RunState.DENIED));
        for (var number = 0; number < ConsoleRoom.BACKLOG_LINES; number++) {
            fixture.tell("console:ops", new Notice.Answered("line " + number));
        }
        try (var rawClient = fixture.rawClient().in("ops")) {
            assertThat(rawClient.text()).isEqualTo("line 0");
        }
    }

    @Test
    void whoever_comes_back_reads_on_where_it_left_also_after_a_restart() throws Exception {
        fixture.tell("console:ops", new Notice.Answered("one"));
        fixture.tell("console:ops", new Notice.Answered("two"));
        long seen;
        try (var rawClient = fixture.rawClient().in("ops")) {
            seen = rawClient.next().path("seq").asLong();
        }
        try (var rawClient = fixture.rawClient()) {
            rawClient.send("{\"room\":\"ops\",\"after\":" + seen + "}");
            assertThat(rawClient.next().has("welcome")).isTrue();
            assertThat(rawClient.text()).isEqualTo("two");
        }
        fixture.close();
        try (var again = new ConsoleFixture(socket, false, SocketPeer::fromKernel, Samples.AT.plusSeconds(5));
                var rawClient = again.rawClient()) {
            again.tell("console:ops", new Notice.Answered("three"));
            rawClient.send("{\"room\":\"ops\",\"after\":" + seen + "}");
            assertThat(rawClient.next().has("welcome")).isTrue();
            assertThat(rawClient.text()).isEqualTo("three");
        }
    }

    @Test
    void a_client_that_reads_too_slowly_is_told_so_and_dropped_and_nobody_waits_for_it() throws Exception {
        try (var slow = fixture.rawClient().in("ops");
                var quick = fixture.rawClient().in("dev")) {
            for (var number = 0; number < 3 * SendQueue.MAX_QUEUED_LINES; number++) {
                fixture.tell("console:ops", new Notice.Answered("line " + number));
            }
            fixture.tell("console:dev", new Notice.Answered("meanwhile"));
            assertThat(quick.text()).isEqualTo("meanwhile");
            var last = "";
            for (var read = slow.read(); read instanceof BoundedLineReader.Line(var text); read = slow.read()) {
                last = text;
            }
            assertThat(last).contains("\"kind\":\"error\"").contains("You read too slowly: 10000 lines");
        }
    }

    @Test
    void completion_comes_from_the_grammar() throws Exception {
        try (var rawClient = fixture.rawClient().in("ops")) {
            assertThat(rawClient.send("{\"complete\":\"re\"}").next().path("candidates"))
                    .extracting(candidate -> candidate.asText())
                    .containsExactly("replace member", "resume", "retry");
        }
    }

    @Test
    void a_fault_in_the_handler_is_told_to_the_speaker_in_its_thread() throws Exception {
        fixture.on("boom", (_, _) -> {
            throw new IllegalStateException("a bug");
        });
        try (var rawClient = fixture.rawClient().in("ops")) {
            var thread =
                    rawClient.send("{\"say\":\"boom\"}").next().path("heard").asText();
            var error = rawClient.next();
            assertThat(error.path("thread").asText()).isEqualTo(thread);
            assertThat(error.path("text").asText())
                    .contains("your command was not run")
                    .doesNotContain("a bug");
        }
    }

    @Test
    void the_last_words_of_a_bot_that_goes_down_are_read_to_the_end() throws Exception {
        try (var rawClient = fixture.rawClient().in("ops")) {
            for (var number = 0; number < 100; number++) {
                fixture.tell("console:ops", new Notice.Answered("line " + number));
            }
            fixture.close();
            assertThat(rawClient.textsUpTo("line 99")).hasSize(99);
            assertThat(rawClient.read()).isInstanceOf(BoundedLineReader.End.class);
            assertThat(socket).doesNotExist();
        }
    }

    @Test
    void a_client_that_arrives_during_a_reload_does_not_stay_with_the_closed_bot() throws Exception {
        fixture.close();
        fixture = new ConsoleFixture(socket, false, channel -> {
            fixture.close();
            return SocketPeer.fromKernel(channel);
        });
        try (var rawClient = fixture.rawClient()) {
            assertThat(rawClient.read()).isInstanceOf(BoundedLineReader.End.class);
        }
    }
}
