package dev.quorate.core.planning;

import dev.quorate.core.advice.Advisor;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.FailedReads;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.facts.HostFinder;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.Remedy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Puts on a plan's card why it is needed, or which milder cure fits. A person may ask for any plan; whoever approves
/// it should know what the bot would have advised.
record PlanCauseAnnotator(Runbook runbook, ClusterState seen, Planner planner) {
    Plan annotate(Plan plan) {
        var concerned = Findings.detect(seen).stream()
                .filter(finding -> finding.matters() && concernsPlan(finding, plan))
                .toList();
        var remarks = findCause(concerned, plan);
        if (remarks.isEmpty() && plan.risk().compareTo(Risk.DESTRUCTIVE) >= 0 && !concerned.isEmpty()) {
            var checked = new Advisor(planner, seen).adviseOn(concerned).findings();
            var cause = findCause(checked, plan);
            remarks = cause.isEmpty() ? suggestMilderCure(checked.getFirst()) : cause;
        }
        return plan.withMoreRemarks(remarks);
    }

    /// Returns one remark at most. It has the first cause, and one for each further host that the request names.
    private List<Remark> findCause(List<Finding> findings, Plan plan) {
        var causes = findings.stream().filter(this::advisesThisPlan).toList();
        var ofOtherHosts = findNamedHosts(plan).stream()
                .filter(host -> causes.stream().limit(1).noneMatch(first -> first.isOn(host)))
                .flatMap(host ->
                        causes.stream().filter(cause -> cause.isOn(host)).limit(1));
        var words = Stream.concat(causes.stream().limit(1), ofOtherHosts)
                .map(this::describeCause)
                .distinct()
                .collect(Collectors.joining(" "));
        return causes.isEmpty() ? List.of() : List.of(Remark.of(Remark.Kind.CAUSE, words));
    }

    private String describeCause(Finding cause) {
        return cause.summary()
                + new FailedReads(seen).describeAge(cause).map(" "::concat).orElse("");
    }

    private boolean concernsPlan(Finding finding, Plan plan) {
        return plan.risk() == Risk.DISASTER
                || finding.layer() == Layer.BOT
                || findNamedHosts(plan).stream().anyMatch(finding::isOn);
    }

    private List<Address> findNamedHosts(Plan plan) {
        var ask = plan.ask();
        if (!ask.slots().containsKey("X")) {
            return List.of();
        }
        return Stream.concat(Stream.of(ask.target("X")), ask.targets("X").stream())
                .flatMap(target -> HostFinder.find(seen, target).stream())
                .distinct()
                .toList();
    }

    private boolean advisesThisPlan(Finding finding) {
        return curesForYesAnswer(finding).orElse(finding.cures()).stream()
                .anyMatch(cure -> cure instanceof Cure.Command command && isRequested(command.request()));
    }

    /// A member that is to be replaced with others may be replaced alone.
    private boolean isRequested(BotCommand advised) {
        return advised.phraseStart().startsWith(runbook.phrase().head());
    }

    private List<Remark> suggestMilderCure(Finding first) {
        var cause = Remark.of(Remark.Kind.CAUSE, describeCause(first));
        if (first.layer() == Layer.UNKNOWN) {
            return List.of(Remark.of(
                    Remark.Kind.MILDER, "Find the cause first. " + first.summary() + " This plan may not help."));
        }
        return first.layer() == Layer.DATA || first.cures().isEmpty()
                ? List.of(cause)
                : List.of(cause, Remark.of(Remark.Kind.MILDER, describeMilderCure(first.firstRepair())));
    }

    /// An answer is given whole, because its first step may only prepare the next.
    private static String describeMilderCure(List<Cure> cures) {
        return cures.getFirst() instanceof Cure.Choice choice
                ? choice.words() + " If so, you may not need this plan. " + inOneLine(choice.yes())
                : inOneLine(cures);
    }

    private static String inOneLine(List<Cure> cures) {
        return cures.stream()
                .map(cure -> Remedy.of(List.of(cure)).inOneLine())
                .map(text -> text.endsWith("`") ? text + "." : text)
                .collect(Collectors.joining(" "));
    }

    /// Whoever asks for the plan has answered the question with no, so the other answer is the milder one.
    private static Optional<List<Cure>> curesForYesAnswer(Finding finding) {
        return !finding.cures().isEmpty() && finding.cures().getFirst() instanceof Cure.Choice choice
                ? Optional.of(choice.yes())
                : Optional.empty();
    }
}
