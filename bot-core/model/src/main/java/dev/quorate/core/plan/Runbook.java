package dev.quorate.core.plan;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.remedy.Remedy;
import java.util.Set;

/// One operation: turns a request and an observation into a Plan or a Refusal. It is pure: no I/O, no clock, no
/// logging.
public interface Runbook {
    /// Its name in records and plans: `replace-member`.
    String name();

    /// The syntax of its command.
    Phrase phrase();

    /// One line for help.
    String summary();

    /// The details that planning needs in addition to those in every observation.
    default Set<Detail> details() {
        return Set.of();
    }

    /// Whether the operation would conflict with a distribution that manages the members.
    default boolean touchesMembers() {
        return true;
    }

    /// Whether its plan is for the cluster that answers, even under an id that the bot does not expect. The card must
    /// say so.
    default boolean adoptsClusterId() {
        return false;
    }

    /// Whether it may be planned while the hosts hold the data of several clusters, provided that one is this
    /// cluster.
    default boolean worksInSplit() {
        return false;
    }

    /// What its plan would mean for the pods of a StatefulSet.
    enum PodFit {
        /// Its steps are for hosts, so it is not asked for a plan.
        NONE,
        /// If the bot may not change the pods, its plan is printed as commands.
        CHANGES_PODS,
        /// If the bot may not change the pods, [#adviseOnPods] has a shorter way by hand than its plan.
        CHANGES_PODS_OR_ADVISES,
        /// It only calls etcd.
        LEAVES_PODS_ALONE
    }

    /// Whether it can plan this request in a StatefulSet. Only a runbook that [#touchesMembers] is asked.
    default PodFit fitOnPods(Ask ask, ClusterState seen) {
        return PodFit.NONE;
    }

    /// What to do in a StatefulSet if this request gets no plan. `seen` has every pod, and no operator manages them.
    default Remedy adviseOnPods(Ask ask, ClusterState seen) {
        return Remedy.diagnose();
    }

    Planned plan(Ask ask, ClusterState seen);
}
