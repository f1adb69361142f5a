package dev.quorate.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.RealCluster;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.FreePorts;
import dev.quorate.core.testing.WallClock;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.SharedEventLoops;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.MaintenanceGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Tests what a look sees of members that are neither fully healthy nor dead, and how long it takes. The tests share a
/// cluster and leave it healthy.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("programs")
final class GrpcMemberObserverTest {
    /// For a look that is polled. etcd can hold a request for seconds that it got during an election.
    private static final Duration ONE_POLL = Duration.ofSeconds(3);
    private static final int NOSPACE = 1;
    private static final int CORRUPT = 2;

    private final WallClock clock = new WallClock();
    private RealCluster cluster;
    private GrpcEtcd etcd;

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
        cluster.endpoints().forEach(this::current);
    }

    @AfterAll
    void end() {
        etcd.close();
        cluster.close();
    }

    @Test
    void many_may_look_at_one_member_at_once() {
        var endpoint = cluster.endpoints().getFirst();
        assertThat(together(IntStream.range(0, 40).mapToObj(_ -> endpoint).toList()))
                .hasSize(40)
                .allMatch(GrpcMemberObserverTest::isCurrent);
    }

    @Test
    void a_member_that_comes_back_is_seen_as_soon_as_it_listens() {
        var endpoint = cluster.endpoints().getFirst();
        cluster.killMember(0);
        assertThat(etcd.observe(endpoint, Await.DEADLINE))
                .isInstanceOfSatisfying(
                        EndpointView.Silent.class,
                        silent -> assertThat(silent.kind()).isEqualTo(Silence.REFUSED));
        cluster.startMember(0);
        Listening.await(endpoint);
        assertThat(etcd.observe(endpoint, Await.DEADLINE)).isInstanceOf(EndpointView.Answered.class);
        current(endpoint);
    }

    @Test
    void glances_write_nothing_into_the_log() {
        var endpoint = cluster.endpoints().getFirst();
        var before = glanced(endpoint).status().raftIndex();
        assertThat(Stream.generate(() -> glanced(endpoint)).limit(20))
                .allMatch(view -> view.status().raftIndex() == before);
    }

    @Test
    void a_glance_sees_an_alarm_a_death_and_the_return_over_its_kept_connection() {
        var endpoint = cluster.endpoints().getFirst();
        var member = glanced(endpoint).status().memberId();
        tell(AlarmRequest.AlarmAction.ACTIVATE, NOSPACE, member, endpoint);
        var alarms = ((EndpointView.Current) glanced(endpoint).reading()).alarms();
        tell(AlarmRequest.AlarmAction.DEACTIVATE, NOSPACE, member, endpoint);
        assertThat(alarms).containsExactly(new Alarm(member, Alarm.Kind.NOSPACE));

        cluster.killMember(0);
        var dead = etcd.poll(endpoint, Await.DEADLINE);
        cluster.startMember(0);
        Listening.await(endpoint);
        assertThat(dead)
                .isInstanceOfSatisfying(
                        EndpointView.Silent.class,
                        silent -> assertThat(silent.kind()).isEqualTo(Silence.REFUSED));
        assertThat(glanced(endpoint).status().memberId()).isEqualTo(member);
    }

    private EndpointView.Answered glanced(Url endpoint) {
        return (EndpointView.Answered) Await.value(
                "it reads", () -> Optional.of(etcd.poll(endpoint, ONE_POLL)).filter(GrpcMemberObserverTest::isCurrent));
    }

    @Test
    void a_corrupt_alarm_is_recognized() {
        var endpoint = cluster.endpoints().getFirst();
        var member = current(endpoint).status().memberId();
        tell(AlarmRequest.AlarmAction.ACTIVATE, CORRUPT, member, endpoint);
        assertThat(alarms(endpoint)).containsExactly(new Alarm(member, Alarm.Kind.CORRUPT));
        tell(AlarmRequest.AlarmAction.DEACTIVATE, CORRUPT, member, endpoint);
        assertThat(alarms(endpoint)).isEmpty();
    }

    /// Each member's Status lists the whole cluster's alarms as errors. That must not mark every member as down.
    @Test
    void a_full_database_raises_an_alarm_and_every_member_is_as_healthy_as_before() {
        var endpoint = cluster.endpoints().getFirst();
        var member = current(endpoint).status().memberId();
        tell(AlarmRequest.AlarmAction.ACTIVATE, NOSPACE, member, endpoint);
        cluster.endpoints()
                .forEach(each -> Await.value(
                        "the alarm is there", () -> alarms(each).stream().findFirst()));
        Await.value("all three are healthy", () -> healthyVoters().filter(count -> count == 3));
        tell(AlarmRequest.AlarmAction.DEACTIVATE, NOSPACE, member, endpoint);
    }

    @Test
    void a_learner_answers_for_itself_and_is_promoted_when_it_is_in_sync() {
        var via = cluster.endpoints().getFirst();
        var peerUrl = new Url("http", "127.0.0.1", FreePorts.claim());
        assertThat(decided(new EtcdCall.Add(peerUrl, true), via)).isInstanceOf(CallOutcome.Done.class);
        var client = cluster.join(peerUrl);
        var learner = Await.value("the learner answers", () -> answered(client));
        assertThat(learner.status().learner()).isTrue();
        assertThat(learner.reading()).isEqualTo(EndpointView.NotCurrent.of("it is a learner"));

        assertThat(decided(new EtcdCall.Promote(learner.status().memberId()), via))
                .isEqualTo(new CallOutcome.Done(
                        List.of("promoted learner " + learner.status().memberId() + " to voter")));
        Await.value("it reads", () -> answered(client).filter(GrpcMemberObserverTest::isCurrent));
    }

    @Test
    void a_name_that_does_not_resolve_is_silent_and_says_so() {
        assertThat(etcd.observe(new Url("http", "etcd.invalid", 2379), Await.DEADLINE))
                .isInstanceOfSatisfying(EndpointView.Silent.class, silent -> {
                    assertThat(silent.kind()).isEqualTo(Silence.OTHER);
                    assertThat(silent.why()).isEqualTo("the name of its host does not resolve");
                });
    }

    @Test
    void something_else_on_the_port_is_silent_and_is_not_taken_for_etcd() throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            executor.execute(() -> answerLikeAWebServer(server));
            assertThat(etcd.observe(new Url("http", "127.0.0.1", server.getLocalPort()), Await.DEADLINE))
                    .isInstanceOfSatisfying(EndpointView.Silent.class, silent -> {
                        assertThat(silent.kind()).isEqualTo(Silence.OTHER);
                        assertThat(silent.why()).startsWith("the server at that address does not speak etcd's v3 API");
                    });
        }
    }

    private List<EndpointView> lookAtAll() {
        return together(cluster.endpoints());
    }

    private List<EndpointView> together(List<Url> endpoints) {
        try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            return executor
                    .invokeAll(endpoints.stream()
                            .<Callable<EndpointView>>map(endpoint -> () -> etcd.observe(endpoint, Await.DEADLINE))
                            .toList())
                    .stream()
                    .map(GrpcMemberObserverTest::value)
                    .toList();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static <T> T value(Future<T> done) {
        try {
            return done.get();
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    private EndpointView.Answered current(Url endpoint) {
        return Await.value("it reads", () -> answered(endpoint).filter(GrpcMemberObserverTest::isCurrent));
    }

    private Optional<EndpointView.Answered> answered(Url endpoint) {
        return etcd.observe(endpoint, ONE_POLL) instanceof EndpointView.Answered answered
                ? Optional.of(answered)
                : Optional.empty();
    }

    private static boolean isCurrent(EndpointView view) {
        return view instanceof EndpointView.Answered answered && answered.reading() instanceof EndpointView.Current;
    }

    private CallOutcome decided(EtcdCall call, Url via) {
        return Await.value(
                call + " is decided",
                () -> Optional.of(etcd.call(call, via, Await.DEADLINE))
                        .filter(outcome -> !(outcome instanceof CallOutcome.NotNow)));
    }

    private List<Alarm> alarms(Url endpoint) {
        return ((EndpointView.Current) current(endpoint).reading()).alarms();
    }

    private Optional<Integer> healthyVoters() {
        var seen = ClusterState.of(new ClusterName("lab"), clock.now(), lookAtAll(), List.of(), List.of());
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear
                ? Optional.of(clear.healthyVoters().size())
                : Optional.empty();
    }

    private static void tell(AlarmRequest.AlarmAction action, int alarm, MemberId member, Url endpoint) {
        RawGrpc.to(
                endpoint,
                channel -> MaintenanceGrpc.newBlockingStub(channel)
                        .alarm(AlarmRequest.newBuilder()
                                .setAction(action)
                                .setMemberID(member.value())
                                .setAlarmValue(alarm)
                                .build()));
    }

    private static void answerLikeAWebServer(ServerSocket server) {
        try (var client = server.accept()) {
            client.getOutputStream()
                    .write("HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            client.getInputStream().readAllBytes();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
