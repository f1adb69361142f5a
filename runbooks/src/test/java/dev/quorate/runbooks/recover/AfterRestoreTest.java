package dev.quorate.runbooks.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.rehearsal.SimulatedCluster.Size;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.SceneFactory;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// A restore gives the cluster another id and other revisions, and the bot has to live with both.
@Tag("slow")
class AfterRestoreTest {
    private static final String RESTORE = "restore cluster from latest";
    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final Duration SOON = Duration.ofSeconds(1);

    private static TestBot withSnapshot(String version) throws InterruptedException {
        var bot = new TestBot(new Size(3, 0, 0), version);
        finishes(bot, "save snapshot");
        return bot;
    }

    private static void finishes(TestBot bot, String ask) throws InterruptedException {
        bot.clock.pause(Duration.ofMinutes(1));
        var told = bot.told();
        bot.runs(ask);
        assertThat(bot.outcomeAfter(told).text()).startsWith("done: ");
        bot.clock.pause(Duration.ofMinutes(1));
    }

    private static void restores(TestBot bot) throws InterruptedException {
        ALL.forEach(bot.cluster::kill);
        finishes(bot, RESTORE);
    }

    private static EndpointView.Status status(TestBot bot, int host) {
        return ((EndpointView.Answered) bot.cluster.observe(new Url("http", "10.0.1." + host, 2379), SOON)).status();
    }

    private static HostView host(TestBot bot, int number) {
        return bot.cluster.observe(new Address("10.0.1." + number), Optional.empty(), SOON);
    }

    private static void pins(TestBot bot, ClusterId id) {
        bot.pinned = Optional.of(id);
        bot.dieAndReturn();
    }

    /// Before the third, two hosts boot with their old data and are a majority. That rightly halts the run.
    static IntStream acts() {
        return IntStream.of(3, 6, 8, 10, 14, 17, 20, 22, 24);
    }

    /// With a static list, hosts that start without data bootstrap an empty cluster and serve it.
    @ParameterizedTest(name = "before act {0}")
    @MethodSource("acts")
    void after_a_power_cut_no_host_starts_etcd_without_data_and_the_run_goes_on(int act) throws InterruptedException {
        try (var bot = withSnapshot("3.6.7")) {
            ALL.forEach(bot.cluster::kill);
            var afterBoot = new ArrayList<HostView>();
            bot.interceptor.beforeAct(bot.interceptor.acts() + act, () -> {
                ALL.forEach(bot.cluster::reboot);
                ALL.forEach(number -> afterBoot.add(host(bot, number)));
            });
            var told = bot.told();
            bot.runs(RESTORE);
            assertThat(bot.outcomeAfter(told).text()).startsWith("done: ");
            assertThat(afterBoot)
                    .hasSize(3)
                    .filteredOn(host -> !host.unit().orElseThrow().stopped())
                    .allMatch(host -> host.data().orElseThrow().tellsWhoItIs());
        }
    }

    @Test
    void a_second_restore_jumps_beyond_the_first_though_all_disks_are_gone_and_nobody_has_looked()
            throws InterruptedException {
        try (var bot = withSnapshot("3.6.7")) {
            restores(bot);
            var first = status(bot, 1).revision();
            ALL.forEach(bot.cluster::wipeMemberData);
            bot.dieAndReturn();

            finishes(bot, RESTORE);

            assertThat(first).isGreaterThan(1_000_000_000);
            assertThat(status(bot, 1).revision()).isGreaterThanOrEqualTo(first + 1_000_000_000);
        }
    }

    @Test
    void the_id_that_was_pinned_before_two_restores_still_names_the_cluster() throws InterruptedException {
        try (var bot = withSnapshot("3.6.7")) {
            var first = status(bot, 1).clusterId();
            pins(bot, first);
            restores(bot);
            restores(bot);
            bot.dieAndReturn();
            bot.cluster.wipeMemberData(2);

            finishes(bot, "replace member 10.0.1.2");

            assertThat(status(bot, 2).clusterId()).isNotEqualTo(first);
        }
    }

    @Test
    void a_pinned_id_that_the_cluster_never_had_still_refuses_it() throws InterruptedException {
        try (var bot = withSnapshot("3.6.7")) {
            restores(bot);
            pins(bot, new ClusterId(0xb));

            assertThat(bot.refusal("alice", "save snapshot")).contains("but I expect b.");
        }
    }

    /// The static list and an old disk both bring the first id back. Without a jump its revision is even the higher
    /// one.
    @ParameterizedTest(name = "etcd {0}, back at revision {1}, {2} restores")
    @CsvSource({"3.6.7, 1, 1", "3.6.7, 30, 2", "3.4.23, 1, 1", "3.4.23, 41, 1", "3.4.23, 900, 1"})
    void two_that_come_back_under_the_first_id_do_not_outvote_the_restored_data(
            String version, long revision, int restores) throws InterruptedException {
        try (var bot = withSnapshot(version)) {
            pins(bot, status(bot, 1).clusterId());
            for (var done = 0; done < restores; done++) {
                restores(bot);
            }
            var restored = status(bot, 1);
            bot.cluster.comeBackAt(revision, List.of(2, 3));
            bot.dieAndReturn();

            assertThat(bot.answer("alice", "health"))
                    .contains(
                            "10.0.1.1 has data that the cluster lacks",
                            "\n  recover cluster from 10.0.1.1\n",
                            "revision was " + restored.revision());
            assertThat(bot.refusal("alice", "replace member 10.0.1.1")).contains("`recover cluster from 10.0.1.1`");
            assertThat(bot.refusal("alice", RESTORE)).contains("`recover cluster from 10.0.1.1`");
            finishes(bot, "recover cluster from 10.0.1.1");

            assertThat(status(bot, 2).clusterId()).isEqualTo(restored.clusterId());
            assertThat(status(bot, 2).revision()).isGreaterThanOrEqualTo(restored.revision());
            assertThat(bot.answer("alice", "health")).doesNotContain("DATA");
        }
    }

