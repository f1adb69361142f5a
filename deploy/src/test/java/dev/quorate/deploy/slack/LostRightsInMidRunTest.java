package dev.quorate.deploy.slack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.deploy.forgery.OpenPlan;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The bot loses its token or is removed from the channel, while a plan waits and while it runs. Console users can
/// continue; nobody decides from Slack meanwhile.
@Tag("slow")
final class LostRightsInMidRunTest {
    private static final String ALPHA = "alpha";

    @Test
    void a_run_goes_on_without_a_token_and_is_told_in_the_other_room() throws Exception {
        try (var stage = SlackFixture.opened()) {
            var plan = running(stage);
            stage.slack().faults().revoke(FakeSlack.BOT_TOKEN);
            endsAtTheConsole(stage, plan);
        }
    }

    @Test
    void a_run_goes_on_without_its_channel_and_is_told_in_the_other_room() throws Exception {
        try (var stage = SlackFixture.opened()) {
            var plan = running(stage);
            stage.slack().changeRoom(SlackFixture.OPS, room -> room.addProperty("is_member", false));
            endsAtTheConsole(stage, plan);
        }
    }

    @Test
    void without_a_token_nobody_is_looked_up_and_so_nobody_decides_from_slack() throws Exception {
        try (var stage = SlackFixture.opened()) {
            var plan = stage.asked(SlackPeople.ALICE, ALPHA, SlackFixture.OPS);
            stage.awaitWhole(plan);
            stage.slack().faults().revoke(FakeSlack.BOT_TOKEN);
            stage.slack().person(SlackPeople.CAROL.id()).clicks(SlackFixture.OPS, plan.card(), "approve");
            Await.until("the refusal", () -> stage.scene().events(plan).getLast() instanceof RunEvent.VoteRefused);
            stage.scene().says("carol", "approve " + plan.brief());
            stage.scene().awaits(plan, RunState.DONE);
        }
    }

    /// Returns a plan whose run is blocked in its first action.
    private static OpenPlan running(SlackFixture stage) {
        var plan = stage.asked(SlackPeople.ALICE, ALPHA, SlackFixture.OPS);
        stage.scene().cluster(ALPHA).hold();
        stage.scene().says("carol", "approve " + plan.brief());
        stage.scene().awaits(plan, RunState.RUNNING);
        return plan;
    }

    private static void endsAtTheConsole(SlackFixture stage, OpenPlan plan) throws InterruptedException {
        stage.scene().cluster(ALPHA).release();
        assertThat(stage.scene().atTheConsole(RunState.DONE))
                .filteredOn(Notice.StepChanged.class::isInstance)
                .isNotEmpty();
        assertThat(stage.slack().transcript(SlackFixture.OPS, plan.root())).doesNotContain("done: ");
        assertThat(stage.scene().store().outbox().pending("slack", 0, 100))
                .as("Slack has it when it can be told again")
                .isNotEmpty();
    }
}
