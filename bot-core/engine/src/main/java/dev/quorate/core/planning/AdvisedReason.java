package dev.quorate.core.planning;

import dev.quorate.core.advice.Advisor;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.facts.HostFinder;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Target;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Records the finding as a plan's reason, if the request is a command that the bot advises for that finding. The
/// command must be the same in every argument, so that advice for one host or snapshot justifies no other.
///
/// - `request`: as it was typed, before `latest` or a moment became the name of a file
public record AdvisedReason(PlanFactory planning, ParsedCommand.PlanRequest request, Plan plan) {
    /// Returns the plan with its reason, or empty if nothing in this observation calls for it.
    public Optional<Plan> findIn(ClusterState seen, Planner planner) {
        var found = Findings.detectWithSnapshots(seen);
        // The advisor adds the commands that refusals lead to.
        return findAdvising(found, seen)
                .or(() ->
                        findAdvising(new Advisor(planner, seen).adviseOn(found).findings(), seen))
                .map(finding -> plan.withMoreRemarks(List.of(Remark.of(Remark.Kind.ADVISED, finding.summary()))));
    }

    private Optional<Finding> findAdvising(List<Finding> findings, ClusterState seen) {
        return findings.stream()
                .filter(finding -> finding.cures().stream()
                        .flatMap(cure -> cure.spelledOut().stream())
                        .anyMatch(cure -> cure instanceof Cure.Command command && isRequested(command.request(), seen)))
                .findFirst();
    }

    private boolean isRequested(BotCommand advised, ClusterState seen) {
        var phrase = planning.findRunbook(request).phrase();
        if (!phrase.head().equals(advised.phraseStart())) {
            return false;
        }
        var wanted = normalize(Grammar.fillSlots(phrase, advised), seen);
        return wanted.equals(normalize(plannedSlots(), seen)) || wanted.equals(normalize(request.slots(), seen));
    }

    /// Returns the plan's arguments, with the file that `latest` stands for.
    private Map<String, Ask.Argument> plannedSlots() {
        var slots = new HashMap<>(plan.ask().slots());
        plan.actions(Action.SendSnapshot.class)
                .map(sent -> sent.fileName().substring(sent.fileName().lastIndexOf('/') + 1))
                .forEach(file -> slots.replace("SNAPSHOT", new Ask.ForName(file)));
        return slots;
    }

    /// A member is the same, whether it is given by name, address or id.
    private static Map<String, List<String>> normalize(Map<String, Ask.Argument> slots, ClusterState seen) {
        var words = new HashMap<String, List<String>>();
        slots.forEach((slot, argument) -> words.put(
                slot,
                switch (argument) {
                    case Ask.ForName(var name) -> List.of(name);
                    case Ask.ForAddress(var address) -> List.of(address.value());
                    case Ask.ForMember(var target) -> List.of(identify(target, seen));
                    case Ask.ForMembers(var targets) ->
                        targets.stream()
                                .map(target -> identify(target, seen))
                                .sorted()
                                .toList();
                }));
        return words;
    }

    /// Two entries of the member list can have one host, so the id decides where there is one.
    private static String identify(Target target, ClusterState seen) {
        var hosts = HostFinder.findMeant(seen, target);
        var host = hosts.size() == 1 ? new Target(hosts.getFirst().value()) : target;
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear health) {
            for (var candidate : List.of(target, host)) {
                if (candidate.in(health, Map.of()) instanceof Target.One(var member)) {
                    return member.id().hex();
                }
            }
        }
        return host.word();
    }
}
