package dev.quorate.chat.slack.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.run.Place;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

final class SlackDirectoryTest {
    private static final String ALICE = "U024BE7LH";
    private static final String ROOM = "C024BE91L";
    private static final String TS = "1712345678.000100";
    private static final SlackToken TOKEN = new SlackToken(FakeSlack.BOT_TOKEN);

    private final SettableClock clock = new SettableClock(Instant.parse("2026-11-22T02:11:40Z"));
    private FakeSlack slack;
    private SlackClient api;
    private SlackDirectory directory;

    @BeforeEach
    void start() throws InterruptedException {
        slack = FakeSlack.start(clock);
        api = new SlackClient(slack.apiUrl(), TOKEN, DirectNetwork.INSTANCE, clock);
        slack.person(ALICE);
        slack.channel(ROOM, ALICE);
        directory = fresh();
    }

    @AfterEach
    void stop() {
        api.close();
        slack.close();
    }

    /// One variant of a user or a room, and whether it is allowed to decide.
    private record Shape(String name, boolean allowed, Consumer<JsonObject> user, Consumer<JsonObject> room) {}

    @TestFactory
    Stream<DynamicTest> sixty_shapes_of_users_and_rooms() {
        var shapes = Stream.of(normal(), users(), rooms(), both())
                .flatMap(shape -> shape)
                .toList();
        assertThat(shapes).hasSizeGreaterThanOrEqualTo(60);
        return shapes.stream().map(shape -> DynamicTest.dynamicTest(shape.name(), () -> decides(shape)));
    }

    @Test
    void a_hundred_rooms_at_once_are_looked_up_no_faster_than_slack_allows_and_none_is_in_doubt() {
        var rooms = IntStream.range(0, 100).mapToObj("C0ROOM%03d"::formatted).toList();
        rooms.forEach(room -> slack.channel(room, ALICE));
        assertThat(rooms)
                .allSatisfy(room -> assertThat(directory.refusalFor(
                                account(ALICE),
                                SlackLocation.inThread(room, TS, ALICE)
                                        .orElseThrow()
                                        .toPlace()))
                        .isEmpty());
        assertThat(slack.violations()).isEmpty();
    }

    @Test
    void a_channel_without_the_bot_is_told_from_one_that_slack_does_not_tell_of() {
        slack.channel("C0AWAY001", ALICE);
        slack.changeRoom("C0AWAY001", room -> set(room, "is_member", false));
        assertThat(directory.isBotAbsent("C0AWAY001")).isTrue();
        assertThat(directory.isBotAbsent("C0HIDDEN1")).isTrue();
        assertThat(directory.isBotAbsent(ROOM)).isFalse();
        slack.faults().outage(true);
        assertThat(directory.isBotAbsent("C0OTHER01")).isFalse();
    }

    private void decides(Shape shape) {
        slack.person("U0FRESH01");
        slack.channel("C0FRESH01", "U0FRESH01");
        slack.changeUser("U0FRESH01", shape.user());
        slack.changeRoom("C0FRESH01", shape.room());
        clock.advance(Duration.ofMinutes(5));

        var doubt = directory.refusalFor(
                account("U0FRESH01"),
                SlackLocation.inThread("C0FRESH01", TS, "U0FRESH01")
                        .orElseThrow()
                        .toPlace());
        slack.changeUser("U0FRESH01", user -> List.copyOf(user.keySet()).forEach(user::remove));
        slack.changeUser("U0FRESH01", user -> set(user, "id", "U0FRESH01", "team_id", FakeSlack.TEAM));

        assertThat(doubt.isEmpty()).as("%s", doubt).isEqualTo(shape.allowed());
        doubt.ifPresent(refusal -> assertThat(List.of(refusal.what(), refusal.why(), refusal.instead()))
                .allMatch(sentence -> sentence.endsWith(".")));
    }

    private static Stream<Shape> normal() {
        return Stream.of(
                allowed("a full member", user -> {}),
                allowed("a profile that the SDK cannot parse", user -> set(user, "profile", "odd", "updated", "never")),
                new Shape("a topic that the SDK cannot parse", true, user -> {}, room -> set(room, "topic", "odd")),
                allowed("an administrator", user -> set(user, "is_admin", true)),
                allowed("an owner", user -> set(user, "is_owner", true)),
                allowed("the primary owner", user -> set(user, "is_primary_owner", true)),
                allowed("one without a second factor", user -> set(user, "has_2fa", false)),
                allowed("one that is away", user -> set(user, "presence", "away")),
                allowed("all false", user -> set(user, "is_bot", false, "is_restricted", false, "is_stranger", false)),
                new Shape("a private channel", true, user -> {}, room -> set(room, "is_private", true)),
                new Shape("a person who authorized the app", true, user -> set(user, "is_app_user", true), room -> {}),
                new Shape("the general channel", true, user -> {}, room -> set(room, "is_general", true)),
                new Shape("our own context", true, user -> {}, room -> set(room, "context_team_id", FakeSlack.TEAM)));
    }

