package dev.quorate.core.approval;

import dev.quorate.core.plan.Plan;
import java.util.List;

/// Permits for tests outside this package.
public final class Permits {
    private Permits() {}

    /// Returns the permit that bob's approval gives.
    public static Permit of(Plan plan) {
        var request = ApprovalDecisionTest.request(plan, 1, false, false);
        return new Permit(request, List.of(ApprovalDecisionTest.yes(request, ApprovalDecisionTest.BOB)));
    }
}
