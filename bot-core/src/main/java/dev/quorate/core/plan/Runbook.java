package dev.quorate.core.plan;

import dev.quorate.core.cluster.ClusterState;
import java.util.Set;

/// One operation: what we saw in, a Plan or a Refusal out. No I/O, no clock, no log; the same in, the same out.
public interface Runbook {
    /// Its name in records and plans: `replace-member`.
    String name();

    /// How it is typed.
    Phrase phrase();

    /// One line for help.
    String summary();

    /// What its plans must see besides what is in every look.
    default Set<Detail> details() {
        return Set.of();
    }

    /// Whether a distribution that manages the members would mind.
    default boolean touchesMembers() {
        return true;
    }

    Planned plan(Ask ask, ClusterState seen);
}
