package dev.quorate.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.FaultyProxy;
import dev.quorate.contract.FaultyProxy.Condition;
import dev.quorate.contract.RealCluster;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.core.cluster.endpoints.Vitals.Part;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.SshTunnelPort;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.LongDeadlines;
import dev.quorate.core.testing.WallClock;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.SharedEventLoops;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the connections that glances keep.
@Tag("programs")
@Tag("slow")
final class GlanceTest {
    private static final Duration SHORT = Duration.ofMillis(500);

    private final Semaphore disconnects = new Semaphore(0);
    private RealCluster cluster;
    private EtcdApiRouter etcd;
    private Url member;

    /// A lone member stays the leader however long the machine stalls.
    private void start(int members) {
        cluster = RealCluster.start("http", members, List.of("--heartbeat-interval=50", "--election-timeout=500"));
        member = cluster.endpoints().getFirst();
        etcd = connect(Optional.empty(), Optional.empty());
        cluster.endpoints().forEach(Listening::await);
    }

    private EtcdApiRouter connect(Optional<EtcdAccess.Login> login, Optional<SshTunnelPort> tunnel) {
        var made = new EtcdApiRouter(
                new EtcdAccess(
                        Optional.empty(),
                        login,
                        cluster.directory().resolve("snapshots"),
                        new SharedEventLoops(),
                        tunnel,
                        Optional::empty),
                new WallClock());
        made.onDisconnect(disconnects::release);
        return made;
    }

