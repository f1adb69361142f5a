package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import org.junit.jupiter.api.Test;

/// `check upgrade`, asked in a chat.
final class UpgradeTest {
    private static final SimulatedCluster.Size THREE = new SimulatedCluster.Size(3, 0, 0);

    @Test
    void a_repair_on_3_5_16_says_before_and_after_what_it_leaves_for_the_upgrade() throws InterruptedException {
        try (var bot = new TestBot(THREE, "3.5.16")) {
            assertThat(bot.answer("alice", "check upgrade 3.6")).doesNotContain("restart etcd on 10.0.1.2");
            bot.cluster.wipeMemberData(2);
            assertThat(bot.reply("alice", "preview replace member 10.0.1.2").text())
                    .contains("! etcd 3.5.16 leaves a promoted member marked as a learner in its database");
            bot.runs("replace member 10.0.1.2");
            assertThat(bot.awaits(RunState.DONE).text())
                    .contains("The databases still list the new member as a learner. Before you upgrade to 3.6, ask"
                            + " `check upgrade 3.6`.");
            assertThat(bot.answer("alice", "check upgrade v3.6"))
                    .startsWith("prod-eu is not ready for etcd 3.6")
                    .contains(" 1 Install the newest 3.5, 3.5.26 or later, on every member (now 3.5.16)")
                    .contains(" 2 Then restart etcd on 10.0.1.2: the members' databases still list it as a learner");
        }
    }

    @Test
    void a_repair_on_a_release_without_that_fault_says_nothing_of_it() throws InterruptedException {
        try (var bot = new TestBot(THREE, "3.5.36")) {
            bot.cluster.wipeMemberData(2);
            bot.runs("replace member 10.0.1.2");
            assertThat(bot.awaits(RunState.DONE).text()).doesNotContain("upgrade");
            assertThat(bot.answer("alice", "check upgrade 3.6 on prod-eu"))
                    .startsWith("prod-eu is ready for etcd 3.6: 3 members run 3.5.36");
        }
    }

    @Test
    void a_word_that_is_no_version_is_refused_with_an_example() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            assertThat(bot.refusal("alice", "check upgrade latest"))
                    .isEqualTo("I checked nothing. `latest` is not a version of etcd. Say `check upgrade 3.6`, for"
                            + " example.");
            assertThat(bot.answer("alice", "check upgrade 3.6")).contains("etcd cannot go from 3.4 to 3.6 at once.");
        }
    }
}
