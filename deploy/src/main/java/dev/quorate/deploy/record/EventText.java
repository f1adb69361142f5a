package dev.quorate.deploy.record;

import dev.quorate.core.approval.PlanProof;
import dev.quorate.core.approval.Request;
import dev.quorate.core.approval.Vote;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Describes one event for an auditor: who, what, the evidence, how long. Pure.
///
/// - `took`: the time since the step started, if the event is about a started step
/// - `total`: the time since the run was permitted, or else asked for
record EventText(Plan plan, Optional<Duration> took, Duration total) {
    /// Returns one line per line of a host's journal, and one line for any other event.
    List<String> lines(RunEvent event) {
        var all = switch (event) {
            case RunEvent.Heard output -> hostOutputLines(output);
            case RunEvent.Spilled(var last, var slice) -> {
                var lines = new ArrayList<>(hostOutputLines(last));
                lines.add(last.mark() + ", " + last.host() + " | " + slice.describe());
                yield lines;
            }
            default -> List.of(describe(event));
        };
        return all.stream().map(PodNames.of(plan)::shorten).toList();
    }

    private static List<String> hostOutputLines(RunEvent.Heard event) {
        return event.lines().stream()
                .map(line -> event.mark() + ", " + event.host() + " | " + line)
                .toList();
    }

    private String describe(RunEvent event) {
        return switch (event) {
            case RunEvent.Proposed(var request, var place, var mirrors) ->
                describeProposal(request) + ", in " + place.room() + describeMirrorRooms(mirrors);
            case RunEvent.Voted(var vote, var proof) ->
                describeVote(vote, proof.map(EventText::describeProof).orElse(""));
            case RunEvent.VoteRefused(var person, var account, var refusal) ->
                (person.isEmpty() ? "somebody unknown" : person) + " (" + account + "): " + refusal.text();
            case RunEvent.VoteLapsed(var person, var account, var why) ->
                "the vote of " + person + " (" + account + ") does not count any more: " + why;
            case RunEvent.Permitted(var by) -> "approved by " + String.join(", ", by);
            case RunEvent.Intended(var mark) -> stepTitle(mark) + ": started";
            case RunEvent.Acted(var mark, var notes) ->
                mark + ": the action succeeded" + durationSuffix() + detailSuffix(String.join("; ", notes));
            case RunEvent.Deferred(var mark, var why, var pause) ->
                mark + ": postponed, nothing was changed: " + why + "; next try in " + Amounts.duration(pause);
            case RunEvent.Unknown(var mark, var why) ->
                mark + ": the outcome is unknown" + durationSuffix() + detailSuffix(why);
            case RunEvent.NotDone(var mark, var proof) -> mark + ": it did not happen" + detailSuffix(proof);
            case RunEvent.Verified verified -> describeVerifiedStep(verified);
            case RunEvent.Failed(var mark, var why, var acted) ->
                mark + ": " + (acted ? "it was done, but could not be confirmed" : "failed") + durationSuffix()
                        + detailSuffix(why);
            case RunEvent.Repeated(_, var step) ->
                stepTitle(Mark.forward(step)) + ": lost its effect, and was started again";
            case RunEvent.Diagnosed(var findings) ->
                findings.stream()
                        .map(finding -> finding.code().id() + ": " + finding.summary())
                        .collect(Collectors.joining(" "));
            case RunEvent.Rebooted(var mark, var host, var boot) ->
                mark + ": " + host + " rebooted and still matches the plan; its boot id is " + boot;
            case RunEvent.Advanced(var mark, var how) -> mark + ": " + how;
            case RunEvent.NeedsPerson(var why, var choices) ->
                "needs a person: " + why + detailSuffix(String.join(" or ", choices));
            case RunEvent.Heard(var mark, var host, var lines) ->
                mark + ", " + host + " | " + Amounts.count(lines.size(), "line");
            case RunEvent.Spilled(var last, var slice) -> last.mark() + ", " + last.host() + " | " + slice.describe();
            case RunEvent.StopAsked(var person, var account) -> describePerson(person, account) + " asked to stop";
            case RunEvent.Stopped(var left) -> "stopped" + detailSuffix(left);
            case RunEvent.Resumed(var person, var account) -> describePerson(person, account) + " resumed it";
            case RunEvent.RetryAsked(var person, var account) -> describePerson(person, account) + " asked to retry";
            case RunEvent.AbortAsked(var person, var account) ->
                describePerson(person, account) + " asked to abort; the steps that can be undone are undone next";
            case RunEvent.KeysDeleted(var mark, var deletions) ->
                mark + " deleted keys up to revision " + deletions.getLast().revision();
            case RunEvent.Skipped(var mark) -> mark + " skipped";
            case RunEvent.Parked(var left) -> "Quorate was shut down cleanly" + detailSuffix(left);
            case RunEvent.Recovered(var where) -> "Quorate picked up the run again" + detailSuffix(where);
            case RunEvent.Closed(var state, var summary) ->
                (state == RunState.DENIED ? "ended" : state.label()) + " after " + Amounts.duration(total)
                        + detailSuffix(summary);
        };
    }

