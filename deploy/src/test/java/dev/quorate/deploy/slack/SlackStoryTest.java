package dev.quorate.deploy.slack;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.quorate.chat.slack.SlackChat;
import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.chat.slack.fake.Person;
import dev.quorate.chat.slack.inbound.SlackMenus;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.WallClock;
import dev.quorate.deploy.forgery.OpenPlan;
import dev.quorate.deploy.forgery.ThreadPicture;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The story of the README on Slack, in an Enterprise Grid, by people who type no command.
final class SlackStoryTest {
    private static final String ROOM = SlackFixture.SHARED;

    private final FakeSlack slack = FakeSlack.start(new WallClock());
    private final SlackFixture stage;
    private final Person alice;
    private final Person bob;

    SlackStoryTest() throws InterruptedException {
        slack.joinsGrid("E0GRID001");
        stage = new SlackFixture(slack);
        stage.scene().catchUp();
        alice = slack.person(SlackPeople.ALICE.id());
        bob = slack.person(SlackPeople.BOB.id());
        stage.called.add(bob.id());
        slack.changeUser(bob.id(), user -> {
            user.addProperty("team_id", "T0SISTER1");
            user.add("enterprise_user", JsonParser.parseString("{enterprise_id: E0GRID001, teams: [T0SISTER1]}"));
        });
    }

    @AfterEach
    void close() {
        stage.close();
        assertThat(slack.violations()).isEmpty();
    }

    @Test
    void asked_with_the_shortcut_and_approved_from_another_workspace() throws IOException {
        var carol = slack.person(SlackPeople.CAROL.id());
        carol.usesShortcut(ROOM, carol.writes(ROOM, "", "its disk died"));
        Await.until("the form", () -> slack.lastView().isPresent());
        assertThat(slack.lastView().toString()).contains("its disk died");
        carol.submits(
                slack.lastView().orElseThrow(),
                Map.of(
                        "command",
                        "replace member",
                        "cluster",
                        "delta",
                        "member",
                        "10.0.1.2",
                        "reason",
                        "its disk died"));
        var plan = stage.awaitShown("delta", ROOM);
        awaitTold();
        var picture = new ThreadPicture("slack", Map.of(carol.id(), "carol", bob.id(), "bob"));
        picture.column("# ops").told(slack.message(ROOM, plan.card()).stream().toList(), slack::file);
        picture.save("card");
        var cluster = stage.scene().cluster("delta");
        cluster.hold();
        bob.clicks(ROOM, plan.card(), "approve");
        cluster.replaceSlowly(
                stage.scene()::advance,
                () -> ThreadPicture.awaitLines(stage.scene().store(), "slack"));
        Await.until("the picture", () -> slack.transcript(ROOM).contains(".png"));
        var thread = told(plan, carol);
        assertThat(slack.transcript(ROOM))
                .containsSubsequence("Running:", "Journal of", "Result:", ".png")
                .contains(".txt");
        var lines = picture.column("Thread").told(thread, slack::file);
        picture.save("slack");
        ThreadPicture.isShort("Slack", thread.size(), lines);
    }

    @Test
    @Tag("slow")
    void asked_what_is_wrong_it_names_the_member() throws IOException {
        bob.mentions(ROOM, "diagnose on delta");
        Await.until("the answer", () -> slack.transcript(ROOM).contains("10.0.1.2"));
        var picture = new ThreadPicture("slack", Map.of()).column("# ops").typed("bob", "diagnose on delta");
        picture.told(
                slack.messages(ROOM).stream()
                        .filter(message -> message.has("bot_id"))
                        .toList(),
                slack::file);
        picture.save("diagnose");
    }

    @Test
    @Tag("slow")
    void a_refused_click_is_answered_through_its_own_response_and_the_home_tab_has_the_plan() {
        var plan = stage.asked(SlackPeople.ALICE, "delta", ROOM);
        alice.clicks(ROOM, plan.card(), "approve");
        Await.until("the answer", () -> !slack.whispers(ROOM).isEmpty());
        awaitTold();
        assertThat(slack.whispers(ROOM)).singleElement().asString().contains("response_type", "does not count");
        assertThat(slack.transcript(ROOM)).doesNotContain("does not count");
        bob.happens(JsonParser.parseString("{type: app_home_opened, tab: home, user: " + bob.id() + "}")
                .getAsJsonObject());
        Await.until("the Home tab", () -> slack.lastView().isPresent());
        assertThat(slack.lastView().toString()).contains(plan.brief(), "gamma");
    }

