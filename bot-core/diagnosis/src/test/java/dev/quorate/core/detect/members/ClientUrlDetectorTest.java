package dev.quorate.core.detect.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostLookups;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.detect.BlockingFindings;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.Ward;
import dev.quorate.core.plan.Target;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClientUrlDetectorTest {
    private final Ward ward = new Ward();

    @ParameterizedTest
    @CsvSource({
        "http://localhost:2379, its own machine",
        "http://0.0.0.0:2379, its own machine",
        "http://10.0.1.3:2379, another member",
        "http://10.0.9.2:2379, not have that address",
        "https://10.0.1.2:2379, uses http",
        "http://10.0.1.2:2380, its peer URL",
        "http://10.0.1.2:2397, nothing listens",
        "http://gone.test:2379, cannot resolve",
        "'', no client URL"
    })
    void a_url_that_clients_cannot_use_is_not_healthy_and_blocks_no_repair(String urls, String why) {
        advertise("http://10.0.1.N:2379", 1, 3);
        advertise(urls, 2);

        assertThat(ward.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.evidence().getFirst().text()).contains(why);
            assertThat(Ward.lines(finding)).endsWith("restart member 10.0.1.2");
        });
        assertThat(isHealthy()).isFalse();
        assertThat(BlockingFindings.findRestartBlocker(Scene.address(2), ward.seen()))
                .isEmpty();
        assertThat(BlockingFindings.findHostBlocker(Scene.address(2), ward.seen()))
                .isEmpty();
        assertThat(new Target("10.0.1.3").in(ward.scene.clear(), Map.of())).isInstanceOf(Target.One.class);
    }

    @ParameterizedTest
    @CsvSource({
        "http://etcdN.test:2379",
        "https://balancer.test:443",
        "http://10.0.1.100:2379",
        "http://192.168.0.N:2379",
        "http://203.0.113.N:2379",
        "http://127.0.0.1:2379 http://10.0.1.N:2379"
    })
    void names_balancers_other_networks_and_nat_are_healthy(String urls) {
        advertise(urls, 1, 2, 3);

        assertThat(isHealthy()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, true", "0.0.0.0, false"})
    void loopback_is_right_where_etcd_is_reached_only_through_tunnels(String listening, boolean healthy) {
        advertise("http://127.0.0.1:2379", 1, 2, 3);
        List.of(1, 2, 3)
                .forEach(number -> ward.scene.host(
                        number,
                        host -> host.environment.put("ETCD_LISTEN_CLIENT_URLS", "http://" + listening + ":2379")));

        assertThat(isHealthy()).isEqualTo(healthy);
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.1.1, 0.0.0.0, http://localhost:2379 http://localhost:4001, true",
        "10.0.1.1, 0.0.0.0, http://0.0.0.0:2379, true",
        "10.0.1.1, 0.0.0.0, http://10.0.1.1:2379, false",
        "10.0.1.1, 0.0.0.0, http://etcd.test:2379, false",
        "10.0.1.1, 127.0.0.1, http://localhost:2379, false",
        "127.0.0.1, 0.0.0.0, http://localhost:2379, false"
    })
    void a_lone_member_is_judged_if_it_is_reached_from_outside(
            String dialed, String listening, String urls, boolean isWrong) {
        var peer = new Url("http", "localhost", 2380);
        var seen = Scene.of(1)
                .member(
                        1,
                        Member.of(
                                Scene.id(1),
                                "node1",
                                List.of(peer),
                                member(1, urls).clientUrls(),
                                false))
                .endpoint(1, view -> {
                    var answer = (EndpointView.Answered) view;
                    var source = new Evidence(Scene.AT, "http://" + dialed + ":2379", Duration.ZERO);
                    return new EndpointView.Answered(view.endpoint(), source, answer.status(), answer.reading());
                })
                .host(1, host -> {
                    host.environment.put("ETCD_LISTEN_CLIENT_URLS", "http://" + listening + ":2379");
                    host.environmentFiles.add("/etc/default/etcd");
                })
                .state();

        assertThat(new ClientUrlDetector().in(seen))
                .hasSize(isWrong ? 1 : 0)
                .allSatisfy(finding -> assertThat(finding.cures().getFirst().introduction())
                        .contains(
                                "On 10.0.1.1",
                                "`ETCD_ADVERTISE_CLIENT_URLS=http://10.0.1.1:2379` to /etc/default/etcd"));
    }

    @Test
    void a_member_that_has_not_started_is_not_judged() {
        assertThat(new ClientUrlDetector().in(Scene.of(3).unstarted(4).state())).isEmpty();
    }

    @Test
    void a_copied_url_does_not_make_a_silent_member_a_leftover() {
        var scene = Scene.of(3)
                .member(2, member(2, "http://10.0.1.3:2379"))
                .silent(3)
                .withoutHost(3);

        assertThat(new LeftoverMemberDetector().in(scene.state())).isEmpty();
    }

    private boolean isHealthy() {
        return Findings.areHealthy(ward.seen(), Findings.detect(ward.seen()));
    }

    private void advertise(String urls, int... numbers) {
        for (var number : numbers) {
            ward.scene.member(number, member(number, urls));
            ward.examined(
                    number,
                    _ -> HostExam.ofLog(List.of())
                            .withAddresses(List.of("10.0.1." + number, "192.168.0." + number))
                            .withListeners(List.of(new HostExam.Listener(2379, 1001, "etcd")))
                            .withLookups(new HostLookups(
                                    List.of(), Optional.empty(), List.of("gone.test"), List.of(), Optional.empty())));
        }
    }

    private static Member member(int number, String urls) {
        var parsed = Stream.of(urls.replace("N", Integer.toString(number)).split(" ", -1))
                .flatMap(url -> Url.parse(url).stream())
                .toList();
        return Member.of(Scene.id(number), "node" + number, List.of(Scene.peer(number)), parsed, false);
    }
}