    /// `account` is empty if it was not recorded.
    private static String describePerson(String person, String account) {
        return account.isEmpty() ? person : person + " (" + account + ")";
    }

    static String nameClusterUnlessInTitle(Plan plan) {
        var cluster = plan.ask().cluster().value();
        return List.of(plan.title().split(" ", -1)).contains(cluster) ? "" : " in " + cluster;
    }

    private String describeProposal(Request request) {
        var ask = plan.ask();
        var accounts = request.origin().accounts();
        return describePerson(request.asker(), accounts.isEmpty() ? "" : accounts.getFirst()) + " asked for plan "
                + request.digest().brief() + nameClusterUnlessInTitle(plan) + ": "
                + plan.title() + ", " + Amounts.count(plan.steps().size(), "step") + ", "
                + plan.risk().word()
                + ask.reason().map(why -> ", because " + why).orElse(", no reason given") + "; "
                + request.describeNeededVotes()
                + ", until " + Timestamps.formatToSecond(request.expires());
    }

    private static String describeMirrorRooms(List<Place> mirrors) {
        return mirrors.isEmpty()
                ? ""
                : ", shown in " + mirrors.stream().map(Place::room).collect(Collectors.joining(", ")) + " too";
    }

    private static String describeProof(PlanProof proof) {
        if (proof.messages().isEmpty()) {
            return "";
        }
        var basis = switch (proof.basis()) {
            case DELIVERED -> "which " + proof.chat() + " had accepted";
            case CLICKED -> "and the vote came from its card";
            case CONFIRMED -> "as " + proof.chat() + " confirmed at the vote";
        };
        return " (the whole plan was in " + Amounts.plural(proof.messages().size(), "message ", "messages ")
                + Amounts.list(proof.messages()) + ", " + basis + ")";
    }

    private static String describeVote(Vote vote, String proof) {
        return switch (vote) {
            case Vote.Yes(var person, var account, var digest, _, var reason, var named) ->
                person + " (" + account + ") approved " + digest.brief() + proof
                        + named.map(name -> ", typing " + name).orElse("")
                        + reason.map(why -> ", because " + why).orElse("");
            case Vote.No(var person, var account, var digest, _, var reason) ->
                person + " (" + account + ") denied " + digest.brief() + ", because " + reason;
        };
    }

    private String describeVerifiedStep(RunEvent.Verified event) {
        // A step without recorded checks counts as verified.
        var outcome = event.checks().map(RunEvent.Checks::passed).orElse(true) ? "verified" : "not checked";
        return stepTitle(event.mark()) + ": " + (event.already() ? "already done" : outcome + durationSuffix())
                + detailSuffix(event.proof()) + describeEvidence(event);
    }

    /// The bracketed evidence at the end of a verified step's line.
    static String describeEvidence(RunEvent.Verified event) {
        return " [" + event.evidence().source() + " at "
                + Timestamps.formatToMilli(event.evidence().at()) + " in "
                + Amounts.duration(event.evidence().took()) + "; "
                + event.quorum().words() + describeHistory(event) + "]";
    }

    private static String describeHistory(RunEvent.Verified event) {
        return switch (event.checks().flatMap(RunEvent.Checks::history).orElse(null)) {
            case null -> "";
            case Verdict.Holds(var proof) -> "; " + proof;
            case Verdict.Unchecked(var why) -> "; " + why;
            case Verdict.Not(var why, _) -> "; " + why;
        };
    }

    private String stepTitle(Mark mark) {
        return mark + " (" + plan.step(mark.step()).title() + ")";
    }

    private String durationSuffix() {
        return took.map(time -> " after " + Amounts.duration(time)).orElse("");
    }

    private static String detailSuffix(String text) {
        return text.isEmpty() ? "" : ": " + text;
    }
}