    private static Stream<Shape> users() {
        return Stream.of(
                denied("deactivated", user -> set(user, "deleted", true)),
                denied("a guest", user -> set(user, "is_restricted", true)),
                denied("a guest of one channel", user -> set(user, "is_ultra_restricted", true)),
                denied("both kinds of guest", user -> set(user, "is_restricted", true, "is_ultra_restricted", true)),
                denied("a stranger", user -> set(user, "is_stranger", true)),
                denied("a bot", user -> set(user, "is_bot", true)),
                denied("a workflow bot", user -> set(user, "is_workflow_bot", true)),
                denied("a connector bot", user -> set(user, "is_connector_bot", true)),
                denied("another team", user -> set(user, "team_id", "T0OTHER")),
                denied("no team", user -> user.remove("team_id")),
                denied("an empty team", user -> set(user, "team_id", "")),
                denied("our team in lower case", user -> set(user, "team_id", FakeSlack.TEAM.toLowerCase(Locale.ROOT))),
                denied("another enterprise", user -> set(user, "enterprise_id", "E0OTHER")),
                denied("an enterprise user of another", user -> enterprise(user, "E0OTHER")),
                denied("invited", user -> set(user, "is_invited_user", true)),
                denied("another id than asked", user -> set(user, "id", "U0OTHER01")),
                denied("no id", user -> user.remove("id")),
                denied("Slackbot's id", user -> set(user, "id", "USLACKBOT")),
                denied("an administrator, deactivated", user -> set(user, "is_admin", true, "deleted", true)),
                denied("an owner, guest", user -> set(user, "is_owner", true, "is_restricted", true)),
                denied("an owner of another team", user -> set(user, "is_owner", true, "team_id", "T0OTHER")),
                denied("a bot of another team", user -> set(user, "is_bot", true, "team_id", "T0OTHER")),
                denied("a deactivated guest", user -> set(user, "deleted", true, "is_restricted", true)));
    }

    private static Stream<Shape> rooms() {
        return Stream.of(
                closed("externally shared", room -> set(room, "is_ext_shared", true)),
                closed("about to be", room -> set(room, "is_pending_ext_shared", true)),
                closed("shared", room -> set(room, "is_shared", true)),
                closed("shared in the organization", room -> set(room, "is_org_shared", true)),
                closed("global", room -> set(room, "is_global_shared", true)),
                closed("default of the organization", room -> set(room, "is_org_default", true)),
                closed("invitations are open", room -> teams(room, "pending_shared", "T0OTHER")),
                closed("archived", room -> set(room, "is_archived", true)),
                closed("without the bot", room -> set(room, "is_member", false)),
                closed("unknown whether the bot is there", room -> room.remove("is_member")),
                closed("a direct message", room -> set(room, "is_im", true)),
                closed("a group message", room -> set(room, "is_mpim", true)),
                closed("another workspace's", room -> set(room, "context_team_id", "T0OTHER")),
                closed("another enterprise's", room -> set(room, "enterprise_id", "E0OTHER")),
                closed("another id than asked", room -> set(room, "id", "C0OTHER01")),
                closed("no id", room -> room.remove("id")),
                closed("archived and shared", room -> set(room, "is_archived", true, "is_shared", true)),
                closed("private and externally shared", room -> set(room, "is_private", true, "is_ext_shared", true)),
                closed("shared without the bot", room -> set(room, "is_shared", true, "is_member", false)));
    }

    private static Stream<Shape> both() {
        return Stream.of("deleted", "is_restricted", "is_stranger", "is_bot")
                .flatMap(user -> Stream.of("is_ext_shared", "is_archived")
                        .map(room -> new Shape(
                                user + " in " + room, false, of -> set(of, user, true), in -> set(in, room, true))));
    }

    @Test
    void what_is_known_is_asked_again_after_a_minute() {
        assertThat(doubt()).isEmpty();
        slack.changeUser(ALICE, user -> set(user, "deleted", true));
        clock.advance(Duration.ofSeconds(59));
        assertThat(doubt()).isEmpty();
        clock.advance(Duration.ofSeconds(2));
        assertThat(doubt()).map(Refusal::why).contains("This Slack account is deactivated.");
    }

    @Test
    void an_account_that_changed_is_asked_again_at_once() {
        assertThat(doubt()).isEmpty();
        slack.changeUser(ALICE, user -> set(user, "deleted", true));
        directory.invalidateUser(ALICE);
        assertThat(doubt()).isPresent();
    }

