package dev.quorate.runbooks.guards;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.json.StoredJson;
import dev.quorate.runbooks.care.RestartMember;
import dev.quorate.runbooks.care.RestartMembers;
import dev.quorate.runbooks.care.StopMember;
import dev.quorate.runbooks.recover.RecoverCluster;
import dev.quorate.runbooks.replace.ReplaceMember;
import dev.quorate.runbooks.shrink.RemoveMember;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.RunbookCall;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Pins the plans for kubeadm's static pods. The digest covers each check, action and undo.
final class StaticPodPlansTest {
    @Test
    void the_steps_and_digests_are_those_that_were_read() {
        Golden.matches("static-pod-plans", renderAll());
    }

    static String renderAll() {
        var lost = pods(3, host -> {
                    host.crashLoops();
                    host.holds(host.address.equals(Scene.address(1)) ? 41 : 30, 20, Shared.UNKNOWN);
                })
                .silent(1)
                .silent(2)
                .silent(3)
                .host(2, SceneHost::wiped)
                .host(3, SceneHost::wiped);
        return Stream.of(
                        new RunbookCall(new ReplaceMember(), "replace member 10.0.1.2", wiped("enabled")),
                        new RunbookCall(new ReplaceMember(), "replace member 10.0.1.2", wiped("disabled")),
                        new RunbookCall(new RestartMember(), "restart member 10.0.1.2", pods(3, _ -> {})),
                        new RunbookCall(new RestartMembers(), "restart members", pods(3, _ -> {})),
                        new RunbookCall(new StopMember(), "stop member 10.0.1.2", pods(3, _ -> {})),
                        new RunbookCall(new RemoveMember(), "remove member 10.0.1.2", pods(5, _ -> {})),
                        new RunbookCall(new RecoverCluster(), "recover cluster from 10.0.1.1", lost))
                .map(RunbookCall::plan)
                .map(plan -> plan.title() + " " + StoredJson.digestOfNew(plan)
                        + plan.steps().stream()
                                .map(step -> "\n  " + step.title())
                                .collect(Collectors.joining()))
                .collect(Collectors.joining("\n"));
    }

    private static Scene wiped(String enablement) {
        return pods(3, _ -> {}).silent(2).host(2, host -> {
            host.crashLoops();
            host.wiped();
            DuplicateManifestStepsTest.pod(host, enablement);
        });
    }

    private static Scene pods(int size, Consumer<SceneHost> state) {
        var scene = Scene.of(size);
        for (var number = 1; number <= size; number++) {
            scene = scene.host(number, state.andThen(host -> DuplicateManifestStepsTest.pod(host, "enabled")));
        }
        return scene;
    }
}
