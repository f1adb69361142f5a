package dev.quorate.core.observe;

import dev.quorate.core.port.Clock;

/// The arguments of `Planning.forAdvice`.
public record PlanningFacts(ClusterReader cluster, Clock clock) {
    public enum Effort {
        LIGHT
    }
}
