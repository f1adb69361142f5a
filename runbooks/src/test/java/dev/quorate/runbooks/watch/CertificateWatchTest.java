package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.certificates.Credentials;
import dev.quorate.core.notice.Notice;
import dev.quorate.runbooks.renew.TestCertificate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CertificateWatchTest {

    private static Credentials own(String name) throws IOException {
        try (var file = CertificateWatchTest.class.getResourceAsStream(name + ".pem")) {
            var chain = CertificateChain.parse(
                    new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.US_ASCII));
            var pem = new Credentials.Pem("/etc/quorate/bot.pem", chain);
            return new Credentials(
                    Optional.empty(),
                    Optional.of(new Credentials.Identity(pem, "/etc/quorate/bot.key", Credentials.Key.FITS)),
                    Optional.empty());
        }
    }

    private static void comes(WatchingBot bot, String day) throws InterruptedException {
        bot.clock.advance(Duration.between(bot.clock.now(), Instant.parse(day + "T00:00:00Z")));
        bot.seconds(300);
    }

    @Test
    void the_reminder_for_a_members_certificate_has_the_plan_as_its_button() throws Exception {
        try (var bot = new WatchingBot(true, "prod")) {
            var shown =
                    own("good").identity().orElseThrow().certificate().content().orElseThrow();
            bot.site().etcd().clientPort = Optional.of(new Contact.Tls("10.0.1.1", shown, List.of(), false));
            comes(bot, "2027-05-01");
            assertThat(bot.told()).isEmpty();

            comes(bot, "2027-05-03");
            assertThat(bot.message().report().buttons()).startsWith("renew certificates");
        }
    }

    @Test
    void the_room_of_a_healthy_cluster_is_told_thrice_and_people_are_called_only_at_the_last() throws Exception {
        try (var bot = new WatchingBot(true, "prod")) {
            bot.site().etcd().credentials = own("good");
            comes(bot, "2027-05-01");
            assertThat(bot.told()).isEmpty();

            comes(bot, "2027-05-03");
            assertThat(bot.message().text())
                    .contains("prod is healthy", "/etc/quorate/bot.pem will expire on 2027-06-01");

            bot.restarts();
            comes(bot, "2027-05-20");
            assertThat(bot.told()).hasSize(1);

            comes(bot, "2027-05-26");
            assertThat(bot.messages()).hasSize(2).allMatch(told -> told.calls().isEmpty());

            comes(bot, "2027-05-31");
            assertThat(bot.messages()).hasSize(3);
            assertThat(bot.messages().getLast().calls()).contains("alice");

            bot.site().etcd().credentials = own("ca");
            bot.seconds(300);
            assertThat(bot.messages().getLast().stage()).isEqualTo(Notice.Incident.Stage.OVER);
        }
    }

    private static void issue(WatchingBot bot, int fromDay, int untilDay, int... members) {
        for (var member : members) {
            var host = "10.0.1." + member;
            var chain = TestCertificate.ofMember(member, fromDay, untilDay);
            bot.site().etcd().ports.put(host, new Contact.Tls(host, chain, List.of(), false));
        }
    }

    /// Goes on to this long after the time from which the days of certificates count.
    private static void reaches(WatchingBot bot, Duration age) throws InterruptedException {
        bot.clock.advance(Duration.between(bot.clock.now(), Scene.AT.plus(age)).minusMinutes(4));
        bot.seconds(240);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 90})
    void a_certificate_is_no_news_until_its_agent_has_missed_the_renewal(int days) throws Exception {
        try (var bot = new WatchingBot(true, "prod")) {
            var lifetime = Duration.ofDays(days);
            issue(bot, 0, days, 1, 2, 3);
            reaches(bot, lifetime.multipliedBy(7).dividedBy(10));
            assertThat(bot.told()).isEmpty();
            assertThat(bot.reply("alice", "health").text()).doesNotContain("expire");

            reaches(bot, lifetime.multipliedBy(79).dividedBy(100));
            assertThat(bot.message().calls()).isEmpty();

            reaches(bot, lifetime.minusHours(3));
            assertThat(bot.calls()).singleElement().asString().contains("will expire");

            issue(bot, days - 1, 9 * days, 1, 2, 3);
            bot.seconds(60);
            assertThat(bot.messages().getLast().stage()).isEqualTo(Notice.Incident.Stage.OVER);
        }
    }

    @Test
    void certificates_that_have_expired_everywhere_are_one_outage() throws Exception {
        try (var bot = new WatchingBot(true, "prod")) {
            issue(bot, -364, 1, 1, 2, 3);
            reaches(bot, Duration.ofDays(1).minusSeconds(5));
            assertThat(bot.calls()).hasSize(1);

            bot.seconds(20);
            assertThat(bot.calls())
                    .hasSize(2)
                    .last()
                    .asString()
                    .startsWith("prod is down for new clients")
                    .contains("expired", "renew certificates");
            bot.seconds(240);
            assertThat(bot.calls()).hasSize(2);
            assertThat(bot.told()).noneMatch(told -> told.stage() == Notice.Incident.Stage.OVER);

            issue(bot, 0, 365, 1, 2, 3);
            bot.seconds(20);
            assertThat(bot.reply("alice", "status").text()).doesNotContain("prod, since");
        }
    }

    @Test
    void a_dead_member_does_not_hold_back_the_call_for_the_certificates_of_the_others() throws Exception {
        try (var bot = new WatchingBot(true, "prod")) {
            bot.cluster().kill(2);
            bot.seconds(60);
            issue(bot, -364, 1, 1, 3);
            bot.seconds(180);
            assertThat(bot.calls()).hasSize(2).last().asString().contains("will expire");

            issue(bot, 0, 365, 1, 3);
            bot.seconds(60);
            assertThat(bot.messages().getLast().stage()).isEqualTo(Notice.Incident.Stage.OVER);
        }
    }
}
