package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.Change;
import dev.quorate.core.cluster.MemberId;
import dev.quorate.core.cluster.Version;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Explains the steps that a plan has only because of what etcd 2 lacks.
final class Etcd2Remarks {
    private Etcd2Remarks() {}

    static Optional<String> describeSubstitutes(Version version, MemberId leader, List<Step> steps) {
        var actions = steps.stream().map(Step::action).toList();
        var substitutes = new ArrayList<String>();
        if (actions.stream().anyMatch(Action.BackUpData.class::isInstance)) {
            substitutes.add("run `etcdctl backup` on a member's host");
        }
        if (actions.stream().anyMatch(Action.AddVoter.class::isInstance)) {
            substitutes.add("add new members as voters");
        }
        if (actions.stream().map(Action::change).anyMatch(new Change.Stop(leader)::equals)) {
            substitutes.add("stop the leader while it leads");
        }
        return substitutes.isEmpty()
                ? Optional.empty()
                : Optional.of("etcd " + version + " has no snapshots, learners or leadership transfer. So I "
                        + Amounts.list(substitutes) + ".");
    }
}
