package dev.quorate.core.approval;

import dev.quorate.core.plan.Digest;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Decides whose approval counts, for which plan, and until when. These rules exist only here. They are checked
/// at each vote, where an unknown fact counts against it. Right before the first change they are checked again, except
/// for whether the plan can be read.
///
/// - **For which plan**: the one whose digest is in the vote, and in the cluster that the vote names, if any.
/// - **Whose**: as many approvers as the rule requires, plus the asker. Each is a different configured person,
///   and still the same person as when they spoke. Their chat vouches for their account, and they can read the
///   whole plan there. Approvers are in a group of the rule, and none of their accounts was the asker's. No login
///   stands behind two of them.
/// - **From where**: from any chat, unless the rule demands a [TerminalApproval].
/// - **Until when**: from the posting of the plan until it expires, unless the person withdraws. A run that is
///   paused before its first change, or after the plan has expired, needs consent from somebody other than the
///   asker.
public final class ApprovalEligibility {
    /// The first sentence of every refusal of a vote.
    public static final String NOT_COUNTED = "The vote does not count.";

    private ApprovalEligibility() {}

    /// A reason why a person's approval does not count, whenever it is checked.
    private enum Disqualification {
        NOT_KNOWN,
        ASKER,
        OUTSIDER,
        IN_DOUBT
    }

    private static Optional<Disqualification> findDisqualification(
            Request request, String name, String account, AccountStatus now) {
        if (now.person().filter(person -> person.name().equals(name)).isEmpty()) {
            return Optional.of(Disqualification.NOT_KNOWN);
        }
        if (name.equals(request.asker())
                || request.origin().accounts().contains(account)
                || request.origin().accounts().contains(SudoLogins.stripLogin(account))) {
            return Optional.of(Disqualification.ASKER);
        }
        if (now.person().filter(request.rule()::allows).isEmpty()) {
            return Optional.of(Disqualification.OUTSIDER);
        }
        return now.doubt().map(_ -> Disqualification.IN_DOUBT);
    }

    /// Checks that there are enough people: one more than the required approvals, with or without the asker.
    public static boolean hasEnoughPeople(Request request, Set<String> people) {
        var approvals = request.rule().approvals();
        var others = people.contains(request.asker()) ? people.size() - 1 : people.size();
        return others >= approvals && people.size() > approvals;
    }

    /// Returns why this vote does not count, worded for the voter.
    static Optional<Refusal> checkVote(
            Request request, List<Vote> countedVotes, Vote newVote, ConsentFacts facts, Instant now) {
        var voter = facts.voterStatus(newVote.account());
        var flaw = findDisqualification(request, newVote.person(), newVote.account(), voter);
        if (!newVote.digest().equals(request.digest()) || flaw.equals(Optional.of(Disqualification.NOT_KNOWN))) {
            return VoteRefusals.wrongPlanOrPerson(request);
        }
        if (!request.isOpen(now)) {
            return VoteRefusals.planExpired(request, now);
        }
        return switch (newVote) {
            case Vote.No no -> checkDenial(request, no, voter, flaw);
            case Vote.Yes yes ->
                flaw.flatMap(why -> refuseDisqualified(request, yes, voter, why))
                        .or(() -> SudoLogins.findSharedLogin(
                                        request, voterAccounts(countedVotes), yes.person(), yes.account())
                                .map(why -> VoteRefusals.sharedLogin(request, NOT_COUNTED, why)))
                        .or(() -> checkApprovalSource(request, countedVotes, yes))
                        .or(() -> checkApprovalWording(request, countedVotes, yes))
                        .or(() -> voter.unread()
                                .flatMap(why -> VoteRefusals.planNotFullyShown(request, countedVotes, why)))
                        .or(() -> checkAsker(request, countedVotes, facts.asker()));
        };
    }

    private static Optional<Refusal> checkAsker(Request request, List<Vote> countedVotes, AccountStatus asker) {
        var isUnknown = explainUnknownAsker(request, asker.person()).isPresent();
        var code = isUnknown
                ? RefusalCode.UNKNOWN_ACCOUNT
                : asker.doubt().map(Refusal::code).orElse(RefusalCode.PLAN_NOT_SHOWN);
        return explainIneligibleAsker(request, asker)
                .flatMap(why -> VoteRefusals.askerDoesNotCount(code, request, countedVotes, why, isUnknown));
    }

