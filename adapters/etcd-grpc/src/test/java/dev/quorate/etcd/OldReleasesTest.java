package dev.quorate.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.EtcdBinary;
import dev.quorate.contract.RealCluster;
import dev.quorate.contract.V2Client;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.FreePorts;
import dev.quorate.core.testing.LongDeadlines;
import dev.quorate.core.testing.WallClock;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.SharedEventLoops;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the table of capabilities, and what is read of the v2 store, against the real programs.
@Tag("long")
@Tag("container-linux")
final class OldReleasesTest {
    private static final String INSTALLED = "installed";

    @TempDir
    private Path directory;

    private EtcdApiRouter etcd;

    @BeforeEach
    void open() {
        etcd = new EtcdApiRouter(
                new EtcdAccess(
                        Optional.empty(),
                        Optional.empty(),
                        directory,
                        new SharedEventLoops(),
                        Optional.empty(),
                        Optional::empty),
                new WallClock());
    }

    @AfterEach
    void close() {
        etcd.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.3.8", "3.1.16", "3.2.21", "3.3.11", INSTALLED})
    void a_release_can_do_what_the_table_says(String release) throws IOException {
        try (var cluster = RealCluster.start(findBinary(release), 1)) {
            var at = cluster.endpoints().getFirst();
            var status = awaitStatus(at);
            var version = status.version();
            assertThat(status.v2().index() > 0).isEqualTo(version.has(Capability.V2_API_BY_DEFAULT));
            assertThat(isDone(new EtcdCall.Save("one.db"), at)).isEqualTo(version.has(Capability.SNAPSHOTS));
            assertThat(isDone(new EtcdCall.DisarmNoSpace(), at)).isEqualTo(version.has(Capability.QUOTA));
            assertThat(isDone(new EtcdCall.MoveLeader(status.memberId()), at))
                    .isEqualTo(version.has(Capability.MOVE_LEADER));
            assertThat(etcd.readHash(at, status.revision(), Await.DEADLINE) instanceof DataHash.Hashed)
                    .isEqualTo(version.has(Capability.HASH_KV));
            assertThat(etcd.probeAdminRights(at, Await.DEADLINE)).isNotEqualTo(RootRoleProbe.UNANSWERED);
            // An older etcd 3 takes the request for a learner, and adds a voter.
            var _ = isDone(new EtcdCall.Add(new Url("http", "127.0.0.1", FreePorts.claim()), true), at);
            var view = LongDeadlines.except(() -> etcd.observe(at, Duration.ofSeconds(2)));
            assertThat(view instanceof EndpointView.Answered(_, _, _, EndpointView.Current now)
                            && now.members().stream().anyMatch(Member::learner))
                    .isEqualTo(version.hasLearners());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.3.8", "3.3.11", INSTALLED})
    void a_hidden_key_is_data_and_a_new_cluster_has_none(String release) throws IOException {
        try (var cluster = startWithV2(release)) {
            var at = cluster.endpoints().getFirst();
            assertThat(awaitStatus(at).presence()).isEqualTo(DataPresence.NONE);
            new V2Client(at).put("_coreos.com/fleet/job", "web");
            Await.until("the hidden key counts", () -> {
                // A new process of the bot remembers nothing.
                close();
                open();
                return awaitStatus(at).presence() == DataPresence.V2_KEYS;
            });
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.3.8", INSTALLED})
    void a_cluster_with_other_keys_contradicts_however_far_it_has_come(String release) throws IOException {
        try (var first = startWithV2(release);
                var second = startWithV2(release)) {
            var at = first.endpoints().getFirst();
            new V2Client(at).put("network/config", "overlay");
            var earlier = awaitStatus(at).v2();
            for (var number = 0; number < 10; number++) {
                new V2Client(at).put("later/" + number, "x");
                new V2Client(second.endpoints().getFirst()).put("later/" + number, "x");
            }
            var other = awaitStatus(second.endpoints().getFirst()).v2();
            assertThat(other.index()).isGreaterThan(earlier.index());
            assertThat(other.contradicts(earlier)).isTrue();
            assertThat(awaitStatus(at).v2().contradicts(earlier)).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.3.8", INSTALLED})
    void the_hash_up_to_an_index_changes_only_with_an_earlier_key(String release) throws IOException {
        try (var cluster = startWithV2(release)) {
            var at = cluster.endpoints().getFirst();
            var client = new V2Client(at);
            client.put("services/db/leader", "one&ttl=600");
            var index = awaitStatus(at).v2().index();
            var hash = hashUpTo(index, at);
            client.put("services/db/later", "x");
            assertThat(hashUpTo(index, at)).isEqualTo(hash);
            client.put("services/db/leader", "two");
            assertThat(hashUpTo(index, at)).isNotEqualTo(hash);
        }
    }

    @Test
    void the_reads_of_the_bot_are_no_v2_clients_and_add_nothing_to_the_log() throws IOException {
        try (var cluster = startWithV2(INSTALLED)) {
            var at = cluster.endpoints().getFirst();
            awaitStatus(at);
            assertThat(readMetric(Metric.V2_PUTS, at)).isEmpty();
            new V2Client(at).put("service/pg/leader", "one");
            var before = awaitStatus(at).raftIndex();
            assertThat(awaitStatus(at).raftIndex()).isEqualTo(before);
            assertThat(readMetric(Metric.V2_PUTS, at)).contains(1L);
            assertThat(readMetric(Metric.V2_WATCHERS, at)).isPresent();
        }
    }

    @Test
    void too_many_keys_at_the_top_level_are_data_without_a_listing() throws IOException {
        try (var cluster = startWithV2(INSTALLED)) {
            var at = cluster.endpoints().getFirst();
            for (var number = 0; number < 65; number++) {
                new V2Client(at).put("key" + number, "x");
            }
            var listed = awaitStatus(at).v2();
            assertThat(listed.topLevel()).isEmpty();
            assertThat(listed.hasKeys()).isTrue();
            assertThat(awaitStatus(at).v2()).isEqualTo(listed);
        }
    }

    /// Its term is that of the last applied entry, and a run takes an old term for another log.
    @Test
    void etcd_2_serves_in_a_later_term_as_soon_as_it_has_restarted() throws IOException {
        try (var cluster = RealCluster.start(findBinary("2.3.8"), 1)) {
            var at = cluster.endpoints().getFirst();
            var term = awaitStatus(at).term();
            cluster.killMember(0);
            cluster.startMember(0);
            assertThat(awaitStatus(at).term()).isGreaterThan(term);
        }
    }

    private Optional<Long> readMetric(Metric metric, Url at) {
        return etcd.readVitals(at, Set.of(Vitals.Part.METRICS), Await.DEADLINE)
                .latest()
                .orElseThrow()
                .of(metric);
    }

    private long hashUpTo(long index, Url at) {
        return ((DataHash.Hashed) etcd.readV2Hash(at, index, Await.DEADLINE)).hash();
    }

    private boolean isDone(EtcdCall call, Url at) {
        return etcd.call(call, at, Await.DEADLINE) instanceof CallOutcome.Done;
    }

    private EndpointView.Status awaitStatus(Url at) {
        return Await.value(
                at + " serves",
                () -> etcd.poll(at, Await.DEADLINE) instanceof EndpointView.Answered view && view.isServing()
                        ? Optional.of(view.status())
                        : Optional.empty());
    }

    private static RealCluster startWithV2(String release) throws IOException {
        return RealCluster.start(
                findBinary(release), 1, release.equals(INSTALLED) ? List.of("--enable-v2") : List.of());
    }

    private static Path findBinary(String release) throws IOException {
        return release.equals(INSTALLED) ? EtcdBinary.path() : EtcdBinary.ofRelease(release);
    }
}
