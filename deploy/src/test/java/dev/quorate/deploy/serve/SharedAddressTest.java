package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.RealCluster;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.FreePorts;
import dev.quorate.deploy.cli.Cli;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.wiring.ClusterWiring;
import dev.quorate.deploy.wiring.SystemClock;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three real members on 127.0.0.1, as on a laptop.
@Tag("slow")
@Tag("programs")
final class SharedAddressTest {
    private static final Pattern APPROVAL = Pattern.compile("approve [0-9a-f]{8}");

    @TempDir
    Path home;

    private final int httpPort = FreePorts.claim();

    @Test
    void each_killed_member_is_named_and_not_blamed_on_a_firewall() {
        try (var cluster = RealCluster.start(3);
                var bot = startBot(cluster)) {
            Await.until("the console", bot::hasConsole);
            for (var index = 0; index < 3; index++) {
                awaitMetric("quorate_cluster_healthy_voters{cluster=\"lab\"} 3");
                var dead = labelOf(cluster, index);
                var alive = labelOf(cluster, (index + 1) % 3);
                cluster.killMember(index);
                awaitMetric("quorate_cluster_healthy_voters{cluster=\"lab\"} 2");

                assertThat(diagnose(alive))
                        .contains("only node" + (index + 1) + " (" + dead + ")", dead + " is down")
                        .doesNotContain("firewall", alive);
                // Polling uses up a person's rate limit, so it is not alice who asks.
                Await.until("the watch's call", () -> say(bot, "bob", "status").contains(dead + " is down"));
                assertThat(say(bot, "alice", "preview remove member node" + (index + 1)))
                        .contains("Remove member node" + (index + 1) + " (" + dead + ") from lab");
                assertThat(say(bot, "alice", "preview replace member " + dead))
                        .contains("export RUNS_AS=unit", "run change " + dead + " start");
                cluster.startMember(index);
            }
        }
    }

    @Test
    void a_diagnosis_without_a_bot_concludes_once_also_if_it_measures_twice() {
        try (var cluster = RealCluster.start(3)) {
            Await.until("all members serve", () -> diagnose(labelOf(cluster, 0)).contains("is healthy"));
            assertThat(diagnose(labelOf(cluster, 0)))
                    .containsOnlyOnce("3 of 3 members")
                    .containsOnlyOnce("I measured the disks")
                    .doesNotContain("I am measuring");

            cluster.killMember(1);

            assertThat(diagnose(labelOf(cluster, 0)))
                    .containsOnlyOnce("2 of 3 members")
                    .containsOnlyOnce(labelOf(cluster, 1) + " is down")
                    .doesNotContain("I am measuring");
        }
    }

    @Test
    void plans_that_need_only_the_api_change_the_member_that_was_named() {
        try (var cluster = RealCluster.start(3);
                var bot = startBot(cluster)) {
            Await.until("the console", bot::hasConsole);
            awaitMetric("quorate_cluster_healthy_voters{cluster=\"lab\"} 3");
            var follower = say(bot, "alice", "members").contains("The leader is node1") ? 2 : 0;
            var next = labelOf(cluster, follower);

            assertThat(run(bot, "move leader to " + next)).contains("done:");
            assertThat(say(bot, "alice", "members")).contains("The leader is node" + (follower + 1));

            cluster.killMember(1);
            awaitMetric("quorate_cluster_healthy_voters{cluster=\"lab\"} 2");
            assertThat(say(bot, "alice", "remove member 127.0.0.1")).contains("names more than one member");
            assertThat(run(bot, "remove member " + labelOf(cluster, 1) + " because it is gone"))
                    .contains("done:")
                    .doesNotContain("`endpoints`");
            assertThat(say(bot, "alice", "members")).contains("node1", "node3").doesNotContain("node2");
            assertThat(say(bot, "alice", "add member node2 at " + labelOf(cluster, 1)))
                    .contains("Several members or endpoints share the host");
        }
    }

    private ServedBot startBot(RealCluster cluster) {
        var endpoints = cluster.endpoints().stream().map(url -> "\"" + url + "\"");
        var folder = ServedBot.folder(home);
        var file = folder.write("""
            store: sqlite:quorate.db
            clusters:
              lab: {endpoints: [%s], rooms: ["console:ops"], watch: {member-down: 0s}}
            people:
              alice: {unix: alice, groups: [etcd-oncall]}
              bob: {unix: bob, groups: [etcd-oncall]}
            chats:
              console: {socket: chat.sock, allow-as: true}
            http: {listen: %d}
            """.formatted(endpoints.collect(Collectors.joining(", ")), httpPort));
        return new ServedBot(folder, ClusterWiring.of(ConfigurationFile.read(file), new SystemClock()));
    }

    private static String labelOf(RealCluster cluster, int index) {
        return cluster.endpoints().get(index).brief();
    }

    /// Runs the command without a bot, which therefore remembers nothing.
    private static String diagnose(String endpoint) {
        var out = new ByteArrayOutputStream();
        var stream = new PrintStream(out, true, StandardCharsets.UTF_8);
        var _ = new Cli(stream, stream).run("diagnose", "--endpoints", "http://" + endpoint);
        return out.toString(StandardCharsets.UTF_8);
    }

    /// The metrics show what the watch has seen last.
    private void awaitMetric(String sample) {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPort + "/metrics"))
                .timeout(Await.DEADLINE)
                .build();
        try (var client =
                HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build()) {
            Await.until(
                    sample,
                    () -> client.send(request, HttpResponse.BodyHandlers.ofString())
                            .body()
                            .contains(sample));
        }
    }

    private static String run(ServedBot bot, String words) {
        var card = say(bot, "alice", words);
        var approval = APPROVAL.matcher(card);
        assertThat(approval.find()).as(card).isTrue();
        return say(bot, "bob", approval.group());
    }

    private static String say(ServedBot bot, String person, String words) {
        var said = APPROVAL.matcher(words).matches() ? bot.says(person, words) : bot.says(person, words, "--no-wait");
        said.awaits("the end of `" + words + "`", said::hasEnded);
        return said.text().replaceAll("\\s+", " ");
    }
}
