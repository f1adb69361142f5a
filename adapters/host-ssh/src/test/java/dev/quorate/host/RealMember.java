package dev.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.contract.EtcdBinary;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A cluster of one real etcd on this machine's loopback, asked over its HTTP gateway.
public final class RealMember implements AutoCloseable {

    private static final Duration NO_ANSWER = Duration.ofMillis(500);

    private final HttpClient http = HttpClient.newHttpClient();
    private final ObjectMapper json = new ObjectMapper();
    private final Path data;
    private final int snapshotCount;
    private final List<String> more;
    private final String client = "http://127.0.0.1:" + FreePorts.claim();
    private final String peer = "http://127.0.0.1:" + FreePorts.claim();
    private Process process;

    /// `snapshotCount`: etcd takes a snapshot each time that many entries were applied.
    public RealMember(Path data, int snapshotCount, String... more) throws IOException, InterruptedException {
        this.data = data;
        this.snapshotCount = snapshotCount;
        this.more = List.of(more);
        start();
    }

    /// Joins the cluster of `voter` as a learner.
    public RealMember(Path data, RealMember voter) throws IOException, InterruptedException {
        this.data = data;
        snapshotCount = voter.snapshotCount;
        more = List.of("--initial-cluster-state=existing", "--initial-cluster=first=" + voter.peer + ",node1=" + peer);
        voter.post("/v3/cluster/member/add", "{\"isLearner\":true,\"peerURLs\":[\"" + peer + "\"]}");
        start();
    }

    public void promote(RealMember learner) throws IOException, InterruptedException {
        var id = learner.post("/v3/maintenance/status", "{}")
                .path("header")
                .path("member_id")
                .asText();
        Await.until("the learner is promoted", () -> {
            try {
                return post("/v3/cluster/member/promote", "{\"ID\":\"" + id + "\"}")
                        .has("members");
            } catch (IOException _) {
                return false;
            }
        });
    }

    /// What a member says of itself: `raftIndex` is the last index that is committed.
    public record Status(long raftTerm, long raftIndex, long revision, long dbBytes, Version version) {}

    public void start(String... flags) throws IOException, InterruptedException {
        launch(flags);
        awaitQuiet();
    }

    /// Returns the last line of an etcd that exits with an error.
    String failToStart() throws IOException {
        launch();
        Await.until("etcd has exited", () -> !process.isAlive());
        assertThat(process.exitValue()).isNotZero();
        return Files.readAllLines(data.resolveSibling("etcd.log")).getLast();
    }

    private void launch(String... flags) throws IOException {
        var builder = new ProcessBuilder(new ArrayList<>(List.of(
                EtcdBinary.path().toString(),
                "--name=node1",
                "--data-dir=" + data,
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=node1=" + peer,
                "--snapshot-count=" + snapshotCount,
                "--log-outputs=stderr")));
        builder.command().addAll(more);
        builder.command().addAll(List.of(flags));
        builder.environment().keySet().removeIf(variable -> variable.startsWith("ETCD"));
        process = builder.redirectErrorStream(true)
                .redirectOutput(data.resolveSibling("etcd.log").toFile())
                .start();
    }

    /// Adds a voter that never starts, so that nothing is committed any more. While this member still leads, asks for
    /// its own removal and then for a write. Both get into its log, and neither gets an answer.
    public void leaveWithoutQuorum(String key, byte[] value) throws IOException, InterruptedException {
        var own = post("/v3/maintenance/status", "{}")
                .path("header")
                .path("member_id")
                .asText();
        addAbsentVoter();
        unanswered("/v3/cluster/member/remove", "{\"ID\":\"" + own + "\"}");
        unanswered(
                "/v3/kv/put",
                "{\"key\":\"" + base64(key.getBytes(StandardCharsets.UTF_8)) + "\",\"value\":\"" + base64(value)
                        + "\"}");
    }

    public void addAbsentVoter() throws IOException, InterruptedException {
        post("/v3/cluster/member/add", "{\"peerURLs\":[\"http://127.0.0.1:" + FreePorts.claim() + "\"]}");
    }

