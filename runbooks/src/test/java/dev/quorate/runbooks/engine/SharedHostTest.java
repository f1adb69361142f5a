package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.reboot.RebootCode;
import dev.quorate.core.detect.reboot.RebootGate;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.plan.Commands;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.planning.PlanFactory;
import dev.quorate.core.port.Inventory;
import dev.quorate.runbooks.Runbooks;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Members on one host, and containers behind the published ports of one host.
final class SharedHostTest {
    @Test
    void members_with_hosts_of_their_own_keep_their_names() {
        var seen = Scene.of(3).silent(2).state();

        assertThat(listNames(seen)).containsExactly("10.0.1.1", "10.0.1.2", "10.0.1.3");
        assertThat(seen.sharedHosts()).isEmpty();
    }

    @Test
    void a_silent_endpoint_belongs_to_the_member_with_its_port() {
        var scene = onOneHost("127.0.0.1", 2379, 22_379, 32_379).silent(2);
        var seen = scene.state();

        assertThat(seen.findMemberBehind(seen.endpoints().get(1), scene.clear().members())
                        .map(Member::id))
                .contains(Scene.id(2));
        assertThat(listNames(seen)).containsExactly("127.0.0.1:2379", "127.0.0.1:22379", "127.0.0.1:32379");
    }

    @Test
    void members_whose_ports_a_command_would_drop_go_by_their_names() {
        assertThat(listNames(onOneHost("127.0.0.1", 2379, 2380, 2381).state()))
                .containsExactly("etcd1", "etcd2", "127.0.0.1:2381");
    }

    @Test
    void the_only_silent_published_port_belongs_to_the_only_absent_container() {
        var seen = inCompose(3).silent(2).state();

        assertThat(listNames(seen)).containsExactly("etcd1", "etcd2", "etcd3");
        assertThat(listSummaries(seen)).containsExactly("etcd2 is down, and I do not know why.");
    }

    @Test
    void two_silent_published_ports_are_down_although_their_members_are_unknown() {
        var scene = inCompose(3);
        var listed = scene.clear().members();
        var seen = scene.silent(2)
                .silent(3)
                .reading(1, new EndpointView.NotCurrent("no leader", listed))
                .state();

        assertThat(listSummaries(seen))
                .contains(
                        "127.0.0.1:22379 is down, and I do not know why.",
                        "127.0.0.1:32379 is down, and I do not know why.");
    }

    @Test
    void absent_containers_count_as_asked_only_if_each_has_a_silent_port() {
        var scene = inCompose(5).silent(2).silent(3);
        var absent = scene.clear().downVoters();

        assertThat(absent).hasSize(2).allMatch(scene.state()::asked);
        assertThat(absent).noneMatch(scene.unconfigured(3).state()::asked);
    }

    @Test
    void a_port_keeps_the_member_that_has_last_answered_there() {
        var scene = inCompose(5);
        var last = scene.clear().member(Scene.id(3));
        scene.silent(2).endpoint(3, view -> rememberAt(view, last));

        assertThat(listNames(scene.state()).get(2)).isEqualTo("etcd3");
    }

    @Test
    void the_commands_of_a_card_call_the_port_of_each_member() {
        var seen = onOneHost("10.0.1.1", 12_379, 22_379, 32_379)
                .host(1, _ -> {})
                .leads(2)
                .state();
        var plan = (Plan) plan("move leader to etcd3", seen);

        assertThat(Commands.of(plan, plan.step(1), seen.endpoints().getFirst().endpoint())
                        .getFirst())
                .contains("--endpoints=http://10.0.1.1:22379 move-leader");
    }

    @Test
    void a_plan_that_needs_the_shared_host_is_refused_with_that_reason() {
        var seen =
                onOneHost("10.0.1.1", 12_379, 22_379, 32_379).host(1, _ -> {}).state();

        for (var command : List.of("restart member etcd2", "stop member etcd1", "restart members")) {
            assertThat(((Refusal) plan(command, seen)).text()).as(command).contains("Several members run on 10.0.1.1");
        }
        assertThat(plan("move leader to etcd2", seen)).isInstanceOf(Plan.class);
    }

    @Test
    void a_reboot_takes_down_the_neighbors_of_the_member_that_was_named() {
        var seen = onOneHost("10.0.1.1", 12_379, 22_379, 32_379).state();

        var ofMember = RebootGate.judge(new Address("10.0.1.1:22379"), seen);

        assertThat(ofMember.has(RebootCode.SHARED_HOST)).isTrue();
    }

    private static Scene onOneHost(String host, int... ports) {
        var scene = Scene.of(ports.length);
        for (var number = 1; number <= ports.length; number++) {
            var client = new Url("http", host, ports[number - 1]);
            place(scene, number, new Url("http", host, 7000 + 10 * number), client, client);
        }
        return scene;
    }

    private static Scene inCompose(int size) {
        var scene = Scene.of(size);
        for (var number = 1; number <= size; number++) {
            var name = "etcd" + number;
            var published = new Url("http", "127.0.0.1", 10_000 * number + 2379);
            place(scene, number, new Url("http", name, 2380), new Url("http", name, 2379), published);
        }
        return scene;
    }

    private static void place(Scene scene, int number, Url peer, Url advertised, Url endpoint) {
        scene.member(number, new Member(Scene.id(number), "etcd" + number, List.of(peer), List.of(advertised), false))
                .withoutHost(number)
                .endpoint(number, view -> {
                    var answer = (EndpointView.Answered) view;
                    return new EndpointView.Answered(endpoint, answer.evidence(), answer.status(), answer.reading());
                });
    }

    private static EndpointView rememberAt(EndpointView view, Optional<Member> last) {
        return new EndpointView.Silent(view.endpoint(), view.evidence(), EndpointView.Silence.REFUSED, "refused", last);
    }

    private static List<String> listNames(ClusterState seen) {
        return seen.endpoints().stream().map(seen::nameOf).map(Address::value).toList();
    }

    private static List<String> listSummaries(ClusterState seen) {
        return Findings.detect(seen).stream()
                .filter(Finding::matters)
                .map(Finding::summary)
                .toList();
    }

    private static Planned plan(String command, ClusterState seen) {
        var endpoints = seen.endpoints().stream().map(EndpointView::endpoint).toList();
        return new PlanFactory(Runbooks.all())
                .plannerWithoutReads(new Inventory(Scene.NAME, endpoints, List.of(), List.of()))
                .plan(command, seen)
                .orElseThrow();
    }
}