    private static Optional<Refusal> refuseDisqualified(
            Request request, Vote.Yes yes, AccountStatus now, Disqualification disqualification) {
        return switch (disqualification) {
            case NOT_KNOWN -> VoteRefusals.wrongPlanOrPerson(request);
            case ASKER -> VoteRefusals.selfApproval(request, yes.person());
            case OUTSIDER -> VoteRefusals.notInGroup(request, yes.person());
            case IN_DOUBT -> now.doubt().flatMap(VoteRefusals::refusedByChat);
        };
    }

    /// Only the asker and those who may approve may deny. Denying a plan does not require having read it.
    private static Optional<Refusal> checkDenial(
            Request request, Vote.No no, AccountStatus now, Optional<Disqualification> flaw) {
        if (flaw.equals(Optional.of(Disqualification.OUTSIDER))) {
            return VoteRefusals.notInGroup(request, no.person());
        }
        return now.doubt()
                .flatMap(VoteRefusals::refusedByChat)
                .or(() -> no.reason().isBlank() ? VoteRefusals.denialWithoutReason(request) : Optional.empty());
    }

    /// Each person has one vote. Somebody who has approved in a chat may move that vote to the terminal, because they
    /// may be the only approver with a login.
    private static Optional<Refusal> checkApprovalSource(Request request, List<Vote> countedVotes, Vote.Yes yes) {
        var isFromTerminal = TerminalApproval.isTerminalAccount(yes.account());
        if (isFromTerminal && TerminalApproval.isMissing(request, countedVotes)) {
            return Optional.empty();
        }
        if (countedVotes.stream().anyMatch(vote -> vote.person().equals(yes.person()))) {
            return VoteRefusals.votedAlready(yes.person());
        }
        return TerminalApproval.isNext(request, countedVotes)
                ? VoteRefusals.approvalOutsideTerminal(request, countedVotes)
                : Optional.empty();
    }

    /// Returns what the approver must add to the command or change in it.
    private static Optional<Refusal> checkApprovalWording(Request request, List<Vote> countedVotes, Vote.Yes yes) {
        var cluster = request.plan().ask().cluster();
        var another = yes.named().filter(named -> !named.means(cluster));
        if (another.isPresent()) {
            return VoteRefusals.wrongClusterNamed(request, countedVotes, another.get());
        }
        if (ApprovalDecision.lacksReason(request, countedVotes)
                && ApprovalDecision.lacksReason(request, List.of(yes))) {
            return VoteRefusals.approvalWithoutReason(request, countedVotes);
        }
        return request.rule().typeClusterName() && yes.named().isEmpty()
                ? VoteRefusals.clusterNameMissing(request, countedVotes)
                : Optional.empty();
    }

    /// Checks that a recorded vote can have counted, so that a damaged record does not yield a permit. Any vote
    /// that some version of the bot counted passes, so that a half-finished run continues.
    static boolean isValidStoredVote(Request request, Digest digest, Vote.Yes vote) {
        var cluster = request.plan().ask().cluster();
        return vote.digest().equals(digest)
                && !vote.person().equals(request.asker())
                && vote.at().isBefore(request.expires())
                && (!request.rule().typeClusterName()
                        || vote.named().filter(named -> named.means(cluster)).isPresent());
    }

    /// Returns one sentence on why the plan is void: its asker is not known as the same person any more.
    public static Optional<String> explainUnknownAsker(Request request, Optional<Person> asker) {
        var name = request.asker();
        var accounts = request.origin().accounts();
        return asker.isEmpty()
                ? Optional.of(name + ", who asked for this plan"
                        + (accounts.isEmpty() ? "" : " from " + accounts.getFirst())
                        + ", is not in my configuration any more.")
                : asker.map(Person::name)
                        .filter(now -> !now.equals(name))
                        .map(now -> name + " asked for this plan, and the account is " + now
                                + "'s in my configuration now. So I can no longer tell who asked.");
    }

    /// Returns one sentence on why the asker does not currently count as one of the required people.
    public static Optional<String> explainIneligibleAsker(Request request, AccountStatus asker) {
        return explainUnknownAsker(request, asker.person())
                .or(() -> asker.doubt()
                        .map(Refusal::why)
                        .or(asker::unread)
                        .map(why -> request.asker() + ", who asked for this plan, does not count at the moment: "
                                + VoteRefusals.withFullStop(why)));
    }

