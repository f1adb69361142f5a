package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.certificates.Credentials;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.SharedHostGuard;
import dev.quorate.core.detect.reboot.RebootCode;
import dev.quorate.core.detect.reboot.RebootGate;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.observe.access.ReadOnlyCluster;
import dev.quorate.core.plan.Digest;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Target;
import dev.quorate.core.planning.PlanFactory;
import dev.quorate.core.planning.TargetResolver;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.KeyWorkQueue;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.shell.Commands;
import dev.quorate.core.shell.PublishedPorts;
import dev.quorate.core.shell.SeenHostShell;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.runbooks.Runbooks;
import dev.quorate.runbooks.care.StopMember;
import dev.quorate.runbooks.cure.StartMember;
import dev.quorate.runbooks.recover.RecoverCluster;
import dev.quorate.runbooks.shrink.RemoveMember;
import dev.quorate.runbooks.stage.RunbookCall;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(strings = {"move leader to etcd3", "save snapshot"})
    void the_commands_of_a_card_call_the_published_ports_as_the_script_does(String command) {
        var seen = inCompose(5).leads(2).state();
        var planned = (Plan) plan(command, seen);
        var plan = PublishedPorts.find(planned, seen).addTo(planned);
        var script = new SeenHostShell(plan, seen, Credentials.NONE)
                .writeScript(new Digest("7f3a91c2".repeat(8)))
                .orElseThrow();

        var calls = plan.steps().stream()
                .filter(Step::changes)
                .flatMap(step ->
                        Commands.of(plan, step, seen.endpoints().getLast().endpoint()).stream())
                .filter(line -> line.startsWith("etcdctl"));

        assertThat(calls)
                .isNotEmpty()
                .noneMatch(line -> line.contains("--cluster") || line.contains("//etcd"))
                .filteredOn(line -> !line.contains("endpoint status"))
                .allMatch(script::contains);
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
    void a_runbook_that_plans_a_step_on_the_shared_host_is_refused_too() {
        var apart = Scene.of(3).host(1, _ -> {}).leads(2).state();
        var shared =
                onOneHost("10.0.1.1", 12_379, 22_379, 32_379).host(1, _ -> {}).state();
        var restart = (Plan) plan("restart member 10.0.1.1", apart);

        assertThat(SharedHostGuard.refuseIfItNeedsSharedHost(restart, apart)).isSameAs(restart);
        assertThat(SharedHostGuard.refuseIfItNeedsSharedHost(restart, shared))
                .isInstanceOfSatisfying(
                        Refusal.class, refusal -> assertThat(refusal.text()).contains("Several members run on"));
    }

    @Test
    void a_reboot_takes_down_the_neighbors_of_the_member_that_was_named() {
        var seen = onOneHost("10.0.1.1", 12_379, 22_379, 32_379).state();

        var ofMember = RebootGate.judge(new Address("10.0.1.1:22379"), seen);

        assertThat(ofMember.has(RebootCode.SHARED_HOST)).isTrue();
    }

    @Test
    void a_silent_port_does_not_belong_to_the_last_member_that_answers_on_its_host() {
        var seen = withoutSsh(
                        onOneHost("10.0.1.1", 12_379, 22_379, 32_379).gone(2).gone(3))
                .state();

        assertThat(listNames(seen)).containsExactly("10.0.1.1", "10.0.1.1:22379", "10.0.1.1:32379");
        assertThat(seen.sharedHosts()).containsExactly(Scene.address(1));
    }

    @Test
    void a_member_keeps_its_second_port_while_that_is_silent() {
        var seen = withSilentPort(Scene.of(1).state(), 4001);

        assertThat(listNames(seen)).containsExactly("10.0.1.1", "10.0.1.1");
        assertThat(seen.sharedHosts()).isEmpty();
    }

    @Test
    void a_member_on_a_shared_host_without_a_login_is_not_called_unconfigured() {
        var scene = withoutSsh(onOneHost("10.0.1.1", 12_379, 22_379, 32_379).silent(2));

        assertThat(printSteps(new StartMember(), "start member etcd2", scene))
                .contains("run change 10.0.1.1:22379 start")
                .doesNotContain("`endpoints`");
        assertThat(printSteps(new StopMember(), "stop member etcd2", scene))
                .contains("SERVICE_1=''", "run change 10.0.1.1:22379 stop")
                .doesNotContain("`endpoints`");
    }

    @Test
    void a_printed_recovery_on_a_shared_host_has_the_joins_and_guesses_no_directory() {
        var scene = withoutSsh(onOneHost("10.0.1.1", 12_379, 22_379, 32_379));
        var listed = scene.clear().members();
        scene.silent(2).silent(3).reading(1, new EndpointView.NotCurrent("no leader", listed));

        assertThat(printSteps(new RecoverCluster(), "recover cluster from etcd1", scene))
                .contains("DATA='' DATA_1='' DATA_2='' DATA_3=''\n", "SERVICE='' SERVICE_1='' SERVICE_2=''")
                .contains("10.0.1.1:22379) number=2 host=10.0.1.1 ;;")
                .containsSubsequence(
                        "http://10.0.1.1:12379 member add --learner NEW --peer-urls=http://10.0.1.1:7020",
                        "run change 10.0.1.1:22379 start",
                        "run promote http://10.0.1.1:7030");
    }

    @Test
    void the_port_of_a_removed_container_is_not_given_to_its_successor() {
        var removed = inCompose(3).clear().member(Scene.id(3));
        var scene = inCompose(4).unconfigured(4).gone(3).endpoint(3, view -> rememberAt(view, removed));
        var seen = scene.state();

        assertThat(listNames(seen)).containsExactly("etcd1", "etcd2", "127.0.0.1:32379");
        assertThat(scene.clear().downVoters()).hasSize(1).noneMatch(seen::asked);
        assertThat(printSteps(new RemoveMember(), "remove member etcd4", scene)).contains("no endpoint for etcd4");
    }

    @Test
    void a_container_that_its_peers_reach_is_not_behind_a_silent_port() {
        var scene = inCompose(4).unconfigured(4).gone(3);
        var contact = new Metrics.Series(Metric.ACTIVE_PEERS, Scene.id(4), Double.POSITIVE_INFINITY);
        var vitals = Vitals.NONE.withSamples(List.of(new Metrics(Scene.AT, Map.of(contact, 1.0))));
        var first = scene.state().endpoints().getFirst().endpoint();
        var seen = scene.exam(Examination.NONE.withEndpoints(Map.of(first, vitals)))
                .state();

        assertThat(listNames(seen)).containsExactly("etcd1", "etcd2", "127.0.0.1:32379");
        assertThat(scene.clear().downVoters()).hasSize(1).noneMatch(seen::asked);
        assertThat(listSummaries(seen)).containsExactly("etcd4 is a member, but it is not in my configuration.");
    }

    @Test
    void a_command_does_not_take_a_port_for_a_member_that_is_only_guessed() throws InterruptedException {
        var seen = inCompose(4).unconfigured(4).gone(3).state();
        var ports = new SimulatedCluster(Scene.NAME, 3, new SettableClock(Scene.AT));
        var resolver = new TargetResolver(new ReadOnlyCluster(ports.inventory(List.of()), ports, ports).names(), seen);
        var silent = Optional.of(new Target("127.0.0.1:32379"));

        assertThat(resolver.resolveForQuestion(silent)).isEqualTo(silent);
        assertThat(resolver.resolveForQuestion(Optional.of(new Target("127.0.0.1:22379"))))
                .contains(new Target("etcd2"));
    }

    @Test
    void a_shared_host_does_not_hide_why_a_member_elsewhere_is_not_removed() {
        var scene = onOneHost("10.0.1.1", 12_379, 22_379).host(1, _ -> {});
        var seen = scene.with(5, "node5", false).unconfigured(5).state();

        assertThat(((Refusal) plan("remove member 10.0.1.5", seen)).text()).contains("no endpoint for 10.0.1.5");
    }

    @Test
    void a_gateway_does_not_make_its_host_shared() {
        var plain = Scene.of(3).state();
        var second = plain.answered().get(1);
        var gateway = new EndpointView.Answered(
                new Url("http", "10.0.1.1", 23_790), second.evidence(), second.status(), second.reading());

        for (var seen : List.of(withEndpoint(plain, gateway), withSilentPort(plain, 23_790))) {
            assertThat(seen.sharedHosts()).isEmpty();
            assertThat(plan("restart members", seen)).isInstanceOf(Plan.class);
        }
    }

    @Test
    void a_second_port_on_one_host_does_not_make_a_typo_on_another_a_neighbor() {
        var typo = Member.of(Scene.id(4), "", List.of(new Url("http", "10.0.1.2", 2830)), List.of(), false);
        var seen = Scene.of(3).member(4, typo).unconfigured(4).state();

        assertThat(withSilentPort(seen, 4001).sharedHosts()).isEmpty();
    }

    @Test
    void a_shared_host_has_no_finding_beside_those_of_its_members() {
        var scene = onOneHost("10.0.1.1", 12_379, 22_379).silent(1).silent(2);
        var seen = scene.host(1, host -> {
                    host.activeState = "inactive";
                    host.subState = "dead";
                    host.mainPid = 0;
                })
                .state();

        assertThat(Findings.detect(seen)).noneMatch(finding -> finding.isOn(Scene.address(1)));
    }

    @Test
    void members_that_go_by_their_names_have_seats_of_their_own() {
        assertThat(Arithmetic.of(onOneHost("10.0.1.1", 2379, 4001).clear()).seats())
                .extracting(seat -> seat.address().value())
                .containsExactly("etcd1", "etcd2");
    }

    @Test
    void a_closed_forwarded_port_says_nothing_about_the_host_of_its_member() {
        assertThat(Findings.detect(inCompose(3).silent(2).state()).toString())
                .contains("I see only its port on 127.0.0.1")
                .doesNotContain("The host is up", "shares its host");
    }

    @Test
    void a_script_waits_for_the_forwarded_port_of_the_member_that_it_brings_back() {
        var scene = Scene.of(3).silent(2).host(2, host -> host.activeState = "inactive");
        for (var number = 1; number <= 3; number++) {
            var port = new Url("http", "127.0.0.1", 10_000 * number + 2379);
            scene.endpoint(
                    number,
                    view -> view instanceof EndpointView.Answered answer
                            ? new EndpointView.Answered(port, view.evidence(), answer.status(), answer.reading())
                            : EndpointView.Silent.of(port, view.evidence(), EndpointView.Silence.REFUSED, "refused"));
        }
        var seen = scene.state();
        var script = new SeenHostShell((Plan) plan("replace member 10.0.1.2", seen), seen, Credentials.NONE)
                .writeScript(new Digest("7f3a91c2".repeat(8)));
        var waits = script.orElseThrow()
                .lines()
                .filter(line -> line.contains("endpoint health") && line.startsWith("await"))
                .toList();

        assertThat(waits.getFirst()).contains("has 2").doesNotContain(":22379");
        assertThat(waits)
                .filteredOn(line -> line.contains("has 3"))
                .isNotEmpty()
                .allMatch(line -> line.contains(":22379"));
    }

    private static Scene withoutSsh(Scene scene) {
        return scene.host(1, host -> host.isUnreached(HostView.Obstacle.NOT_CONFIGURED, "no ssh", "Add it."));
    }

    private static ClusterState withSilentPort(ClusterState seen, int port) {
        var evidence = seen.endpoints().getFirst().evidence();
        var url = new Url("http", "10.0.1.1", port);
        return withEndpoint(seen, EndpointView.Silent.of(url, evidence, EndpointView.Silence.REFUSED, "refused"));
    }

    private static ClusterState withEndpoint(ClusterState seen, EndpointView view) {
        return seen.withEndpoints(
                Stream.concat(seen.endpoints().stream(), Stream.of(view)).toList());
    }

    private static String printSteps(Runbook runbook, String command, Scene scene) {
        var refusal = new RunbookCall(runbook, command, scene).refusalWithScript();
        return refusal.why() + " " + refusal.remedy().textWithBlocks();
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
        scene.member(number, Member.of(Scene.id(number), "etcd" + number, List.of(peer), List.of(advertised), false))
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
        return new PlanFactory(Runbooks.all(), new KeyWorkQueue(new SettableClock(Scene.AT)))
                .plannerWithoutReads(Inventory.of(Scene.NAME, endpoints, List.of(), List.of()))
                .plan(command, seen)
                .orElseThrow();
    }
}
