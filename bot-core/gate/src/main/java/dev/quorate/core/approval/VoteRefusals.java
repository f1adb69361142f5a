package dev.quorate.core.approval;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The texts that tell people why a vote does not count. All begin with the same sentence.
/// docs/operating/approval.md lists the reasons.
final class VoteRefusals {
    private VoteRefusals() {}

    private static Optional<Refusal> refuse(RefusalCode code, String why, String instead) {
        return Optional.of(new Refusal(code, ApprovalEligibility.NOT_COUNTED, why, instead));
    }

    private static String shortDigest(Request request) {
        return request.digest().brief();
    }

    static Optional<Refusal> wrongPlanOrPerson(Request request) {
        return refuse(
                RefusalCode.UNKNOWN_ACCOUNT,
                "The vote names another plan or person.",
                "Vote on " + shortDigest(request) + " yourself.");
    }

    static Optional<Refusal> planExpired(Request request, Instant now) {
        return now.isBefore(request.posted())
                ? refuse(
                        RefusalCode.PLAN_EXPIRED,
                        "Plan " + shortDigest(request) + " was posted at " + Utc.day(request.posted())
                                + ", and my clock says " + Utc.day(now)
                                + ". The clock was set back, so I cannot tell how old the plan is.",
                        "Ask for a new plan.")
                : refuse(
                        RefusalCode.PLAN_EXPIRED,
                        "Plan " + shortDigest(request) + " expired at " + Utc.clock(request.expires()) + ".",
                        "Ask for a new plan.");
    }

    static Optional<Refusal> selfApproval(Request request, String person) {
        var asker = request.asker();
        return refuse(
                RefusalCode.SECOND_PERSON_NEEDED,
                person.equals(asker)
                        ? asker + " asked for this plan, and nobody can approve their own plan."
                        : person + " is using an account of " + asker
                                + ", who asked for this plan. Nobody can approve their own plan.",
                "Get somebody else in " + request.rule().groupNames() + " to say `"
                        + ApprovalDecision.approveCommand(request, List.of()) + "`.");
    }

    static Refusal sharedLogin(Request request, String what, String why) {
        return new Refusal(
                RefusalCode.SECOND_PERSON_NEEDED,
                what,
                why,
                "Get somebody else in " + request.rule().groupNames() + " to say it from their own login.");
    }

    static Optional<Refusal> notInGroup(Request request, String person) {
        var groups = request.rule().groupNames();
        return refuse(
                RefusalCode.NOT_AUTHORIZED, person + " is not in " + groups + ".", "Ask somebody in " + groups + ".");
    }

    static Optional<Refusal> planNotFullyShown(Request request, List<Vote> countedVotes, String why) {
        var brief = shortDigest(request);
        return refuse(
                RefusalCode.PLAN_NOT_SHOWN,
                "Not all of plan " + brief + " can be read here: " + why + ".",
                "Read it when it is in the thread, then say `" + ApprovalDecision.approveCommand(request, countedVotes)
                        + "` again.");
    }

    static Optional<Refusal> refusedByChat(Refusal doubt) {
        return refuse(doubt.code(), doubt.why(), doubt.instead());
    }

    /// Refuses a vote because the asker, who is one of the two required people, does not count.
    static Optional<Refusal> askerDoesNotCount(
            RefusalCode code, Request request, List<Vote> countedVotes, String why, boolean isPermanent) {
        return refuse(
                code,
                why,
                isPermanent
                        ? "Ask for a new plan."
                        : "Say `" + ApprovalDecision.approveCommand(request, countedVotes) + "` again in a minute.");
    }

    static Optional<Refusal> denialWithoutReason(Request request) {
        return refuse(
                RefusalCode.REASON_NEEDED,
                "A denial needs a reason.",
                "Say `deny " + shortDigest(request) + " because ...`.");
    }

    static Optional<Refusal> votedAlready(String person) {
        return refuse(
                RefusalCode.SECOND_PERSON_NEEDED,
                person + " has voted already.",
                "Another person must approve the plan.");
    }

    static Optional<Refusal> approvalOutsideTerminal(Request request, List<Vote> countedVotes) {
        return refuse(
                RefusalCode.WRONG_ROOM,
                "The policy demands that one approval of this plan comes from the terminal, and not from a chat"
                        + " service.",
                TerminalApproval.HOW + " `" + ApprovalDecision.approveCommand(request, countedVotes) + "`.");
    }

    static Optional<Refusal> commandOutsideTerminal(Request request, String word) {
        return Optional.of(new Refusal(
                RefusalCode.WRONG_ROOM,
                "I did nothing.",
                "The policy demands that this run is continued from the terminal, and not from a chat service.",
                TerminalApproval.HOW + " `" + word + " " + shortDigest(request)
                        + "`. If too few people can do that, `abort` the run, and ask for a new plan."));
    }

    static Optional<Refusal> wrongClusterNamed(Request request, List<Vote> countedVotes, ClusterName named) {
        var cluster = request.plan().ask().cluster();
        return refuse(
                RefusalCode.CLUSTER_NAME_NEEDED,
                "Plan " + shortDigest(request) + " is for " + cluster + ", not for " + named + ".",
                "Say `approve " + shortDigest(request) + " on " + cluster
                        + (ApprovalDecision.lacksReason(request, countedVotes) ? " because ..." : "") + "`, if "
                        + cluster
                        + " is what you mean.");
    }

    static Optional<Refusal> approvalWithoutReason(Request request, List<Vote> countedVotes) {
        return refuse(
                RefusalCode.REASON_NEEDED,
                "A " + request.plan().risk().word()
                        + " plan needs a reason for the audit record, and the request gave none.",
                "Say `" + ApprovalDecision.approveCommand(request, countedVotes) + "`.");
    }

    static Optional<Refusal> clusterNameMissing(Request request, List<Vote> countedVotes) {
        return refuse(
                RefusalCode.CLUSTER_NAME_NEEDED,
                "A " + request.plan().risk().word() + " plan can only be approved together with the cluster's name.",
                "Say `" + ApprovalDecision.approveCommand(request, countedVotes) + "`, if "
                        + request.plan().ask().cluster() + " is what you mean.");
    }

    static Optional<Refusal> secondPersonNeeded(Request request, boolean hasChanged, String word) {
        var asker = request.asker();
        return Optional.of(new Refusal(
                RefusalCode.SECOND_PERSON_NEEDED,
                "I did nothing.",
                (hasChanged
                                ? "The plan was approved until " + Utc.day(request.expires()) + ", which has passed"
                                : "Nothing has been changed yet")
                        + ", and " + asker + " asked for it. A second person must agree to continue.",
                "Get somebody else in " + request.rule().groupNames() + " to say `" + word + "`."));
    }

    static String describeMissingConsent(Request request, PlanSupporters support) {
        var people = support.people().keySet();
        return "Nothing has been changed yet. To continue, " + (request.rule().approvals() + 1)
                + " people must agree, including " + request.rule().approvals() + " from "
                + request.rule().groupNames()
                + " other than " + request.asker() + ". So far, "
                + (people.isEmpty()
                        ? "nobody agrees"
                        : "only " + Amounts.list(people) + Amounts.plural(people.size(), " agrees", " agree"))
                + ".";
    }

    /// Ends the text with one full stop.
    static String withFullStop(String text) {
        return text.endsWith(".") ? text : text + ".";
    }
}
