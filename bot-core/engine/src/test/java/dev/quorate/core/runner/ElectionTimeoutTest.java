package dev.quorate.core.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.Permits;
import dev.quorate.core.assessment.hosts.ElectionTimeout;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.history.KeySpace;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plans;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.port.SnapshotReader;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/// etcd gives up a request after 5 s and two election timeouts, and a cluster across continents has long ones.
final class ElectionTimeoutTest {
    private static final String VARIABLE = "ETCD_ELECTION_TIMEOUT";

    @Test
    void the_longest_timeout_counts_wherever_it_is_set() {
        var scene = Scene.of(3);
        assertThat(timeout(scene)).isEqualTo(Duration.ofSeconds(1));
        scene = scene.host(1, host -> host.environment.put(VARIABLE, "2500"));
        assertThat(timeout(scene)).isEqualTo(Duration.ofMillis(2500));
        scene = scene.host(2, host -> host.arguments = List.of("/usr/bin/etcd", "--election-timeout", "3000"));
        assertThat(timeout(scene)).isEqualTo(Duration.ofSeconds(3));
        var settings = new TreeMap<>(Map.of("election-timeout", "5000"));
        scene = scene.host(
                3, host -> host.configFile = Optional.of(new HostView.ConfigFile("/etc/etcd.yaml", "", settings)));
        assertThat(timeout(scene)).isEqualTo(Duration.ofSeconds(5));
    }

    @Test
    void a_shorter_one_and_what_etcd_would_not_take_shorten_and_prolong_nothing() {
        for (var value : List.of("100", "", "5s", "-1", "99999999999999")) {
            assertThat(timeout(Scene.of(3).host(1, host -> host.environment.put(VARIABLE, value))))
                    .as(value)
                    .isEqualTo(Duration.ofSeconds(1));
        }
        assertThat(timeout(Scene.of(3).host(1, host -> host.environment.put(VARIABLE, "99999999"))))
                .isEqualTo(Duration.ofSeconds(50));
    }

    /// A shorter deadline would turn etcd's refusal into an unknown outcome.
    @Test
    void a_change_of_members_waits_for_longer_than_etcd_does() throws InterruptedException {
        assertThat(deadline(Scene.of(3))).isEqualTo(Duration.ofSeconds(8));
        assertThat(deadline(Scene.of(3).host(2, host -> host.environment.put(VARIABLE, "5000"))))
                .isEqualTo(Duration.ofSeconds(16));
    }

    private static Duration timeout(Scene scene) {
        return ElectionTimeout.longestOn(scene.state().hosts()).time();
    }

    private static Duration deadline(Scene scene) throws InterruptedException {
        var cluster = new SimulatedCluster(Scene.NAME, 3, new SettableClock(Scene.AT));
        var etcd = new Waiting();
        ManagedCluster.of(cluster.inventory(List.of("console:ops")), etcd, cluster)
                .ports()
                .execute(
                        Permits.of(Plans.replace()),
                        new Action.RemoveMember(Scene.id(2)),
                        scene.state(),
                        Duration.ofMinutes(1),
                        SnapshotReader.TransferListener.ALWAYS_CONTINUE);
        return etcd.deadlines.getFirst();
    }

    /// Records the deadlines that it is called with.
    private static final class Waiting implements ForwardingEtcd {
        private final List<Duration> deadlines = new ArrayList<>();

        @Override
        public <T> Optional<T> readKeys(Url endpoint, Duration deadline, Function<KeySpace, T> reading) {
            return Optional.empty();
        }

        @Override
        public Optional<StoredChange> readLastChange(Snapshot snapshot) {
            return Optional.empty();
        }

        @Override
        public CallOutcome call(EtcdCall call, Url via, Duration deadline) {
            deadlines.add(deadline);
            return new CallOutcome.Done(List.of());
        }

        @Override
        public List<Snapshot> listSnapshots() {
            return List.of();
        }

        @Override
        public EtcdPort etcd() {
            throw new UnsupportedOperationException("nothing else is asked here");
        }
    }
}
