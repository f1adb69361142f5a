package dev.quorate.core.planning;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.PodRepairFacts;
import dev.quorate.core.cluster.Remedy;
import dev.quorate.core.detect.bot.KubernetesAccessDetector;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.LatestRestoreGuard;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Runbook;
import java.util.List;

/// Decides which requests for a StatefulSet go to their runbook. The others are refused with the runbook's advice.
final class StatefulSetGuard {
    private StatefulSetGuard() {}

    /// Asks the runbook, unless its plan would do to the pods of a StatefulSet what the bot cannot or may not.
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
        var fit = runbook.fitOnPods(ask, seen);
        var mayPlan = switch (fit) {
            case NONE -> false;
            case CHANGES_PODS -> ObservedPod.all(seen).allMatch(ObservedPod::mayBeChanged);
            case LEAVES_PODS_ALONE -> true;
        };
        if (operator.isEmpty() && mayPlan) {
            return runbook.plan(ask, seen);
        }
        if (ask.slots().get("SNAPSHOT") instanceof Ask.ForName(var word) && word.equalsIgnoreCase("latest")) {
            var question = LatestRestoreGuard.findRefusal(seen, seen.snapshot());
            if (question.isPresent()) {
                return question.get();
            }
        }
        var why = fit == Runbook.PodFit.CHANGES_PODS
                ? "I may not change its pods. The Role in " + PodRepairFacts.ROLE_FILE + " would allow that."
                : "I have no plan for that in a StatefulSet.";
        return new Refusal(
                RefusalCode.UNSUPPORTED_INSTALLATION,
                what,
                operator.isPresent() ? "An operator manages its pods." : why,
                operator.map(cure -> Remedy.of(List.of(cure))).orElseGet(() -> runbook.adviseOnPods(ask, seen)));
    }
}
