package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.watch.ClusterStatus;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// The watch's own connections go on working when no new client gets in.
@Tag("slow")
final class NewClientsTest {
    private static final String OUTAGE = "prod is down for new clients";

    private static void close(WatchingBot bot, Contact.Failed.Cause cause, int... members) {
        IntStream.of(members).forEach(n -> bot.site().etcd().ports.put("10.0.1." + n, new Contact.Failed(cause)));
    }

    @ParameterizedTest
    @EnumSource(Contact.Failed.Cause.class)
    void a_closed_cluster_is_an_outage_that_ends_with_its_cure(Contact.Failed.Cause cause) throws Exception {
        try (var bot = new WatchingBot(true, "prod")) {
            close(bot, cause, 1, 2, 3);
            bot.seconds(20);

            assertThat(bot.calls())
                    .singleElement()
                    .asString()
                    .startsWith(OUTAGE)
                    .contains("It has a quorum", "10.0.1.1", "10.0.1.2", "10.0.1.3", cause.clause())
                    .doesNotContain("no quorum", "without quorum");
            assertThat(bot.pager.firing().getFirst().labels()).containsEntry("alertname", "QuorateOutage");
            assertThat(bot.watch().clusters().getFirst().state()).isEqualTo(ClusterStatus.State.DOWN);

            bot.site().etcd().ports.clear();
            bot.seconds(20);
            assertThat(bot.message().text()).startsWith("Resolved. prod is healthy");
        }
    }

    @ParameterizedTest
    @CsvSource({"3", "5", "7", "9"})
    void any_bare_majority_is_called_within_a_minute(int size) throws Exception {
        for (var first = 0; first < size; first++) {
            try (var bot = WatchingBot.withMembers(size)) {
                close(
                        bot,
                        Contact.Failed.Cause.REFUSED,
                        IntStream.rangeClosed(first, first + size / 2)
                                .map(index -> index % size + 1)
                                .toArray());
                bot.seconds(40);
                assertThat(bot.calls()).singleElement().asString().startsWith(OUTAGE);
            }
        }
    }

    @Test
    void the_notice_has_the_quorum_although_the_search_for_the_cause_gets_in_nowhere() throws Exception {
        try (var bot = new WatchingBot(true, "prod")) {
            close(bot, Contact.Failed.Cause.REFUSED, 1, 2, 3);
            bot.site().etcd().refusesObservations = true;
            bot.seconds(60);

            assertThat(bot.message().text()).startsWith(OUTAGE).contains("It has a quorum");
            assertThat(bot.reply("alice", "diagnose").text())
                    .doesNotContainIgnoringCase("no quorum")
                    .doesNotContain("without quorum", "recover cluster");
        }
    }

    @Test
    void a_closed_member_counts_as_down_and_the_next_death_is_an_outage() throws Exception {
        try (var bot = new WatchingBot(true, "prod")) {
            close(bot, Contact.Failed.Cause.DROPPED, 2);
            bot.seconds(40);
            assertThat(bot.calls())
                    .singleElement()
                    .asString()
                    .startsWith("prod is up, but new clients cannot connect to 10.0.1.2");

            bot.cluster().kill(3);
            bot.seconds(20);
            assertThat(bot.calls()).hasSize(2).last().asString().startsWith(OUTAGE);
        }
    }

    @Test
    void a_lost_quorum_is_news_after_the_call_for_the_closed_ports() throws Exception {
        try (var bot = new WatchingBot(true, "prod")) {
            close(bot, Contact.Failed.Cause.NO_CERTIFICATE, 1, 2, 3);
            bot.seconds(60);
            bot.cluster().kill(2);
            bot.cluster().kill(3);
            bot.seconds(20);

            assertThat(bot.calls()).hasSize(2).last().asString().startsWith("prod is without quorum");
        }
    }

    @Test
    void connections_that_fail_now_and_then_are_no_fault() throws Exception {
        try (var bot = new WatchingBot(true, "prod")) {
            for (var poll = 0; poll < 30; poll++) {
                bot.site().etcd().lostConnections.set(1);
                bot.seconds(10);
                assertThat(bot.site().etcd().lostConnections).hasValue(0);
                assertThat(bot.watch().clusters().getFirst().state()).isEqualTo(ClusterStatus.State.HEALTHY);
            }
            assertThat(bot.told()).isEmpty();
        }
    }

    @Test
    void a_healthy_cluster_costs_one_new_connection_for_each_poll() throws Exception {
        try (var bot = WatchingBot.withMembers(5)) {
            bot.site().etcd().newConnections.set(0);
            bot.passes(Duration.ofMinutes(10));
            assertThat(bot.site().etcd().newConnections).hasValue(60);
        }
    }

    @Test
    void members_that_cannot_be_reached_beside_one_that_serves_are_an_outage_too() throws Exception {
        try (var bot = new WatchingBot(true, "prod")) {
            bot.site().etcd().queued.addAll(List.of("10.0.1.2", "10.0.1.3"));
            bot.seconds(20);

            assertThat(bot.calls()).singleElement().asString().startsWith("prod has a quorum");
            assertThat(bot.pager.firing().getFirst().labels()).containsEntry("alertname", "QuorateOutage");
            assertThat(bot.message().stage()).isNotEqualTo(Notice.Incident.Stage.OVER);
        }
    }

    @Test
    void neither_an_election_nor_the_loss_of_the_bots_own_connections_calls_again() throws Exception {
        try (var bot = new WatchingBot(true, "prod")) {
            close(bot, Contact.Failed.Cause.NO_CERTIFICATE, 1, 2, 3);
            bot.seconds(60);
            bot.site().etcd().lateReads.set(1000);
            bot.seconds(10);
            bot.site().etcd().lateReads.set(0);
            bot.seconds(30);
            bot.site().etcd().denies = true;
            bot.restarts();
            bot.seconds(60);

            assertThat(bot.calls()).hasSize(1);
        }
    }
}
