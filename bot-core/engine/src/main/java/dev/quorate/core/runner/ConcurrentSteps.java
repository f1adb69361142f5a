package dev.quorate.core.runner;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.Supervisor;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.Effects;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.run.Mark;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Finds the steps that may begin together with the one before them. Each costs a reload of systemd or a turn of
/// kubelet on its own host, while clients wait for the cluster. Pure.
///
/// Only a cluster without a quorum qualifies, and only the masking and the disabling of units, and the adding of
/// helper containers. Their order matters for one reason: a running member with data keeps empty ones from founding a
/// cluster. So it is never stopped before its turn.
final class ConcurrentSteps {
    private ConcurrentSteps() {}

    /// Returns the steps right after `first` that do the same on other hosts, as far as `seen` lets them begin now.
    static List<StepAttempt> listFollowing(StepAttempt first, ClusterState seen) {
        if (first.mark().isUndo()
                || !mayBeConcurrent(first.step())
                || !(ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum)) {
            return List.of();
        }
        var plan = first.plan();
        var hosts = new HashSet<>(Set.of(hostOf(first)));
        var found = new ArrayList<StepAttempt>();
        for (var number = first.mark().step() + 1; number <= plan.steps().size(); number++) {
            var next = new StepAttempt(plan, Mark.forward(number));
            var isAlike = mayBeConcurrent(next.step())
                    && next.action().getClass() == first.action().getClass();
            if (!isAlike || !hosts.add(hostOf(next)) || !mayBeginEarly(next, seen)) {
                break;
            }
            found.add(next);
        }
        return found;
    }

    static Address hostOf(StepAttempt attempt) {
        return attempt.step().effects().host().orElseThrow();
    }

    /// Any other action waits for its turn, also one that is added later.
    private static boolean mayBeConcurrent(Step step) {
        var masksOrDisables = step.action().as(Action.Fence.class).isPresent()
                || step.action().as(Action.Disable.class).isPresent();
        return ((masksOrDisables && step.undo() instanceof Undo.By)
                        || step.action() instanceof PodAction.AddShellContainer)
                && step.risk() == Risk.DISASTER
                && step.before() instanceof Check.Anything;
    }

    private static boolean mayBeginEarly(StepAttempt attempt, ClusterState seen) {
        var host = hostOf(attempt);
        var stopsNoData = attempt.step().effects().etcd() instanceof Effects.Lifecycle.Untouched
                || seen.supervisor(host).filter(Supervisor::stopped).isPresent()
                || seen.data(host).filter(data -> !data.tellsWhoItIs()).isPresent();
        return stopsNoData
                && attempt.verify(seen) instanceof Verdict.Not
                && attempt.findObjection(seen).isEmpty();
    }
}
