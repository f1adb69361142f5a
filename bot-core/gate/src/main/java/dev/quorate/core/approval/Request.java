package dev.quorate.core.approval;

import dev.quorate.core.json.StoredJson;
import dev.quorate.core.plan.Digest;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.text.Amounts;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// A plan submitted for approval, with the rule in force when it was posted, its expiry, and where it was requested.
/// Votes name its `digest`, which stays the same when a later release upgrades the stored plan.
public record Request(Plan plan, Digest digest, Rule rule, Instant posted, Instant expires, Origin origin) {
    public static Request of(Plan plan, Rule rule, Instant now, Origin origin) {
        return new Request(plan, StoredJson.digestOfNew(plan), rule, now, now.plus(rule.expires()), origin);
    }

    public String asker() {
        return plan.ask().asker();
    }

    /// Checks whether the plan can be voted on at this time. A plan posted after `now` counts as expired: the clock
    /// was set back, so the plan's age is unknown.
    public boolean isOpen(Instant now) {
        return !now.isBefore(posted) && now.isBefore(expires);
    }

    /// `needs 1 approval from etcd-oncall (not alice)`.
    public String describeNeededVotes() {
        return describeNeededVotes(List.of());
    }

    /// What is still missing after these votes: `needs 1 more approval from etcd-oncall (not alice)`.
    public String describeNeededVotes(List<Vote> votes) {
        return "needs " + describeMissingVotes(votes) + " from " + approverGroups() + " (not " + asker() + ")"
                + describePlace(votes);
    }

    private String describePlace(List<Vote> votes) {
        if (TerminalApproval.isNext(this, votes)) {
            return ", in the terminal";
        }
        return TerminalApproval.isMissing(this, votes) ? ", one of them in the terminal" : "";
    }

    /// Says why the plan needs this many approvals, if the size of the team has decided that.
    public Optional<String> explainApprovals() {
        if (!rule.fitsTeam()) {
            return Optional.empty();
        }
        return Optional.of(
                rule.approvals() == 1
                        ? "One approval is enough, because fewer than two people besides " + asker() + " can approve."
                        : "Two approvals are needed, because at least two people besides " + asker() + " can approve.");
    }

    /// How many more people must approve.
    public int countMissingVotes(List<? extends Vote> votes) {
        var given = Vote.approvals(votes).stream().map(Vote::person).distinct().count();
        return (int) Math.max(0, rule.approvals() - given);
    }

    /// `1 approval`, or `1 more approval`.
    public String describeMissingVotes(List<Vote> votes) {
        return Amounts.count(
                Math.max(1, countMissingVotes(votes)), Vote.approvals(votes).isEmpty() ? "approval" : "more approval");
    }

    /// `etcd-oncall or platform-leads`.
    public String approverGroups() {
        return String.join(" or ", new TreeSet<>(rule.from()));
    }
}