    private void unanswered(String path, String body) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(client + path))
                .POST(BodyPublishers.ofString(body))
                .build();
        var before = logSyncs();
        var answer = http.sendAsync(request, BodyHandlers.ofString());
        assertThatThrownBy(() -> answer.get(NO_ANSWER.toMillis(), TimeUnit.MILLISECONDS))
                .isInstanceOf(TimeoutException.class);
        Await.until(path + " is in the log", () -> logSyncs() > before);
        answer.cancel(true);
    }

    private long logSyncs() throws IOException, InterruptedException {
        var metric = "etcd_disk_wal_fsync_duration_seconds_count ";
        var request = HttpRequest.newBuilder(URI.create(client + "/metrics")).build();
        return http.send(request, BodyHandlers.ofString())
                .body()
                .lines()
                .filter(line -> line.startsWith(metric))
                .mapToLong(line -> Long.parseLong(line.substring(metric.length())))
                .findFirst()
                .orElseThrow();
    }

    public void put(String key, byte[] value) throws IOException, InterruptedException {
        post(
                "/v3/kv/put",
                "{\"key\":\"" + base64(key.getBytes(StandardCharsets.UTF_8)) + "\",\"value\":\"" + base64(value)
                        + "\"}");
    }

    /// Sends a request of the v2 API, which `--enable-v2` switches on.
    void v2(String method, String key) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(client + "/v2/keys/" + key))
                .method(method, BodyPublishers.noBody())
                .build();
        assertThat(http.send(request, BodyHandlers.ofString()).statusCode()).isBetween(200, 201);
    }

    /// Empty bytes for a key that is not there.
    public byte[] get(String key) throws IOException, InterruptedException {
        var answer = post("/v3/kv/range", "{\"key\":\"" + base64(key.getBytes(StandardCharsets.UTF_8)) + "\"}");
        return Base64.getDecoder()
                .decode(answer.path("kvs").path(0).path("value").asText());
    }

    public Status status() throws IOException, InterruptedException {
        var answer = post("/v3/maintenance/status", "{}");
        return new Status(
                answer.path("raftTerm").asLong(),
                answer.path("raftIndex").asLong(),
                answer.path("header").path("revision").asLong(),
                answer.path("dbSize").asLong(),
                Version.parse(answer.path("version").asText()).orElseThrow());
    }

    public void delete(String key) throws IOException, InterruptedException {
        post("/v3/kv/deleterange", "{\"key\":\"" + base64(key.getBytes(StandardCharsets.UTF_8)) + "\"}");
    }

    public void compact(long revision) throws IOException, InterruptedException {
        post("/v3/kv/compaction", "{\"revision\":\"" + revision + "\",\"physical\":true}");
    }

    /// What `snapshot status` says of the database of a stopped member.
    public long revisionByTool() throws IOException, InterruptedException {
        var tool = new ProcessBuilder(
                EtcdBinary.etcdctl().toString(),
                "snapshot",
                "status",
                data.resolve("member/snap/db").toString(),
                "--write-out=json");
        tool.environment().put("ETCDCTL_API", "3");
        var process = tool.start();
        var said = json.readTree(process.getInputStream());
        assertThat(process.waitFor()).isZero();
        return said.path("revision").asLong();
    }

    /// Stops the member as systemd does, so that its state is on disk afterward.
    public void stop() {
        process.destroy();
        process.onExit().join();
    }

    public String clientUrl() {
        return client;
    }

    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
        http.close();
    }

    /// A new leader sets the cluster's version last; after that, only our own writes occur.
    private void awaitQuiet() {
        Await.until("etcd is up", this::knowsItsVersion);
    }

    private boolean knowsItsVersion() throws InterruptedException {
        try {
            var request =
                    HttpRequest.newBuilder(URI.create(client + "/version")).build();
            var answer =
                    json.readTree(http.send(request, BodyHandlers.ofString()).body());
            return answer.path("etcdcluster").asText().matches("\\d.*") && status().raftIndex() > 0;
        } catch (IOException e) {
            return false;
        }
    }

    private JsonNode post(String path, String body) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(client + path))
                .POST(BodyPublishers.ofString(body))
                .build();
        var answer = http.send(request, BodyHandlers.ofString());
        if (answer.statusCode() != 200) {
            throw new IOException(path + ": " + answer.statusCode() + " " + answer.body());
        }
        return json.readTree(answer.body());
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
