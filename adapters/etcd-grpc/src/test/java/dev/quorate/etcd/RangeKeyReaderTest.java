package dev.quorate.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quorate.contract.RealCluster;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.keys.KeyFall;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.database.FileByteSource;
import dev.quorate.core.database.KeyUsageScanner;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.WallClock;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.GrpcDeadlines;
import dev.quorate.etcd.connection.SharedEventLoops;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.stub.AbstractStub;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tells a deletion from ordinary use, on a real member.
@Tag("programs")
final class RangeKeyReaderTest {
    private final RealCluster cluster = RealCluster.start("http", 1, List.of("--max-txn-ops=2000"));
    private final Url endpoint = cluster.endpoints().getFirst();
    private final GrpcEtcd etcd = new GrpcEtcd(
            new EtcdAccess(
                    Optional.empty(),
                    Optional.empty(),
                    cluster.directory().resolve("snapshots"),
                    new SharedEventLoops(),
                    Optional.empty(),
                    Optional::empty),
            new WallClock());

    @AfterEach
    void end() {
        etcd.close();
        cluster.close();
    }

    @Test
    void a_deletion_is_found_between_leases_that_end() {
        fill("/config/", 600, 0);
        fill("/sessions/", 1500, grant(1));
        revoke(1);
        assertThat(fall()).isEmpty();

        delete("/");
        fill("/sessions/", 50, grant(2));
        revoke(2);
        var found = fall().orElseThrow();
        assertThat(found).isEqualTo(new KeyFall(KeyCount.of(4, 600), KeyCount.of(5, 0), true, found.sample()));
        assertThat(found.sample()).isNotEmpty().allMatch(key -> key.startsWith("2f636f6e6669672f"), "of /config/");
    }

    @Test
    void keys_that_go_one_by_one_count_unless_they_had_leases() {
        fill("/config/", 40, 0);
        LongStream.rangeClosed(1, 60).forEach(lease -> put(List.of("/sessions/" + lease), grant(lease)));
        LongStream.rangeClosed(1, 60).forEach(this::revoke);
        assertThat(fall()).isEmpty();

        IntStream.range(0, 200).forEach(_ -> put(List.of("/config/0"), 0));
        IntStream.range(10, 40).forEach(number -> delete("/config/" + number));
        assertThat(fall().map(KeyFall::isInBulk)).contains(false);
    }

    @Test
    void the_keys_of_two_leases_go_together_only_by_a_deletion() {
        fill("/services/a/", 30, grant(1));
        fill("/services/b/", 30, grant(2));
        delete("/");

        assertThat(fall().map(KeyFall::isInBulk)).contains(true);
    }

    @Test
    void objects_may_go_with_their_namespace() {
        put(List.of("/registry/namespaces/default", "/registry/namespaces/shop"), 0);
        fill("/registry/minions/", 30, 0);
        fill("/registry/pods/shop/", 700, 0);
        delete("/registry/pods/shop/");
        assertThat(fall().map(KeyFall::isInBulk)).contains(true);

        delete("/registry/namespaces/shop");
        assertThat(fall()).isEmpty();

        delete("/registry");
        assertThat(fall().map(KeyFall::isInBulk)).contains(true);
    }

    @Test
    void a_snapshot_tells_which_keys_are_permanent() throws IOException {
        put(
                List.of(
                        "/registry/namespaces/default",
                        "/registry/pods/kube-system/a",
                        "/registry/example.io/issuers/a"),
                0);
        put(
                List.of(
                        "/registry/namespaces/shop",
                        "/registry/services/specs/shop/a",
                        "/registry/example.io/orders/shop/a"),
                0);
        fill("/sessions/", 20, grant(1));
        var _ = etcd.call(new EtcdCall.Save("keys.db"), endpoint, Await.DEADLINE);

        try (var file =
                new FileByteSource(Path.of(etcd.listSnapshots().getFirst().path()))) {
            assertThat(KeyUsageScanner.countKeys(file, 4))
                    .contains(new KeyCount(4, 26, OptionalLong.of(6), OptionalLong.of(3)));
        }
    }

    private Optional<KeyFall> fall() {
        return etcd.readVitals(endpoint, Set.of(Vitals.Part.KEY_HISTORY), Await.DEADLINE)
                .contents()
                .keys()
                .orElseThrow()
                .fall();
    }

    private void fill(String prefix, int count, long lease) {
        put(IntStream.range(0, count).mapToObj(number -> prefix + number).toList(), lease);
    }

    /// Some of the values are empty.
    private void put(List<String> keys, long lease) {
        var all = TxnRequest.newBuilder();
        keys.forEach(key -> all.addSuccess(RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFrom(new byte[key.length() % 2 * 200]))
                        .setLease(lease))));
        RawGrpc.to(endpoint, channel -> patient(KVGrpc.newBlockingStub(channel)).txn(all.build()));
    }

    private void delete(String prefix) {
        RawGrpc.to(
                endpoint,
                channel -> patient(KVGrpc.newBlockingStub(channel))
                        .deleteRange(DeleteRangeRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8(prefix))
                                .setRangeEnd(ByteString.copyFromUtf8(prefix + "~"))
                                .build()));
    }

    private long grant(long lease) {
        RawGrpc.to(
                endpoint,
                channel -> patient(LeaseGrpc.newBlockingStub(channel))
                        .leaseGrant(LeaseGrantRequest.newBuilder()
                                .setID(lease)
                                .setTTL(3600)
                                .build()));
        return lease;
    }

    private void revoke(long lease) {
        RawGrpc.to(
                endpoint,
                channel -> patient(LeaseGrpc.newBlockingStub(channel))
                        .leaseRevoke(
                                LeaseRevokeRequest.newBuilder().setID(lease).build()));
    }

    private static <S extends AbstractStub<S>> S patient(S stub) {
        return stub.withWaitForReady().withDeadline(GrpcDeadlines.after(Await.DEADLINE));
    }
}
