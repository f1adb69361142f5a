package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.Pager;
import dev.quorate.core.watch.alert.IncomingAlert;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a pager and a dead man's switch get from the watch.
@Tag("slow")
final class PagingTest {
    private WatchingBot bot = new WatchingBot(true, "prod");

    PagingTest() throws InterruptedException {}

    @AfterEach
    void close() {
        bot.close();
    }

    private Pager.Alert alert() {
        assertThat(bot.pager.firing()).hasSize(1);
        return bot.pager.firing().getFirst();
    }

    @Test
    void one_alert_has_the_cause_and_the_cure_lasts_through_restarts_and_ends_with_the_repair()
            throws InterruptedException {
        bot.cluster().wipeMemberData(2);
        bot.seconds(20);
        assertThat(alert().labels())
                .isEqualTo(Map.of(
                        "alertname", "QuorateIncident",
                        "origin", "quorate",
                        "severity", "critical",
                        "cluster", "prod",
                        "topic", "members",
                        "call", "1"));
        assertThat(alert().annotations().get("cause")).contains("10.0.1.2", "its data is gone");
        assertThat(alert().annotations().get("next_step")).contains("replace member 10.0.1.2");
        assertThat(alert().link()).contains("https://quorate.example.com/clusters/prod");

        var _ = bot.reply("alice", "ack");
        bot.passes(Duration.ofHours(2));
        bot.clock.advance(Duration.ofMinutes(30));
        bot.restarts();
        bot.seconds(10);
        assertThat(alert().annotations()).containsEntry("owner", "alice");

        bot.runs("replace member 10.0.1.2");
        bot.seconds(30);
        assertThat(bot.pager.firing()).isEmpty();
        assertThat(bot.pager.pages).hasSize(1);
    }

    @Test
    void a_pager_that_has_forgotten_the_alert_gets_it_again() throws InterruptedException {
        bot.cluster().kill(2);
        bot.seconds(20);
        bot.pager.restarts();
        bot.seconds(30);
        assertThat(bot.pager.firing()).hasSize(1);
    }

    @Test
    void a_lost_quorum_pages_again_and_resolves_nothing_before_the_end() throws InterruptedException {
        bot.cluster().kill(2);
        bot.seconds(60);
        bot.cluster().kill(3);
        bot.seconds(20);
        assertThat(bot.pager.firing())
                .extracting(alert -> alert.labels().get("alertname"))
                .containsExactly("QuorateIncident", "QuorateOutage");

        bot.cluster().revive(2);
        bot.cluster().revive(3);
        bot.seconds(30);
        assertThat(bot.pager.firing()).isEmpty();
    }

    @Test
    void the_end_of_the_last_incident_does_not_resolve_the_next_with_the_same_labels() throws InterruptedException {
        for (var member = 2; member <= 3; member++) {
            bot.cluster().revive(2);
            bot.seconds(30);
            bot.cluster().kill(member);
            bot.seconds(20);
        }
        bot.restarts();
        bot.seconds(10);
        assertThat(alert().annotations().get("cause")).contains("10.0.1.3");
        assertThat(bot.pager.pages).hasSize(2);
    }

    @Test
    void a_member_that_flaps_pages_as_seldom_as_it_calls() throws InterruptedException {
        for (var time = 0; time < 4; time++) {
            bot.cluster().kill(2);
            bot.seconds(30);
            bot.cluster().revive(2);
            bot.seconds(60);
        }
        assertThat(bot.pager.pages).hasSize(1);
        bot.cluster().kill(2);
        bot.seconds(320);
        assertThat(bot.calls()).hasSize(2);
        assertThat(alert().labels()).containsEntry("call", "2");
    }

    private void losesQuorum() throws InterruptedException {
        List.of(2, 3).forEach(bot.cluster()::kill);
        bot.seconds(20);
    }

