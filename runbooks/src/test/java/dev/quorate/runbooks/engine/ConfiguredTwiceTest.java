package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.ByName;
import dev.quorate.runbooks.stage.TestBot;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// One etcd is `prod-eu` by its addresses, and `staging` by its names.
final class ConfiguredTwiceTest {
    private static final ByName BY_ADDRESS =
            new ByName("prod-eu", List.of("10.0.1.1", "10.0.1.2", "10.0.1.3"), List.of());
    private static final ByName BY_NAME = new ByName("staging", List.of("etcd1", "etcd2", "etcd3"), List.of());
    private static final String HELD = "of prod-eu is still open. I allow one run at a time for each cluster.";

    private final TestBot bot = new TestBot(3);

    @BeforeEach
    void starts() {
        bot.entries = real -> List.of(BY_ADDRESS.before(real), BY_NAME.before(real));
        bot.dieAndReturn();
    }

    @AfterEach
    void ends() {
        bot.close();
    }

    private void stopsHalfWay(String plan) throws InterruptedException {
        bot.interceptor.beforeAct(bot.interceptor.acts() + 1, () -> bot.stops("bob"));
        bot.approve(plan);
        bot.awaits(RunState.STOPPED);
    }

    @Test
    void a_run_voids_the_plan_of_the_other_entry_and_holds_it_also_after_a_restart_of_the_bot()
            throws InterruptedException {
        var first = bot.plan("restart member 10.0.1.2 on prod-eu because it leaks");
        var second = bot.plan("restart member etcd3 on staging because it leaks");
        stopsHalfWay(first);

        assertThat(bot.refusal("bob", "approve " + second)).contains("is over: void");
        bot.dieAndReturn();
        assertThat(bot.refusal("alice", "restart member etcd3 on staging"))
                .contains("prod-eu is the same etcd as staging", HELD);
        assertThat(bot.cluster.acts()).noneMatch(act -> act.contains("10.0.1.3"));
    }

    @Test
    void a_recovery_holds_both_entries_although_every_host_has_rebooted() throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        bot.cluster.wipeMemberData(3);
        stopsHalfWay(bot.plan("recover cluster from 10.0.1.1 on prod-eu because two disks died"));
        List.of(1, 2, 3).forEach(bot.cluster::reboot);

        assertThat(bot.refusal("alice", "recover cluster from etcd1 on staging"))
                .contains(HELD);
    }

    @Test
    void an_entry_that_was_renamed_is_still_held_by_its_run() throws InterruptedException {
        stopsHalfWay(bot.plan("restart member 10.0.1.2 on prod-eu because it leaks"));
        bot.entries = real -> List.of(BY_NAME.before(real));
        bot.dieAndReturn();

        assertThat(bot.refusal("alice", "save snapshot")).contains(HELD, "Put prod-eu back");
    }

    /// The two simulations share cluster id, member ids, advertised URLs and machine ids, like a cloned environment.
    @Test
    void a_clone_on_other_machines_runs_meanwhile() throws InterruptedException {
        try (var clone = new TestBot(3)) {
            List.of(1, 2, 3).forEach(clone.cluster::reboot);
            var entry = new ByName("staging", List.of("etcd1", "etcd2", "etcd3"), List.of());
            entry.resolves = false;
            bot.entries = real -> List.of(BY_ADDRESS.before(real), entry.before(clone.watched()));
            bot.dieAndReturn();
            stopsHalfWay(bot.plan("restart member 10.0.1.2 on prod-eu because it leaks"));

            bot.approve(bot.plan("restart member etcd3 on staging because it leaks"));

            assertThat(bot.awaits(RunState.DONE).text()).contains("staging");
        }
    }
}
