package dev.quorate.runbooks.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.Supervisor;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.NextRunAction;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.runbooks.stage.TestBot;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// A recovery masks etcd on several hosts at the same time.
class ConcurrentStepsTest {
    private static final String ASK = "recover cluster from 10.0.1.1";

    private static TestBot withStoppedSurvivor() {
        var bot = new TestBot(3);
        bot.cluster.kill(1);
        bot.cluster.wipeMemberData(2);
        bot.cluster.wipeMemberData(3);
        return bot;
    }

    @Test
    void all_three_hosts_are_at_work_before_one_has_answered() throws InterruptedException {
        try (var bot = withStoppedSurvivor()) {
            var arrived = new CountDownLatch(3);
            for (var act = 1; act <= 3; act++) {
                bot.interceptor.beforeAct(act, () -> {
                    arrived.countDown();
                    Await.latch("the other masks", arrived);
                });
            }
            bot.clock.pretendRealTime();

            bot.runs(ASK);

            assertEndsAs(RunState.DONE, bot);
            assertThat(bot.kinds()).startsWith("Fence Fence Fence CopyData");
            assertThat(bot.record())
                    .filteredOn(RunEvent.Acted.class::isInstance)
                    .extracting(event -> ((RunEvent.Acted) event).mark().step())
                    .startsWith(1, 2, 3, 4);
        }
    }

    @Test
    void a_running_survivor_is_stopped_only_when_the_empty_members_are_masked() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.wipeMemberData(2);
            bot.cluster.wipeMemberData(3);

            bot.runs(ASK);

            assertEndsAs(RunState.DONE, bot);
            assertThat(bot.newestRun().plan().step(3).target()).isEqualTo("10.0.1.1");
            assertThat(progressAtIntention(2, bot).verified()).isZero();
            assertThat(progressAtIntention(3, bot).verified()).isEqualTo(2);
        }
    }

    @Test
    void if_the_first_host_refuses_the_halt_names_the_others_and_abort_unmasks_them() throws InterruptedException {
        try (var bot = withStoppedSurvivor()) {
            bot.interceptor.refusesOnce.add("10.0.1.1");
            bot.runs(ASK);
            assertThat(bot.outcome().text()).contains("I have also begun steps 2 and 3");
            assertThat(maskedHosts(bot)).containsExactly(2, 3);

            bot.says("bob", "abort");

            bot.awaits(RunState.FAILED);
            assertThat(maskedHosts(bot)).isEmpty();
        }
    }

    @Test
    void a_new_bot_masks_again_only_where_a_reboot_has_lifted_the_mask() throws InterruptedException {
        try (var bot = withStoppedSurvivor()) {
            bot.interceptor.refusesOnce.add("10.0.1.1");
            bot.runs(ASK);
            assertEndsAs(RunState.NEEDS_PERSON, bot);
            bot.cluster.reboot(3);
            bot.dieAndReturn();

            bot.says("bob", "retry");

            bot.awaits(RunState.DONE);
            assertThat(bot.cluster.acts())
                    .filteredOn(act -> act.startsWith("Fence 10.0.1.2"))
                    .hasSize(1);
            assertThat(bot.cluster.acts())
                    .filteredOn(act -> act.startsWith("Fence 10.0.1.3"))
                    .hasSize(2);
        }
    }

    @Test
    void the_refusal_of_a_later_host_halts_the_run_at_its_own_step() throws InterruptedException {
        try (var bot = withStoppedSurvivor()) {
            bot.interceptor.refusesOnce.add("10.0.1.2");

            bot.runs(ASK);

            assertEndsAs(RunState.NEEDS_PERSON, bot);
            assertThat(bot.newestRun().mark()).isEqualTo(Mark.forward(2));
            assertThat(maskedHosts(bot)).containsExactly(1, 3);
        }
    }

    @Test
    void stop_takes_effect_when_all_that_have_begun_are_verified() throws InterruptedException {
        try (var bot = withStoppedSurvivor()) {
            bot.interceptor.beforeAct(1, () -> bot.stops("bob"));

            bot.runs(ASK);

            assertEndsAs(RunState.STOPPED, bot);
            assertThat(bot.newestRun().verified()).isEqualTo(3);
            assertThat(NextRunAction.of(progressAtIntention(3, bot)))
                    .isEqualTo(new NextRunAction.ResolveUnknown(Mark.forward(1)));
        }
    }

    private static void assertEndsAs(RunState state, TestBot bot) throws InterruptedException {
        var text = bot.outcome().text();
        assertThat(bot.newestRun().state()).as(text).isEqualTo(state);
    }

    private static RunProgress progressAtIntention(int step, TestBot bot) {
        var index = bot.record().indexOf(new RunEvent.Intended(Mark.forward(step)));
        return RunProgress.of(bot.journal.entries(bot.newestRun().run()).subList(0, index + 1));
    }

    private static List<Integer> maskedHosts(TestBot bot) {
        return IntStream.rangeClosed(1, 3)
                .filter(number -> bot.cluster
                        .observe(new Address("10.0.1." + number), Optional.empty(), Await.DEADLINE)
                        .supervisor()
                        .filter(Supervisor::fenced)
                        .isPresent())
                .boxed()
                .toList();
    }
}
