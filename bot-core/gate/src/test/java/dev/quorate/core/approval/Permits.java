package dev.quorate.core.approval;

import dev.quorate.core.plan.Plan;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Permits for tests outside this package.
public final class Permits {
    private Permits() {}

    /// Returns the permit that bob's approval gives.
    public static Permit of(Plan plan) {
        var rule = new Rule(1, Set.of("etcd-oncall"), Duration.ofMinutes(15), false, false, false, false);
        var request = Request.of(plan, rule, Instant.EPOCH, Origin.UNKNOWN);
        var vote = new Vote.Yes("bob", "unix:bob", request.digest(), Instant.EPOCH, Optional.empty(), Optional.empty());
        return new Permit(request, List.of(vote));
    }
}
