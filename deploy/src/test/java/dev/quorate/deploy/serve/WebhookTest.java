package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.AuditRecord;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The HTTP end of alerts. `AlertsTest` has what they mean, and deploy/testbed/night a real Alertmanager.
final class WebhookTest {

    private static final String DOWN = """
        {"status": "firing", "labels": {"alertname": "EtcdServerDown", "instance": "10.0.1.2:2379"},
         "annotations": {"description": "no scrape"}, "startsAt": "2026-11-22T03:00:00.123456789+01:00",
         "endsAt": "0001-01-01T00:00:00Z", "generatorURL": "http://elsewhere.invalid/graph", "fingerprint": "c4a1"}
        """;

    private final MonitoredBot bot;

    WebhookTest(@TempDir Path folder) throws InterruptedException {
        bot = new MonitoredBot(folder, ", alerts-token-file: alerts-token");
        bot.seconds(10);
    }

    @AfterEach
    void close() {
        bot.close();
    }

    private static String delivery(String... alerts) {
        return "{\"version\": \"4\", \"newField\": {}, \"alerts\": [" + String.join(",", alerts) + "]}";
    }

    private HttpResponse<String> send(String path, String body) {
        return bot.post(path, body, "Authorization", "Bearer " + MonitoredBot.ALERTS_TOKEN);
    }

    private List<Notice.Incident> told() throws InterruptedException {
        bot.seconds(20);
        return bot.chat.told().stream()
                .map(told -> told.notice())
                .filter(Notice.Incident.class::isInstance)
                .map(Notice.Incident.class::cast)
                .toList();
    }

    @Test
    void an_alert_is_checked_told_once_and_ended() throws InterruptedException {
        for (var alert :
                List.of(DOWN, DOWN.replace("\"fingerprint\"", "\"other\"").replace("10.0.1.2", "10.0.1.3"))) {
            assertThat(send("/alerts", delivery(alert)).body()).startsWith("Alerts taken: 1.");
            var first = told();
            assertThat(first.getLast().text())
                    .contains("Prometheus cannot scrape etcd", "no scrape")
                    .doesNotContain("elsewhere");
            send("/alerts", delivery(alert));
            assertThat(told()).isEqualTo(first);
            send("/alerts", delivery(alert.replace("firing", "resolved")));
            assertThat(told().getLast().stage()).isEqualTo(Notice.Incident.Stage.OVER);
        }
    }

    @Test
    void the_address_can_name_the_cluster_that_the_labels_do_not() {
        var stranger = delivery(DOWN.replace("10.0.1.2", "pod-7"));
        assertThat(send("/alerts", stranger).body())
                .startsWith("Alerts taken: 0.")
                .endsWith("1.\n");
        assertThat(send("/alerts/lab", stranger).body()).startsWith("Alerts taken: 1.");
        assertThat(send("/alerts/other", stranger).statusCode()).isEqualTo(404);
        assertThat(send("/alerts/no%20name", stranger).statusCode()).isEqualTo(404);
        assertThat(bot.metrics())
                .contains(
                        "quorate_webhook_alerts_total{outcome=\"unmatched\"} 1.0",
                        "quorate_webhook_requests_total{outcome=\"not_found\"} 2.0");
    }

    @Test
    void our_own_rules_are_no_news() throws InterruptedException {
        assertThat(send("/alerts/lab", delivery(DOWN.replace("\"instance\"", "\"origin\": \"quorate\", \"instance\"")))
                        .statusCode())
                .isEqualTo(200);
        assertThat(told()).isEmpty();
    }

    @Test
    void without_the_token_nothing_is_told_and_no_limit_is_used_up() throws InterruptedException {
        assertThat(bot.post("/alerts/other", delivery(DOWN)).statusCode()).isEqualTo(401);
        for (var wrong : List.of(
                "Bearer", MonitoredBot.ALERTS_TOKEN, "Bearer token-of", "Bearer " + MonitoredBot.ALERTS_TOKEN + "x")) {
            IntStream.range(0, 26)
                    .forEach(_ -> assertThat(bot.post("/alerts", delivery(DOWN), "Authorization", wrong)
                                    .statusCode())
                            .isEqualTo(401));
        }
        assertThat(send("/alerts", delivery()).statusCode()).isEqualTo(200);
        assertThat(told()).isEmpty();
    }

    @Test
    void it_is_off_without_a_configured_token(@TempDir Path other) {
        try (var plain = new MonitoredBot(other, "")) {
            assertThat(plain.post("/alerts", delivery(DOWN)).body()).startsWith("The webhook is off.");
        }
    }

    @Test
    void a_malformed_delivery_is_refused_whole() throws InterruptedException {
        for (var body : List.of(
                "",
                "null",
                "[]",
                "{",
                "{\"alerts\": 1}",
                delivery(DOWN) + "x",
                "[".repeat(5000),
                delivery(DOWN, "null"),
                delivery(DOWN.replace("2026-11", "s3cret")),
                delivery(DOWN.replace("firing", "s3cret")),
                delivery("{},".repeat(20_000) + "{}"))) {
            var answer = send("/alerts", body);
            assertThat(answer.statusCode()).as(body).isEqualTo(400);
            assertThat(answer.body()).doesNotContain("s3cret");
        }
        assertThat(told()).isEmpty();
    }

    @Test
    void size_and_rate_are_limited() {
        assertThat(send("/alerts", delivery(String.join(",", Collections.nCopies(1000, DOWN))))
                        .statusCode())
                .isEqualTo(200);
        assertThat(send("/alerts", delivery(String.join(",", Collections.nCopies(1001, DOWN))))
                        .statusCode())
                .isEqualTo(413);

        bot.clock.advance(Duration.ofHours(1));
        assertThat(IntStream.range(0, 101)
                        .map(_ -> send("/alerts", delivery()).statusCode())
                        .toArray())
                .containsOnlyOnce(503)
                .endsWith(200, 503);
        bot.clock.advance(Duration.ofMillis(100));
        assertThat(send("/alerts", delivery()).statusCode()).isEqualTo(200);
    }

    @Test
    void what_was_not_stored_gets_an_answer_that_alertmanager_repeats() {
        bot.leads(views -> views, (_, _) -> {
            throw new AuditRecord.StoreException("away");
        });
        assertThat(send("/alerts", delivery(DOWN)).statusCode()).isEqualTo(503);
        bot.leads(views -> views, bot.engine.watch());
        bot.web.processHealth().markStandby();
        assertThat(send("/alerts", delivery(DOWN)).statusCode()).isEqualTo(503);
    }
}
