package dev.quorate.host.wal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.EtcdBinary;
import dev.quorate.contract.RealCluster;
import dev.quorate.contract.V2Client;
import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.cluster.data.V2Writes;
import dev.quorate.core.keyvalue.ProtobufBuilder;
import dev.quorate.core.keyvalue.ProtobufFields;
import dev.quorate.core.testing.Await;
import dev.quorate.host.ScriptResult;
import dev.quorate.host.WalWriter;
import dev.quorate.host.script.HostScript;
import dev.quorate.host.script.ScriptCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Reads the files of real members that have only v2 keys.
@Tag("long")
@Tag("container-linux")
final class V2LogTest {
    @ParameterizedTest
    @ValueSource(strings = {"2.3.8", "3.3.11"})
    void only_the_write_of_a_client_is_data(String release) throws Exception {
        try (var cluster = RealCluster.start(EtcdBinary.ofRelease(release), 1)) {
            var client = new V2Client(cluster.endpoints().getFirst());
            assertThat(client.has("_hidden/key")).isFalse();
            cluster.stopMember(0);
            assertThat(read(cluster.data(0)).v2Writes().map(V2Writes::presence).orElse(DataPresence.NONE))
                    .isEqualTo(DataPresence.NONE);
            cluster.startMember(0);
            List.of("first", "second", "third").forEach(name -> client.put("_hidden/" + name, "x"));
            assertThat(client.has("_hidden/third")).isTrue();
            assertThat(client.has("_hidden/third")).isTrue();
            cluster.stopMember(0);
            var writes = read(cluster.data(0)).v2Writes().orElseThrow();
            assertThat(writes.presence()).isEqualTo(DataPresence.V2_KEYS);
            assertThat(writes.entries()).hasSize(2).isSortedAccordingTo(Comparator.comparingLong(LogEntry::index));
        }
    }

    /// The log is replaced by one without a write, as after etcd has begun a new file.
    @ParameterizedTest
    @ValueSource(strings = {"2.3.8", "3.3.11"})
    void keys_that_are_only_in_the_raft_snapshot_are_data(String release) throws Exception {
        try (var cluster = RealCluster.start(EtcdBinary.ofRelease(release), 1, List.of("--snapshot-count=3"))) {
            var client = new V2Client(cluster.endpoints().getFirst());
            for (var number = 0; number < 20; number++) {
                client.put("key" + number, "x");
            }
            cluster.stopMember(0);
            Files.write(
                    walOf(cluster),
                    new WalWriter().entry(2, 900, 10).state(2, 900).bytes());
            assertThat(read(cluster.data(0)).v2Writes().orElseThrow().presence())
                    .isEqualTo(DataPresence.V2_KEYS);
        }
    }

    @ParameterizedTest(name = "committed first: {0}")
    @ValueSource(booleans = {false, true})
    void a_lone_start_of_etcd_2_keeps_the_last_write_only_if_the_log_was_committed_first(boolean committed)
            throws Exception {
        var flags = new ArrayList<String>();
        try (var cluster = RealCluster.start(EtcdBinary.ofRelease("2.3.8"), 1, flags)) {
            var client = new V2Client(cluster.endpoints().getFirst());
            client.put("earlier", "x");
            assertThat(client.has("earlier")).isTrue();
            cluster.killMember(0);
            appendUncommittedWrite(cluster);
            if (committed) {
                var tail = read(cluster.data(0)).commitBuilder().orElseThrow();
                assertThat(ScriptResult.of(
                                        tail.buildCommitCommand(cluster.data(0).toString()), Await.DEADLINE)
                                .err())
                        .isEmpty();
            }
            flags.add("--force-new-cluster");
            cluster.startMember(0);
            assertThat(client.has("earlier")).isTrue();
            assertThat(client.has("last")).isEqualTo(committed);
        }
    }

    /// Leaves the member like a follower that has an entry, and does not know yet that it is committed.
    /// `etcdserverpb.Request{ID=1, Method=2, Path=3, Val=4}`.
    private static void appendUncommittedWrite(RealCluster cluster) throws Exception {
        var request = new ProtobufBuilder()
                .addNumber(1, 77)
                .addBytes(2, "PUT".getBytes(UTF_8))
                .addBytes(3, "/1/last".getBytes(UTF_8))
                .addBytes(4, "x".getBytes(UTF_8));
        var tail = read(cluster.data(0)).commitBuilder().orElseThrow();
        var entry = new ProtobufFields(
                Map.of(1, 0L, 2, tail.log().term(), 3, tail.log().index() + 1), Map.of(4, request.toByteBuffer()));
        var withEntry = new WalCommitBuilder(tail.file(), tail.position(), tail.log(), List.of(entry));
        assertThat(ScriptResult.of(withEntry.buildCommitCommand(cluster.data(0).toString()), Await.DEADLINE)
                        .err())
                .isEmpty();
        // Tears the record that commits it.
        var bytes = Files.readAllBytes(walOf(cluster));
        Files.write(walOf(cluster), Arrays.copyOf(bytes, bytes.length - 1));
    }

    private static Path walOf(RealCluster cluster) {
        return cluster.data(0).resolve("member/wal/0000000000000000-0000000000000000.wal");
    }

    private static WalStreamReader read(Path data) throws Exception {
        var stream = new WalStreamReader();
        RealLogTest.run(ScriptCommand.of(HostScript.LOG_END, data.toString(), "1", "stopped"), stream);
        return stream;
    }
}
