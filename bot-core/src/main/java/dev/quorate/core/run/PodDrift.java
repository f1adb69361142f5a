package dev.quorate.core.run;

import dev.quorate.core.cluster.Fingerprint;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.Step;
import java.util.List;
import java.util.Set;

/// The part of [StateDrift] that is about pods. A new pod has lost its hold, as a host loses its mask at a boot. But
/// it has started etcd past the gate, perhaps from another template, so the run halts and repeats nothing.
public final class PodDrift {
    private static final Set<String> KINDS = Set.of("pod", "template");

    private PodDrift() {}

    /// Returns the changes of pods that end any wait, because no wait would mend them.
    public static List<Fingerprint.Difference> findBlocking(RunProgress run, Fingerprint now) {
        if (run.mark().isUndo()) {
            return List.of();
        }
        return run.baseline().differences(now).stream()
                .filter(one -> isAboutPod(one) && !one.is().isEmpty() && !isHarmless(run.plan(), run.begun(), one))
                .toList();
    }

    static boolean isAboutPod(Fingerprint.Difference difference) {
        return KINDS.contains(difference.kind());
    }

    /// A pod matters only until the plan's last action on it, and the plan may have deleted it itself.
    static boolean isHarmless(Plan plan, int lastBegun, Fingerprint.Difference difference) {
        var host = difference.subject();
        var begun = plan.steps().subList(0, lastBegun);
        var isOurs = difference.kind().equals("pod")
                && actionsOn(host, begun).reversed().stream().limit(1).anyMatch(PodAction::endsPod);
        return isOurs
                || actionsOn(host, plan.steps().subList(lastBegun, plan.steps().size()))
                        .isEmpty();
    }

    private static List<PodAction> actionsOn(String host, List<Step> steps) {
        return steps.stream()
                .flatMap(step -> step.action().as(PodAction.class).stream())
                .filter(action -> action.host().value().equals(host))
                .toList();
    }
}
