package dev.quorate.core.approval;

import dev.quorate.core.plan.Plan;
import java.time.Instant;
import java.util.List;

/// A plan submitted for approval, with the rule in force when it was posted, its expiry, and where it was requested.
public record Request(Plan plan, Rule rule, Instant posted, Instant expires, Origin origin) {
    /// Makes a request of which only the asker's name is known.
    public Request(Plan plan, Rule rule, Instant posted, Instant expires) {
        this(plan, rule, posted, expires, Origin.UNKNOWN);
    }

    public static Request of(Plan plan, ApprovalPolicy policy, Instant now, Origin origin) {
        var rule = policy.ruleFor(plan);
        return new Request(plan, rule, now, now.plus(rule.expires()), origin);
    }

    public String asker() {
        return plan.ask().asker();
    }

    /// Checks whether the plan can be voted on at this time. A plan posted after `now` counts as expired: the clock
    /// was set back, so the plan's age is unknown.
    public boolean isOpen(Instant now) {
        return !now.isBefore(posted) && now.isBefore(expires);
    }

    /// `needs 1 of etcd-oncall, not alice`.
    public String describeNeededVotes() {
        return describeNeededVotes(List.of());
    }

    /// What is still missing after these votes: `needs 1 more of etcd-oncall, not alice`.
    public String describeNeededVotes(List<Vote> votes) {
        var given = Vote.approvals(votes).size();
        return "needs " + (rule.approvals() - given) + (given > 0 ? " more" : "") + " of " + rule.groupNames()
                + ", not " + asker();
    }
}