    @Test
    void with_all_stopped_the_logs_of_the_first_id_give_way_to_the_restored_one() throws InterruptedException {
        try (var bot = withSnapshot("3.4.23")) {
            restores(bot);
            var restored = status(bot, 1).clusterId();
            bot.cluster.comeBackAt(900, List.of(2, 3));
            ALL.forEach(bot.cluster::kill);

            assertThat(bot.refusal("alice", "recover cluster from 10.0.1.2"))
                    .contains("from before a restore", "`recover cluster from 10.0.1.1`");
            finishes(bot, "recover cluster from 10.0.1.1");

            assertThat(status(bot, 3).clusterId()).isEqualTo(restored);
        }
    }

    @Test
    void all_three_back_under_the_first_id_are_a_loss_though_nobody_has_looked_since_the_restore()
            throws InterruptedException {
        try (var bot = withSnapshot("3.6.7")) {
            restores(bot);
            bot.cluster.comeBackAt(1, ALL);

            assertThat(bot.answer("alice", "health")).contains("revision was 1000000041");
            assertThat(bot.answer("alice", "health")).contains("revision was 1000000041", "look at the snapshot");
            finishes(bot, RESTORE);

            assertThat(status(bot, 1).revision()).isGreaterThan(2_000_000_000);
        }
    }

    @Test
    void a_member_that_returns_with_its_data_from_before_the_restore_is_replaced() throws InterruptedException {
        try (var bot = withSnapshot("3.4.23")) {
            var old = bot.cluster.memberOn(3);
            restores(bot);
            bot.cluster.swapDisk(3, old);

            assertThat(bot.answer("alice", "health"))
                    .doesNotContain("lacks", "restart member")
                    .contains("replace member 10.0.1.3");
            assertThat(bot.answer("alice", "preview replace member 10.0.1.3")).contains("from before a restore");
            finishes(bot, "replace member 10.0.1.3");
        }
    }

    /// Hosts that are disabled and have their data set aside look like members that were removed.
    @Test
    void hosts_that_a_restore_left_disabled_are_still_the_hosts_of_the_cluster() {
        var scene = SceneFactory.OLD.loneSurvivor(3).snapshot(RestoreTest.snapshot(20_512));
        for (var number : ALL) {
            scene = scene.host(number, host -> {
                Flavor.idle(host);
                host.wiped();
                host.enablement = "disabled";
                host.entries.add("member.quorate-20261121T000000Z");
            });
        }
        var hosts = ALL.stream().map(number -> new Address("10.0.1." + number)).toList();
        var seen = scene.state().withLineage(Lineage.UNKNOWN.withHeldDown(Set.copyOf(hosts)));

        assertThat(new ClusterWithoutQuorum(scene.state()).memberHosts()).isEmpty();
        assertThat(new ClusterWithoutQuorum(seen).memberHosts()).isEqualTo(hosts);
    }

    @Test
    void data_that_an_earlier_restore_set_aside_counts_on_the_card_and_for_the_jump() throws InterruptedException {
        try (var bot = withSnapshot("3.6.7")) {
            bot.cluster.comeBackAt(5_000_000_000L, ALL);
            ALL.forEach(bot.cluster::kill);
            var _ = bot.cluster.execute(new Action.SetAside(new Address("10.0.1.1"), "/var/lib/etcd2", "old"), SOON);
            bot.cluster.comeBackAt(1, List.of(2, 3));
            ALL.forEach(bot.cluster::kill);

            assertThat(bot.answer("alice", "preview " + RESTORE))
                    .contains(
                            "/var/lib/etcd2/member.old on 10.0.1.1 has revision 5000000000",
                            "restored cluster to 6000000000")
                    .doesNotContain("may be newer than the snapshot");
        }
    }

    @ParameterizedTest
    @CsvSource({"NOSPACE", "CORRUPT"})
    void an_alarm_in_the_snapshot_is_on_the_card_and_is_cleared(Alarm.Kind kind) throws InterruptedException {
        try (var bot = new TestBot(new Size(3, 0, 0), "3.6.7")) {
            bot.cluster.raise(new Alarm(bot.cluster.memberOn(2), kind));
            var _ = bot.cluster.call(new EtcdCall.Save("alarmed.db"), new Url("http", "10.0.1.1", 2379), SOON);
            ALL.forEach(bot.cluster::wipeMemberData);

            assertThat(bot.answer("alice", "preview " + RESTORE)).contains("The snapshot has a " + kind + " alarm");
            finishes(bot, RESTORE);
            ALL.forEach(bot.cluster::wipeMemberData);
            finishes(bot, RESTORE);

            assertThat(bot.answer("alice", "health"))
                    .contains("is healthy", "revision 20000000")
                    .doesNotContain(kind.name());
        }
    }
}
