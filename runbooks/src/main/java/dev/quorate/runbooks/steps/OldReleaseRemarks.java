package dev.quorate.runbooks.steps;

import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Step;
import dev.quorate.core.text.Amounts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// Explains the steps that a plan has only because of what an old release lacks.
final class OldReleaseRemarks {
    private OldReleaseRemarks() {}

    static Optional<String> describeSubstitutes(Version version, MemberId leader, List<Step> steps) {
        var actions = steps.stream().map(Step::action).toList();
        var substitutes = new LinkedHashMap<String, String>();
        if (actions.stream().anyMatch(Action.BackUpData.class::isInstance)) {
            substitutes.put("no snapshots", "run `etcdctl backup` on a member's host");
        }
        if (actions.stream().anyMatch(Action.AddVoter.class::isInstance)) {
            substitutes.put("no learners", "add new members as voters");
        }
        if (!version.has(Capability.MOVE_LEADER)
                && actions.stream().map(Action::change).anyMatch(new Change.Stop(leader)::equals)) {
            substitutes.put("no leadership transfer", "stop the leader while it leads");
        }
        return substitutes.isEmpty()
                ? Optional.empty()
                : Optional.of("etcd " + version + " has " + Amounts.list(List.copyOf(substitutes.keySet())) + ". So I "
                        + Amounts.list(List.copyOf(substitutes.values())) + ".");
    }
}
