package dev.quorate.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.rehearsal.SimulatedCluster.Size;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Clients write only v2 keys, so the revision of etcd 3 stays 1, and etcd 2 has no database at all.
class V2KeysTest {
    private static final String RECOVERY = "recover cluster from 10.0.1.1";

    private static TestBot withV2Keys(String version) {
        var bot = new TestBot(new Size(3, 0, 0), version);
        if (version.startsWith("3.")) {
            bot.cluster.useV2Api();
        }
        return bot;
    }

    private static void emptyTwoHosts(TestBot bot, int laterWrites) {
        bot.clock.advance(Duration.ofMinutes(1));
        bot.cluster.foundAgainOn(List.of(2, 3));
        IntStream.range(0, laterWrites).forEach(_ -> bot.cluster.write());
    }

    private static void assertRecovers(TestBot bot, List<Integer> earlier) throws InterruptedException {
        assertThat(bot.answer("alice", "health")).contains(RECOVERY).doesNotContain("start member", "3 members hold");
        bot.refusal("alice", "replace member 10.0.1.1 because it does not follow");
        var plan = bot.plan(RECOVERY + " because it has the keys");
        bot.clock.advance(Duration.ofSeconds(5));
        bot.approve(plan);
        assertThat(bot.outcome().text()).startsWith("done: ");
        IntStream.rangeClosed(1, 3)
                .forEach(host -> assertThat(bot.cluster.writesOn(host)).containsAll(earlier));
        assertThat(bot.answer("alice", "health")).startsWith("prod-eu is healthy");
    }

    @ParameterizedTest(name = "{0}, {1} later writes, seen before: {2}")
    @CsvSource({
        "2.3.8,0,true",
        "2.3.8,200,true",
        "2.3.8,200,false",
        "3.3.11,200,true",
        "3.4.23,0,true",
        "3.4.23,0,false",
        "3.4.23,200,true",
        "3.4.23,200,false"
    })
    void the_stopped_member_beside_two_emptied_ones_is_the_source(String version, int laterWrites, boolean isSeenBefore)
            throws InterruptedException {
        try (var bot = withV2Keys(version)) {
            var earlier = bot.cluster.writesOn(1);
            if (isSeenBefore) {
                bot.answer("alice", "health");
            }
            emptyTwoHosts(bot, laterWrites);
            assertRecovers(bot, earlier);
        }
    }

    /// Raft may let it take the others' entries on top of its own keys.
    @ParameterizedTest
    @ValueSource(strings = {"2.3.8", "3.4.23"})
    void its_keys_are_still_found_after_it_has_started(String version) throws InterruptedException {
        try (var bot = withV2Keys(version)) {
            bot.cluster.write();
            var earlier = bot.cluster.writesOn(1);
            bot.answer("alice", "health");
            emptyTwoHosts(bot, 200);
            bot.answer("alice", "health");
            bot.cluster.revive(1);
            assertThat(bot.cluster.writesOn(1)).containsAll(earlier).hasSizeGreaterThan(earlier.size());
            assertRecovers(bot, earlier);
        }
    }

