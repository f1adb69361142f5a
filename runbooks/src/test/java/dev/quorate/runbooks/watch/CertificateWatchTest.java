package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.CertificateChain;
import dev.quorate.core.cluster.Contact;
import dev.quorate.core.cluster.Credentials;
import dev.quorate.core.notice.Notice;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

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
}
