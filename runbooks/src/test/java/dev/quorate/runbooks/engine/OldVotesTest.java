package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.Rule;
import dev.quorate.core.intake.RecordContinuity;
import dev.quorate.core.layout.CardView;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.IncomingMessage.Addressing;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.OutboxBot;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// What counts after a start, by what is known of the record's past.
final class OldVotesTest {
    private static String approvedByOneOfTwo(OutboxBot room) throws InterruptedException {
        room.rule = new Rule(2, Set.of("etcd-oncall"), Duration.ofMinutes(15), false, false, false, false);
        room.dies();
        room.returns();
        var plan = room.plan();
        room.reply("bob", "approve " + plan);
        return plan;
    }

    @Test
    void after_a_restart_an_approval_is_given_again_and_the_plan_runs() throws Exception {
        try (var room = new OutboxBot()) {
            var plan = approvedByOneOfTwo(room);
            room.dies();
            room.returns();

            room.reply("carol", "approve " + plan);
            assertThat(room.texts()).anyMatch(text -> text.startsWith("bob must approve again"));
            assertThat(room.record()).noneMatch(RunEvent.Permitted.class::isInstance);
            room.reply("bob", "approve " + plan);
            room.awaits(RunState.DONE);
        }
    }

    @Test
    void the_card_of_a_plan_in_an_older_copy_does_not_say_that_nothing_was_changed() throws Exception {
        try (var room = new OutboxBot()) {
            approvedByOneOfTwo(room);
            room.dies();

            room.returns(RecordContinuity.WENT_BACK);

            var shown = room.await(
                    entry -> entry.notice() instanceof Notice.CardShown(var card) && card.state() == RunState.VOID);
            assertThat(CardView.unabridged(((Notice.CardShown) shown).card()).toPlainText())
                    .contains("I cannot tell how much")
                    .doesNotContain("Nothing was changed");
        }
    }

    @Test
    void a_machine_that_is_resumed_from_a_snapshot_shows_it_by_its_clock() throws Exception {
        try (var room = new OutboxBot()) {
            var plan = approvedByOneOfTwo(room);
            room.clock.set(Duration.ofMinutes(2));

            room.reply("carol", "approve " + plan);

            assertThat(room.record()).noneMatch(RunEvent.Permitted.class::isInstance);
            assertThat(room.texts()).anyMatch(text -> text.contains("my clock jumped"));
        }
    }

    @Test
    void an_approval_that_was_stored_and_not_yet_counted_is_an_old_vote_too() throws Exception {
        try (var room = new OutboxBot()) {
            var plan = room.plan();
            room.dies();
            room.journal
                    .toStore()
                    .inbox()
                    .add(room.said("bob", "approve " + plan, Addressing.ADDRESSED), room.clock.now());

            room.returns();

            room.awaitEmptyInbox();
            assertThat(room.record()).noneMatch(RunEvent.Voted.class::isInstance);
            assertThat(room.texts()).anyMatch(text -> text.contains("Say it again if you still mean it."));
        }
    }
}