    @Test
    void an_unusable_answer_is_retried_and_is_neither_a_no_nor_remembered() {
        List<IntConsumer> faults = new ArrayList<>(List.of(slack.faults()::serverErrors, slack.faults()::loseAnswers));
        for (var body :
                List.of("<html>", "", "{\"ok\":true}", "{\"ok\":true,\"user\":{}}", "{\"ok\":true,\"channel\":null}")) {
            faults.add(times ->
                    slack.faults().answerOddly(Collections.nCopies(times, body).toArray(String[]::new)));
        }
        for (var method : List.of("users.info", "conversations.info", "auth.test")) {
            slack.faults().only(method);
            for (var fault : faults) {
                clock.advance(Duration.ofMinutes(2));
                fault.accept(3);
                assertThat(doubt())
                        .map(Refusal::code)
                        .as("%s with fault %d", method, faults.indexOf(fault))
                        .contains(RefusalCode.CHAT_UNAVAILABLE);
                fault.accept(2);
                assertThat(doubt()).as(method).isEmpty();
            }
        }
        slack.faults().revoke(FakeSlack.BOT_TOKEN);
        directory = fresh();
        assertThat(doubt()).map(Refusal::why).get().asString().contains("invalid_auth");
    }

    @Test
    void an_unknown_error_is_retried_but_a_no_is_not() {
        slack.faults().only("users.info");
        slack.faults().answerOddly("{\"ok\":false,\"error\":\"user_not_found\"}");
        assertThat(doubt()).map(Refusal::code).contains(RefusalCode.ACCOUNT_NOT_TRUSTED);
        slack.faults().answerOddly("{\"ok\":false,\"error\":\"surprise\"}");
        assertThat(doubt()).isEmpty();
    }

    @Test
    void short_rate_limits_are_waited_out_for_ten_seconds_in_all() {
        slack.faults().slowDown(3, 3);
        assertThat(doubt()).isEmpty();
        directory = fresh();
        slack.faults().slowDown(4, 3);
        assertThat(doubt()).map(Refusal::code).contains(RefusalCode.CHAT_UNAVAILABLE);
    }

    @Test
    void in_a_grid_the_context_of_a_channel_may_be_our_organization_but_no_other() {
        slack.faults().only("auth.test");
        for (var context : List.of("E0OURS", "E0OTHER")) {
            directory = fresh();
            slack.faults()
                    .answerOddly("{\"ok\":true,\"enterprise_id\":\"E0OURS\",\"team_id\":\"" + FakeSlack.TEAM + "\"}");
            slack.changeRoom(ROOM, room -> set(room, "context_team_id", context));
            assertThat(doubt().isEmpty()).as(context).isEqualTo(context.equals("E0OURS"));
        }
    }

    @Test
    void what_slack_wants_left_alone_is_not_asked_again_before_its_time() {
        slack.faults().only("users.info");
        slack.faults().slowDown(1, 60);
        assertThat(doubt()).isPresent();
        var calls = slack.calls();
        clock.advance(Duration.ofSeconds(20));
        assertThat(doubt()).map(Refusal::why).get().asString().contains("another 40 s");
        assertThat(slack.calls()).isEqualTo(calls);

        clock.advance(Duration.ofSeconds(37));
        assertThat(doubt()).isEmpty();
    }

    @Test
    void strangers_to_slack_are_in_doubt() {
        var here = SlackLocation.inThread(ROOM, TS, ALICE).orElseThrow().toPlace();
        assertThat(directory.refusalFor(account("U0NOBODY1"), here)).isPresent();
        assertThat(directory.refusalFor(
                        account(ALICE),
                        SlackLocation.inThread("C0NOWHERE", TS, ALICE)
                                .orElseThrow()
                                .toPlace()))
                .isPresent();
        assertThat(directory.refusalFor(People.Account.ofId("unix", "alice"), here))
                .isPresent();
        assertThat(directory.refusalFor(account(ALICE), new Place("console:ops", "")))
                .isPresent();
    }

    private Optional<Refusal> doubt() {
        return directory.refusalFor(
                account(ALICE),
                SlackLocation.inThread(ROOM, TS, ALICE).orElseThrow().toPlace());
    }

    private SlackDirectory fresh() {
        return new SlackDirectory(api, TOKEN, clock);
    }

    private static People.Account account(String id) {
        return People.Account.ofId("slack", id);
    }

    private static Shape allowed(String name, Consumer<JsonObject> user) {
        return new Shape(name, true, user, room -> {});
    }

    private static Shape denied(String name, Consumer<JsonObject> user) {
        return new Shape(name, false, user, room -> {});
    }

    private static Shape closed(String name, Consumer<JsonObject> room) {
        return new Shape("room: " + name, false, user -> {}, room);
    }

    private static void set(JsonObject in, Object... pairs) {
        for (var at = 0; at < pairs.length; at += 2) {
            if (pairs[at + 1] instanceof Boolean flag) {
                in.addProperty((String) pairs[at], flag);
            } else {
                in.addProperty((String) pairs[at], pairs[at + 1].toString());
            }
        }
    }

    private static void enterprise(JsonObject user, String id) {
        var enterprise = new JsonObject();
        enterprise.addProperty("enterprise_id", id);
        user.add("enterprise_user", enterprise);
    }

    private static void teams(JsonObject room, String name, String team) {
        var teams = new JsonArray();
        teams.add(team);
        room.add(name, teams);
    }
}
