package dev.quorate.core.plan;

import dev.quorate.core.cluster.ClusterState;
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

    Planned plan(Ask ask, ClusterState seen);
}
