package dev.quorate.core.approval;

import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Remark;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The policy's decision on a request and its votes. Pure: the same votes and time give the same decision.
public sealed interface ApprovalDecision {
    /// `missing` more people must approve.
    record Waiting(int missing) implements ApprovalDecision {}

    record Permitted(Permit permit) implements ApprovalDecision {}

    record Denied(Vote.No vote) implements ApprovalDecision {}

    record Expired(Instant since) implements ApprovalDecision {}

    /// The vote that was offered does not count, and why.
    record NotCounted(Refusal refusal) implements ApprovalDecision {}

    /// Returns the decision with one more vote. That vote counts only if [ApprovalEligibility] has no objection.
    static ApprovalDecision withVote(
            Request request, List<Vote> counted, Vote offered, ConsentFacts facts, Instant now) {
        return ApprovalEligibility.checkVote(request, counted, offered, facts, now)
                .<ApprovalDecision>map(NotCounted::new)
                .orElseGet(() -> {
                    var all = new ArrayList<>(counted);
                    all.add(offered);
                    return of(request, all, now);
                });
    }

    /// Returns the decision on votes that were each accepted when cast. Checks them against the rule again, so that a
    /// vote read from a damaged record cannot yield a permit.
    static ApprovalDecision of(Request request, List<Vote> votes, Instant now) {
        var denial = Vote.findDenial(votes);
        if (denial.isPresent()) {
            return new Denied(denial.get());
        }
        var digest = request.digest();
        var yes = Vote.approvals(votes).stream()
                .filter(vote -> ApprovalEligibility.isValidStoredVote(request, digest, vote))
                .toList();
        var missing = request.countMissingVotes(yes);
        if (missing == 0 && !lacksReason(request, yes) && !TerminalApproval.isMissing(request, yes)) {
            return new Permitted(new Permit(request, yes));
        }
        return now.isBefore(request.expires()) ? new Waiting(Math.max(1, missing)) : new Expired(request.expires());
    }

    /// The reason on record: the asker's, the first that an approver gave, or the finding for which the bot advises
    /// the plan.
    static Optional<String> findReason(Request request, List<? extends Vote> votes) {
        return request.plan()
                .ask()
                .reason()
                .filter(why -> !why.isBlank())
                .or(() -> Vote.approvals(votes).stream()
                        .flatMap(vote -> vote.reason().stream())
                        .filter(why -> !why.isBlank())
                        .findFirst())
                .or(() -> request.plan()
                        .remarks()
                        .wordsOfKind(Remark.Kind.ADVISED)
                        .findFirst());
    }

    /// Whether the rule wants a reason that neither the request nor any of these votes gave.
    static boolean lacksReason(Request request, List<? extends Vote> votes) {
        return request.rule().reason() && findReason(request, votes).isEmpty();
    }

    /// Returns the full command for the next approver: `approve 7f3a91c2 on prod-eu because ...`.
    static String approveCommand(Request request, List<? extends Vote> votes) {
        return "approve " + request.digest().brief()
                + (request.rule().typeClusterName()
                        ? " on " + request.plan().ask().cluster()
                        : "")
                + (lacksReason(request, votes) ? " because ..." : "");
    }
}
