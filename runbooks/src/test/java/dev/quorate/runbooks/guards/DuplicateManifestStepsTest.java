package dev.quorate.runbooks.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.run.StateDrift;
import dev.quorate.runbooks.care.RestartMember;
import dev.quorate.runbooks.replace.ReplaceMember;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.steps.FileTimestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class DuplicateManifestStepsTest {
    private static final String COPY = Container.MANIFEST + ".bak";
    private static final Container.Rival SAME = new Container.Rival(COPY, true);
    private static final Container.Rival OTHER_DATA = new Container.Rival(COPY, false);

    @Test
    void a_copy_goes_once_kubelet_is_stopped_and_before_the_member_is_removed() {
        var plan = replacing(wiped(SAME)).plan();
        assertThat(plan.step(2).action()).isInstanceOf(Action.Fence.class);
        assertThat(plan.step(4).pointOfNoReturn()).isTrue();
        var aside = Container.PARKED + ".bak." + FileTimestamp.suffix(wiped().state());
        assertThat(plan.step(3).action()).isEqualTo(new Action.MoveManifest(Scene.address(2), COPY, aside));
        assertThat(((Undo.By) plan.step(3).undo()).actions())
                .containsExactly(new Action.MoveManifest(Scene.address(2), aside, COPY));
        assertThat(plan.remarkTexts()).anyMatch(remark -> remark.contains(COPY) && remark.contains(aside));
    }

    @Test
    void a_copy_is_not_put_back_under_a_kubelet_that_runs_again() {
        var scene = Scene.of(3).host(2, host -> pod(host, OTHER_DATA));
        var plan = new RunbookCall(new RestartMember(), "restart member 10.0.1.2", scene).plan();
        assertThat(moves(plan)).singleElement().extracting(Step::undo).isEqualTo(new Undo.NotNeeded());
    }

    @Test
    void a_copy_with_other_data_is_refused_while_no_etcd_shows_which_is_in_use() {
        assertThat(replacing(wiped(OTHER_DATA)).refusal().why()).contains(COPY, "another data directory");
    }

    @Test
    void a_copy_on_another_node_is_named_and_left_alone() {
        var plan = replacing(wiped().host(3, host -> pod(host, SAME))).plan();
        assertThat(moves(plan)).isEmpty();
        assertThat(plan.remarkTexts()).anyMatch(remark -> remark.contains(COPY + " on 10.0.1.3"));
    }

    @Test
    void a_copy_that_appears_on_the_host_of_a_plan_stops_its_run_at_any_step() {
        var plan = replacing(wiped()).plan();
        var with = Fingerprint.of(wiped(SAME).state());
        for (var begun : new int[] {0, 2}) {
            assertThat(StateDrift.findUnexplained(plan, begun, plan.fingerprint(), with))
                    .singleElement()
                    .satisfies(difference -> assertThat(difference.key()).contains(COPY));
        }
        assertThat(StateDrift.findUnexplained(plan, 3, with, plan.fingerprint()))
                .isEmpty();
    }

    @Test
    void the_fingerprint_of_a_pod_is_that_of_stored_runs() {
        assertThat(Fingerprint.of(wiped(SAME).state()).facts())
                .containsEntry("unit/10.0.1.2", "kubelet.service 016e2cbfb5cba305");
    }

    @Test
    void a_copy_is_not_put_back_while_the_manifest_is_parked() {
        var scene = wiped(SAME);
        var plain = replacing(wiped()).plan();
        var at = Scene.address(2);
        var steps = new ArrayList<>(plain.steps());
        steps.addFirst(new Step(
                "Park",
                Risk.DISASTER,
                at.value(),
                new Check.Anything(),
                new Action.Disable(at, Container.KUBELET),
                new Check.Anything(),
                new Undo.NotNeeded(),
                30));

        assertThat(moves((Plan) DuplicateManifestSteps.addTo(scene.state(), plain.withSteps(steps))))
                .singleElement()
                .extracting(Step::undo)
                .isEqualTo(new Undo.NotNeeded());
    }

    @Test
    void the_gate_is_asked_before_a_kubelet_starts_that_finds_only_a_copy() {
        var start = new Action.UnmaskAndStart(Scene.address(2), Container.KUBELET).effects();

        assertThat(start.startsEtcdOf(parked(SAME))).isTrue();
        assertThat(start.startsEtcdOf(parked())).isFalse();
    }

    private static HostView.UnitFacts parked(Container.Rival... rivals) {
        return Scene.of(3)
                .host(2, host -> {
                    host.fenced();
                    pod(host, "disabled", rivals);
                })
                .state()
                .unit(Scene.address(2))
                .orElseThrow();
    }

    private static List<Step> moves(Plan plan) {
        return plan.steps().stream()
                .filter(step -> step.action() instanceof Action.MoveManifest)
                .toList();
    }

    private static RunbookCall replacing(Scene scene) {
        return new RunbookCall(new ReplaceMember(), "replace member 10.0.1.2", scene);
    }

    private static Scene wiped(Container.Rival... rivals) {
        return Scene.of(3).silent(2).host(2, host -> {
            host.crashLoops();
            host.wiped();
            pod(host, rivals);
        });
    }

    private static void pod(SceneHost host, Container.Rival... rivals) {
        pod(host, "enabled", rivals);
    }

    static void pod(SceneHost host, String enablement, Container.Rival... rivals) {
        var command = List.of(
                "etcd",
                "--name=" + host.hostName,
                "--data-dir=" + host.dataPath,
                "--listen-peer-urls=http://" + host.address + ":2380");
        var mounts = new TreeMap<>(Map.of(host.dataPath, host.dataPath));
        var pod = new Container(
                "kubelet", "etcd:3.4.23", command, new TreeMap<>(), mounts, List.of(), "spec: {}", List.of());
        host.owner = Optional.of(new HostView.Unit(new HostView.UnitFacts(
                Container.KUBELET,
                "/usr/lib/systemd/system/kubelet.service",
                "",
                "loaded",
                host.activeState,
                host.subState,
                "always",
                0,
                false,
                List.of(),
                List.of(),
                new TreeMap<>(),
                List.of(),
                command,
                host.mainPid,
                enablement,
                Optional.empty(),
                List.of(),
                Optional.of(pod.withRivals(List.of(rivals))))));
    }
}