    @AfterEach
    void end() {
        etcd.close();
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_death_and_a_stop_are_reported_but_no_failed_connect_or_own_close(boolean tunneled)
            throws InterruptedException {
        start(2);
        etcd.close();
        etcd = connect(
                Optional.empty(), tunneled ? Optional.of(new PlainTunnel(false, member.host())) : Optional.empty());
        awaitRead(member);
        cluster.killMember(0);
        awaitDisconnect();
        assertSilent(member, Await.DEADLINE, Silence.REFUSED);

        cluster.startMember(0);
        Listening.await(member);
        assertThat(etcd.poll(member, Await.DEADLINE)).isInstanceOf(EndpointView.Answered.class);
        awaitRead(cluster.endpoints().getLast());
        assertThat(disconnects.availablePermits()).isZero();

        cluster.stopMember(0);
        awaitDisconnect();
        etcd.close();
        assertThat(disconnects.tryAcquire(SHORT.toMillis(), TimeUnit.MILLISECONDS))
                .isFalse();
    }

    @Test
    void a_member_without_a_leader_is_not_waited_for() {
        start(2);
        awaitRead(member);
        loseLeader();

        var view = (EndpointView.Answered) etcd.poll(member, Await.DEADLINE);
        // A read that was waited for would give its timeout as the reason.
        assertThat(view.reading())
                .isInstanceOfSatisfying(
                        EndpointView.NotCurrent.class,
                        reading -> assertThat(reading.why()).isEqualTo("it has no leader"));
    }

    @Test
    void a_full_observation_waits_for_an_election_once_in_each_outage() {
        start(2);
        for (var outage = 0; outage < 2; outage++) {
            awaitRead(member);
            assertThat(etcd.observe(member, Await.DEADLINE))
                    .isInstanceOfSatisfying(
                            EndpointView.Answered.class,
                            view -> assertThat(view.isServing()).isTrue());
            loseLeader();

            assertThat(observeFailedRead()).startsWith("it cannot read from a quorum");
            assertThat(observeFailedRead()).isEqualTo("it has no leader");
            cluster.startMember(1);
        }
    }

    @Test
    void no_observation_waits_for_an_election_that_the_polls_have_seen_fail() {
        start(2);
        awaitRead(member);
        loseLeader();
        var electionEnds = Instant.now().plusMillis(2100);
        Await.until("an election would have ended", () -> Instant.now().isAfter(electionEnds));

        assertThat(observeFailedRead()).isEqualTo("it has no leader");
    }

    private String observeFailedRead() {
        return Await.value(
                "it answers",
                () -> LongDeadlines.except(() -> etcd.observe(member, Duration.ofSeconds(2)))
                                instanceof
                                EndpointView.Answered(_, _, _, EndpointView.NotCurrent(var why, _))
                        ? Optional.of(why)
                        : Optional.empty());
    }

    private void loseLeader() {
        cluster.killMember(1);
        Await.value(
                "it has no leader",
                () -> Optional.of(LongDeadlines.except(() -> etcd.poll(member, SHORT)))
                        .filter(view -> view instanceof EndpointView.Answered answered
                                && answered.status().leader().isNobody()));
    }

    @Test
    void a_timeout_keeps_the_handshake_the_connection_and_the_login() throws IOException {
        start(1);
        awaitRead(member);
        etcd.close();
        etcd = connect(Optional.of(new EtcdAccess.Login("root", () -> "secret")), Optional.empty());
        try (var proxy = FaultyProxy.to(member.port())) {
            var way = new Url("http", "127.0.0.1", proxy.port());
            for (var deadline : List.of(SHORT, Duration.ofMillis(1500))) {
                proxy.becomesLate(deadline);
                assertSilent(way, deadline, Silence.TIMEOUT);
                proxy.becomes(Condition.OPEN);
                awaitRead(way);
            }
            assertThat(proxy.connections())
                    .as("one is for the login, and one asks for v2 keys after each silence")
                    .isEqualTo(4);
        }
    }

    @Test
    void a_half_open_connection_costs_one_glance() throws IOException {
        start(1);
        try (var proxy = FaultyProxy.to(member.port())) {
            var way = new Url("http", "127.0.0.1", proxy.port());
            awaitRead(way);
            proxy.becomes(Condition.HALF_OPEN);
            proxy.becomes(Condition.OPEN);

            assertSilent(way, SHORT, Silence.TIMEOUT);
            // The dead connection uses up a third of this time.
            assertThat(LongDeadlines.except(() -> etcd.poll(way, Duration.ofSeconds(15))))
                    .isInstanceOf(EndpointView.Answered.class);
            assertThat(disconnects.availablePermits()).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 3", "true, 1"})
    void observations_share_a_connection_only_through_a_costly_tunnel(boolean isCostly, int connections) {
        start(1);
        var tunnel = connectThrough(isCostly);

        for (var round = 0; round < 3; round++) {
            assertThat(etcd.observe(member, Await.DEADLINE)).isInstanceOf(EndpointView.Answered.class);
        }

        assertThat(tunnel.sockets).as("one more finds that the v2 API is off").hasSize(connections + 1);
        Await.value(
                "all are closed",
                () -> Optional.of(tunnel.sockets).filter(all -> all.stream().allMatch(Socket::isClosed)));
    }

    @Test
    void a_whole_diagnosis_opens_two_connections_through_a_costly_tunnel_and_outlives_a_restart() {
        start(1);
        awaitRead(member);
        Users.require(member);
        etcd.close();
        var tunnel = new PlainTunnel(true, member.host());
        etcd = connect(Optional.of(Users.ROOT), Optional.of(tunnel));

        diagnose();
        assertThat(tunnel.sockets).hasSize(2);

        cluster.killMember(0);
        cluster.startMember(0);
        Listening.await(member);
        awaitRead(member);
        diagnose();
    }

    private void diagnose() {
        assertThat(etcd.observe(member, Await.DEADLINE)).isInstanceOf(EndpointView.Answered.class);
        var first = etcd.readVitals(member, Set.of(Part.METRICS, Part.GATEWAY), Await.DEADLINE);
        assertThat(first.samples()).hasSize(1);
        assertThat(first.gateway()).contains(true);
        assertThat(etcd.readHash(member, 0, Await.DEADLINE)).isNotInstanceOf(DataHash.Failed.class);
        var second = etcd.readVitals(member, Set.of(Part.KEY_HISTORY), Await.DEADLINE);
        assertThat(second.samples()).hasSize(1);
    }

    @Test
    void a_shared_connection_hides_neither_a_death_nor_a_restart() {
        start(1);
        connectThrough(true);
        assertThat(etcd.observe(member, Await.DEADLINE)).isInstanceOf(EndpointView.Answered.class);

        cluster.killMember(0);
        assertThat(etcd.observe(member, Await.DEADLINE))
                .isInstanceOfSatisfying(
                        EndpointView.Silent.class,
                        silent -> assertThat(silent.kind()).isEqualTo(Silence.REFUSED));

        cluster.startMember(0);
        Listening.await(member);
        assertThat(etcd.observe(member, Await.DEADLINE)).isInstanceOf(EndpointView.Answered.class);
    }

    private PlainTunnel connectThrough(boolean isCostly) {
        awaitRead(member);
        etcd.close();
        var tunnel = new PlainTunnel(isCostly, member.host());
        etcd = connect(Optional.empty(), Optional.of(tunnel));
        return tunnel;
    }

    private void awaitDisconnect() throws InterruptedException {
        assertThat(disconnects.tryAcquire(Await.DEADLINE.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
    }

    private void assertSilent(Url endpoint, Duration deadline, Silence kind) {
        assertThat(LongDeadlines.except(() -> etcd.poll(endpoint, deadline)))
                .isInstanceOfSatisfying(
                        EndpointView.Silent.class,
                        silent -> assertThat(silent.kind()).isEqualTo(kind));
    }

    private void awaitRead(Url endpoint) {
        Await.value(
                "it reads",
                () -> Optional.of(etcd.poll(endpoint, Await.DEADLINE))
                        .filter(view -> view instanceof EndpointView.Answered answered
                                && answered.reading() instanceof EndpointView.Current));
    }
}
