package dev.quorate.core.delivery.channel;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.run.RunState;

/// Replacement texts for a notice that cannot be posted as it is.
final class FallbackText {
    private static final int MAX_LENGTH = 600;

    private FallbackText() {}

    /// Truncates a long text to a readable length.
    static String truncate(String text) {
        var points = text.codePointCount(0, text.length());
        return points <= MAX_LENGTH ? text : text.substring(0, text.offsetByCodePoints(0, MAX_LENGTH)) + " ...";
    }

    /// Summarizes a notice in our own words only. Text from people, hosts or commands is left out, because a proxy
    /// might block it.
    static String summarize(Notice notice) {
        return switch (notice) {
            case Notice.StepChanged step ->
                "Plan " + step.plan() + ", " + step.mark() + ": " + step.state().label() + ".";
            case Notice.RunChanged run
            when run.state() == RunState.DENIED -> "Plan " + run.plan() + ": ended without a change.";
            case Notice.RunChanged run ->
                "Plan " + run.plan() + ": " + run.state().label() + ".";
            case Notice.VoteCast vote ->
                "A vote on plan " + vote.plan() + (vote.counted() ? " counts." : " does not count.");
            case Notice.HealthSeen seen -> seen.healthy() ? "The cluster is healthy." : "The cluster is not healthy.";
            case Notice.Incident incident -> incident.headlineOnly().text();
            case Notice.Refused _ -> "I did not do what was asked.";
            case Notice.Timed(var answer, _) -> summarize(answer);
            case Notice.Abridged(var whole, _) -> summarize(whole);
            case Notice.Broken _ -> "I hit an internal error.";
            case Notice.CardShown _,
                    Notice.PlanPreviewed _,
                    Notice.PlanAttached _,
                    Notice.HostLines _,
                    Notice.HostSpill _,
                    Notice.Answered _,
                    Notice.QuorumShown _,
                    Notice.Reported _,
                    Notice.Offered _,
                    Notice.AlreadyAsked _ -> "I have an answer that I cannot post here.";
        };
    }
}
