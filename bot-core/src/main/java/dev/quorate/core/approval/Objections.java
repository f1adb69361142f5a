package dev.quorate.core.approval;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.Utc;
import dev.quorate.core.plan.Refusal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The texts that tell people why a vote does not count. All begin with the same sentence.
/// docs/operating/approval.md lists the reasons.
final class Objections {
    private Objections() {}

    private static Optional<Refusal> no(String why, String instead) {
        return Optional.of(new Refusal(Eligibility.NOT_COUNTED, why, instead));
    }

    private static String brief(Request request) {
        return request.plan().digest().brief();
    }

    static Optional<Refusal> anotherPlanOrPerson(Request request) {
        return no("The vote names another plan or person.", "Vote on " + brief(request) + " yourself.");
    }

    static Optional<Refusal> over(Request request, Instant now) {
        return now.isBefore(request.posted())
                ? no(
                        "Plan " + brief(request) + " was posted at " + Utc.day(request.posted())
                                + ", and my clock says " + Utc.day(now)
                                + ". The clock was set back, so I cannot tell how old the plan is.",
                        "Ask for a new plan.")
                : no(
                        "Plan " + brief(request) + " expired at " + Utc.clock(request.expires()) + ".",
                        "Ask for a new plan.");
    }

    static Optional<Refusal> asker(Request request, String person) {
        var asker = request.asker();
        return no(
                person.equals(asker)
                        ? asker + " asked for this plan, and nobody can approve their own plan."
                        : person + " speaks from an account of " + asker
                                + ", who asked for this plan. Nobody can approve their own plan.",
                "Get somebody else in " + request.rule().groups() + " to say `approve " + brief(request) + "`.");
    }

    static Refusal sharedLogin(Request request, String what, String why) {
        return new Refusal(
                what, why, "Get somebody else in " + request.rule().groups() + " to say it from their own login.");
    }

    static Optional<Refusal> outsider(Request request, String person) {
        var groups = request.rule().groups();
        return no(person + " is not in " + groups + ".", "Ask somebody in " + groups + ".");
    }

    static Optional<Refusal> unread(Request request, String why) {
        var brief = brief(request);
        return no(
                "Not all of plan " + brief + " can be read here: " + why + ".",
                "Read it when it is in the thread, then say `approve " + brief + "` again.");
    }

    static Optional<Refusal> refusedByChat(Refusal doubt) {
        return no(doubt.why(), doubt.instead());
    }

    /// Refuses a vote because the asker, who is one of the two required people, does not count.
    static Optional<Refusal> alone(Request request, String why, boolean forGood) {
        return no(why, forGood ? "Ask for a new plan." : "Say `approve " + brief(request) + "` again in a minute.");
    }

    static Optional<Refusal> noReason(Request request) {
        return no("A denial needs a reason.", "Say `deny " + brief(request) + " because ...`.");
    }

    static Optional<Refusal> votedAlready(String person) {
        return no(person + " has voted already.", "Another person is needed.");
    }

    static Optional<Refusal> anotherCluster(Request request, List<Vote> counted, ClusterName named) {
        var cluster = request.plan().ask().cluster();
        return no(
                "Plan " + brief(request) + " is for " + cluster + ", not for " + named + ".",
                "Say `approve " + brief(request) + " on " + cluster
                        + (Ruling.lacksReason(request, counted) ? " because ..." : "") + "`, if " + cluster
                        + " is what you mean.");
    }

    static Optional<Refusal> unreasoned(Request request, List<Vote> counted) {
        return no(
                "A " + request.plan().risk().word() + " plan needs a reason on record, and the request gave none.",
                "Say `" + Ruling.approval(request, counted) + "`.");
    }

    static Optional<Refusal> unnamed(Request request, List<Vote> counted) {
        return no(
                "A " + request.plan().risk().word() + " plan is approved by typing the cluster's name.",
                "Say `" + Ruling.approval(request, counted) + "`, if "
                        + request.plan().ask().cluster() + " is what you mean.");
    }

    static Optional<Refusal> askerAlone(Request request, boolean touched, String word) {
        var asker = request.asker();
        return Optional.of(new Refusal(
                "I did nothing.",
                (touched
                                ? "The plan was approved until " + Utc.day(request.expires()) + ", which has passed"
                                : "Nothing has been changed yet")
                        + ", and " + asker + " asked for it. A second person must agree to continue.",
                "Get somebody else in " + request.rule().groups() + " to say `" + word + "`."));
    }

    static String tooFew(Request request, Support support) {
        var people = support.people().keySet();
        return "Nothing has been changed yet, and right now "
                + (people.isEmpty()
                        ? "nobody is"
                        : "only " + String.join(", ", people) + " " + Amounts.plural(people.size(), "is", "are"))
                + " for it. It takes " + (request.rule().approvals() + 1) + " people, "
                + request.rule().approvals()
                + " of them of " + request.rule().groups() + " and not " + request.asker() + ".";
    }

    /// Ends the text with one full stop.
    static String sentence(String text) {
        return text.endsWith(".") ? text : text + ".";
    }
}
