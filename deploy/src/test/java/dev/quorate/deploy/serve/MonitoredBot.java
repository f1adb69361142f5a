package dev.quorate.deploy.serve;

import dev.quorate.core.engine.Engine;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.FreePorts;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.core.watch.ClusterStatus;
import dev.quorate.core.watch.WatchStatus;
import dev.quorate.core.watch.alert.AlertReceiver;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFolder;
import dev.quorate.http.Routes;
import dev.quorate.http.monitoring.LeaderResources;
import dev.quorate.http.monitoring.LoopHeartbeat;
import dev.quorate.runbooks.stage.TestBot;
import dev.quorate.runbooks.stage.TestCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The test bot as a leader with a real HTTP listener. Its watch observes when the test lets time pass.
final class MonitoredBot implements AutoCloseable {
    static final String ALERTS_TOKEN = "token-of-alertmanager";
    static final String METRICS_TOKEN = "token-of-prometheus";

    private final TestBot bot = TestBot.unstarted("lab", Instant.parse("2026-11-22T02:00:00Z"));
    final SettableClock clock = bot.clock;
    final SimulatedCluster cluster = bot.cluster;
    final ScriptedChat chat = bot.chat;
    final WebServer web = new WebServer("1.2.3", clock);
    final LoopHeartbeat heartbeat = new LoopHeartbeat(clock);
    final int port = FreePorts.claim();
    final Engine engine;

    private final HttpClient client = HttpClient.newBuilder()
            .proxy(HttpClient.Builder.NO_PROXY)
            .version(HttpClient.Version.HTTP_1_1)
            .build();

    /// `keys` are further ones of `http`, each after a comma.
    MonitoredBot(Path folder, String keys) {
        var files = ConfigurationFolder.in(folder);
        files.put("alerts-token", ALERTS_TOKEN + "\n", "rw-------");
        files.put("metrics-token", METRICS_TOKEN + "\n", "rw-------");
        var read = ConfigurationFile.read(files.write(
                ConfigurationFolder.CONSOLE_ONLY + "defaults: {watch: true}\nhttp: {listen: " + port + keys + "}\n"));
        bot.entries = own -> List.of(new TestCluster(own.inventory(), cluster, cluster));
        bot.configuration.policy(read.policy()).people(read.people()).watch(read.watch());
        bot.start();
        engine = bot.engine();
        web.configure(read.http(), Routes.NONE);
        leads(views -> views, engine.watch());
    }

    /// `shown` adds what a rehearsal lacks. The bot's Slack is away, and three messages wait for it.
    AutoCloseable leads(UnaryOperator<List<ClusterStatus>> shown, AlertReceiver alerts) {
        var board = new WatchStatus() {
            @Override
            public List<ClusterStatus> clusters() {
                return shown.apply(engine.watch().clusters());
            }

            @Override
            public Duration lag() {
                return Duration.ofMillis(1500);
            }
        };
        var slack = new LeaderResources.ChatStatus("slack", false, 3, Optional.of(clock.now()));
        return web.processHealth()
                .markLeading(new LeaderResources(board, alerts, engine::activity, () -> List.of(slack), heartbeat));
    }

    void seconds(int count) throws InterruptedException {
        for (var left = count; left > 0; left -= 10) {
            clock.advance(Duration.ofSeconds(10));
            heartbeat.runRound(engine::runPeriodicTasks);
            engine.watch().runOneRound();
        }
    }

    /// Returns the id of the plan.
    String asks(String words) throws InterruptedException {
        return bot.plan(words);
    }

    void approves(String plan) throws InterruptedException {
        bot.approve(plan);
        bot.awaits(RunState.DONE);
    }

    String metrics() {
        return get("/metrics").body();
    }

    HttpResponse<String> get(String path, String... headers) {
        return send(HttpRequest.newBuilder(), path, headers);
    }

    HttpResponse<String> post(String path, String body, String... headers) {
        return send(HttpRequest.newBuilder().POST(HttpRequest.BodyPublishers.ofString(body)), path, headers);
    }

    private HttpResponse<String> send(HttpRequest.Builder request, String path, String... headers) {
        if (headers.length > 0) {
            request.headers(headers);
        }
        try {
            return client.send(
                    request.uri(URI.create("http://127.0.0.1:" + port + path))
                            .timeout(Await.DEADLINE)
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() {
        client.close();
        web.close();
        bot.close();
    }
}
