package dev.quorate.core.engine;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.FindingText;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.question.NamedHost;
import java.util.List;
import java.util.Optional;

/// Puts on a plan's card why it is needed, or which milder cure fits. A person may ask for any plan; whoever approves
/// it should know what the bot would have advised.
record PlanCauses(Runbook runbook, ClusterState seen, List<Finding> findings) {

    Plan on(Plan plan) {
        var concerned = findings.stream()
                .filter(finding -> finding.matters() && concerns(finding, plan))
                .toList();
        var needing = concerned.stream().filter(this::advisesIt).findFirst();
        if (needing.isPresent()) {
            return plan.remarking(List.of(Plan.CAUSE + needing.get().summary()));
        }
        return plan.risk().compareTo(Risk.DESTRUCTIVE) < 0 || concerned.isEmpty()
                ? plan
                : plan.remarking(List.of(instead(concerned)));
    }

    private boolean concerns(Finding finding, Plan plan) {
        var named = plan.ask().slots().containsKey("X")
                ? NamedHost.in(seen, plan.ask().target("X"))
                : Optional.<Address>empty();
        return plan.risk() == Risk.DISASTER
                || finding.layer() == Layer.BOT
                || named.filter(finding::isOn).isPresent();
    }

    private boolean advisesIt(Finding finding) {
        return !finding.cures().isEmpty()
                && mildest(finding).commands().stream()
                        .anyMatch(command -> command.startsWith(runbook.phrase().head()));
    }

    private static String instead(List<Finding> concerned) {
        var first = concerned.getFirst();
        if (first.layer() == Layer.UNKNOWN) {
            return Plan.MILDER + "find the cause first. " + first.summary() + " This plan may not help.";
        }
        return first.layer() == Layer.DATA || first.cures().isEmpty()
                ? Plan.CAUSE + first.summary()
                : Plan.MILDER + first.summary() + " " + FindingText.firstCure(mildest(first));
    }

    /// Whoever asks for the plan has answered the question with no, so the other answer is the milder one.
    private static Finding mildest(Finding finding) {
        return finding.cures().getFirst() instanceof Cure.Choice choice ? finding.withCures(choice.yes()) : finding;
    }
}
