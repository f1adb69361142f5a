package dev.quorate.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.FaultyProxy;
import dev.quorate.contract.FaultyProxy.Condition;
import dev.quorate.contract.RealCluster;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.SnapshotReader.TransferListener;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.WallClock;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.SharedEventLoops;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Tests a real etcd with some megabytes over a slow connection. A snapshot's time limit applies to stalls.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
@Tag("adapters")
final class SlowSnapshotTest {
    private static final Duration STILL = Duration.ofSeconds(2);
    private static final int MIB = 1 << 20;
    private static final int KEYS = 4;

    private final WallClock clock = new WallClock();
    private RealCluster cluster;
    private GrpcEtcd etcd;
    private FaultyProxy proxy;

    @BeforeAll
    void start() throws Exception {
        cluster = RealCluster.start(1);
        etcd = new GrpcEtcd(
                new EtcdAccess(
                        Optional.empty(),
                        Optional.empty(),
                        cluster.directory().resolve("snapshots"),
                        new SharedEventLoops(),
                        Optional.empty(),
                        Optional::empty),
                clock);
        var endpoint = cluster.endpoints().getFirst();
        Listening.await(endpoint);
        try (var client = Client.builder().endpoints(endpoint.toString()).build()) {
            for (var key = 0; key < KEYS; key++) {
                client.getKVClient()
                        .put(ByteSequence.from("key" + key, StandardCharsets.UTF_8), ByteSequence.from(new byte[MIB]))
                        .get(Await.DEADLINE.toSeconds(), TimeUnit.SECONDS);
            }
        }
    }

    @AfterAll
    void end() {
        etcd.close();
        cluster.close();
    }

    /// Each piece of at most 64 KiB takes a tenth of a second.
    @BeforeEach
    void dig() throws IOException {
        proxy = FaultyProxy.to(cluster.endpoints().getFirst().port());
        proxy.becomesLate(Duration.ofMillis(100));
    }

    @AfterEach
    void fill() throws IOException {
        proxy.close();
    }

    @Test
    void a_snapshot_that_arrives_slowly_arrives() {
        var start = System.nanoTime();
        assertThat(save("slow.db", STILL, TransferListener.ALWAYS_CONTINUE)).isInstanceOf(CallOutcome.Done.class);
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(STILL.multipliedBy(2));
    }

    @Test
    void a_snapshot_that_stalls_ends() {
        var ended = save("still.db", STILL, bytes -> {
            if (bytes > MIB) {
                proxy.becomes(Condition.HALF_OPEN);
            }
            return true;
        });
        assertThat(ended)
                .isInstanceOfSatisfying(
                        CallOutcome.Refused.class,
                        refused -> assertThat(refused.why()).contains("sent nothing for 2 s, after"));
        assertThat(etcd.listSnapshots()).noneMatch(snapshot -> snapshot.path().endsWith("still.db"));
    }

    @Test
    void a_snapshot_that_nobody_wants_any_more_ends_at_once() {
        var arrived = new AtomicLong();
        assertThat(save("unwanted.db", Await.DEADLINE, bytes -> arrived.accumulateAndGet(bytes, Math::max) < MIB))
                .isInstanceOf(CallOutcome.NotNow.class);
        assertThat(arrived).hasValueLessThan((long) KEYS * MIB);
        assertThat(etcd.listSnapshots()).noneMatch(snapshot -> snapshot.path().endsWith("unwanted.db"));
    }

    private CallOutcome save(String name, Duration stall, TransferListener transfer) {
        return etcd.save(new EtcdCall.Save(name), new Url("http", "127.0.0.1", proxy.port()), stall, transfer);
    }
}
