package dev.quorate.core.observe.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.Inventory;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// The configuration has addresses, and the members advertise names.
final class HostNameMatcherTest {
    private static final String PEERS = "ETCD_INITIAL_ADVERTISE_PEER_URLS";
    private static final Address SECOND = new Address("b.corp.test");

    private static Scene scene() {
        var scene = Scene.of(3);
        for (var number = 1; number <= 3; number++) {
            var peer = new Url("http", "abc".charAt(number - 1) + ".corp.test", 2380);
            scene.member(number, Member.of(Scene.id(number), "m" + number, List.of(peer), List.of(), false))
                    .host(number, host -> host.environment.put(PEERS, peer.toString()));
        }
        return scene;
    }

    private static Map<Address, Address> names(ClusterState seen, DnsAnswers dns, Address... more) {
        var endpoints = List.of(Scene.client(1), Scene.client(2), Scene.client(3));
        var inventory = Inventory.of(Scene.NAME, endpoints, List.of(more), List.of());
        return new HostNameMatcher(inventory, Map.of(), seen, Optional.empty(), dns).matchNames();
    }

    private static void isOff(SceneHost host) {
        host.isUnreached(HostView.Obstacle.UNREACHABLE, "there is no route to the host", "Power it on.");
    }

    @Test
    void a_wiped_member_is_known_by_its_settings_where_the_bot_cannot_resolve_its_name() {
        var seen = scene().silent(2).host(2, SceneHost::wiped).state();

        assertThat(names(seen, DnsAnswers.NONE)).containsEntry(Scene.address(2), SECOND);
    }

    @Test
    void a_host_that_is_off_is_known_by_dns_and_never_guessed() {
        var seen = scene().silent(2).host(2, HostNameMatcherTest::isOff).state();
        var address = Set.of(Scene.address(2));

        assertThat(names(seen, new DnsAnswers(Map.of(SECOND, address, Scene.address(2), address))))
                .containsEntry(Scene.address(2), SECOND);
        assertThat(names(seen, DnsAnswers.NONE)).doesNotContainKey(Scene.address(2));
    }

    @Test
    void a_spare_that_was_cloned_from_a_member_is_not_taken_for_it() {
        var seen = scene().silent(2)
                .host(2, HostNameMatcherTest::isOff)
                .host(4, clone -> {
                    clone.wiped();
                    clone.environment.put(PEERS, "http://b.corp.test:2380");
                })
                .state();

        assertThat(names(seen, DnsAnswers.NONE, Scene.address(4))).doesNotContainValue(SECOND);
    }

    @Test
    void two_machines_that_claim_one_name_both_keep_their_own() {
        var seen = scene().silent(2)
                .silent(3)
                .host(2, SceneHost::wiped)
                .host(3, clone -> {
                    clone.wiped();
                    clone.environment.put(PEERS, "http://b.corp.test:2380");
                })
                .state();

        assertThat(names(seen, DnsAnswers.NONE)).doesNotContainValue(SECOND);
    }

    @Test
    void a_proxy_is_not_the_member_that_answers_through_it() {
        var seen = scene().host(2, proxy -> {
                    proxy.wiped();
                    proxy.owner = Optional.of(new HostView.Nobody("no unit"));
                })
                .state();

        assertThat(names(seen, DnsAnswers.NONE)).doesNotContainValue(SECOND);
    }

    /// A default method would pass a member's own name on, or drop the call.
    @Test
    void every_call_to_etcd_is_translated() {
        assertThat(Arrays.stream(AliasingEtcdPort.class.getMethods()).filter(Method::isDefault))
                .noneMatch(method -> method.getDeclaringClass().equals(EtcdPort.class));
    }
}
