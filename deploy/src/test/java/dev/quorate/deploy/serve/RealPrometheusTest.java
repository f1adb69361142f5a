package dev.quorate.deploy.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Holds the metrics, the shipped rules and the dashboard against Debian's Prometheus.
@Tag("programs")
@Tag("long")
@Tag("monitoring")
final class RealPrometheusTest {
    private static final Path RULES = Path.of("monitoring/quorate.rules.yaml");
    private static final Path RULE_TESTS = Path.of("monitoring/quorate.rules.test.yaml");
    private static final Pattern METRIC = Pattern.compile("\\bquorate_[a-z_]+");

    @TempDir
    private Path folder;

    @Test
    void promtool_passes_the_rules_and_each_fires_in_a_test() throws IOException, InterruptedException {
        assertThat(run("", binary("promtool"), "test", "rules", RULE_TESTS.toString()))
                .contains("SUCCESS");
        assertThat(Files.readString(RULE_TESTS))
                .contains(new YAMLMapper().readTree(RULES.toFile()).findValuesAsText("alert"));
    }

    @Test
    void the_metrics_follow_the_conventions_and_are_those_that_the_rules_and_the_manual_name()
            throws IOException, InterruptedException {
        try (var bot = troubled()) {
            var metrics = bot.get("/metrics", "Authorization", "Bearer " + MonitoredBot.METRICS_TOKEN)
                    .body();
            assertThat(run(metrics, binary("promtool"), "check", "metrics")).isEmpty();
            assertThat(names(metrics)).containsAll(names(Files.readString(RULES)));
            assertThat(names(Files.readString(Path.of("../docs/operating/monitoring.md"))
                            .replace("quorate_cluster: ", "")))
                    .isEqualTo(names(metrics));
        }
    }

    @Test
    void each_query_of_the_dashboard_finds_data() throws IOException, InterruptedException {
        var dashboard = new ObjectMapper()
                .readTree(Path.of("monitoring/grafana-dashboard.json").toFile());
        try (var bot = troubled();
                var client = HttpClient.newBuilder()
                        .proxy(HttpClient.Builder.NO_PROXY)
                        .build()) {
            var address = "127.0.0.1:" + FreePorts.claim();
            var prometheus = prometheus(address, bot.port);
            try {
                Await.until(
                        "two scrapes",
                        () -> !query(client, address, "count_over_time(quorate_ready[1m]) > 1")
                                .isEmpty());
                assertThat(dashboard.findValuesAsText("expr"))
                        .hasSizeGreaterThanOrEqualTo(dashboard.path("panels").size())
                        .allSatisfy(expr -> assertThat(query(
                                        client,
                                        address,
                                        expr.replace("$job", "quorate").replace("$cluster", "lab")))
                                .as(expr)
                                .isNotEmpty());
            } finally {
                prometheus.destroyForcibly().waitFor(Await.DEADLINE);
            }
        }
    }

    /// Has a sample of every metric.
    private MonitoredBot troubled() throws InterruptedException {
        var bot = new MonitoredBot(folder, ", metrics-token-file: metrics-token");
        bot.cluster.wipeMemberData(2);
        bot.seconds(60);
        bot.asks("replace member 10.0.1.2 because its disk was wiped");
        var shown = RichViews.certificate("good");
        bot.leads(
                views -> List.of(RichViews.of(
                        views.getFirst(), "lab", shown, List.of(RichViews.snapshot(1, Proof.Kind.RESTORED)))),
                bot.engine.watch());
        return bot;
    }

    private Process prometheus(String address, int botPort) throws IOException, InterruptedException {
        var configuration = Files.writeString(folder.resolve("prometheus.yaml"), """
            scrape_configs:
              - job_name: quorate
                scrape_interval: 1s
                authorization: {credentials_file: metrics-token}
                static_configs: [{targets: ["127.0.0.1:%d"]}]
            """.formatted(botPort));
        return new ProcessBuilder(
                        binary("prometheus"),
                        "--config.file=" + configuration,
                        "--storage.tsdb.path=" + folder.resolve("data"),
                        "--web.listen-address=" + address,
                        "--log.level=error")
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("prometheus.log").toFile())
                .start();
    }

    /// Empty also for a wrong query, and while Prometheus starts.
    private static JsonNode query(HttpClient client, String address, String expr) {
        var request = HttpRequest.newBuilder(
                        URI.create("http://" + address + "/api/v1/query?query=" + URLEncoder.encode(expr, UTF_8)))
                .timeout(Await.DEADLINE);
        try {
            return new ObjectMapper()
                    .readTree(client.send(request.build(), HttpResponse.BodyHandlers.ofString())
                            .body())
                    .at("/data/result");
        } catch (IOException _) {
            return new ObjectMapper().missingNode();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static Set<String> names(String text) {
        return METRIC.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
    }

    private String binary(String program) throws IOException, InterruptedException {
        return run("", "tools/prometheus-binary", program).strip();
    }

    private String run(String input, String... command) throws IOException, InterruptedException {
        var output = folder.resolve("output");
        var process = new ProcessBuilder(command)
                .redirectInput(Files.writeString(folder.resolve("input"), input).toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        assertThat(process.waitFor(Await.DEADLINE)).isTrue();
        assertThat(process.exitValue()).as(Files.readString(output)).isZero();
        return Files.readString(output);
    }
}
