package dev.quorate.core.planning;

import dev.quorate.core.advice.Advisor;
import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.FindingText;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.question.HostFinder;
import java.util.List;
import java.util.Optional;

/// Puts on a plan's card why it is needed, or which milder cure fits. A person may ask for any plan; whoever approves
/// it should know what the bot would have advised.
record PlanCauseAnnotator(Runbook runbook, ClusterState seen, Planner planner) {
    Plan annotate(Plan plan) {
        var concerned = Findings.detect(seen).stream()
                .filter(finding -> finding.matters() && concernsPlan(finding, plan))
                .toList();
        var remark = findCause(concerned);
        if (remark.isEmpty() && plan.risk().compareTo(Risk.DESTRUCTIVE) >= 0 && !concerned.isEmpty()) {
            var checked = new Advisor(planner, seen).adviseOn(concerned).findings();
            remark = findCause(checked).or(() -> Optional.of(suggestMilderCure(checked.getFirst())));
        }
        return plan.withMoreRemarks(remark.stream().toList());
    }

    private Optional<Remark> findCause(List<Finding> findings) {
        return findings.stream()
                .filter(this::advisesThisPlan)
                .findFirst()
                .map(finding -> Remark.of(Remark.Kind.CAUSE, finding.summary()));
    }

    private boolean concernsPlan(Finding finding, Plan plan) {
        var named = plan.ask().slots().containsKey("X")
                ? HostFinder.find(seen, plan.ask().target("X"))
                : Optional.<Address>empty();
        return plan.risk() == Risk.DISASTER
                || finding.layer() == Layer.BOT
                || named.filter(finding::isOn).isPresent();
    }

    private boolean advisesThisPlan(Finding finding) {
        return curesForYesAnswer(finding).orElse(finding.cures()).stream()
                .anyMatch(cure -> cure instanceof Cure.Command command && isRequested(command.request()));
    }

    /// A member that is to be replaced with others may be replaced alone.
    private boolean isRequested(BotCommand advised) {
        return advised.phraseStart().startsWith(runbook.phrase().head());
    }

    private static Remark suggestMilderCure(Finding first) {
        if (first.layer() == Layer.UNKNOWN) {
            return Remark.of(
                    Remark.Kind.MILDER, "Find the cause first. " + first.summary() + " This plan may not help.");
        }
        return first.layer() == Layer.DATA || first.cures().isEmpty()
                ? Remark.of(Remark.Kind.CAUSE, first.summary())
                : Remark.of(Remark.Kind.MILDER, first.summary() + " " + FindingText.inOneLine(milderCures(first)));
    }

    /// An answer is given whole, because its first step may only prepare the next.
    private static List<Cure> milderCures(Finding finding) {
        return curesForYesAnswer(finding)
                .orElseGet(() -> List.of(finding.cures().getFirst()));
    }

    /// Whoever asks for the plan has answered the question with no, so the other answer is the milder one.
    private static Optional<List<Cure>> curesForYesAnswer(Finding finding) {
        return !finding.cures().isEmpty() && finding.cures().getFirst() instanceof Cure.Choice choice
                ? Optional.of(choice.yes())
                : Optional.empty();
    }
}