    /// Ends with the round that closes the incident.
    private void recovers() throws InterruptedException {
        List.of(2, 3).forEach(bot.cluster()::revive);
        bot.seconds(20);
        assertThat(bot.messages().getLast().stage()).isEqualTo(Notice.Incident.Stage.OVER);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, -2, 600, -600, 7200, -7200})
    void an_alert_fires_and_ends_at_once_although_the_clocks_differ(int secondsAhead) throws InterruptedException {
        bot.pager.botAhead = Duration.ofSeconds(secondsAhead);
        bot.seconds(10);
        losesQuorum();
        assertThat(alert().startsAt()).isBeforeOrEqualTo(bot.pager.now());
        recovers();
        assertThat(bot.pager.firing()).isEmpty();
        bot.seconds(600);
        assertThat(bot.pager.pages).hasSize(1);
    }

    @Test
    void an_end_is_repeated_for_five_minutes_so_a_pager_that_tells_no_time_takes_it_too() throws InterruptedException {
        bot.pager.tellsTime = false;
        bot.pager.botAhead = Duration.ofMinutes(4);
        bot.restarts();
        losesQuorum();
        recovers();
        bot.seconds(250);
        assertThat(bot.pager.firing()).isEmpty();
        bot.seconds(60);
        assertThat(bot.pager.lastSent).isEmpty();
    }

    @Test
    void each_outage_soon_after_another_pages_again_and_keeps_the_labels_that_routes_match()
            throws InterruptedException {
        bot.pager.groupInterval = Duration.ofMinutes(5);
        for (var time = 0; time < 3; time++) {
            losesQuorum();
            recovers();
        }
        assertThat(bot.pager.pages)
                .extracting(page -> page.labels().get("repeat"))
                .containsExactly(null, "1", "2");
        var first = bot.pager.pages.getFirst().labels();
        assertThat(bot.pager.pages).allSatisfy(page -> assertThat(page.labels()).containsAllEntriesOf(first));

        bot.passes(Duration.ofMinutes(61));
        losesQuorum();
        assertThat(alert().labels()).isEqualTo(first);
    }

    @Test
    void a_second_outage_keeps_its_labels_when_the_first_is_long_forgotten() throws InterruptedException {
        losesQuorum();
        recovers();
        losesQuorum();
        bot.passes(Duration.ofMinutes(70));
        bot.restarts();
        bot.seconds(20);
        assertThat(alert().labels()).containsEntry("repeat", "1");
        assertThat(bot.pager.pages).hasSize(2);
    }

    @Test
    void an_outage_pages_again_in_an_incident_that_has_returned() throws InterruptedException {
        bot.pager.groupInterval = Duration.ofMinutes(5);
        bot.cluster().kill(2);
        bot.seconds(20);
        losesQuorum();
        recovers();
        bot.cluster().kill(2);
        bot.seconds(20);
        losesQuorum();
        assertThat(bot.pager.pages)
                .extracting(page -> page.labels().get("call"))
                .containsExactly("1", "2", "3");
        assertThat(alert().labels()).containsEntry("alertname", "QuorateOutage").doesNotContainKey("repeat");
    }

    @Test
    void a_repeated_end_does_not_resolve_what_a_bot_without_the_store_sends_for_the_next_outage() throws Exception {
        losesQuorum();
        var ofOtherBot = alert();
        recovers();
        losesQuorum();
        var _ = bot.pager.send(List.of(ofOtherBot));
        bot.seconds(60);
        assertThat(bot.pager.firing()).contains(ofOtherBot);
    }

    @Test
    void a_warning_pages_as_one_in_a_namespace_that_no_critical_alert_has() throws InterruptedException {
        bot.site().etcd().slowDisks.add("10.0.1.2");
        bot.passes(Duration.ofMinutes(5));
        assertThat(alert().labels())
                .isEqualTo(Map.of(
                        "alertname", "QuorateIncident",
                        "origin", "quorate",
                        "severity", "warning",
                        "namespace", "quorate/warnings",
                        "cluster", "prod",
                        "topic", "load",
                        "call", "1"));
    }

    @Test
    void neither_a_false_alert_nor_a_quiet_cluster_pages() throws InterruptedException {
        var labels = Map.of("alertname", "EtcdServerDown", "instance", "10.0.1.1:2379");
        var _ = bot.watch()
                .receive(Optional.empty(), List.of(new IncomingAlert("f", true, bot.clock.now(), labels, "")));
        bot.seconds(20);
        assertThat(bot.message().report().buttons()).isEmpty();

        var _ = bot.reply("alice", "quiet 1h");
        bot.cluster().kill(2);
        bot.seconds(600);
        assertThat(bot.pager.pages).isEmpty();
    }

    @Test
    void a_cluster_without_the_watch_does_not_send_an_alert_back() throws InterruptedException {
        bot.close();
        bot = new WatchingBot(false, "prod");
        bot.cluster().kill(2);
        var labels = Map.of("alertname", "EtcdServerDown", "instance", "10.0.1.2:2379");
        var _ = bot.watch()
                .receive(Optional.empty(), List.of(new IncomingAlert("f", true, bot.clock.now(), labels, "")));
        bot.seconds(600);
        assertThat(bot.message().text()).startsWith("prod is degraded");
        assertThat(bot.pager.pages).isEmpty();
        assertThat(bot.pager.heartbeats).isZero();
    }

    @Test
    void the_room_hears_once_of_a_pager_that_is_down_and_the_page_follows_when_it_is_back()
            throws InterruptedException {
        bot.pager.isDown = true;
        bot.seconds(50);
        assertThat(bot.told()).isEmpty();
        bot.seconds(600);
        bot.restarts();
        bot.seconds(600);
        assertThat(bot.told()).singleElement().satisfies(told -> {
            assertThat(told.text()).startsWith("I cannot page anybody").contains("takes no connection");
            assertThat(told.calls()).isEmpty();
        });
        assertThat(bot.reply("alice", "status").text()).contains("My alerts are not delivered");

        bot.cluster().kill(2);
        bot.seconds(20);
        assertThat(bot.calls()).hasSize(1);
        bot.pager.isDown = false;
        bot.seconds(30);
        assertThat(bot.pager.firing()).hasSize(1);
        assertThat(bot.messages())
                .hasSize(2)
                .first()
                .extracting(Notice.Incident::stage)
                .isEqualTo(Notice.Incident.Stage.OVER);
    }

    @Test
    void an_end_that_the_pager_has_missed_is_sent_by_the_next_bot() throws InterruptedException {
        bot.cluster().kill(2);
        bot.seconds(20);
        bot.pager.isDown = true;
        bot.cluster().revive(2);
        bot.seconds(60);
        bot.restarts();
        bot.pager.isDown = false;
        assertThat(bot.pager.firing()).hasSize(1);
        bot.seconds(10);
        assertThat(bot.pager.firing()).isEmpty();
    }

    @Test
    void the_alert_of_a_cluster_that_leaves_the_configuration_is_resolved() throws InterruptedException {
        bot.close();
        bot = new WatchingBot(true, "a", "b");
        bot.cluster().kill(2);
        bot.seconds(20);
        assertThat(bot.pager.firing()).hasSize(1);
        bot.sites.removeFirst();
        bot.restarts();
        bot.seconds(10);
        assertThat(bot.pager.firing()).isEmpty();
    }

    private int heartbeatsInAMinute() throws InterruptedException {
        bot.seconds(20);
        var before = bot.pager.heartbeats;
        bot.seconds(60);
        return bot.pager.heartbeats - before;
    }

    @Test
    void heartbeats_go_on_through_an_outage_that_the_bot_sees() throws InterruptedException {
        assertThat(heartbeatsInAMinute()).isEqualTo(6);
        List.of(1, 2, 3).forEach(bot.cluster()::kill);
        assertThat(heartbeatsInAMinute()).isEqualTo(6);
    }

    @Test
    void status_shows_a_heartbeat_that_the_service_drops_until_it_takes_one() throws InterruptedException {
        bot.pager.knowsCheck = false;
        bot.seconds(10);
        assertThat(bot.reply("alice", "status").text()).contains("does not know the check");
        bot.pager.knowsCheck = true;
        bot.seconds(10);
        assertThat(bot.reply("alice", "status").text()).doesNotContain("heartbeat");
    }

    @Test
    void heartbeats_stop_while_the_bot_is_too_slow_shut_out_or_cut_off() throws InterruptedException {
        var etcd = bot.site().etcd();
        etcd.tooSlowFor.add("10.0.1.2");
        assertThat(heartbeatsInAMinute()).isZero();
        etcd.tooSlowFor.clear();
        etcd.denies = true;
        assertThat(heartbeatsInAMinute()).isZero();
        etcd.denies = false;
        etcd.cutOff = true;
        assertThat(heartbeatsInAMinute()).isZero();
        assertThat(bot.reply("alice", "status").text()).contains("I send no heartbeat: I cannot see any cluster.");

        var _ = bot.reply("alice", "quiet 1h");
        assertThat(heartbeatsInAMinute()).isEqualTo(6);
    }
}
