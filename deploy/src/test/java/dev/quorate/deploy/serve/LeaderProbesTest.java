package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.Place;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.FreePorts;
import dev.quorate.deploy.postgres.PostgresServer;
import dev.quorate.deploy.wiring.SystemClock;
import dev.quorate.http.monitoring.LeaderResources;
import dev.quorate.store.SqliteAuditRecord;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Probes and metrics of bots as `quorate serve` wires them, on real stores.
@Tag("long")
@Tag("monitoring")
final class LeaderProbesTest {

    private final SimulatedCluster cluster = new SimulatedCluster(new ClusterName("lab"), 3, new SystemClock());

    @TempDir
    private Path folder;

    @Test
    void readiness_and_the_series_of_clusters_move_with_the_lead() throws Exception {
        var first = FreePorts.claim();
        try (var client = HttpClient.newBuilder()
                        .proxy(HttpClient.Builder.NO_PROXY)
                        .build();
                var database = PostgresServer.in(folder);
                var ada = served("ada", database, first)) {
            awaits(client, first, "/readyz", "ok");
            var second = FreePorts.claim();
            try (var _ = served("bea", database, second)) {
                awaits(client, second, "/readyz", "I stand by.");
                awaits(client, second, "/healthz", "ok");
                awaits(client, first, "/metrics", "state=\"healthy\"} 1.0");
                ada.end();
                awaits(client, second, "/metrics", "state=\"healthy\"} 1.0");
                awaits(client, second, "/readyz", "ok");
                awaits(client, first, "/metrics", "quorate_leader 0.0");
            }
        }
    }

    @Test
    void a_chats_backlog_is_counted_in_the_store() {
        try (var journal = SqliteAuditRecord.open(folder.resolve("quorate.db"))) {
            var oldest = Instant.parse("2026-11-22T02:00:00Z");
            var one = new Outbox.Outgoing(new Place("slack:C1", ""), new Notice.Answered("late"));
            journal.outbox().put(oldest, List.of(one));
            journal.outbox().put(oldest.plusSeconds(9), List.of(one, one));
            var backlogs =
                    new ChatBacklogCounter(List.of(new ScriptedChat("slack"), new ScriptedChat("discord")), journal);
            backlogs.refresh();
            assertThat(backlogs.latestCounts())
                    .containsExactly(
                            new LeaderResources.ChatStatus("slack", true, 3, Optional.of(oldest)),
                            new LeaderResources.ChatStatus("discord", true, 0, Optional.empty()));
        }
    }

    private ServedBot served(String name, PostgresServer database, int port) {
        return new ServedBot(
                folder.resolve(name),
                database,
                new ServedBot.Choices("5m", "\"console:ops\"", "http: {listen: " + port + "}\n"),
                cluster,
                cluster);
    }

    private static void awaits(HttpClient client, int port, String path, String words) {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(Await.DEADLINE)
                .build();
        Await.until(words + " at " + path, () -> {
            try {
                return client.send(request, HttpResponse.BodyHandlers.ofString())
                        .body()
                        .contains(words);
            } catch (IOException _) {
                return false;
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        });
    }
}
