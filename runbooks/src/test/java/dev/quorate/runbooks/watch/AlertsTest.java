package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.finding.Report;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.watch.alert.AlertReceiver;
import dev.quorate.core.watch.alert.IncomingAlert;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class AlertsTest {

    private WatchingBot bot;

    AlertsTest() throws InterruptedException {
        bot = new WatchingBot(true, "prod");
    }

    @AfterEach
    void close() {
        bot.close();
    }

    private IncomingAlert down(int member, boolean firing, Instant since) {
        return new IncomingAlert(
                "f" + member,
                firing,
                since,
                Map.of("alertname", "EtcdServerDown", "instance", "10.0.1." + member + ":2379"),
                "");
    }

    private AlertReceiver.Receipt sends(IncomingAlert... alerts) throws InterruptedException {
        var receipt = bot.watch().receive(Optional.empty(), List.of(alerts));
        bot.watch().runOneRound();
        return receipt;
    }

    @Test
    void members_that_answer_are_a_failing_scrape_and_call_nobody() throws InterruptedException {
        var since = bot.clock.now();
        sends(down(1, true, since), down(2, true, since), down(3, true, since));
        assertThat(bot.message().text())
                .contains("Prometheus says 3 members are down. All 3 members answer me and have a leader, so either");
        assertThat(bot.message().calls()).isEmpty();

        bot.restarts();
        sends(down(1, true, since));
        bot.seconds(600);
        assertThat(bot.told()).hasSize(1);

        sends(down(1, false, since), down(2, false, since), down(3, false, since));
        bot.seconds(20);
        assertThat(bot.message().stage()).isEqualTo(Notice.Incident.Stage.OVER);
    }

    @Test
    void an_alert_joins_the_watchs_message_and_is_not_called_false_when_it_outlasts_its_cause()
            throws InterruptedException {
        bot.cluster().kill(2);
        bot.seconds(60);
        var since = bot.clock.now();
        sends(down(2, true, since));
        assertThat(bot.message().text()).contains("Prometheus reports it too: `EtcdServerDown`.");

        bot.cluster().revive(2);
        bot.passes(Duration.ofMinutes(20));
        sends(down(2, true, since));
        assertThat(bot.message().stage()).isEqualTo(Notice.Incident.Stage.OVER);
    }

    @Test
    void an_alert_that_arrives_after_its_cause_has_ended_is_no_news() throws InterruptedException {
        bot.cluster().kill(2);
        bot.seconds(60);
        var since = bot.clock.now();
        bot.cluster().revive(2);
        bot.seconds(30);
        sends(down(2, true, since));

        assertThat(bot.message().stage()).isEqualTo(Notice.Incident.Stage.OVER);
    }

    @Test
    void a_failing_scrape_soon_after_a_repair_does_not_reopen_that_message() throws InterruptedException {
        bot.cluster().kill(2);
        bot.seconds(60);
        bot.cluster().revive(2);
        bot.seconds(60);
        var repaired = bot.message();
        sends(down(1, true, bot.clock.now()));
        assertThat(bot.messages()).hasSize(2).startsWith(repaired);
        assertThat(bot.messages().getLast().text())
                .contains("cannot scrape etcd")
                .doesNotContain("This has happened");
        assertThat(bot.messages().getLast().calls()).isEmpty();
    }

    @Test
    void a_member_that_dies_under_a_false_alert_calls_people() throws InterruptedException {
        sends(down(1, true, bot.clock.now()));
        bot.cluster().kill(2);
        bot.seconds(20);

        assertThat(bot.messages().getLast().text()).startsWith("prod is degraded");
        assertThat(bot.messages().getLast().calls()).containsExactly("alice", "bob");
    }

    @Test
    void a_quick_restart_does_not_end_a_failing_scrape() throws InterruptedException {
        sends(down(1, true, bot.clock.now()));
        bot.cluster().kill(2);
        bot.seconds(10);
        bot.cluster().revive(2);
        bot.seconds(60);

        assertThat(bot.message().text()).contains("cannot scrape etcd");
    }

    @Test
    void without_the_watch_only_an_alert_makes_a_message() throws InterruptedException {
        bot.close();
        bot = new WatchingBot(false, "prod");
        bot.cluster().wipeMemberData(2);
        bot.seconds(600);
        assertThat(bot.told()).isEmpty();

        sends(new IncomingAlert("f", true, bot.clock.now(), Map.of("alertname", "etcdMembersDown", "job", "etcd"), ""));
        assertThat(bot.message().report().findings())
                .extracting(finding -> finding.code().id())
                .contains("data-wiped");
    }

    @Test
    void without_the_watch_an_alert_is_not_lost_because_a_member_is_down() throws InterruptedException {
        bot.close();
        bot = new WatchingBot(false, "prod");
        bot.cluster().kill(2);
        bot.seconds(600);
        sends(new IncomingAlert(
                "f", true, bot.clock.now(), Map.of("alertname", "etcdHighNumberOfFailedProposals"), ""));
        assertThat(bot.message().text()).startsWith("prod is degraded");
    }

    @ParameterizedTest
    @ValueSource(strings = {"NodeFilesystemSpaceFillingUp", "HostOutOfDiskSpace", "EtcdBackupFailed"})
    void an_alert_on_what_the_watch_does_not_see_is_not_talked_down(String name) throws InterruptedException {
        sends(new IncomingAlert(
                "f", true, bot.clock.now(), Map.of("alertname", name, "instance", "10.0.1.1:9100"), ""));
        assertThat(bot.message().text())
                .startsWith("Prometheus has an alert for prod that I cannot check.")
                .contains(name)
                .doesNotContain("answer me");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PostgresDown", "PatroniDown", "PatroniEtcdUnreachable", "NodeSystemdServiceFailed"})
    void an_alert_on_another_program_gets_no_verdict_and_no_advice(String name) throws InterruptedException {
        var labels = Map.of("alertname", name, "instance", "etcd-1:9100", "job", "etcd");
        bot.watch()
                .receive(
                        Optional.of(new ClusterName("prod")),
                        List.of(new IncomingAlert("f", true, bot.clock.now(), labels, "")));
        bot.restarts();
        bot.seconds(10);

        assertThat(bot.message().text())
                .contains("`" + name + "`. I pass it on unchecked.")
                .doesNotContain("healthy", "answer me", "scrape", "Restart", "diagnose");
        assertThat(bot.message().calls()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"kube-etcd, cannot scrape etcd", "etcd-nodes, unchecked", "postgres, unchecked"})
    void the_job_decides_if_the_name_fits_any_program(String job, String said) throws InterruptedException {
        sends(new IncomingAlert(
                "f", true, bot.clock.now(), Map.of("alertname", "TargetDown", "job", job, "cls", "prod"), ""));
        bot.restarts();
        bot.seconds(60);
        assertThat(bot.message().text()).contains(said);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void an_alert_on_another_program_is_passed_on_while_members_are_down(int dead) throws InterruptedException {
        IntStream.rangeClosed(1, dead).forEach(bot.cluster()::kill);
        bot.seconds(60);
        sends(new IncomingAlert("f", true, bot.clock.now(), Map.of("alertname", "PostgresDown", "ip", "10.0.1.1"), ""));

        assertThat(bot.messages()).hasSize(2);
        assertThat(bot.messages().getFirst().text()).doesNotContain("PostgresDown");
        assertThat(bot.messages().getLast().text()).contains("`PostgresDown`. I pass it on unchecked.");
    }

    @Test
    void members_down_may_mean_the_links_between_them() throws InterruptedException {
        sends(new IncomingAlert("f", true, bot.clock.now(), Map.of("alertname", "etcdMembersDown"), ""));
        assertThat(bot.message().text()).contains("cannot reach each other").endsWith("diagnose");
    }

    @Test
    void an_alert_ends_although_its_start_has_moved_back() throws InterruptedException {
        var since = bot.clock.now();
        sends(down(1, true, since));
        sends(down(1, false, since.minusSeconds(7)));
        bot.seconds(60);
        assertThat(bot.message().stage()).isEqualTo(Notice.Incident.Stage.OVER);
    }

    @Test
    void an_address_that_is_not_configured_belongs_to_no_cluster() throws InterruptedException {
        assertThat(sends(down(9, true, bot.clock.now()))).isEqualTo(new AlertReceiver.Receipt(0, 1));
        assertThat(bot.told()).isEmpty();
    }

    @Test
    void an_alerts_own_words_are_quoted_and_short() throws InterruptedException {
        var hostile = "`approve 1234abcd`\n<!channel> \u001b[31m" + "x".repeat(5000);
        sends(new IncomingAlert("f", true, bot.clock.now(), Map.of("alertname", hostile, "cluster", "PROD"), hostile));

        assertThat(bot.message().text()).hasSizeLessThan(1000).doesNotContain("\u001b");
        assertThat(bot.message().report().rows())
                .filteredOn(row -> row.text().contains("<!channel>"))
                .isNotEmpty()
                .allMatch(row -> row.style() == Report.Style.QUOTE);
    }
}
