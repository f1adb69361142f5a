package dev.quorate.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.quorate.contract.RealCluster;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.keys.Contents;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.keys.KeyFall;
import dev.quorate.core.cluster.keys.KeyHistory;
import dev.quorate.core.cluster.keys.Usage;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.WallClock;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.GrpcDeadlines;
import dev.quorate.etcd.connection.SharedEventLoops;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compacts, defragments and reads a real member with a small quota.
@Tag("programs")
final class MaintenanceCallsTest {
    private static final int VALUE = 100_000;

    private final RealCluster cluster = RealCluster.start(
            "http", 1, List.of("--bcrypt-cost=4", "--quota-backend-bytes=2000000", "--backend-batch-limit=1"));
    private final Url endpoint = cluster.endpoints().getFirst();
    private final GrpcEtcd etcd = as(Users.ROOT);

    private GrpcEtcd as(EtcdAccess.Login login) {
        return new GrpcEtcd(
                new EtcdAccess(
                        Optional.empty(),
                        Optional.of(login),
                        cluster.directory().resolve("snapshots"),
                        new SharedEventLoops(),
                        Optional.empty(),
                        Optional::empty),
                new WallClock());
    }

    @BeforeEach
    void start() {
        put("/app/small/1", 1);
    }

    @AfterEach
    void end() {
        etcd.close();
        cluster.close();
    }

    private void put(String key, int bytes) {
        RawGrpc.to(
                endpoint,
                channel -> KVGrpc.newBlockingStub(channel)
                        .withWaitForReady()
                        .withDeadline(GrpcDeadlines.after(Await.DEADLINE))
                        .put(PutRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8(key))
                                .setValue(ByteString.copyFrom(new byte[bytes]))
                                .build()));
    }

    private void rewrite(int times) {
        for (var count = 0; count < times; count++) {
            put("/app/large/1", VALUE);
        }
    }

    private EndpointView.Status status() {
        return ((EndpointView.Answered) etcd.observe(endpoint, Await.DEADLINE)).status();
    }

    private Contents contents(Vitals.Part part) {
        return etcd.readVitals(endpoint, Set.of(part), Await.DEADLINE).contents();
    }

    private Usage.Read usage() {
        return (Usage.Read) contents(Vitals.Part.USAGE).usage().orElseThrow();
    }

    private void does(EtcdCall call) {
        assertThat(etcd.call(call, endpoint, Await.DEADLINE)).isInstanceOf(CallOutcome.Done.class);
    }

    @Test
    void a_full_database_takes_writes_again() {
        assertThatThrownBy(() -> rewrite(100)).hasMessageContaining("database space exceeded");
        var compact = new EtcdCall.Compact(status().revision());
        does(compact);
        does(compact);
        assertThat(status().dbInUseBytes()).isLessThan(5 * VALUE);
        does(new EtcdCall.Defragment());
        assertThat(status().dbBytes()).isLessThan(5 * VALUE);
        does(new EtcdCall.DisarmNoSpace());
        rewrite(1);
    }

    @Test
    void with_a_password_history_turns_into_free_pages_and_no_copy_stays_behind() {
        rewrite(5);
        Users.require(endpoint);
        assertThat(usage().prefixes().getFirst()).satisfies(large -> {
            assertThat(large.name()).isEqualTo("/app/large/");
            assertThat(large.liveBytes() / VALUE).isEqualTo(1);
            assertThat(large.historyBytes() / VALUE).isEqualTo(4);
        });
        does(new EtcdCall.Compact(status().revision()));
        assertThat(usage().historyBytes()).isZero();
        assertThat(usage().freeBytes()).isGreaterThan(4 * VALUE);
        does(new EtcdCall.Defragment());
        assertThat(usage().freeBytes()).isLessThan(VALUE);
        assertThat(cluster.directory().resolve("snapshots")).isEmptyDirectory();
        try (var guest = as(Users.GUEST)) {
            assertThat(guest.call(new EtcdCall.Defragment(), endpoint, Await.DEADLINE))
                    .isInstanceOf(CallOutcome.Refused.class);
        }
    }

    @Test
    void the_history_shows_a_mass_deletion_to_root_until_it_is_compacted() {
        IntStream.range(0, 30).forEach(number -> put("/app/many/" + number, 1));
        RawGrpc.to(
                endpoint,
                channel -> KVGrpc.newBlockingStub(channel)
                        .withDeadline(GrpcDeadlines.after(Await.DEADLINE))
                        .deleteRange(DeleteRangeRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8("/app/many/"))
                                .setRangeEnd(ByteString.copyFromUtf8("/app/many0"))
                                .build()));
        rewrite(3);
        Users.require(endpoint);
        var history = contents(Vitals.Part.KEY_HISTORY).keys().orElseThrow();
        var sample = history.fall().orElseThrow().sample();
        var fall = Optional.of(new KeyFall(KeyCount.of(32, 31), KeyCount.of(33, 1), true, sample));

        assertThat(sample).hasSize(15);
        assertThat(history).isEqualTo(new KeyHistory(KeyCount.of(36, 2), 0, fall, false, fall, Optional.empty()));
        try (var guest = as(Users.GUEST)) {
            assertThat(guest.readVitals(endpoint, Set.of(Vitals.Part.KEY_HISTORY), Await.DEADLINE)
                            .contents()
                            .keys())
                    .isEmpty();
        }
        does(new EtcdCall.Compact(32));
        assertThat(contents(Vitals.Part.KEY_HISTORY).keys())
                .contains(new KeyHistory(KeyCount.of(36, 2), 32, fall, false, fall, Optional.empty()));
        does(new EtcdCall.Compact(33));
        assertThat(contents(Vitals.Part.KEY_HISTORY).keys())
                .contains(new KeyHistory(
                        KeyCount.of(36, 2), 33, Optional.empty(), false, Optional.empty(), Optional.empty()));
    }

    @Test
    void kubernetes_is_known_by_the_key_of_its_compactor() {
        assertThat(contents(Vitals.Part.KUBERNETES).kubernetes()).contains(false);
        put("compact_rev_key", 1);
        assertThat(contents(Vitals.Part.KUBERNETES).kubernetes()).contains(true);
    }
}
