package dev.quorate.runbooks.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.rehearsal.SimulatedMachines;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What a recovery does with data when it does not go as planned.
@Tag("slow")
class ForceNewClusterStepsTest {
    private static final String ASK = "recover cluster from 10.0.1.1";

    private static TestBot loneSurvivor() {
        var bot = new TestBot(3);
        bot.cluster.kill(1);
        bot.cluster.wipeMemberData(2);
        bot.cluster.wipeMemberData(3);
        return bot;
    }

    private static String aborts(TestBot bot) throws InterruptedException {
        var told = bot.told();
        bot.says("bob", "abort");
        return bot.outcomeAfter(told).text();
    }

    @ParameterizedTest
    @ValueSource(strings = {"StartAlone", "TryWrite", "RemoveDropIn"})
    void what_clients_wrote_to_the_lone_member_survives_an_abort(String stoppedAt) throws InterruptedException {
        try (var bot = loneSurvivor()) {
            bot.interceptor.before(stoppedAt, () -> bot.stops("bob"));
            bot.runs(ASK);
            assertThat(bot.outcome().text()).contains("as the only member, with all its data");
            bot.cluster.write();
            var revision = bot.answer("bob", "health").replaceAll("(?s).*?(revision \\d+).*", "$1");
            bot.dieAndReturn();

            assertThat(aborts(bot))
                    .contains("10.0.1.1 keeps running alone", "ask `add member ")
                    .doesNotContain("everything");
            assertThat(bot.kinds())
                    .doesNotContain("PutBack")
                    .endsWith("Fence RemoveDropIn UnmaskAndReload UnmaskAndStart LockStart LockStart");
            assertThat(bot.answer("bob", "health")).contains("1 of 1 member", revision);
        }
    }

    @Test
    void a_lone_member_that_the_rollback_cannot_start_is_not_said_to_run() throws InterruptedException {
        try (var bot = loneSurvivor()) {
            var machines = new SimulatedMachines(bot.cluster, bot.clock);
            bot.interceptor.before("StartAlone", () -> bot.stops("bob"));
            bot.runs(ASK);
            bot.awaits(RunState.STOPPED);
            machines.setQuota(1, 1000);

            assertThat(aborts(bot))
                    .contains("etcd stays stopped on 10.0.1.1", "I did not roll back its data")
                    .doesNotContain("keeps running");
        }
    }

    @Test
    void a_lone_member_that_only_the_bot_cannot_reach_is_not_rolled_back() throws InterruptedException {
        try (var bot = loneSurvivor()) {
            bot.interceptor.before("StartAlone", () -> bot.interceptor.hidden.add("10.0.1.1"));
            bot.runs(ASK);
            assertThat(bot.outcome().text()).startsWith("needs a person: ");

            assertThat(aborts(bot)).contains("10.0.1.1 keeps running alone");
            assertThat(bot.kinds()).doesNotContain("PutBack");
        }
    }

    /// The member comes up and follows the majority, which has all its data after all.
    @Test
    void a_majority_is_not_given_up_for_a_member_that_answers_again() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.comeBackAt(1, List.of(2, 3));
            var plan = bot.plan(ASK + " because two came back empty");
            bot.cluster.comeBackAt(1, List.of(1, 2, 3));
            bot.approve(plan);

            assertThat(bot.outcome().text()).startsWith("void: ");
            assertThat(bot.cluster.acts()).isEmpty();
        }
    }

    @Test
    void a_reason_that_is_gone_once_the_member_is_stopped_leaves_the_majority_serving() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.comeBackAt(1, List.of(2, 3));
            bot.interceptor.before("Fence", () -> bot.cluster.comeBackAt(1, List.of(1, 2, 3)));
            bot.runs(ASK);

            assertThat(bot.outcome().text()).contains("I aborted the run myself: 10.0.1.1 no longer shows data");
            assertThat(bot.told("console"))
                    .anyMatch(told -> told.notice().text().contains("so I am aborting it"))
                    .noneMatch(told -> told.notice().text().contains("Quorate said"));
            assertThat(bot.cluster.acts()).containsExactly("Fence 10.0.1.1", "UnmaskAndReload 10.0.1.1");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"NOSPACE", "CORRUPT"})
    void an_alarm_of_a_member_that_is_gone_is_cleared(Alarm.Kind kind) throws InterruptedException {
        try (var bot = loneSurvivor()) {
            bot.cluster.raise(new Alarm(bot.cluster.memberOn(3), kind));
            bot.runs(ASK);

            assertThat(bot.outcome().text()).startsWith("done: ").contains("3 of 3 members");
            assertThat(bot.answer("bob", "health")).doesNotContain(kind.name());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TryWrite", "Promote"})
    void a_database_that_is_full_again_gets_all_its_members_back(String before) throws InterruptedException {
        try (var bot = loneSurvivor()) {
            var full = new Alarm(bot.cluster.memberOn(1), Alarm.Kind.NOSPACE);
            bot.interceptor.before(before, () -> bot.cluster.raise(full));
            bot.runs(ASK);

            assertThat(bot.outcome().text()).startsWith("done: ").contains("3 of 3 members", "The database is full");
        }
    }

    @Test
    void a_member_of_a_full_cluster_can_be_restarted() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.raise(new Alarm(bot.cluster.memberOn(1), Alarm.Kind.NOSPACE));
            bot.runs("restart member 10.0.1.2");

            assertThat(bot.outcome().text()).startsWith("done: ").contains("The database is full");
        }
    }

    /// The member took writes and died before the bot had seen it, so its copy was put back.
    @Test
    void writes_that_were_set_aside_are_counted_in_every_later_message() throws InterruptedException {
        try (var bot = loneSurvivor()) {
            var counted = "-forced on 10.0.1.1 (revision 278)";
            bot.interceptor.setAside = Optional.of(DatabaseEnd.of(278, 290));
            bot.interceptor.before("StartAlone", () -> bot.cluster.breakEtcd(1));
            bot.runs(ASK);
            bot.outcome();

            assertThat(aborts(bot)).contains(counted).doesNotContain("everything");
            assertThat(bot.answer("bob", "health")).contains(counted);
            bot.cluster.repairEtcd(1);
            assertThat(bot.answer("bob", "preview " + ASK + " because it is down"))
                    .contains(counted);
            var told = bot.told();
            bot.runs(ASK);
            assertThat(bot.outcomeAfter(told).text()).startsWith("done: ").contains(counted);
            assertThat(bot.answer("bob", "health")).contains(counted);
        }
    }

    @Test
    void an_abort_of_a_joint_start_says_who_stays_started() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            List.of(1, 2, 3).forEach(bot.cluster::kill);
            bot.interceptor.beforeAct(2, () -> bot.stops("bob"));
            bot.runs(ASK);
            bot.outcome();

            assertThat(aborts(bot)).contains("etcd keeps running on 10.0.1.").doesNotContain("everything");
            assertThat(bot.answer("bob", "health")).contains("2 of 3 members are up");
        }
    }
}
