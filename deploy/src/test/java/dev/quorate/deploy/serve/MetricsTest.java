package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.deploy.config.ConfigurationFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MetricsTest {

    @TempDir
    private Path folder;

    private static double value(String metrics, String series) {
        return metrics.lines()
                .filter(line -> line.startsWith(series + " "))
                .map(line -> Double.parseDouble(line.substring(series.length() + 1)))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + series + " in\n" + metrics));
    }

    private static String state(String word) {
        return "quorate_cluster_state{cluster=\"lab\",state=\"" + word + "\"} 1.0";
    }

    @Test
    void they_follow_a_member_from_its_death_to_its_replacement() throws InterruptedException {
        try (var bot = new MonitoredBot(folder, "")) {
            assertThat(bot.metrics()).contains(state("unknown")).doesNotContain("quorate_cluster_failure_tolerance");
            bot.seconds(10);
            assertThat(bot.metrics())
                    .containsOnlyOnce(state("healthy"))
                    .doesNotContain(state("unknown"))
                    .contains(
                            "quorate_cluster_failure_tolerance{cluster=\"lab\"} 1.0",
                            "quorate_watch_lag_seconds 1.5",
                            "quorate_build_info{version=\"1.2.3\"} 1.0");

            bot.cluster.wipeMemberData(2);
            bot.seconds(30);
            var plan = bot.asks("replace member 10.0.1.2 because its disk was wiped");
            bot.seconds(60);
            assertThat(bot.metrics())
                    .contains(
                            state("degraded"),
                            "quorate_cluster_failure_tolerance{cluster=\"lab\"} 0.0",
                            "quorate_cluster_healthy_voters{cluster=\"lab\"} 2.0",
                            "quorate_findings{cluster=\"lab\",code=\"data-wiped\"",
                            "quorate_open_runs{cluster=\"lab\",state=\"waiting\"} 1.0",
                            "quorate_closed_runs_total{state=\"done\"} 0.0");
            assertThat(value(bot.metrics(), "quorate_vote_wait_seconds{cluster=\"lab\"}"))
                    .isBetween(60.0, 70.0);

            bot.approves(plan);
            bot.seconds(30);
            assertThat(bot.metrics())
                    .contains(state("healthy"), "quorate_closed_runs_total{state=\"done\"} 1.0")
                    .doesNotContain("quorate_open_runs{", "quorate_vote_wait_seconds{", "data-wiped");
        }
    }

    @Test
    void a_lost_quorum_has_a_tolerance_and_a_cluster_out_of_sight_has_none() throws InterruptedException {
        try (var bot = new MonitoredBot(folder, "")) {
            bot.cluster.kill(1);
            bot.cluster.kill(2);
            bot.seconds(10);
            assertThat(bot.metrics())
                    .contains(state("down"), "quorate_cluster_failure_tolerance{cluster=\"lab\"} -1.0");
            List.of(1, 2).forEach(bot.cluster::revive);
            List.of(1, 2, 3).forEach(bot.cluster::freeze);
            bot.seconds(10);
            assertThat(bot.metrics()).contains(state("unknown")).doesNotContain("quorate_cluster_failure_tolerance");
        }
    }

    @Test
    void only_a_restore_is_a_proof_and_a_renewed_certificate_shows() throws InterruptedException {
        try (var bot = new MonitoredBot(folder, "")) {
            bot.seconds(10);
            var snapshots = List.of(
                    RichViews.snapshot(bot.clock.now().getEpochSecond() + 86_400, Proof.Kind.RESTORED),
                    RichViews.snapshot(3000, Proof.Kind.DAMAGED),
                    RichViews.snapshot(2000, Proof.Kind.READ),
                    RichViews.snapshot(1000, Proof.Kind.RESTORED));
            for (var name : List.of("expiring", "good")) {
                var shown = RichViews.certificate(name);
                bot.leads(
                        views -> List.of(RichViews.of(views.getFirst(), "lab", shown, snapshots)), bot.engine.watch());
                bot.seconds(10);
                assertThat(value(
                                bot.metrics(),
                                "quorate_certificate_expiry_timestamp_seconds{cluster=\"lab\",kind=\"client_port\"}"))
                        .isEqualTo((double) shown.until().getEpochSecond());
            }
            assertThat(bot.metrics())
                    .contains(
                            "quorate_last_snapshot_timestamp_seconds{cluster=\"lab\"} 2000.0",
                            "quorate_last_offsite_snapshot_timestamp_seconds{cluster=\"lab\"} 2000.0",
                            "quorate_latest_snapshot_keys{cluster=\"lab\"} 40.0",
                            "quorate_last_proven_restore_timestamp_seconds{cluster=\"lab\"} 1005.0",
                            "quorate_change_log_end_timestamp_seconds{cluster=\"lab\"} 1500.0",
                            "quorate_outbox_wait_seconds{chat=\"slack\"} 10.0",
                            "quorate_outbox_messages{chat=\"slack\"} 3.0",
                            "quorate_chat_connected{chat=\"slack\"} 0.0");
        }
    }

    @Test
    void a_thousand_clusters_have_few_series_each_and_quick_scrapes_share_an_answer() throws InterruptedException {
        try (var bot = new MonitoredBot(folder, "")) {
            bot.seconds(10);
            var one = bot.engine.watch().clusters().getFirst();
            var shown = RichViews.certificate("good");
            var many = IntStream.range(0, 1000)
                    .mapToObj(
                            n -> RichViews.of(one, "c" + n, shown, List.of(RichViews.snapshot(1, Proof.Kind.RESTORED))))
                    .toList();
            var asked = new AtomicInteger();
            bot.leads(
                    _ -> {
                        asked.incrementAndGet();
                        return many;
                    },
                    bot.engine.watch());
            assertThat(bot.metrics().lines().count()).isBetween(10_000L, 20_000L);
            assertThat(bot.metrics().length()).isLessThan(1_500_000);
            assertThat(asked).hasValue(1);
        }
    }

    @Test
    void a_bot_that_stands_by_has_no_series_of_clusters() throws InterruptedException {
        try (var bot = new MonitoredBot(folder, "")) {
            bot.seconds(10);
            bot.web.processHealth().markStandby();
            assertThat(bot.metrics())
                    .contains("quorate_leader 0.0", "quorate_ready 0.0")
                    .doesNotContain("cluster=");
        }
    }

    @Test
    void behind_a_proxy_they_need_a_token() {
        try (var bot = new MonitoredBot(folder, "")) {
            assertThat(bot.get("/metrics", "X-Forwarded-For", "192.0.2.1").statusCode())
                    .isEqualTo(403);
        }
        try (var bot = new MonitoredBot(folder, ", url: \"https://quorate.example.com\"")) {
            assertThat(bot.get("/metrics").statusCode()).isEqualTo(403);
            assertThat(bot.get("/healthz").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void a_configured_token_is_needed_on_loopback_too_and_that_of_the_alerts_does_not_do() {
        try (var bot =
                new MonitoredBot(folder, ", metrics-token-file: metrics-token, alerts-token-file: alerts-token")) {
            assertThat(bot.get("/metrics").statusCode()).isEqualTo(401);
            assertThat(bot.get("/metrics", "Authorization", "Bearer " + MonitoredBot.ALERTS_TOKEN)
                            .statusCode())
                    .isEqualTo(401);
            assertThat(bot.get("/metrics", "Authorization", "bearer " + MonitoredBot.METRICS_TOKEN)
                            .body())
                    .contains("quorate_leader 1.0");
        }
    }

    @Test
    void a_token_that_can_be_guessed_is_refused_and_not_shown() {
        var files = ConfigurationFolder.in(folder);
        files.put("token", "hunter2\n", "rw-------");
        assertThat(files.complaint(
                        ConfigurationFolder.CONSOLE_ONLY + "http: {listen: 9390, metrics-token-file: token}"))
                .contains("http.metrics-token-file: a token is one word of at least 16")
                .doesNotContain("hunter2");
    }
}
