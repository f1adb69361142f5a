package dev.quorate.core.finding;

import dev.quorate.core.cluster.ClusterState;
import java.util.List;

/// Recognizes one cause, or a few that are close kin. It is pure: the same observation gives the same findings.
public interface Detector {

    /// Finds nothing where the observation lacks the facts. It never guesses.
    List<Finding> in(ClusterState seen);
}
