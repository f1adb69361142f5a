package dev.quorate.core.advice;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.FindingText;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Refusal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// The one answer to "what should a person do next?". Questions, refusals, halted runs, the watch and the page all ask
/// it. Each command is planned on the same look before it is shown. One that would be refused is left out, and what its
/// refusal needs takes its place.
public final class Advisor {
    private final Planner planner;
    private final ClusterState seen;
    private final Map<String, Optional<Planned>> answers = new HashMap<>();

    public Advisor(Planner planner, ClusterState seen) {
        this.planner = planner;
        this.seen = seen;
    }

    public Advice advice() {
        return on(Findings.in(seen));
    }

    /// `found` are findings of this look, in the order in which to act on them.
    public Advice on(List<Finding> found) {
        var checked = found.stream()
                .map(finding -> finding.withCures(working(finding.cures())))
                .toList();
        var needsRepair = found.stream().anyMatch(finding -> finding.matters() && !Findings.isFromSnapshots(finding));
        var curable = IntStream.range(0, found.size())
                .filter(at -> !(needsRepair && Findings.isFromSnapshots(found.get(at))))
                .filter(at ->
                        found.get(at).matters() && !checked.get(at).cures().isEmpty())
                .boxed()
                .toList();
        var first = curable.stream()
                .filter(at -> isDirect(found.get(at)))
                .findFirst()
                .or(() -> curable.stream().findFirst());
        return new Advice(checked, first.map(checked::get));
    }

    /// What refuses one cure is often another finding, whose own cure is the better way. But nothing overtakes a
    /// finding that puts data at stake, and a slow or unexplained member overtakes nothing.
    private boolean isDirect(Finding finding) {
        return Findings.comesFirst(finding)
                || (refusalOf(finding.cures().getFirst()).isEmpty()
                        && finding.layer() != Layer.UNKNOWN
                        && finding.layer() != Layer.LOAD);
    }

    /// Returns the refusal without the commands that would be refused too, and with the next step at its end.
    public Refusal completed(Refusal refusal, Advice advice) {
        var instead = new Instead(refusal.instead()).without(this::isRefused);
        if (advice.first().isEmpty() || instead.covers(advice.next())) {
            return new Refusal(refusal.what(), refusal.why(), instead.text());
        }
        var step = FindingText.inOneText(advice.rows());
        var cause = advice.first()
                .map(Finding::summary)
                .filter(summary -> !refusal.why().contains(summary))
                .map(summary -> summary + "\n")
                .orElse("");
        var own = instead.onlyRefers() ? String.join(" ", instead.warnings()) : instead.text();
        return new Refusal(refusal.what(), refusal.why(), (own.isEmpty() ? "" : own + "\n") + cause + step);
    }

    /// A command that follows work by hand stays: no look from before that work can judge it.
    private List<Cure> working(List<Cure> cures) {
        var kept = new ArrayList<Cure>();
        for (var cure : cures) {
            switch (cure) {
                case Cure.ByHand(var words, var lines) ->
                    kept.add(new Cure.ByHand(
                            new Instead(words).without(this::isRefused).text(), lines));
                case Cure.Choice(var question, var yes, var no) ->
                    kept.addAll(choice(question, working(yes), working(no)));
                case Cure.Command command -> {
                    if (!isRefused(command.command()) || kept.stream().anyMatch(Cure.ByHand.class::isInstance)) {
                        kept.add(command);
                    } else if (cure.equals(cures.getFirst()) && cures.stream().noneMatch(this::isAccepted)) {
                        return needs(command, new HashSet<>());
                    }
                }
            }
        }
        return kept;
    }

    private static List<Cure> choice(String question, List<Cure> yes, List<Cure> no) {
        return yes.isEmpty() || no.isEmpty() ? yes : List.of(new Cure.Choice(question, yes, no));
    }

    /// Returns what the refusal asks for. If that is a command that is refused too, it is what that one needs. It is
    /// nothing if the refusal only refers back to the diagnosis.
    private List<Cure> needs(Cure.Command refused, Set<String> followed) {
        var refusal = refusalOf(refused).orElseThrow();
        var plans = new Instead(refusal.instead())
                .commands().stream()
                        .filter(command -> planned(command).isPresent())
                        .toList();
        if (!plans.isEmpty() && plans.stream().allMatch(this::isRefused) && followed.add(refused.command())) {
            return needs(refused.replacedBy(withWarnings(refusal), plans.getFirst()), followed);
        }
        var instead = new Instead(refusal.instead()).without(this::isRefused);
        if (instead.onlyRefers()) {
            return List.of();
        }
        return instead.soleCommand()
                .filter(command -> planned(command).isPresent())
                .<List<Cure>>map(command -> List.of(refused.replacedBy(withWarnings(refusal), command)))
                .orElseGet(() -> instead.asksAgain()
                        ? List.of(
                                new Cure.ByHand(refusal.why() + " " + instead.beforeAskingAgain()),
                                refused.afterwards())
                        : List.of(new Cure.ByHand(refusal.why() + " " + instead.text())));
    }

    private static String withWarnings(Refusal refusal) {
        return (refusal.why() + " " + String.join(" ", new Instead(refusal.instead()).warnings())).strip();
    }

    private Optional<Refusal> refusalOf(Cure cure) {
        return cure instanceof Cure.Command(_, var command) ? refusalOf(command) : Optional.empty();
    }

    private boolean isRefused(String command) {
        return refusalOf(command).isPresent();
    }

    private Optional<Refusal> refusalOf(String command) {
        return planned(command).filter(Refusal.class::isInstance).map(Refusal.class::cast);
    }

    private boolean isAccepted(Cure cure) {
        return cure instanceof Cure.Command(_, var command)
                && planned(command).orElse(null) instanceof Plan;
    }

    private Optional<Planned> planned(String command) {
        return answers.computeIfAbsent(command, _ -> planner.plan(command, seen));
    }
}
