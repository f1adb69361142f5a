package dev.quorate.core.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.endpoints.Vitals.Part;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.observe.access.ReadOnlyCluster;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

final class VitalsReaderTest {
    private final SettableClock clock = new SettableClock(Scene.AT);
    private final SimulatedCluster cluster = new SimulatedCluster(Scene.NAME, 3, clock);
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final Scene scene = Scene.of(3);
    private final VitalsReader exams =
            new VitalsReader(new ReadOnlyCluster(cluster.inventory(List.of()), new Noting(), cluster), clock);

    @Test
    void the_first_answer_does_not_wait_again_for_a_dead_host() throws InterruptedException {
        scene.silent(2, Silence.TIMEOUT, "").host(2, host -> host.isUnreached(HostView.Obstacle.TIMEOUT, "", ""));
        var seen = first();

        assertThat(asked).containsExactlyInAnyOrder("http://10.0.1.1:2379 METRICS", "http://10.0.1.3:2379 METRICS");
        assertThat(seen.exam().of(Scene.client(1)).flatMap(Vitals::quota)).contains(2L << 30);
    }

    @Test
    void a_member_that_was_silent_gets_two_samples_that_lie_apart_too() throws InterruptedException {
        scene.silent(2, Silence.TIMEOUT, "");
        var seen = first();
        clock.advance(Duration.ofSeconds(4));

        assertThat(exams.sampleAgain(seen).values())
                .hasSize(3)
                .allSatisfy(vitals -> assertThat(Duration.between(
                                vitals.samples().getFirst().at(),
                                vitals.samples().getLast().at()))
                        .isGreaterThanOrEqualTo(Duration.ofSeconds(5)));
    }

    @Test
    void metrics_are_sought_where_the_settings_say_but_on_no_other_host() throws InterruptedException {
        cluster.freeze(2);
        scene.host(
                2,
                host -> host.environment.put(
                        "ETCD_LISTEN_METRICS_URLS", "http://127.0.0.1:1,http://10.9.9.9:2,http://0.0.0.0:2381"));
        exams.sampleAgain(first());

        assertThat(asked).filteredOn(call -> !call.contains(":2379 ")).containsOnly("http://10.0.1.2:2381 METRICS");
    }

    @Test
    void a_command_line_is_read_only_from_a_member_that_answers_and_has_no_login() throws InterruptedException {
        scene.silent(2)
                .host(2, host -> host.isUnreached(HostView.Obstacle.NOT_CONFIGURED, "", ""))
                .host(3, host -> host.isUnreached(HostView.Obstacle.NOT_CONFIGURED, "", ""));
        exams.withLaunches(scene.state());

        assertThat(asked).containsExactly("http://10.0.1.3:2379 LAUNCH");
    }

    @Test
    void a_peer_port_is_tried_only_without_ssh_and_only_later() throws InterruptedException {
        scene.secure().host(3, host -> host.isUnreached(HostView.Obstacle.NOT_CONFIGURED, "", ""));
        var seen = first();
        assertThat(asked).noneMatch(call -> call.contains(":2380"));

        exams.sampleAgain(seen);
        assertThat(asked).filteredOn(call -> call.contains(":2380")).containsExactly("https://10.0.1.3:2380 HANDSHAKE");
    }

    @Test
    void a_denial_outlasts_the_second_sample() throws InterruptedException {
        scene.secure().silent(1, Silence.DENIED, "");

        assertThat(exams.sampleAgain(first()).values())
                .anyMatch(vitals -> vitals.denial().isPresent());
    }

    @Test
    void a_port_that_refused_is_tried_again_with_the_second_sample() throws InterruptedException {
        var refused = Vitals.NONE.withClientPort(new Contact.Refused());
        var seen = scene.silent(2, Silence.REFUSED, "")
                .state()
                .withExam(Examination.NONE.withEndpoints(Map.of(Scene.client(2), refused)));
        assertThat(exams.sampleAgain(seen).get(Scene.client(2)).clientPort()).isEqualTo(new Contact.Open());

        cluster.kill(2);
        assertThat(exams.sampleAgain(seen).get(Scene.client(2)).clientPort()).isEqualTo(new Contact.Refused());
    }

    private ClusterState first() throws InterruptedException {
        var seen = scene.state();
        var endpoints = seen.endpoints().stream().map(EndpointView::endpoint).toList();
        return seen.withExam(Examination.NONE.withEndpoints(exams.readVitals(endpoints, true, seen)));
    }

    /// Notes what is dialed, and denies whoever asks.
    private final class Noting implements ForwardingEtcd {
        @Override
        public Vitals readVitals(Url endpoint, Set<Part> parts, Duration deadline) {
            parts.forEach(part -> asked.add(endpoint + " " + part));
            return parts.contains(Part.DENIAL)
                    ? Vitals.NONE.withDenial(Optional.of(Vitals.Denial.NOT_ROOT))
                    : cluster.readVitals(endpoint, parts, deadline);
        }

        @Override
        public CallOutcome call(EtcdCall call, Url via, Duration deadline) {
            throw new AssertionError("an examination changes nothing");
        }

        @Override
        public List<Snapshot> listSnapshots() {
            return List.of();
        }

        @Override
        public EtcdPort etcd() {
            return cluster;
        }
    }
}
