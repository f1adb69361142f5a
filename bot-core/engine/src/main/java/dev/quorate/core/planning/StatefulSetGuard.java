package dev.quorate.core.planning;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.detect.bot.KubernetesAccessDetector;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.detect.pod.PlanByHand;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.PodCheck;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.runner.PlanWalk;
import java.util.List;

/// Decides which requests for a StatefulSet go to their runbook. The others are refused with commands for a person.
final class StatefulSetGuard {

    private static final String NO_ROLE =
            "I may not change its pods. The Role in " + PodRepairFacts.ROLE_FILE + " would allow that.";

    private StatefulSetGuard() {}

    /// Asks the runbook, unless its plan would do to the pods of a StatefulSet what the bot cannot or may not.
    static Planned planOrRefuse(Runbook runbook, Ask ask, ClusterState seen) {
        if (!runbook.touchesMembers() || !KubernetesAccessDetector.isStatefulSet(seen)) {
            return runbook.plan(ask, seen);
        }

        var pod = ObservedPod.all(seen).findFirst().orElse(null);
        var hidden = KubernetesAccessDetector.findHiddenPods(seen).stream().findFirst();
        if (pod == null || hidden.isPresent()) {
            var gone = hidden.orElseThrow();
            return new Refusal(
                    RefusalCode.CLUSTER_UNREACHABLE,
                    describeRefusal(seen),
                    "I cannot read its pods: " + gone.why() + ".",
                    Remedy.beforeAskingAgain(gone.instead()));
        }
        var operator = pod.leaveToOperator();
        if (operator.isPresent()) {
            return refuse(seen, "An operator manages its pods.", Remedy.of(List.of(operator.get())));
        }
        var hasRole = ObservedPod.all(seen).allMatch(ObservedPod::mayBeChanged);
        return switch (runbook.fitOnPods(ask, seen)) {
            case NONE -> refuse(seen, "I have no plan for that in a StatefulSet.", runbook.adviseOnPods(ask, seen));
            case CHANGES_PODS -> hasRole ? readVolumesFirst(runbook.plan(ask, seen)) : printPlan(runbook, ask, seen);
            case CHANGES_PODS_OR_ADVISES ->
                hasRole ? runbook.plan(ask, seen) : refuse(seen, NO_ROLE, runbook.adviseOnPods(ask, seen));
            case LEAVES_PODS_ALONE -> runbook.plan(ask, seen);
        };
    }

    /// A run works only on the cluster whose id is on its card. If only the volumes have that id, the helpers that read
    /// them get a plan of their own.
    private static Planned readVolumesFirst(Planned planned) {
        if (!(planned instanceof Plan plan && plan.clusterId().equals(new ClusterId(0)))) {
            return planned;
        }
        var helpers = plan.steps().stream()
                .filter(step -> step.after() instanceof PodCheck.ShellContainerRuns)
                .toList();
        var why = Remark.note(
                "I have never seen this cluster serve, so I must read its volumes before I can plan the recovery."
                        + " This plan stops nothing. Ask again when it is done.");
        return plan.withTitle("read the volumes of " + plan.ask().cluster())
                .withRemarks(new Remarks(List.of(why)))
                .withSteps(helpers);
    }

    /// A plan that changes no pod, such as the promotion of a learner, needs no Role. Pasted commands have no guards,
    /// so the plan is walked through before it becomes a script.
    private static Planned printPlan(Runbook runbook, Ask ask, ClusterState seen) {
        var withRole = FailureScenarios.withRepairRole(seen);
        var walked = PlanWalk.refuseIfItWouldHalt(runbook.plan(ask, withRole), withRole);
        var planned = ClusterIdGuard.refuseIfForeign(walked, seen);
        return planned instanceof Plan plan
                        && plan.actions(PodAction.class).findAny().isPresent()
                ? refuse(seen, NO_ROLE, new PlanByHand(plan, seen).toRemedy(ManualRepair.describeRisks(plan)))
                : planned;
    }

    private static Refusal refuse(ClusterState seen, String why, Remedy remedy) {
        return new Refusal(RefusalCode.UNSUPPORTED_INSTALLATION, describeRefusal(seen), why, remedy);
    }

    private static String describeRefusal(ClusterState seen) {
        return "I planned nothing for " + seen.name() + ".";
    }
}
