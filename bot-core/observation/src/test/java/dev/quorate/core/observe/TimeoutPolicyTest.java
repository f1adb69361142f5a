package dev.quorate.core.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.observe.access.ReadOnlyCluster;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/// How often and how long a look waits for a member.
final class TimeoutPolicyTest {
    private static final Duration TWO_SECONDS = Duration.ofSeconds(2);

    private final SettableClock clock = new SettableClock(Instant.parse("2026-11-22T02:11:40Z"));
    private final SimulatedCluster cluster = new SimulatedCluster(new ClusterName("prod-eu"), 3, clock);
    private final List<Url> endpoints =
            cluster.inventory(List.of("console:ops")).endpoints();
    private final Url third = endpoints.getLast();
    private final List<EndpointView> tries = new CopyOnWriteArrayList<>();
    private final AtomicInteger visits = new AtomicInteger();
    private volatile Duration forHost = Duration.ZERO;
    private volatile UnaryOperator<EndpointView> change = view -> view;
    private final ReadOnlyCluster clusterPorts = new ReadOnlyCluster(
            cluster.inventory(List.of("console:ops")), new AlteredEtcd(cluster, this::told), new Hosts());

    @Test
    void one_timeout_does_not_make_a_member_down() throws Exception {
        change = view -> isTry(1, view) ? late(view) : view;
        assertThat(healthy()).isEqualTo(3);
    }

    @Test
    void one_slow_read_does_not_make_a_member_down() throws Exception {
        change = view -> isTry(1, view) && view instanceof EndpointView.Answered answered
                ? new EndpointView.Answered(
                        third, view.evidence(), answered.status(), EndpointView.NotCurrent.of("it is slow"))
                : view;
        assertThat(healthy()).isEqualTo(3);
    }

    @Test
    void a_member_that_is_late_only_at_the_second_try_is_not_down() throws Exception {
        cluster.freeze(2);
        change = view -> isTry(2, view) ? late(view) : view;
        assertThat(healthy()).isEqualTo(2);
    }

    @Test
    void a_refused_connection_is_an_answer() throws Exception {
        cluster.kill(3);
        assertThat(healthy()).isEqualTo(2);
        assertThat(tries).hasSize(1);
    }

    @Test
    void a_member_that_was_silent_twice_is_asked_once_and_briefly_for_a_minute() throws Exception {
        cluster.freeze(3);
        assertThat(waits()).containsExactly(TWO_SECONDS, TWO_SECONDS);
        assertThat(waits()).containsExactly(Duration.ofMillis(1500));
        clock.pause(Duration.ofMinutes(1));
        assertThat(waits()).containsExactly(TWO_SECONDS, TWO_SECONDS);
    }

    @Test
    void a_missing_route_between_two_timeouts_is_no_sign_of_life() throws Exception {
        cluster.freeze(3);
        assertThat(waits()).containsExactly(TWO_SECONDS, TWO_SECONDS);
        change = view -> view.endpoint().equals(third)
                ? EndpointView.Silent.of(third, view.evidence(), EndpointView.Silence.OTHER, "no route to host")
                : view;
        assertThat(healthy()).isEqualTo(2);
        change = view -> view;

        assertThat(waits()).containsExactly(Duration.ofMillis(1500));
    }

    @Test
    void a_look_that_nobody_answered_shortens_no_later_one() throws Exception {
        change = TimeoutPolicyTest::late;
        new Observer(clock).observe(clusterPorts, Purpose.DECISION);
        change = view -> isTry(1, view) ? late(view) : view;
        assertThat(healthy()).isEqualTo(3);
    }

    @Test
    void a_running_majority_that_is_late_twice_gets_one_long_deadline_before_the_quorum_counts_as_lost()
            throws Exception {
        cluster.kill(2);
        var timeouts = new AtomicInteger(4);
        change = view -> view instanceof EndpointView.Answered && timeouts.getAndDecrement() > 0 ? late(view) : view;

        assertThat(healthy()).isEqualTo(2);
    }

    @Test
    void a_bot_that_needs_three_seconds_for_every_answer_still_sees_the_quorum() throws Exception {
        var overloaded = new ReadOnlyCluster(clusterPorts.inventory(), new SlowEtcd(cluster), cluster);

        assertThat(ClusterHealth.of(new Observer(clock).observe(overloaded, Purpose.DECISION)))
                .isInstanceOf(ClusterHealth.Clear.class);
    }

    @Test
    void a_member_that_has_answered_again_gets_two_tries_again() throws Exception {
        cluster.freeze(3);
        assertThat(healthy()).isEqualTo(2);
        cluster.thaw(3);
        assertThat(healthy()).isEqualTo(3);
        change = view -> isTry(1, view) ? late(view) : view;
        assertThat(healthy()).isEqualTo(3);
    }