    /// Returns one sentence on why an approval that once counted has lapsed.
    public static Optional<String> explainLapsedVote(
            Request request, String person, String account, AccountStatus now) {
        return findDisqualification(request, person, account, now).map(disqualification -> switch (disqualification) {
            case NOT_KNOWN ->
                account + ", from which " + person + " approved, is not known as " + person + " any more.";
            case ASKER -> account + ", from which " + person + " approved, belongs to the person who asked.";
            case OUTSIDER ->
                person + ", who approved, is not in " + request.rule().groupNames() + " any more.";
            case IN_DOUBT ->
                describeLapsedVote(person, now.doubt().map(Refusal::why).orElse(""));
        });
    }

    private static String describeLapsedVote(String person, String why) {
        return "The approval of " + person + " does not count any more: " + VoteRefusals.withFullStop(why);
    }

    /// Returns one sentence on why the run cannot continue; the first reason if there are several.
    ///
    /// - `hasChanged`: whether something was already changed. Until then, a plan whose asker is gone is void, no
    ///   matter who else supports it
    public static Optional<String> checkRemainingConsent(
            Request request, PlanSupporters support, boolean hasChanged, ConsentFacts facts) {
        var orphaned = explainUnknownAsker(request, facts.asker().person());
        if (orphaned.isPresent() && !hasChanged) {
            return orphaned;
        }
        var why = new ArrayList<String>();
        var people = new HashSet<String>();
        support.people()
                .forEach((person, account) -> explainLapsedVote(request, facts, person, account)
                        .ifPresentOrElse(why::add, () -> people.add(person)));
        return hasEnoughPeople(request, people)
                ? Optional.empty()
                : Optional.of(why.isEmpty() ? VoteRefusals.describeMissingConsent(request, support) : why.getFirst());
    }

    private static Optional<String> explainLapsedVote(
            Request request, ConsentFacts facts, String person, String account) {
        return person.equals(request.asker())
                ? explainIneligibleAsker(request, facts.asker())
                : explainLapsedVote(request, person, account, facts.voterStatus(account));
    }

    /// Returns why a `resume` or `retry` from this account is not another person's consent.
    public static Optional<Refusal> refuseSharedLogin(
            Request request, List<Vote> votes, PlanSupporters support, String person, String account) {
        return SudoLogins.findSharedLogin(
                        request,
                        Stream.concat(voterAccounts(votes), support.people().entrySet().stream()),
                        person,
                        account)
                .map(why -> VoteRefusals.sharedLogin(request, "I did nothing.", why));
    }

    /// Returns why a `resume` or `retry` from this account does not count under a rule that demands the terminal.
    ///
    /// - `current`: the policy of now. Somebody who suspects the chat turns the demand on while a run is stopped
    public static Optional<Refusal> refuseOutsideTerminal(
            Request request, ApprovalPolicy current, String account, String word) {
        var isDemanded = request.rule().terminalApproval()
                || current.ruleFor(request.plan()).terminalApproval();
        return isDemanded && !TerminalApproval.isTerminalAccount(account)
                ? VoteRefusals.commandOutsideTerminal(request, word)
                : Optional.empty();
    }

    private static Stream<Map.Entry<String, String>> voterAccounts(List<Vote> votes) {
        return votes.stream().map(vote -> Map.entry(vote.person(), vote.account()));
    }

    /// Describes who must still consent to a run that is paused before its first change.
    public static String describeMissingConsent(Request request, PlanSupporters support) {
        return VoteRefusals.describeMissingConsent(request, support);
    }

    /// Returns the lapsed votes, each with its reason. Checks only the voters that are in `facts`.
    public static Map<Vote, String> findLapsedVotes(Request request, List<Vote> votes, ConsentFacts facts) {
        var lapsed = new LinkedHashMap<Vote, String>();
        for (var vote : votes) {
            if (vote instanceof Vote.Yes && facts.voters().containsKey(vote.account())) {
                explainLapsedVote(request, vote.person(), vote.account(), facts.voterStatus(vote.account()))
                        .ifPresent(why -> lapsed.put(vote, why));
            }
        }
        return lapsed;
    }

    /// Returns why the asker's `resume` or `retry` is not enough to continue a run.
    ///
    /// - `hasExpired`: whether the plan has expired
    public static Optional<Refusal> refuseAskerAlone(
            Request request, PlanSupporters support, boolean hasChanged, boolean hasExpired, String word) {
        if (hasChanged && !hasExpired) {
            return Optional.empty();
        }
        // An asker who said `stop` first renews their own support. Then another person must consent.
        if (!hasChanged && !support.people().containsKey(request.asker())) {
            return Optional.empty();
        }
        return VoteRefusals.secondPersonNeeded(request, hasChanged, word);
    }
}