    @Test
    @Tag("slow")
    void what_is_typed_after_a_click_is_answered_in_its_thread_and_not_through_the_click() {
        var plan = stage.asked(SlackPeople.ALICE, "delta", ROOM);
        alice.clicks(ROOM, plan.card(), "approve");
        Await.until("the answer to the click", () -> !slack.whispers(ROOM).isEmpty());

        alice.writes(ROOM, plan.card(), "approve " + plan.brief());
        Await.until("the refusal", () -> slack.transcript(ROOM).contains("does not count"));
        alice.mentionsBelow(ROOM, plan.card(), "whoami");
        Await.until("the private answer", () -> slack.whispers(ROOM).size() == 2);

        var refusal = slack.messages(ROOM).stream()
                .filter(message -> message.toString().contains("does not count"));
        assertThat(refusal)
                .singleElement()
                .satisfies(one -> assertThat(one.get("thread_ts").getAsString()).isEqualTo(plan.card()));
        assertThat(slack.whispers(ROOM).getLast().toString())
                .contains(plan.card())
                .doesNotContain("response_type");
    }

    @Test
    @Tag("slow")
    void a_button_says_a_question_and_never_a_vote() {
        var plan = stage.asked(SlackPeople.ALICE, "delta", ROOM);
        bob.forges(ROOM, plan.card(), "say:approve " + plan.brief(), "");
        bob.mentions(ROOM, "hello there");
        Await.until("the buttons", () -> slack.sent(ROOM).toString().contains("say:diagnose"));
        bob.forges(ROOM, plan.card(), "say:health", "");
        Await.until("the health", () -> slack.sent(ROOM).toString().contains("delta is"));
        stage.settle();
        assertThat(stage.scene().state(plan)).isEqualTo(RunState.WAITING);
    }

    @Test
    @Tag("slow")
    @Tag("long")
    @Tag("chats")
    void the_story_passes_with_dropped_sockets_twenty_seconds_of_429_and_ten_minutes_of_outage()
            throws InterruptedException {
        var plan = stage.asked(SlackPeople.ALICE, "delta", ROOM);
        stage.scene().cluster("delta").holdAfterFirstChange();
        slack.cutSockets();
        slack.faults().only("chat.postMessage");
        slack.faults().slowDown(1, 20);
        bob.mentions(ROOM, "approve " + plan.brief());
        Await.until("the line of the start", () -> slack.transcript(ROOM).contains("approved by bob"));
        slack.faults().outage(true);
        slack.cutSockets();
        stage.scene().cluster("delta").release();
        new WallClock().pause(Duration.ofMinutes(10));
        slack.faults().outage(false);
        told(plan, alice);
    }

    private List<JsonObject> told(OpenPlan plan, Person asker) {
        stage.scene().awaits(plan, RunState.DONE);
        awaitTold();
        var thread = slack.messages(ROOM).stream()
                .filter(message -> message.has("bot_id"))
                .toList();
        assertThat(thread.getFirst().toString())
                .contains("Done: replace")
                .containsOnlyOnce("action_id")
                .contains("/runs/" + plan.run())
                .doesNotContain("Warning");
        assertThat(thread.stream()
                        .skip(1)
                        .map(message -> message.get("text").getAsString())
                        .collect(Collectors.joining("\n")))
                .containsSubsequence(
                        "approved by bob",
                        "step 3 of",
                        "step 10 of",
                        "Result:",
                        "<@" + asker.id() + ">",
                        "<@" + bob.id() + ">")
                .containsOnlyOnce("step 3 of")
                .containsOnlyOnce("Result:");
        assertThat(slack.messages(ROOM).toString()).doesNotContain("(from ");
        return thread;
    }

    private void awaitTold() {
        Await.until(
                "everything told",
                () -> stage.scene().store().outbox().pending("slack", 0, 1).isEmpty());
    }

    @Test
    @Tag("slow")
    void whoever_gave_a_command_that_could_not_be_kept_is_told() throws InterruptedException {
        try (var other = FakeSlack.start(new WallClock());
                var chat = new SlackChat(
                        SlackFixture.settings(other),
                        new RemoteChat.Dependencies(
                                new MemoryAuditRecord().toStore(),
                                _ -> List.of(),
                                stage.scene().engine()::chooseEndpoint,
                                new WallClock(),
                                Optional.empty(),
                                ChatDecorator.NONE))) {
            other.channel(ROOM, bob.id());
            chat.start(
                    _ -> {
                        throw new IllegalStateException("the disk is full");
                    },
                    SlackMenus.NONE);
            other.person(bob.id()).commands(ROOM, "stop").awaitAnswer();
            Await.until("the word", () -> other.whispers(ROOM).toString().contains("I could not save your command"));
        }
    }
}