    @Test
    void a_silent_host_is_waited_for_briefly_until_its_endpoint_shows_life() throws Exception {
        cluster.unreachable(3);
        change = view -> view.endpoint().equals(third) ? late(view) : view;
        assertThat(waitForHost()).isEqualTo(Duration.ofSeconds(5));
        assertThat(waitForHost()).isLessThan(TWO_SECONDS);
        change = view -> EndpointView.Silent.of(view.endpoint(), view.evidence(), EndpointView.Silence.REFUSED, "no");
        assertThat(waitForHost()).isEqualTo(Duration.ofSeconds(5));
    }

    @Test
    void a_living_host_that_is_not_reached_is_visited_twice_and_then_once() throws Exception {
        cluster.unreachable(3);
        change = view -> EndpointView.Silent.of(view.endpoint(), view.evidence(), EndpointView.Silence.REFUSED, "no");
        waitForHost();
        assertThat(visits).hasValue(2);
        waitForHost();
        assertThat(visits).hasValue(3);
    }

    @Test
    void an_answer_waits_once_for_a_host_on_which_nothing_answers() throws Exception {
        cluster.unreachable(3);
        change = view -> view.endpoint().equals(third) ? late(view) : view;

        new Observer(clock).observe(clusterPorts, new Purpose.ForAnswer(List.of(), seen -> seen));

        assertThat(tries).hasSize(1);
        assertThat(visits).hasValue(1);
        assertThat(forHost).isEqualTo(TWO_SECONDS);
    }

    @Test
    void an_answer_gives_a_slow_member_on_a_living_host_its_second_try() throws Exception {
        change = view -> isTry(1, view) ? late(view) : view;

        var health = ClusterHealth.of(
                new Observer(clock).observe(clusterPorts, new Purpose.ForAnswer(List.of(), seen -> seen)));

        assertThat(((ClusterHealth.Clear) health).quorum().healthy()).isEqualTo(3);
    }

    @Test
    void an_answer_waits_once_for_a_member_beside_a_majority_that_refuses() throws Exception {
        healthy();
        tries.clear();
        cluster.kill(1);
        cluster.kill(2);
        cluster.freeze(3);

        new Observer(clock).observe(clusterPorts, new Purpose.ForAnswer(List.of(), seen -> seen));

        assertThat(tries).hasSize(1);
    }

    @Test
    void an_answer_waits_twice_for_a_lone_member_beside_retired_endpoints() throws Exception {
        clusterPorts.silences().noteMembers(cluster.members().subList(2, 3));
        cluster.kill(1);
        cluster.kill(2);
        cluster.freeze(3);

        new Observer(clock).observe(clusterPorts, new Purpose.ForAnswer(List.of(), seen -> seen));

        assertThat(tries).hasSize(2);
    }

    @Test
    void a_decision_waits_twice_for_a_member_beside_a_majority_that_refuses() throws Exception {
        healthy();
        tries.clear();
        cluster.kill(1);
        cluster.kill(2);
        cluster.freeze(3);

        new Observer(clock).observe(clusterPorts, Purpose.DECISION);

        assertThat(tries).hasSize(2);
    }

    @Test
    void an_answer_asks_again_if_nothing_at_all_was_in_time() throws Exception {
        List.of(1, 2, 3).forEach(cluster::unreachable);
        var timeouts = new AtomicInteger(3);
        change = view -> timeouts.getAndDecrement() > 0 ? late(view) : view;

        assertThat(ClusterHealth.of(
                        new Observer(clock).observe(clusterPorts, new Purpose.ForAnswer(List.of(), seen -> seen))))
                .isInstanceOf(ClusterHealth.Clear.class);
    }

    private EndpointView told(EndpointView view) {
        if (view.endpoint().equals(third)) {
            tries.add(view);
        }
        return change.apply(view);
    }

    private boolean isTry(int number, EndpointView view) {
        return view.endpoint().equals(third) && tries.size() == number;
    }

    private static EndpointView late(EndpointView view) {
        return EndpointView.Silent.of(view.endpoint(), view.evidence(), EndpointView.Silence.TIMEOUT, "late");
    }

    private int healthy() throws InterruptedException {
        tries.clear();
        var health = ClusterHealth.of(new Observer(clock).observe(clusterPorts, Purpose.DECISION));
        return ((ClusterHealth.Clear) health).quorum().healthy();
    }

    private List<Duration> waits() throws InterruptedException {
        healthy();
        return tries.stream().map(view -> view.evidence().took()).toList();
    }

    private Duration waitForHost() throws InterruptedException {
        new Observer(clock).observe(clusterPorts, Purpose.DECISION);
        return forHost;
    }

    private record SlowEtcd(EtcdPort etcd) implements ForwardingEtcd {
        @Override
        public EndpointView observe(Url endpoint, Duration deadline) {
            var view = etcd.observe(endpoint, deadline);
            return deadline.toSeconds() < 3 ? late(view) : view;
        }
    }

    /// Notes the deadline of the last visit to the third host.
    private final class Hosts implements ForwardingHosts {
        @Override
        public HostView observe(Address host, Optional<HostFocus> focus, Duration deadline) {
            if (host.equals(third.address())) {
                forHost = deadline;
                visits.incrementAndGet();
            }
            return cluster.observe(host, focus, deadline);
        }

        @Override
        public HostPort hosts() {
            return cluster;
        }
    }
}
