package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.keys.Clients;
import dev.quorate.core.cluster.keys.Clients.PatroniMode;
import dev.quorate.core.cluster.keys.Clients.PatroniScope;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.detect.ClientImpact;
import dev.quorate.core.layout.CardView;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.rehearsal.SimulatedContents;
import dev.quorate.core.rehearsal.SimulatedMachines;
import dev.quorate.core.rehearsal.SimulatedUnits;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What cards and outages say of Patroni and Kubernetes. The story `patroni-restore` checks that it comes true.
final class ClientImpactTest {
    private static final PatroniScope MAIN = new PatroniScope("main", PatroniMode.DEMOTES, 10, 30, "");
    private static final PatroniScope SAFE = new PatroniScope("safe", PatroniMode.FAILSAFE, 10, 30, "");
    private static final String READ_ONLY = "PostgreSQL (`main`) turns read-only after about 10 to 30 s";
    private static final String PAUSE_FIRST = "run `patronictl pause --wait` first, per scope and Citus group";

    private WatchingBot bot;

    @BeforeEach
    void begin() throws InterruptedException {
        bot = WatchingBot.withStaticList("prod");
        bot.cluster().databases().servePatroni(MAIN);
    }

    @AfterEach
    void end() {
        bot.close();
    }

    private String ask(String words) throws InterruptedException {
        return bot.reply("alice", words).text();
    }

    @Test
    void a_harmless_plan_needs_no_pause_and_a_snapshot_has_no_row() throws InterruptedException {
        assertThat(ask("preview save snapshot")).doesNotContain("Patroni");
        bot.cluster().wipeMemberData(2);

        assertThat(ask("diagnose")).doesNotContain("Patroni");
        var preview = (Notice.PlanPreviewed) bot.reply("alice", "preview replace member 10.0.1.2");
        assertThat(CardView.unabridged(preview.card()).toPlainText())
                .containsPattern("(?m)^Patroni +No failover is expected")
                .containsOnlyOnce("No failover")
                .doesNotContain("Kubernetes");
    }

    @Test
    void a_patroni_that_stops_with_etcd_fails_over() throws InterruptedException {
        var _ = new SimulatedUnits(bot.cluster(), "patroni.service", true);

        assertThat(ask("preview restart members")).contains("expect a failover").doesNotContain("No failover");
    }

    @Test
    void a_restore_advises_a_pause_only_where_it_helps_and_works() throws InterruptedException {
        bot.runs("save snapshot");
        var restore = "preview restore cluster from latest";
        assertThat(ask(restore)).contains(READ_ONLY, PAUSE_FIRST, "cause a failover", "restart Patroni");

        bot.cluster().databases().servePatroni(SAFE);
        assertThat(ask(restore)).contains("(`safe`) stays writable", "before 4.1.3", PAUSE_FIRST);

        bot.cluster().databases().servePatroni(new PatroniScope("main", PatroniMode.PAUSED, 10, 30, ""));
        assertThat(ask(restore))
                .contains("keeps its primary", "can end a pause")
                .doesNotContain(PAUSE_FIRST);

        bot.cluster().databases().servePatroni(MAIN, SAFE);
        IntStream.of(2, 3).forEach(bot.cluster()::kill);
        assertThat(ask(restore)).contains(READ_ONLY, "(`safe`) stays writable").doesNotContain(PAUSE_FIRST);
    }

    @Test
    void a_recovery_from_one_member_says_when_to_restart_patroni() throws InterruptedException {
        bot.passes(Duration.ofMinutes(12));
        IntStream.of(2, 3).forEach(bot.cluster()::wipeMemberData);

        assertThat(ask("preview recover cluster from 10.0.1.1"))
                .contains("stays read-only afterwards, restart Patroni");
    }

    @Test
    void the_pause_that_a_card_advises_does_not_void_its_plan() throws InterruptedException {
        try (var lone = new TestBot(1)) {
            lone.interceptor.showVitals();
            lone.cluster.databases().servePatroni(MAIN);
            var plan = lone.plan("restart members because it is time");
            assertThat(String.join(" ", lone.newestRun().plan().remarkTexts()))
                    .contains(PAUSE_FIRST, "patronictl resume");

            lone.cluster.databases().servePatroni(new PatroniScope("main", PatroniMode.PAUSED, 10, 30, ""));
            lone.approve(plan);
            lone.awaits(RunState.DONE);
        }
    }

