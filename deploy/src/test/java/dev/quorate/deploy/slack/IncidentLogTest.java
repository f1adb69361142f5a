package dev.quorate.deploy.slack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.chat.slack.fake.Person;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.deploy.forgery.ForgeryStage;
import dev.quorate.deploy.forgery.OpenPlan;
import dev.quorate.deploy.forgery.Verb;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What people read in a room of several clusters when a repair does not go as planned.
@Tag("long")
@Tag("chats")
final class IncidentLogTest {
    private static final String ROOM = SlackFixture.OPS;

    private final SlackFixture stage = SlackFixture.opened();
    private final FakeSlack slack = stage.slack();
    private final ForgeryStage forgeryStage = stage.scene();
    private final Person bob = slack.person(SlackPeople.BOB.id());

    IncidentLogTest() throws InterruptedException {}

    @AfterEach
    void close() {
        stage.close();
        assertThat(slack.violations()).isEmpty();
    }

    @Test
    void a_run_that_is_stopped_and_given_up_says_what_is_so_and_what_is_left_to_do() {
        var plan = stage.asked(SlackPeople.ALICE, "busy", ROOM);
        var cluster = forgeryStage.cluster("busy");
        cluster.heldFrom().set(3);
        stage.presses(SlackPeople.BOB, plan, Verb.APPROVE);
        Await.until("step 6", () -> forgeryStage.run("busy").orElseThrow().begun() == 6);
        bob.mentions(ROOM, "stop " + plan.brief());

        assertThat(card(plan, "Stopping after step 6")).doesNotContain("[Stop run]");

        cluster.release();

        assertThat(card(plan, "Stopped before step 7"))
                .contains(
                        "2 of 2 members up, can lose 0",
                        "One more failure stops the cluster.",
                        "6 Write its settings",
                        "Steps 1 to 3 stay")
                .containsSubsequence("Now:", "The plan as shown for approval:", "is down")
                .doesNotContain("planned there", "Warning");
        assertThat(message("Stopped:")).contains("<@" + SlackPeople.ALICE.id() + ">");
        assertThat(message("asked to stop")).contains("bob asked to stop");

        stage.presses(SlackPeople.BOB, plan, Verb.ABORT);

        assertThat(card(plan, "Aborted"))
                .contains("3 Remove the member (no way back) ✅", "10 Promote (not run)", "At the end: 🟢🟢 2 of 2")
                .doesNotContain("undo:");
        assertThat(message("Result:")).contains("Aborted: ", "10.0.1.2 is no longer a member", "add member");

        bob.forges(ROOM, plan.card(), "stop", plan.digest());

        assertThat(whisper("No run of plan")).contains(plan.brief()).doesNotContain(plan.digest());
    }

    @Test
    void a_second_click_after_a_quick_run_is_told_that_the_first_one_counted() {
        var plan = stage.asked(SlackPeople.ALICE, "beta", ROOM);
        stage.presses(SlackPeople.BOB, plan, Verb.APPROVE);
        forgeryStage.awaits(plan, RunState.DONE);

        bob.forges(ROOM, plan.card(), "approve", plan.digest());

        assertThat(whisper("count")).contains("This run is over", "Your earlier approval was counted");
        assertThat(message("Result:")).contains("I saved the snapshot beta-").doesNotContain("Verified");
    }

    @Test
    void a_void_plan_names_the_host_that_changed_and_can_be_asked_again() {
        var plan = stage.asked(SlackPeople.ALICE, "beta", ROOM);
        forgeryStage.cluster("beta").cluster().kill(3);
        stage.presses(SlackPeople.BOB, plan, Verb.APPROVE);

        assertThat(message("[ask again " + plan.brief() + "]"))
                .contains("the quorum is lost", "10.0.1.3", "<@" + SlackPeople.ALICE.id() + ">")
                .doesNotContain("member/", "version/");
    }

    @Test
    void show_plan_is_for_whoever_clicked() {
        var plan = stage.asked(SlackPeople.ALICE, "beta", ROOM);
        var before = slack.messages(ROOM).size();

        bob.clicks(ROOM, plan.card(), "plan");

        assertThat(whisper("All of plan " + plan.brief())).contains(bob.id()).doesNotContain("nobody is asked");
        assertThat(slack.messages(ROOM)).hasSize(before);
    }

    @Test
    void asking_twice_leads_to_the_card_that_waits() {
        var plan = stage.asked(SlackPeople.ALICE, "beta", ROOM);

        bob.mentions(ROOM, "replace member 10.0.1.2 on beta");

        assertThat(raw("Go to plan " + plan.brief()))
                .contains("/archives/" + ROOM + "/p" + plan.card().replace(".", ""));
    }

    @Test
    void answers_give_their_times_in_the_zone_of_the_reader() {
        var plan = stage.asked(SlackPeople.ALICE, "beta", ROOM);
        var expires = "\"timestamp\":"
                + forgeryStage.run("beta").orElseThrow().request().expires().getEpochSecond();

        List.of("status", "brief " + plan.brief(), "recheck " + plan.brief(), "health on beta")
                .forEach(question -> bob.mentions(ROOM, question));

        assertThat(Stream.of("  asked by", "next: ", "still matches").map(this::raw))
                .allSatisfy(answer -> assertThat(answer).contains(expires));
        assertThat(raw("is degraded")).contains("\"type\":\"date\"");
    }

    @Test
    void plain_words_find_their_cluster_or_get_a_button_for_each() {
        bob.mentions(ROOM, "is etcd ok?");
        assertThat(whisper("several clusters")).contains("say:diagnose on beta");

        bob.mentions(ROOM, "is beta ok?");
        assertThat(message("is degraded")).contains("beta is degraded");

        bob.mentions(ROOM, "replace 10.0.1.2 on beta");
        assertThat(whisper("I need the exact command")).contains("say:replace member 10.0.1.2 on beta");
    }

    private String card(OpenPlan plan, String state) {
        return awaitText(state, () -> slack.message(ROOM, plan.card()).stream().map(slack::reads));
    }

    private String message(String words) {
        return awaitText(
                words,
                () -> slack.messages(ROOM).stream()
                        .filter(message -> message.has("bot_id")
                                && message.has("thread_ts")
                                && !message.get("thread_ts").equals(message.get("ts")))
                        .map(slack::reads));
    }

    private String raw(String words) {
        return awaitText(words, () -> slack.messages(ROOM).stream().map(Object::toString));
    }

    private String whisper(String words) {
        return awaitText(words, () -> slack.whispers(ROOM).stream().map(Object::toString));
    }

    private static String awaitText(String words, Supplier<Stream<String>> texts) {
        Await.until(words, () -> texts.get().anyMatch(text -> text.contains(words)));
        return texts.get().filter(text -> text.contains(words)).findFirst().orElseThrow();
    }
}
