package dev.quorate.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.RealCluster;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.WallClock;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.SharedEventLoops;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Measures how a member that hashes its data affects a writing client. The table is in target/hash-cost.md.
@Tag("long")
@Tag("benchmarks")
final class HashCostTest {
    private static final Path TABLE = Path.of("target/hash-cost.md");
    private static final int VALUE_BYTES = 16 * 1024;
    private static final int AT_ONCE = 64;
    private static final int ROUNDS = 20;
    private static final int WRITES_ALONE = 500;

    @ParameterizedTest(name = "{0} MiB")
    @ValueSource(ints = {1, 16, 64, 256})
    void a_client_writes_while_members_hash(int mebibytes) throws Exception {
        try (var cluster = RealCluster.start(3);
                var etcd = new GrpcEtcd(
                        new EtcdAccess(
                                Optional.empty(),
                                Optional.empty(),
                                cluster.directory().resolve("snapshots"),
                                new SharedEventLoops(),
                                Optional.empty(),
                                Optional::empty),
                        new WallClock());
                var client = Client.builder()
                        .endpoints(URI.create(cluster.endpoints().getFirst().toString()))
                        .build()) {
            var revision = fill(client, mebibytes);
            var alone = new ArrayList<Long>();
            for (var count = 0; count < WRITES_ALONE; count++) {
                alone.add(write(client));
            }
            var hashing = new ArrayList<Long>();
            var beside = writes(client, () -> {
                for (var round = 0; round < ROUNDS; round++) {
                    for (var endpoint : cluster.endpoints()) {
                        hashing.add(hash(etcd, endpoint, revision));
                    }
                }
            });
            tell(String.format(
                    Locale.ROOT, "| %d | %s | %s | %s |%n", mebibytes, spread(hashing), spread(alone), spread(beside)));
        }
    }

    private static long hash(GrpcEtcd etcd, Url endpoint, long revision) {
        var began = System.nanoTime();
        assertThat(etcd.readHash(endpoint, revision, Await.DEADLINE)).isInstanceOf(DataHash.Hashed.class);
        return System.nanoTime() - began;
    }

    private static long fill(Client client, int mebibytes) throws Exception {
        var value = ByteSequence.from(new byte[VALUE_BYTES]);
        for (var number = 0; number < mebibytes * 1024 * 1024 / VALUE_BYTES; number += AT_ONCE) {
            var batch = new ArrayList<CompletableFuture<?>>();
            for (var each = 0; each < AT_ONCE; each++) {
                batch.add(client.getKVClient().put(ByteSequence.from("fill/" + (number + each), UTF_8), value));
            }
            CompletableFuture.allOf(batch.toArray(CompletableFuture[]::new)).get();
        }
        return client.getKVClient()
                .put(ByteSequence.from("last", UTF_8), ByteSequence.from("one", UTF_8))
                .get()
                .getHeader()
                .getRevision();
    }

    private interface Meanwhile {
        void happens() throws Exception;
    }

    /// Writes sequentially while `meanwhile` runs. Returns each write's duration in nanoseconds.
    private static List<Long> writes(Client client, Meanwhile meanwhile) throws Exception {
        var over = new AtomicBoolean();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var writing = threads.submit(() -> {
                var took = new ArrayList<Long>();
                while (!over.get()) {
                    took.add(write(client));
                }
                return took;
            });
            meanwhile.happens();
            over.set(true);
            return writing.get();
        }
    }

    private static long write(Client client) throws Exception {
        var began = System.nanoTime();
        client.getKVClient()
                .put(ByteSequence.from("busy", UTF_8), ByteSequence.from("one", UTF_8))
                .get();
        return System.nanoTime() - began;
    }

    /// The median, the 99th percentile and the longest, in milliseconds.
    private static String spread(List<Long> nanos) {
        var sorted = nanos.stream().sorted().toList();
        return String.format(
                Locale.ROOT,
                "%.1f / %.1f / %.1f",
                sorted.get(sorted.size() / 2) / 1e6,
                sorted.get(sorted.size() * 99 / 100) / 1e6,
                sorted.getLast() / 1e6);
    }

    private static void tell(String row) throws IOException {
        Files.createDirectories(TABLE.getParent());
        if (!Files.exists(TABLE)) {
            Files.writeString(TABLE, """
                | MiB | one hash, ms (median / 99 % / longest) | a write alone | a write meanwhile |
                |---|---|---|---|
                """);
        }
        Files.writeString(TABLE, row, StandardOpenOption.APPEND);
    }
}
