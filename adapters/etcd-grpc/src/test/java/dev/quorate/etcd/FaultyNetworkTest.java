package dev.quorate.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.quorate.contract.FaultyProxy;
import dev.quorate.contract.FaultyProxy.Condition;
import dev.quorate.contract.RealCluster;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.WallClock;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.SharedEventLoops;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests a healthy real etcd over a faulty connection: delayed by up to thirty seconds, half-open, or cut midway. A
/// look reports the fault in time, and an unanswered call never counts as done or as not done.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
@Tag("adapters")
final class FaultyNetworkTest {
    private static final Duration SHORT = Duration.ofSeconds(1);

    private static final int FRAME_HEAD = 9;
    private static final int HEADERS = 1;

    private final WallClock clock = new WallClock();
    private RealCluster cluster;
    private GrpcEtcd etcd;
    private FaultyProxy proxy;

    @BeforeAll
    void start() {
        cluster = RealCluster.start(3);
        etcd = new GrpcEtcd(
                new EtcdAccess(
                        Optional.empty(),
                        Optional.empty(),
                        cluster.directory().resolve("snapshots"),
                        new SharedEventLoops(),
                        Optional.empty(),
                        Optional::empty),
                clock);
        for (var endpoint : cluster.endpoints()) {
            Listening.await(endpoint);
        }
    }

    @AfterAll
    void end() {
        etcd.close();
        cluster.close();
    }

    /// Opens a detour to the leader.
    @BeforeEach
    void dig() throws IOException {
        proxy = FaultyProxy.to(leading().port());
    }

    @AfterEach
    void fill() throws IOException {
        proxy.close();
    }

    @ParameterizedTest
    @ValueSource(longs = {1_000, 5_000, 30_000})
    void a_look_at_a_slow_member_is_silent_in_time_and_whole_when_it_is_fast_again(long millis) {
        proxy.becomesLate(Duration.ofMillis(millis));
        silentInTime();
        proxy.becomes(Condition.OPEN);
        assertThat(look(Await.DEADLINE)).isInstanceOf(EndpointView.Answered.class);
    }

    @Test
    void a_look_that_is_slow_within_its_time_is_whole() {
        proxy.becomesLate(Duration.ofMillis(100));
        assertThat(look(Await.DEADLINE))
                .isInstanceOfSatisfying(
                        EndpointView.Answered.class,
                        answered -> assertThat(answered.reading()).isInstanceOf(EndpointView.Current.class));
    }

    @ParameterizedTest
    @EnumSource(names = {"HALF_OPEN", "TRICKLE"})
    void a_look_that_gets_nothing_or_next_to_nothing_is_silent_in_time(Condition road) {
        proxy.becomes(road);
        silentInTime();
        proxy.becomes(Condition.OPEN);
        assertThat(look(Await.DEADLINE)).isInstanceOf(EndpointView.Answered.class);
    }

    @Test
    void a_look_that_is_broken_off_is_silent() {
        proxy.breaksAt(FaultyNetworkTest::answersACall);
        assertThat(look(Await.DEADLINE)).isInstanceOf(EndpointView.Silent.class);
    }

    @Test
    void a_call_whose_answer_is_broken_off_is_unknown_and_has_happened() {
        var target = follower();
        proxy.breaksAt(FaultyNetworkTest::answersACall);
        assertThat(moveTo(target, Await.DEADLINE)).isInstanceOf(CallOutcome.Unknown.class);
        assertThat(leader()).as("what a look finds out").isEqualTo(target);
    }

    @ParameterizedTest
    @EnumSource(names = {"HALF_OPEN", "TRICKLE"})
    void a_call_on_a_connection_that_is_dead_from_the_start_ends_in_time_and_has_not_happened(Condition road) {
        var before = leader();
        proxy.becomes(road);
        assertThat(assertTimeoutPreemptively(Await.DEADLINE, () -> moveTo(follower(), SHORT)))
                .isNotInstanceOf(CallOutcome.Done.class);
        assertThat(leader()).isEqualTo(before);
    }

    /// The client cannot know whether the call eventually arrives.
    @ParameterizedTest
    @ValueSource(longs = {400, 30_000})
    void a_call_that_is_slower_than_its_time_is_never_said_to_be_done_or_refused_by_etcd(long millis) {
        proxy.becomesLate(Duration.ofMillis(millis));
        assertThat(assertTimeoutPreemptively(Await.DEADLINE, () -> moveTo(follower(), SHORT)))
                .isInstanceOf(CallOutcome.Unknown.class);
    }

    private void silentInTime() {
        assertThat(assertTimeoutPreemptively(Await.DEADLINE, () -> look(SHORT)))
                .isInstanceOfSatisfying(
                        EndpointView.Silent.class,
                        silent -> assertThat(silent.kind()).isEqualTo(Silence.TIMEOUT));
    }

    /// A response has a HEADERS frame; the connection preface has none. Source: RFC 9113, 4.1 and 6.2.
    private static boolean answersACall(byte[] bytes) {
        for (var at = 0; at + FRAME_HEAD <= bytes.length; ) {
            if (bytes[at + 3] == HEADERS) {
                return true;
            }
            at += FRAME_HEAD + (((bytes[at] & 0xff) << 16) | ((bytes[at + 1] & 0xff) << 8) | (bytes[at + 2] & 0xff));
        }
        return false;
    }

    private EndpointView look(Duration deadline) {
        return etcd.observe(way(), deadline);
    }

    private CallOutcome moveTo(MemberId target, Duration deadline) {
        return etcd.call(new EtcdCall.MoveLeader(target), way(), deadline);
    }

    private Url way() {
        return new Url("http", "127.0.0.1", proxy.port());
    }

    private Url leading() {
        var leader = leader();
        return cluster.endpoints().stream()
                .filter(endpoint -> status(endpoint).memberId().equals(leader))
                .findFirst()
                .orElseThrow();
    }

    private MemberId follower() {
        var leader = leader();
        return cluster.endpoints().stream()
                .map(endpoint -> status(endpoint).memberId())
                .filter(member -> !member.equals(leader))
                .findFirst()
                .orElseThrow();
    }

    /// Asks the first member directly until it knows a leader.
    private MemberId leader() {
        return Await.value(
                "a leader",
                () -> Optional.of(status(cluster.endpoints().getFirst()).leader())
                        .filter(leader -> !leader.isNobody()));
    }

    private EndpointView.Status status(Url endpoint) {
        return ((EndpointView.Answered) etcd.observe(endpoint, Await.DEADLINE)).status();
    }
}