    @Test
    void the_watch_remembers_the_clients_of_a_dead_cluster_across_a_restart() throws InterruptedException {
        bot.cluster().databases().serveKubernetes();
        bot.cluster().write();
        bot.passes(Duration.ofMinutes(12));
        bot.restartsAfter(() -> IntStream.of(1, 2, 3).forEach(bot.cluster()::kill));
        bot.seconds(90);

        assertThat(bot.message().text()).contains(READ_ONLY, "Kubernetes: Running pods go on");
        assertThat(ask("diagnose")).contains(READ_ONLY);
    }

    @Test
    void a_restore_is_prepared_for_the_last_leader_that_was_seen_before_a_restart() throws InterruptedException {
        var moved = new PatroniScope("main", PatroniMode.DEMOTES, 10, 30, "node2");
        try (var lone = new TestBot(1)) {
            lone.interceptor.showVitals();
            lone.cluster.databases().servePatroni(moved, SAFE);
            lone.runs("save snapshot");
            lone.outcome();
            lone.cluster.wipeMemberData(1);
            lone.dieAndReturn();

            lone.plan("restore cluster from latest because the disk is dead");

            assertThat(lone.interceptor.protectedClients.orElseThrow().patroni())
                    .containsExactly(moved, SAFE);
        }
    }

    @Test
    void a_cluster_that_comes_back_empty_keeps_its_clients() throws InterruptedException {
        var machines = new SimulatedMachines(bot.cluster(), bot.clock);
        machines.write();
        bot.runs("save snapshot");
        IntStream.of(1, 2, 3).forEach(machines::emptyDisk);
        IntStream.of(1, 2, 3).forEach(bot.cluster()::revive);
        bot.cluster().databases().servePatroni();

        assertThat(ask("preview restore cluster from latest")).contains(READ_ONLY);
    }

    @Test
    void a_patroni_that_has_left_is_forgotten() throws InterruptedException {
        assertThat(ask("preview restart members")).contains("Patroni");
        bot.cluster().databases().servePatroni();

        assertThat(ask("preview restart members")).doesNotContain("Patroni");
    }

    @Test
    void a_full_database_demotes_no_primary() throws InterruptedException {
        bot.cluster().raise(new Alarm(bot.cluster().memberOn(2), Alarm.Kind.NOSPACE));

        assertThat(ask("diagnose")).contains("primary stays writable").doesNotContain(READ_ONLY);
    }

    @Test
    void a_recovery_says_once_what_to_restart_and_again_when_it_is_done() throws InterruptedException {
        try (var kube = new TestBot(3)) {
            kube.interceptor.showVitals();
            kube.cluster.databases().serveKubernetes();
            IntStream.of(2, 3).forEach(kube.cluster::wipeMemberData);
            kube.runs("recover cluster from 10.0.1.1");

            assertThat(kube.awaits(RunState.DONE).text()).contains("Restart kube-apiserver");
            assertThat(String.join(" ", kube.newestRun().plan().remarkTexts())).containsOnlyOnce("kube-apiserver");
        }
    }

    @Test
    void a_rollback_by_hand_names_the_clients_to_restart() throws InterruptedException {
        bot.cluster().databases().serveKubernetes();
        var machines = new SimulatedMachines(bot.cluster(), bot.clock);
        machines.write();
        var backup = new SimulatedContents(bot.cluster()).served().orElseThrow();
        machines.write();
        bot.passes(Duration.ofMinutes(12));
        machines.restoreByHand(backup, "by-hand");
        bot.seconds(30);

        var restarts = new String[] {"kube-apiserver, kube-controller-manager", "Restart Patroni if"};
        assertThat(ask("diagnose")).contains(restarts);
        assertThat(ask("explain restore")).contains(restarts);
        var preview = (Notice.PlanPreviewed) bot.reply("alice", "preview accept data loss");
        assertThat(CardView.unabridged(preview.card()).toPlainText()).contains(restarts);
        assertThat(preview.card().request().plan().remarks().forAfterwards())
                .anyMatch(remark -> remark.words().contains(restarts[0]));
    }

    @Test
    void an_answer_about_unknown_clients_is_short_and_conditional() {
        for (var interruption : ClientImpact.Interruption.values()) {
            var answer = new ClientImpact(Clients.UNKNOWN, interruption, ClientImpact.Rollback.NONE).describe();

            assertThat(answer).contains("If Patroni", "If Kubernetes");
            assertThat(answer.split(" ", -1)).hasSizeLessThanOrEqualTo(50);
        }
    }
}
