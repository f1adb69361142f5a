package dev.quorate.deploy.slack;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.core.testing.WallClock;
import dev.quorate.deploy.forgery.OpenPlan;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// One decision in two chats: Slack through its own socket, and a console beside it.
@Tag("long")
@Tag("chats")
final class SlackAndConsoleTest {
    private static final String ASK = "replace member 10.0.1.2 on alpha because its disk died";

    @Test
    void asked_for_at_the_console_it_is_approved_by_a_click_in_slack() throws Exception {
        try (var stage = SlackFixture.opened()) {
            stage.scene().catchUp();
            stage.scene().says("alice", ASK);
            var plan = stage.awaitShown("alpha", SlackFixture.OPS);

            stage.slack().person(SlackPeople.ALICE.id()).clicks(SlackFixture.OPS, plan.card(), "approve");
            stage.settle();
            assertThat(stage.scene().events(plan)).last().isInstanceOf(RunEvent.VoteRefused.class);
            stage.slack().person(SlackPeople.CAROL.id()).clicks(SlackFixture.OPS, plan.card(), "approve");

            assertThat(stage.scene().atTheConsole(RunState.DONE))
                    .filteredOn(Notice.VoteCast.class::isInstance)
                    .extracting(Notice::text)
                    .satisfiesExactly(
                            refused -> assertThat(refused).contains("approve their own plan"),
                            counted -> assertThat(counted).contains("carol approved"));
            inOneThread(stage, plan);
        }
    }

    @Test
    void asked_for_in_slack_it_is_approved_at_the_console() throws Exception {
        try (var stage = SlackFixture.opened()) {
            stage.scene().catchUp();
            var plan = stage.asked(SlackPeople.ALICE, "alpha", SlackFixture.OPS);
            assertThat(stage.scene().atTheConsole(RunState.WAITING)).hasSize(1);

            stage.scene().says("alice", "approve " + plan.brief());
            Await.until("a refusal", () -> stage.scene().events(plan).size() == 2);
            stage.scene().says("carol", "approve " + plan.brief());

            stage.scene().atTheConsole(RunState.DONE);
            inOneThread(stage, plan);
        }
    }

    @Test
    void the_console_is_told_why_slack_is_silent() throws Exception {
        try (var stage = SlackFixture.opened()) {
            stage.scene().catchUp();
            stage.revoke();
            stage.scene().says("alice", "status");
            stage.scene()
                    .awaitAtTheConsole("I cannot receive messages from slack: Slack refused apps.connections.open");
        }
    }

    @Test
    void status_warns_of_another_installation_with_the_same_app() throws Exception {
        var slack = FakeSlack.start(new WallClock());
        var _ = slack.openForeignSocket();
        var clock = new SettableClock(new WallClock().now());
        try (var stage = new SlackFixture(slack, clock)) {
            stage.scene().catchUp();
            Await.until("a recount", () -> {
                clock.advance(Duration.ofSeconds(1));
                return slack.hellos() > 1 && slack.openSockets() == 1;
            });
            stage.scene().says("alice", "status");
            stage.scene().awaitAtTheConsole("Another installation seems to share my Slack app");
        }
    }

    /// Checks that the top-level card shows the outcome and that everything else is in its thread.
    private static void inOneThread(SlackFixture stage, OpenPlan plan) {
        Await.until("the end on the card", () -> text(stage, plan).startsWith("alpha done: "));
        Await.until(
                "the last line",
                () -> stage.slack().transcript(SlackFixture.OPS, plan.root()).contains("Result:"));
        var others = stage.slack().messages(SlackFixture.OPS).stream()
                .filter(message -> message.has("bot_id") || message.has("app_id"))
                .filter(message -> !ts(message).equals(plan.card()))
                .toList();
        assertThat(plan.root()).isEqualTo(plan.card());
        assertThat(others).isNotEmpty().allMatch(message -> plan.root().equals(thread(message)));
        assertThat(stage.slack().violations()).isEqualTo(List.of());
    }

    private static String text(SlackFixture stage, OpenPlan plan) {
        return stage.slack()
                .message(SlackFixture.OPS, plan.card())
                .map(message -> message.get("text").getAsString())
                .orElse("");
    }

    private static String ts(JsonObject message) {
        return message.get("ts").getAsString();
    }

    private static String thread(JsonObject message) {
        return message.has("thread_ts") ? message.get("thread_ts").getAsString() : "";
    }
}
