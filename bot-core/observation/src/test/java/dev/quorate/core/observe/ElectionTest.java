package dev.quorate.core.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.observe.access.ReadOnlyCluster;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// Tests a look during an election, just after the previous leader was killed.
final class ElectionTest {
    private static final Instant BEGUN = Instant.parse("2026-11-22T02:11:40Z");

    private final SettableClock clock = new SettableClock(BEGUN);
    private final SimulatedCluster cluster = new SimulatedCluster(new ClusterName("prod-eu"), 3, clock);

    @Test
    void a_look_in_an_election_is_taken_again_until_a_leader_is_there() throws Exception {
        assertThat(look(electingFor(Duration.ofSeconds(2)))).isInstanceOf(ClusterHealth.Clear.class);
        assertThat(clock.now()).isBetween(BEGUN.plusSeconds(2), BEGUN.plusMillis(2_500));
    }

    @Test
    void members_that_elect_nobody_within_five_seconds_have_lost_their_quorum() throws Exception {
        assertThat(look(electingFor(Duration.ofMinutes(1)))).isInstanceOf(ClusterHealth.NoQuorum.class);
        assertThat(clock.now()).isBetween(BEGUN.plusSeconds(5), BEGUN.plusMillis(5_500));
    }

    @Test
    void fewer_than_a_majority_elect_nobody_and_nobody_waits_for_them() throws Exception {
        cluster.kill(2);
        cluster.kill(3);
        var begun = clock.now();
        assertThat(look(cluster)).isInstanceOf(ClusterHealth.NoQuorum.class);
        assertThat(clock.now()).isBefore(begun.plusSeconds(3));
    }

    @Test
    void a_majority_that_is_late_once_has_not_lost_its_quorum() throws Exception {
        var asked = ConcurrentHashMap.<Url>newKeySet();
        var cold = new AlteredEtcd(
                cluster,
                view -> asked.add(view.endpoint())
                        ? EndpointView.Silent.of(view.endpoint(), view.evidence(), EndpointView.Silence.TIMEOUT, "late")
                        : view);
        assertThat(look(cold)).isInstanceOf(ClusterHealth.Clear.class);
    }

    @Test
    void a_member_that_was_read_before_the_election_is_read_again() throws Exception {
        assertThat(Findings.detect(observeOldTerm(1, Purpose.DECISION))).noneMatch(Finding::matters);
        assertThat(Findings.detect(observeOldTerm(1, Purpose.POLL))).noneMatch(Finding::matters);
    }

    @Test
    void a_member_that_stays_in_another_term_is_not_waited_for_and_not_called_down() throws Exception {
        assertThat(Findings.detect(observeOldTerm(99, Purpose.DECISION))
                        .getFirst()
                        .summary())
                .contains("does not follow the leader");
        assertThat(clock.now()).isBefore(BEGUN.plusSeconds(1));
    }

    private ClusterState observeOldTerm(int answers, Purpose purpose) throws InterruptedException {
        var left = new AtomicInteger(answers);
        var etcd = new AlteredEtcd(
                cluster,
                view -> view instanceof EndpointView.Answered(var url, var evidence, var was, var reading)
                                && url.host().endsWith(".2")
                                && left.getAndDecrement() > 0
                        ? new EndpointView.Answered(
                                url,
                                evidence,
                                was.withLeader(MemberId.NOBODY)
                                        .withTerm(was.term() - 1)
                                        .withLearner(false)
                                        .withV2(V2Store.OFF),
                                reading)
                        : view);
        return new Observer(clock)
                .observe(new ReadOnlyCluster(cluster.inventory(List.of("console:ops")), etcd, cluster), purpose);
    }

    private ClusterHealth look(EtcdPort etcd) throws InterruptedException {
        var clusterPorts = new ReadOnlyCluster(cluster.inventory(List.of("console:ops")), etcd, cluster);
        return ClusterHealth.of(new Observer(clock).observe(clusterPorts, Purpose.DECISION));
    }

    /// The members answer, but serve no reads until a leader is elected.
    private EtcdPort electingFor(Duration time) {
        return new AlteredEtcd(
                cluster,
                view -> clock.now().isBefore(BEGUN.plus(time)) && view instanceof EndpointView.Answered answered
                        ? new EndpointView.Answered(
                                view.endpoint(),
                                view.evidence(),
                                answered.status(),
                                EndpointView.NotCurrent.of("it cannot read from a quorum now"))
                        : view);
    }
}
