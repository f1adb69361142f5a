package dev.quorate.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.EtcdV3Contract;
import dev.quorate.contract.RealCluster;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.FreePorts;
import dev.quorate.core.testing.WallClock;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.SharedEventLoops;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.options.CompactOption;
import java.net.URI;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Runs the port's contract tests against a real etcd.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("programs")
final class GrpcEtcdTest extends EtcdV3Contract {
    private final WallClock clock = new WallClock();
    private ClusterPool nursery;
    private RealCluster cluster;
    private GrpcEtcd etcd;

    @BeforeAll
    void startClusters() {
        nursery = new ClusterPool();
    }

    @BeforeEach
    void takeCluster() throws InterruptedException {
        cluster = nursery.take();
        var snapshots = cluster.directory().resolve("snapshots");
        etcd = new GrpcEtcd(
                new EtcdAccess(
                        Optional.empty(),
                        Optional.empty(),
                        snapshots,
                        new SharedEventLoops(),
                        Optional.empty(),
                        Optional::empty),
                clock);
    }

    @AfterEach
    void leaveCluster() {
        etcd.close();
        nursery.leave(cluster);
    }

    @AfterAll
    void endClusters() {
        nursery.close();
    }

    @Test
    @Tag("slow")
    void a_member_that_is_compacted_up_to_its_last_write_tells_the_hash_of_what_is_left() throws Exception {
        var at = cluster.endpoints().getFirst();
        try (var client = Client.builder().endpoints(URI.create(at.toString())).build()) {
            put(client, "first");
            var last = put(client, "last");
            var whole = CompactOption.builder().withCompactPhysical(true).build();
            client.getKVClient().compact(last, whole).get();
            assertThat(hash(last))
                    .isInstanceOfSatisfying(
                            DataHash.Hashed.class,
                            hashed -> assertThat(hashed.compactRevision()).isEqualTo(last));
        }
    }

    @Test
    @Tag("slow")
    void a_hash_covers_all_up_to_its_revision_and_nothing_from_before_a_compaction() throws Exception {
        var at = cluster.endpoints().getFirst();
        try (var client = Client.builder().endpoints(URI.create(at.toString())).build()) {
            var first = put(client, "one");
            var second = put(client, "two");
            assertThat(hash(first)).isNotEqualTo(hash(second));
            put(client, "three");
            assertThat(hash(second)).isEqualTo(hash(second)).isInstanceOf(DataHash.Hashed.class);
            client.getKVClient().compact(second).get();
            assertThat(hash(first)).isEqualTo(new DataHash.Compacted());
            assertThat(hash(second + 1))
                    .isInstanceOfSatisfying(
                            DataHash.Hashed.class,
                            hashed -> assertThat(hashed.compactRevision()).isEqualTo(second));
        }
    }

    /// Members that came back with old disks have written and compacted past the one that has the lost writes.
    @Test
    void another_history_shows_after_a_compaction_in_the_keys_that_have_stayed() throws Exception {
        var at = cluster.endpoints().getFirst();
        try (var client = Client.builder().endpoints(URI.create(at.toString())).build()) {
            var keys = client.getKVClient();
            var stays = put(client, "value");
            var brief = ByteSequence.from("brief", UTF_8);
            keys.put(brief, brief).get();
            keys.compact(keys.delete(brief).get().getHeader().getRevision()).get();

            assertThat(etcd.hasChange(endingWith(stays, "key", "brief"), at, Await.DEADLINE))
                    .isEqualTo(Shared.UNKNOWN);
            assertThat(etcd.hasChange(endingWith(stays, "lost", "lost too"), at, Await.DEADLINE))
                    .isEqualTo(Shared.NO);
        }
    }

    /// A lock is renewed in any history, so that a later change of it proves nothing.
    @Test
    void a_key_that_was_written_again_does_not_vouch_for_a_compacted_change() throws Exception {
        var at = cluster.endpoints().getFirst();
        try (var client = Client.builder().endpoints(URI.create(at.toString())).build()) {
            var lock = ByteSequence.from("lock", UTF_8);
            var keys = client.getKVClient();
            var created = keys.put(lock, lock).get().getHeader().getRevision();
            keys.put(lock, lock).get();
            keys.compact(keys.put(lock, lock).get().getHeader().getRevision()).get();
            var key = HexFormat.of().formatHex(lock.getBytes());

            assertThat(etcd.hasChange(new StoredChange(key, created + 1, created, new TreeMap<>()), at, Await.DEADLINE))
                    .isEqualTo(Shared.UNKNOWN);
            assertThat(etcd.hasChange(new StoredChange(key, created, created, new TreeMap<>()), at, Await.DEADLINE))
                    .isEqualTo(Shared.YES);
        }
    }

    /// The end of a copy that has created these two keys, the first at this revision.
    private static StoredChange endingWith(long revision, String first, String second) {
        var last = HexFormat.of().formatHex(second.getBytes(UTF_8));
        var recent =
                Map.of(revision, Set.of(HexFormat.of().formatHex(first.getBytes(UTF_8))), revision + 1, Set.of(last));
        return new StoredChange(last, revision + 1, revision + 1, new TreeMap<>(recent));
    }

    private static long put(Client client, String value) throws Exception {
        return client.getKVClient()
                .put(ByteSequence.from("key", UTF_8), ByteSequence.from(value, UTF_8))
                .get()
                .getHeader()
                .getRevision();
    }

    private DataHash hash(long revision) {
        return etcd.readHash(cluster.endpoints().getFirst(), revision, Await.DEADLINE);
    }

    @Override
    protected EtcdPort etcd() {
        return etcd;
    }

    @Override
    protected List<Url> endpoints() {
        return cluster.endpoints();
    }

    @Override
    protected Url newPeerUrl() {
        return new Url("http", "127.0.0.1", FreePorts.claim());
    }

    @Override
    protected void killMember(int index) {
        cluster.killMember(index);
    }

    @Override
    protected void freezeMember(int index) {
        cluster.freezeMember(index);
    }

    @Override
    protected void thawMember(int index) {
        cluster.thawMember(index);
    }

    @Override
    protected void letTimePass(Duration time) {
        try {
            clock.pause(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
