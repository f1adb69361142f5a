package dev.quorate.core.finding;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Target;
import java.util.Optional;
import java.util.Set;

/// Something that people ask about a cluster. Like a runbook it is pure: an observation goes in, and a report comes
/// out.
public interface Question {

    /// The syntax of its command. It has at most one slot, for a member.
    Phrase phrase();

    /// One line for help.
    String summary();

    /// The details that the answer needs in addition to those in every observation.
    Set<Detail> details();

    /// `planner` is for an answer that advises.
    Report answer(Optional<Target> member, ClusterState seen, Planner planner);

    /// Whether the answer is only for the person who asks, who must be listed in the configuration.
    default boolean isConfidential() {
        return false;
    }

    /// Whether a second sample of the metrics is taken after the answer, for [#followUp].
    default boolean samplesTwice() {
        return false;
    }

    /// Returns what the second sample adds. It must be present if the answer said that more follows.
    default Optional<Report> followUp(
            Optional<Target> member, ClusterState first, ClusterState second, Planner planner) {
        return Optional.empty();
    }
}
