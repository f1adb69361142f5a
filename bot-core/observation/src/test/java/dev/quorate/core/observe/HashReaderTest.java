package dev.quorate.core.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.DataComparison;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.observe.access.ReadOnlyCluster;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.testing.SettableClock;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/// Comparing the data of a cluster that compacts meanwhile.
final class HashReaderTest {
    private static final long LATER = 1_000_000_000;

    private final SettableClock clock = new SettableClock(Instant.parse("2026-11-22T02:11:40Z"));
    private final SimulatedCluster cluster = new SimulatedCluster(new ClusterName("prod-eu"), 3, clock);

    @Test
    void a_revision_that_was_compacted_since_the_look_is_replaced_by_the_newest() throws Exception {
        UnaryOperator<EndpointView> written = view -> view instanceof EndpointView.Answered answered
                        && answered.reading() instanceof EndpointView.Current(_, var members, var alarms)
                ? new EndpointView.Answered(
                        view.endpoint(),
                        view.evidence(),
                        answered.status(),
                        new EndpointView.Current(LATER, members, alarms))
                : view;
        LongFunction<DataHash> hash =
                revision -> revision < LATER ? new DataHash.Compacted() : new DataHash.Hashed(revision, LATER, 7);
        assertThat(compared(new AlteredEtcd(cluster, written, hash)))
                .isInstanceOfSatisfying(
                        DataComparison.Equal.class,
                        equal -> assertThat(equal.revision()).isEqualTo(LATER));
    }

    @Test
    void a_compaction_between_two_members_makes_all_hash_again() throws Exception {
        var asked = new AtomicInteger();
        LongFunction<DataHash> hash = revision -> new DataHash.Hashed(revision, asked.incrementAndGet() > 1 ? 1 : 0, 7);
        assertThat(compared(new AlteredEtcd(cluster, view -> view, hash))).isInstanceOf(DataComparison.Equal.class);
    }

    /// A look has the second member's answer from before it had applied the others' last entry.
    private DataComparison afterEarlyAnswer(long missing) throws InterruptedException {
        var inventory = cluster.inventory(List.of("console:ops"));
        var early = new AlteredEtcd(cluster, view -> behind(view, 4, 1), _ -> new DataHash.Behind());
        var later = new AlteredEtcd(
                cluster, view -> behind(view, missing, 0), revision -> new DataHash.Hashed(revision, 0, 7));
        var seen = new Observer(clock).observe(new ReadOnlyCluster(inventory, early, cluster), Purpose.DECISION);
        var hashed = new HashReader(new ReadOnlyCluster(inventory, later, cluster), clock).addHashes(seen);
        return DataComparison.of(hashed, (ClusterHealth.Clear) ClusterHealth.of(hashed));
    }

    private static EndpointView behind(EndpointView view, long revisions, long entries) {
        if (!(view instanceof EndpointView.Answered(var url, var evidence, var was, EndpointView.Current now))
                || !url.host().equals("10.0.1.2")) {
            return view;
        }
        var status = new EndpointView.Status(
                was.clusterId(),
                was.memberId(),
                was.version(),
                was.leader(),
                was.term(),
                was.raftIndex() - entries,
                was.appliedIndex() - entries,
                0,
                0,
                false,
                was.revision() - revisions,
                V2Store.OFF);
        return new EndpointView.Answered(
                url, evidence, status, new EndpointView.Current(status.revision(), now.members(), now.alarms()));
    }

    @Test
    void a_lower_revision_in_an_earlier_answer_is_asked_for_again() throws Exception {
        assertThat(afterEarlyAnswer(4)).isInstanceOf(DataComparison.Different.class);
        assertThat(afterEarlyAnswer(0)).isInstanceOf(DataComparison.Equal.class);
    }

    private DataComparison compared(EtcdPort afterTheLook) throws InterruptedException {
        var inventory = cluster.inventory(List.of("console:ops"));
        var seen = new Observer(clock).observe(new ReadOnlyCluster(inventory, cluster, cluster), Purpose.DECISION);
        var hashed = new HashReader(new ReadOnlyCluster(inventory, afterTheLook, cluster), clock).addHashes(seen);
        return DataComparison.of(hashed, (ClusterHealth.Clear) ClusterHealth.of(hashed));
    }
}
