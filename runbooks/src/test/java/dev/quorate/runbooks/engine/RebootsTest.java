package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.rehearsal.SimulatedCluster.Size;
import dev.quorate.core.run.RunEvent;
import dev.quorate.runbooks.stage.Story;
import dev.quorate.runbooks.stage.TestBot;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A host loses power in the middle of a run, and the run ends without a person.
@Tag("slow")
class RebootsTest {
    interface Past {
        void befalls(TestBot bot) throws InterruptedException;
    }

    record Operation(String name, Size size, String version, Past past, String ask) {
        static Operation of(Story story) {
            return new Operation(story.name(), story.size(), story.version(), bot -> story.inject(bot.cluster), "");
        }

        static Operation onThree(String ask, Past past) {
            return new Operation(ask, new Size(3, 0, 0), "3.4.23", past, ask);
        }

        TestBot begin() throws InterruptedException {
            var bot = new TestBot(size, version);
            past.befalls(bot);
            return bot;
        }

        String run(TestBot bot) throws InterruptedException {
            var told = bot.told();
            bot.runs(ask.isEmpty() ? Story.valueOf(name).ask(bot) : ask);
            return bot.outcomeAfter(told).text();
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private static final Operation REPLACE =
            Operation.onThree("replace member 10.0.1.2", bot -> bot.cluster.wipeMemberData(2));

    private static final Operation RESTART = Operation.onThree("restart member 10.0.1.2", _ -> {});

    private static final Operation RECOVER_WITHOUT_RESTART = Operation.onThree("recover cluster from 10.0.1.1", bot -> {
        Story.RECOVER_LONE_SURVIVOR.inject(bot.cluster);
        bot.interceptor.logsAreWhole = true;
    });

    private static final Set<String> COMMON = Set.of(
            REPLACE.name(),
            RECOVER_WITHOUT_RESTART.name(),
            "restore cluster from latest",
            "MOVE_LEADER",
            "RECOVER_LONE_SURVIVOR");

    static Stream<Operation> common() {
        return operations().filter(operation -> COMMON.contains(operation.name()));
    }

    static Stream<Operation> operations() {
        return Stream.concat(
                Stream.of(
                        REPLACE,
                        RECOVER_WITHOUT_RESTART,
                        RESTART,
                        Operation.onThree("restore cluster from latest", bot -> {
                            bot.runs("save snapshot");
                            var _ = bot.outcome();
                            List.of(1, 2, 3).forEach(bot.cluster::wipeMemberData);
                        })),
                Stream.of(
                                Story.ADD_MEMBER,
                                Story.ADD_SECOND_MEMBER,
                                Story.PROMOTE_PROXY,
                                Story.MOVE_LEADER,
                                Story.MOVE_FOLLOWER,
                                Story.REMOVE_FOLLOWER,
                                Story.REMOVE_LEADER,
                                Story.RECOVER_LONE_SURVIVOR,
                                Story.RECOVER_BY_JOINT_START,
                                Story.V2_REPLACE)
                        .map(Operation::of));
    }

    /// The power fails right before each action in turn, after the look that allowed it. The host is back at once, or
    /// after many looks.
    @ParameterizedTest
    @MethodSource("operations")
    @Tag("long")
    @Tag("simulations")
    void whichever_host_reboots_at_whichever_step_the_run_is_done(Operation operation) throws InterruptedException {
        assertThat(halts(operation, 1)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("common")
    void a_sample_of_these_reboots(Operation operation) throws InterruptedException {
        assertThat(halts(operation, 7)).isEmpty();
    }

    private static List<String> halts(Operation operation, int every) throws InterruptedException {
        var halts = new ArrayList<String>();
        var size = operation.size();
        var acts = acts(operation);
        for (var host = 1; host <= size.members() + size.proxies() + size.spares(); host++) {
            for (var act = 1; act <= acts; act++) {
                for (var looksAway : List.of(0, 40)) {
                    if ((host + act + looksAway) % every != 0) {
                        continue;
                    }
                    var end = withPowerCut(operation, host, act, looksAway);
                    if (!end.startsWith("done")) {
                        halts.add("host " + host + ", act " + act + ", away " + looksAway + ": " + end);
                    }
                }
            }
        }
        return halts;
    }

    private static int acts(Operation operation) throws InterruptedException {
        try (var bot = operation.begin()) {
            var before = bot.interceptor.acts();
            assertThat(operation.run(bot)).startsWith("done");
            return bot.interceptor.acts() - before;
        }
    }

    private static String withPowerCut(Operation operation, int host, int act, int looksAway)
            throws InterruptedException {
        try (var bot = operation.begin()) {
            bot.interceptor.beforeAct(bot.interceptor.acts() + act, () -> {
                if (looksAway == 0) {
                    bot.cluster.reboot(host);
                } else {
                    bot.cluster.powerOff(host);
                    bot.interceptor.afterLooks(looksAway, () -> bot.cluster.powerOn(host));
                }
            });
            var end = operation.run(bot);
            return bot.cluster.members().stream().allMatch(Member::voter) ? end : "a learner is left: " + end;
        }
    }

    @Test
    void a_restart_waits_for_its_host_that_goes_away_while_etcd_is_stopped() throws InterruptedException {
        assertThat(withPowerCut(RESTART, 2, 2, 40)).startsWith("done");
    }

    @Test
    void a_restart_brings_the_quorum_back_if_another_member_died_while_its_host_was_away() throws InterruptedException {
        try (var bot = RESTART.begin()) {
            bot.interceptor.beforeAct(bot.interceptor.acts() + 2, () -> {
                bot.cluster.powerOff(2);
                bot.cluster.kill(3);
                bot.interceptor.afterLooks(40, () -> bot.cluster.powerOn(2));
            });

            assertThat(RESTART.run(bot)).contains("2 of 3 members");
        }
    }

    @Test
    void a_restart_whose_host_stays_away_halts_in_the_end() throws InterruptedException {
        assertThat(withPowerCut(RESTART, 2, 2, Integer.MAX_VALUE))
                .startsWith("needs a person: step 3 ")
                .contains("no route to the host");
    }

    @Test
    void the_steps_that_a_boot_took_away_run_again_and_are_on_record() throws InterruptedException {
        try (var bot = REPLACE.begin()) {
            bot.interceptor.before("UnmaskAndReload", () -> bot.cluster.reboot(2));

            assertThat(REPLACE.run(bot)).startsWith("done");

            assertThat(bot.kinds())
                    .contains("AddLearner WriteDropIn UnmaskAndReload Fence WriteDropIn UnmaskAndReload Start Promote");
            assertThat(bot.record().stream()
                            .flatMap(event -> event instanceof RunEvent.Repeated(_, var step)
                                    ? Stream.of(step)
                                    : Stream.empty()))
                    .containsExactly(2, 6);
            assertThat(bot.record())
                    .filteredOn(RunEvent.Rebooted.class::isInstance)
                    .hasSize(1);
        }
    }

    @Test
    void a_learner_whose_host_reboots_keeps_its_data_and_is_promoted() throws InterruptedException {
        try (var bot = REPLACE.begin()) {
            bot.interceptor.before("Promote", () -> bot.cluster.reboot(2));

            assertThat(REPLACE.run(bot)).startsWith("done");

            assertThat(bot.kinds()).containsOnlyOnce("AddLearner").contains("Start Promote");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"restart", "replace"})
    void a_member_that_a_boot_brings_back_needs_neither_its_repair_nor_a_person(String verb)
            throws InterruptedException {
        var repair = Operation.onThree(verb + " member 10.0.1.2", bot -> {
            bot.cluster.breakEtcd(2);
            bot.cluster.kill(2);
            bot.cluster.revive(2);
        });
        try (var bot = repair.begin()) {
            bot.interceptor.before("Fence", () -> {
                bot.cluster.repairEtcd(2);
                bot.cluster.reboot(2);
                bot.cluster.inject(SimulatedCluster.Failure.REQUEST_LOST);
            });

            assertThat(repair.run(bot)).startsWith("void").contains("answers again");
            assertThat(bot.cluster.acts()).isEmpty();
        }
    }

    @Test
    void a_voter_that_is_silent_for_a_while_is_waited_for() throws InterruptedException {
        try (var bot = REPLACE.begin()) {
            bot.interceptor.before("WriteDropIn", () -> {
                bot.cluster.freeze(3);
                bot.interceptor.afterLooks(150, () -> bot.cluster.thaw(3));
            });

            assertThat(REPLACE.run(bot)).startsWith("done");
        }
    }

    @Test
    void a_host_that_stays_away_ends_the_wait() throws InterruptedException {
        try (var bot = REPLACE.begin()) {
            bot.interceptor.before("WriteDropIn", () -> bot.cluster.powerOff(2));

            assertThat(REPLACE.run(bot)).startsWith("needs a person");

            bot.cluster.powerOn(2);
            var told = bot.told();
            bot.says("bob", "retry");
            assertThat(bot.outcomeAfter(told).text()).startsWith("done");
        }
    }

    @Test
    void a_survivor_that_boots_without_its_data_is_not_started_alone() throws InterruptedException {
        var recover = Operation.of(Story.RECOVER_LONE_SURVIVOR);
        try (var bot = recover.begin()) {
            bot.interceptor.before("WriteDropIn", () -> {
                bot.cluster.wipeMemberData(1);
                bot.cluster.reboot(1);
            });

            assertThat(recover.run(bot))
                    .contains("10.0.1.1 rebooted, and its data directory no longer contains the same write-ahead log");
            assertThat(bot.kinds()).doesNotContain("StartAlone");
            assertThat(bot.record())
                    .filteredOn(event -> event instanceof RunEvent.Advanced(_, var how)
                            && how.startsWith("waiting up to 5 minutes, because 10.0.1.1 rebooted"))
                    .hasSize(1);
        }
    }
}
