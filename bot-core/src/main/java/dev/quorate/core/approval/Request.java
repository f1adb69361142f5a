package dev.quorate.core.approval;

import dev.quorate.core.plan.Plan;
import java.time.Instant;

/// A plan put before people: the plan, the rule that held when it was posted, until when it may be approved, and
/// where the ask came from.
public record Request(Plan plan, Rule rule, Instant posted, Instant expires, Origin origin) {
    /// Makes a request of which only the asker's name is known.
    public Request(Plan plan, Rule rule, Instant posted, Instant expires) {
        this(plan, rule, posted, expires, Origin.UNKNOWN);
    }

    public static Request of(Plan plan, Policy policy, Instant now, Origin origin) {
        var rule = policy.rule(plan.risk());
        return new Request(plan, rule, now, now.plus(rule.expires()), origin);
    }

    public String asker() {
        return plan.ask().asker();
    }

    /// Whether it may be decided then. A plan that was posted later than now is over: the clock was set back, and it
    /// does not tell any more how old the plan is.
    public boolean isOpen(Instant now) {
        return !now.isBefore(posted) && now.isBefore(expires);
    }

    /// `needs 1 of etcd-oncall, not alice`.
    public String needs() {
        return "needs " + rule.approvals() + " of " + rule.groups() + ", not " + asker();
    }
}
