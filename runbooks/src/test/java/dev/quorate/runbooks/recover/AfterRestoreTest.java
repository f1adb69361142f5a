package dev.quorate.runbooks.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.rehearsal.SimulatedCluster.Size;
import dev.quorate.runbooks.stage.RehearsalBot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A restore gives the cluster another id and other revisions, and the bot has to live with both.
class AfterRestoreTest {
    private static final String RESTORE = "restore cluster from latest";
    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final Duration SOON = Duration.ofSeconds(1);

    private static RehearsalBot withSnapshot(String version) throws InterruptedException {
        var bot = new RehearsalBot(new Size(3, 0, 0), version);
        finishes(bot, "save snapshot");
        return bot;
    }

    private static void finishes(RehearsalBot bot, String ask) throws InterruptedException {
        bot.clock.pause(Duration.ofMinutes(1));
        var told = bot.told();
        bot.runs(ask);
        assertThat(bot.outcomeAfter(told).text()).startsWith("done: ");
        bot.clock.pause(Duration.ofMinutes(1));
    }

    private static void restores(RehearsalBot bot) throws InterruptedException {
        ALL.forEach(bot.cluster::kill);
        finishes(bot, RESTORE);
    }

    private static EndpointView.Status status(RehearsalBot bot, int host) {
        return ((EndpointView.Answered) bot.cluster.look(new Url("http", "10.0.1." + host, 2379), SOON)).status();
    }

    private static HostView host(RehearsalBot bot, int number) {
        return bot.cluster.look(new Address("10.0.1." + number), Optional.empty(), SOON);
    }

    private static void pins(RehearsalBot bot, ClusterId id) {
        bot.pinned = Optional.of(id);
        bot.dieAndReturn();
    }

    static IntStream acts() {
        return IntStream.rangeClosed(2, 24);
    }

    /// With a static list, hosts that start without data bootstrap an empty cluster and serve it.
    @ParameterizedTest(name = "before act {0}")
    @MethodSource("acts")
    void after_a_power_cut_no_host_starts_etcd_without_data(int act) throws InterruptedException {
        try (var bot = withSnapshot("3.6.7")) {
            ALL.forEach(bot.cluster::kill);
            var afterBoot = new ArrayList<HostView>();
            bot.interceptor.beforeAct(bot.interceptor.acts() + act, () -> {
                ALL.forEach(bot.cluster::reboot);
                ALL.forEach(number -> afterBoot.add(host(bot, number)));
            });
            var told = bot.told();
            bot.runs(RESTORE);
            bot.outcomeAfter(told);

            assertThat(afterBoot)
                    .hasSize(3)
                    .filteredOn(host -> !host.unit().orElseThrow().stopped())
                    .allMatch(host -> host.seen()
                            .flatMap(HostView.Facts::data)
                            .orElseThrow()
                            .tellsWhoItIs());
        }
    }

    @Test
    void a_second_restore_jumps_beyond_the_first_though_all_disks_are_gone_and_nobody_has_looked()
            throws InterruptedException {
        try (var bot = withSnapshot("3.6.7")) {
            restores(bot);
            var first = status(bot, 1).revision();
            ALL.forEach(bot.cluster::wipe);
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
            bot.cluster.wipe(2);

            finishes(bot, "replace member 10.0.1.2");

            assertThat(status(bot, 2).clusterId()).isNotEqualTo(first);
        }
    }

    @Test
    void a_pinned_id_that_the_cluster_never_had_still_refuses_it() throws InterruptedException {
        try (var bot = withSnapshot("3.6.7")) {
            restores(bot);
            pins(bot, new ClusterId(0xb));

            assertThat(bot.refusal("alice", "save snapshot")).contains("and I know it as b.");
        }
    }
}