    @ParameterizedTest(name = "{0}, seen before: {1}")
    @CsvSource({"2.3.8,true", "2.3.8,false", "3.4.23,true", "3.4.23,false"})
    void a_loss_stays_known_without_the_host_that_showed_it(String version, boolean isSeenBefore)
            throws InterruptedException {
        try (var bot = withV2Keys(version)) {
            if (isSeenBefore) {
                bot.answer("alice", "health");
            }
            emptyTwoHosts(bot, 200);
            assertThat(bot.answer("alice", "health")).contains("10.0.1.1 has data that the cluster lacks");
            bot.cluster.powerOff(1);
            bot.dieAndReturn();
            assertThat(bot.answer("alice", "health")).contains("The cluster has lost data");
            assertThat(bot.refusal("alice", "remove member 10.0.1.1 because it is gone"))
                    .contains("may hold what is missing");
            bot.runs("accept data loss");
            bot.awaits(RunState.DONE);
            assertThat(bot.answer("alice", "health")).doesNotContain("has lost data");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.3.8", "3.2.21", "3.4.23"})
    void a_member_that_was_only_stopped_is_no_loss(String version) throws InterruptedException {
        try (var bot = withV2Keys(version)) {
            assertThat(bot.answer("alice", "health"))
                    .contains("the same visible keys", "hidden v2 keys were not compared");
            bot.cluster.kill(2);
            bot.cluster.write();
            assertThat(bot.answer("alice", "health"))
                    .contains("start member 10.0.1.2")
                    .doesNotContain("lost data", "lacks");
            var card = bot.card("alice", "replace member 10.0.1.2 because it is time");
            assertThat(String.join(" ", card.request().plan().remarkTexts()))
                    .contains("the cluster has all of its writes");
            bot.approve(card);
            assertThat(bot.outcome().text()).startsWith("done: ").contains("Hidden keys were not compared.");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.3.8", "3.4.23"})
    void a_difference_below_the_top_level_is_found_and_no_side_is_given_up(String version) throws InterruptedException {
        try (var bot = withV2Keys(version)) {
            bot.cluster.corrupt(2);
            assertThat(bot.answer("alice", "health"))
                    .contains("10.0.1.2 holds different data")
                    .doesNotContain("The majority has every key");
        }
    }

    @Test
    void a_team_learns_that_snapshots_lack_its_v2_keys() throws InterruptedException {
        try (var bot = withV2Keys("3.4.23")) {
            assertThat(bot.answer("alice", "snapshots"))
                    .contains("no snapshot contains those", "etcdctl backup --data-dir /var/lib/etcd2");
            bot.runs("save snapshot");
            assertThat(bot.outcome().text()).contains("This snapshot lacks the v2 keys", "etcdctl backup");
        }
    }

    @Test
    void after_a_total_loss_no_snapshot_passes_for_a_backup_of_v2_keys() throws InterruptedException {
        try (var bot = withV2Keys("3.4.23")) {
            bot.runs("save snapshot");
            bot.awaits(RunState.DONE);
            IntStream.rangeClosed(1, 3).forEach(bot.cluster::wipeMemberData);
            assertThat(bot.answer("alice", "health")).contains("No snapshot has the v2 keys", "`etcdctl backup`");
        }
    }

    @Test
    void a_team_without_v2_keys_hears_nothing_of_them() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            assertThat(bot.answer("alice", "snapshots") + bot.answer("alice", "health"))
                    .doesNotContain("v2");
            bot.runs("save snapshot");
            assertThat(bot.outcome().text()).doesNotContain("v2");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.4.23", "3.5.36"})
    void the_check_of_an_upgrade_finds_v2_keys(String version) throws InterruptedException {
        try (var bot = withV2Keys(version)) {
            assertThat(bot.answer("alice", "check upgrade 3.6")).contains("delete all v2 keys");
            assertThat(bot.answer("alice", "check upgrade 3.5")).doesNotContain("v2 keys");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.3.8", "3.3.11"})
    void a_lone_member_without_learners_grows_back(String version) throws InterruptedException {
        try (var bot = new TestBot(new Size(1, 0, 2), version)) {
            var card = bot.card("alice", "add members 10.0.1.2,10.0.1.3 because it is time");
            assertThat(card.request().plan().remarkTexts())
                    .anyMatch(
                            remark -> remark.startsWith("WARNING: The cluster has no quorum from the moment 10.0.1.2"));
            bot.approve(card);
            assertThat(bot.outcome().text()).startsWith("done: ").contains("3 of 3 members");
        }
    }

    @Test
    void the_way_out_on_that_card_works_if_the_second_member_never_starts() throws InterruptedException {
        try (var bot = new TestBot(new Size(1, 0, 1), "3.3.11")) {
            var earlier = bot.cluster.writesOn(1);
            bot.interceptor.before("Start", () -> bot.cluster.breakEtcd(2));
            bot.runs("add members 10.0.1.2");
            bot.awaits(RunState.NEEDS_PERSON);
            bot.says("bob", "abort");
            bot.awaits(RunState.FAILED);
            bot.cluster.powerOff(2);
            bot.runs("recover cluster from 10.0.1.1 lost 10.0.1.2");
            bot.awaits(RunState.DONE);
            assertThat(bot.cluster.writesOn(1)).containsAll(earlier);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"restart members", "remove member LEADER", "restart member LEADER", "stop member LEADER"})
    void a_leader_that_cannot_hand_over_is_stopped(String command) throws InterruptedException {
        try (var bot = new TestBot(new Size(3, 0, 0), "3.2.21")) {
            bot.runs(command.replace("LEADER", "10.0.1." + bot.leading()));
            assertThat(bot.outcome().text()).startsWith("done: ");
            assertThat(bot.kinds()).doesNotContain("MoveLeader");
        }
    }

    @Test
    void etcd_2_has_no_quota_to_set() throws InterruptedException {
        try (var bot = withV2Keys("2.3.8")) {
            assertThat(bot.answer("alice", "setting quota 4GiB"))
                    .startsWith("etcd 2 has no setting quota-backend-bytes.")
                    .doesNotContain("restart");
        }
    }
}
