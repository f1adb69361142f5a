package dev.quorate.core.planning;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Remedy;
import dev.quorate.core.detect.bot.KubernetesAccessDetector;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.detect.pod.PodRepairs;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.plan.Target;
import dev.quorate.core.question.HostFinder;
import java.util.List;
import java.util.function.Function;

/// No plan changes a pod. A request that would is refused with the kubectl commands that do the same.
final class StatefulSetGuard {
    private StatefulSetGuard() {}

    /// Asks the runbook, unless its plan would have to work on the pods of a StatefulSet.
    static Planned planOrRefuse(Runbook runbook, Ask ask, ClusterState seen) {
        if (!runbook.touchesMembers() || !KubernetesAccessDetector.isStatefulSet(seen)) {
            return runbook.plan(ask, seen);
        }
        var what = "I planned nothing for " + seen.name() + ".";
        var pod = ObservedPod.all(seen).findFirst().orElse(null);
        var hidden = KubernetesAccessDetector.findHiddenPods(seen).stream().findFirst();
        if (pod == null || hidden.isPresent()) {
            var gone = hidden.orElseThrow();
            return new Refusal(
                    RefusalCode.CLUSTER_UNREACHABLE,
                    what,
                    "I cannot read its pods: " + gone.why() + ".",
                    Remedy.beforeAskingAgain(gone.instead()));
        }
        var operator = pod.leaveToOperator();
        if (operator.isEmpty()
                && runbook.name().equals("promote-member")
                && ObservedPod.all(seen).noneMatch(ObservedPod::isHeld)) {
            return runbook.plan(ask, seen);
        }
        return new Refusal(
                RefusalCode.UNSUPPORTED_INSTALLATION,
                what,
                "I change nothing in Kubernetes myself.",
                operator.map(cure -> Remedy.of(List.of(cure))).orElseGet(() -> adviseOn(ask, pod, seen)));
    }

    private static Remedy adviseOn(Ask ask, ObservedPod any, ClusterState seen) {
        var hasQuorum = seen.health() instanceof ClusterHealth.Clear;
        return switch (ask.runbook()) {
            case "replace-member", "replace-members", "add-members" ->
                forPod(ask.target("X"), seen, PodRepairs::replace);
            case "add-member" -> forPod(ask.target("ADDRESS"), seen, PodRepairs::replace);
            case "restart-member", "start-member" -> forPod(ask.target("X"), seen, PodRepairs::restart);
            case "stop-member" -> forPod(ask.target("X"), seen, PodRepairs::stop);
            case "remove-member" -> forPod(ask.target("X"), seen, PodRepairs::remove);
            case "promote-member" -> Remedy.diagnose().withCaution("A pod is still held for a repair.");
            case "restart-members" -> new PodRepairs(any).restartAll();
            case "recover-cluster" ->
                hasQuorum
                        ? Remedy.byHand("The cluster has its quorum, so there is nothing to recover.")
                        : new PodRepairs(any).protectData();
            case "restore-cluster" -> new PodRepairs(any).protectData();
            default -> Remedy.byHand("Make this change in the chart or the manifest of the StatefulSet.");
        };
    }

    private static Remedy forPod(Target target, ClusterState seen, Function<PodRepairs, Remedy> repair) {
        var hosts = HostFinder.findMeant(seen, target);
        var names = ObservedPod.all(seen).map(ObservedPod::name).toList();
        return hosts.stream()
                .filter(_ -> hosts.size() == 1)
                .findFirst()
                .flatMap(host -> ObservedPod.at(host, seen))
                .map(PodRepairs::new)
                .map(repair)
                .orElseGet(() -> Remedy.byHand("Name one of the pods " + Amounts.list(names)
                        + ". To change the size of the cluster, use its chart."));
    }
}
