package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.notice.Card;
import dev.quorate.core.plan.Action;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Two plans for one cluster: neither outlives the other's changes, and neither takes the other's backup.
final class TwinPlansTest {
    private static final String REPLACE = "replace member 10.0.1.2 because its disk was wiped";
    private static final String SAVE = "save snapshot";

    @AutoClose
    private final TestBot bot = new TestBot(3);

    private void finish(Card card) throws InterruptedException {
        var told = bot.told();
        bot.approve(card);
        bot.awaitsAfter(told, RunState.DONE);
    }

    private RunProgress progressOf(Card card) {
        return RunProgress.of(bot.journal.entries(card.run()));
    }

    private static String snapshotOf(Card card) {
        return card.plan()
                .actions(Action.SaveSnapshot.class)
                .findFirst()
                .orElseThrow()
                .fileName();
    }

    @Test
    void the_first_change_voids_a_plan_that_has_waited_since_before_a_restart() throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        var waiting = bot.card("alice", SAVE);
        var repair = bot.card("alice", REPLACE);
        bot.dieAndReturn();

        finish(repair);

        assertThat(progressOf(waiting).state()).isEqualTo(RunState.VOID);
        assertThat(progressOf(waiting).last())
                .contains("Plan " + repair.digest().brief(), "began to change the cluster");
        var brief = waiting.digest().brief();
        assertThat(bot.refusal("bob", "approve " + brief)).contains("`ask again " + brief + "`");
    }

    @Test
    void a_snapshot_voids_nothing_and_does_not_stand_in_for_that_of_a_waiting_plan() throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        var repair = bot.card("alice", REPLACE);
        var save = bot.card("alice", SAVE);

        finish(save);
        finish(repair);

        assertThat(bot.cluster.listSnapshots())
                .extracting(Snapshot::fileName)
                .containsExactly(snapshotOf(repair), snapshotOf(save));
    }

    @Test
    void a_plan_that_is_void_before_its_first_change_voids_no_other() throws InterruptedException {
        var outdated = bot.card("alice", "restart member 10.0.1.3");
        bot.cluster.wipeMemberData(2);
        var repair = bot.card("alice", REPLACE);

        bot.approve(outdated);
        bot.awaits(RunState.VOID);

        assertThat(progressOf(repair).state()).isEqualTo(RunState.WAITING);
    }

    @Test
    void a_run_that_has_changed_nothing_yet_only_makes_another_plan_wait() throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        var repair = bot.card("alice", REPLACE);
        var waiting = bot.plan(SAVE);
        bot.interceptor.beforeAct(1, () -> bot.stops("alice"));
        bot.approve(repair);
        bot.awaits(RunState.STOPPED);

        assertThat(bot.refusal("bob", "approve " + waiting)).contains("has not ended yet (stopped)");
    }

    @Test
    void a_clock_that_is_set_back_gives_no_plan_the_names_of_an_earlier_run() throws InterruptedException {
        var first = bot.card("alice", SAVE);
        finish(first);
        bot.clock.advance(Duration.ofMinutes(1));
        bot.dieAndReturn();
        bot.clock.set(Duration.between(bot.clock.now(), first.plan().observedAt()));

        var second = bot.card("carol", SAVE);

        assertThat(snapshotOf(second)).isNotEqualTo(snapshotOf(first));
    }

    @Test
    void a_plan_that_was_being_made_during_a_whole_run_is_made_again() throws InterruptedException {
        bot.leads(1);
        var move = bot.card("alice", "move leader to 10.0.1.2");
        bot.clock.advance(Duration.ofSeconds(5));
        bot.interceptor.afterLooks(3, () -> finish(move));

        var restart = bot.card("alice", "restart member 10.0.1.3");

        assertThat(restart.plan().observedAt()).isAfter(progressOf(move).updated());
    }
}
