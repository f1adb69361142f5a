package dev.quorate.runbooks.cure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The cures on a whole bot with a simulated cluster.
class CureRunsTest {

    private final TestBot bot = new TestBot(3);

    @AfterEach
    void close() {
        bot.close();
    }

    private Notice runs(String ask, RunState end) throws InterruptedException {
        var told = bot.told();
        bot.runs(ask);
        var outcome = bot.outcomeAfter(told);
        assertThat(((Notice.RunChanged) outcome).state()).as(outcome.text()).isEqualTo(end);
        return outcome;
    }

    @Test
    void the_leadership_moves_to_the_member_that_was_named() throws InterruptedException {
        var next = bot.leading() == 3 ? 2 : 3;

        runs("move leader to 10.0.1." + next, RunState.DONE);

        assertThat(bot.leading()).isEqualTo(next);
    }

    @Test
    void three_stopped_members_are_started_one_by_one() throws InterruptedException {
        List.of(1, 2, 3).forEach(bot.cluster::kill);

        for (var number = 1; number <= 3; number++) {
            runs("start member 10.0.1." + number, RunState.DONE);
        }

        assertThat(bot.kinds()).isEqualTo("Start Start Start");
    }

    @Test
    void a_mount_and_an_owner_bring_back_the_quorum() throws InterruptedException {
        bot.cluster.unmount(2);
        bot.cluster.write();
        bot.cluster.giveToRoot(3);

        runs("mount disk on 10.0.1.2", RunState.DONE);
        runs("fix owner on 10.0.1.3 on prod-eu", RunState.DONE);

        assertThat(bot.kinds()).isEqualTo("Fence Mount UnmaskAndReload Start Fence ChangeOwner UnmaskAndReload Start");
    }

    @Test
    void a_disk_that_is_ahead_of_the_cluster_is_mounted_and_not_started_even_by_abort() throws InterruptedException {
        bot.cluster.unmount(3);
        bot.cluster.comeBackAt(20, List.of(1, 2));

        var halt = runs("mount disk on 10.0.1.3", RunState.NEEDS_PERSON);
        bot.says("alice", "abort");
        bot.awaits(RunState.FAILED);

        assertThat(halt.text()).contains("while 10.0.1.3 has revision 41", "`diagnose`");
        assertThat(bot.kinds()).isEqualTo("Fence Mount UnmaskAndReload LockStart");
    }

    @Test
    void an_empty_disk_is_mounted_and_not_started() throws InterruptedException {
        bot.cluster.unmount(2);
        bot.cluster.wipeMemberData(2);

        var halt = runs("mount disk on 10.0.1.2", RunState.NEEDS_PERSON);

        assertThat(halt.text()).contains("holds no etcd data", "replace member 10.0.1.2");
        assertThat(bot.kinds()).isEqualTo("Fence Mount");
    }
}
