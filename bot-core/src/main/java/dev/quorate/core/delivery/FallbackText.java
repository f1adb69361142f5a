package dev.quorate.core.delivery;

import dev.quorate.core.notice.Notice;

/// What is told of something that cannot be told as it is.
final class FallbackText {
    private static final int MOST = 600;

    private FallbackText() {}

    /// A long text cut to what one looks at.
    static String first(String text) {
        var points = text.codePointCount(0, text.length());
        return points <= MOST ? text : text.substring(0, text.offsetByCodePoints(0, MOST)) + " ...";
    }

    /// The gist in words that are ours alone: nothing in it is from people, hosts or commands, at which a proxy on the
    /// way could take offense.
    static String gist(Notice notice) {
        return switch (notice) {
            case Notice.StepChanged step ->
                "Plan " + step.plan() + ", " + step.mark() + ": " + step.state().word() + ".";
            case Notice.RunChanged run ->
                "Plan " + run.plan() + ": " + run.state().word() + ".";
            case Notice.VoteCast vote ->
                "A vote on plan " + vote.plan() + (vote.counted() ? " counts." : " does not count.");
            case Notice.HealthSeen seen -> seen.healthy() ? "The cluster is healthy." : "The cluster is not healthy.";
            case Notice.Refused _ -> "I did not do what was asked.";
            case Notice.Broken _ -> "Something of mine broke.";
            case Notice.CardShown _,
                    Notice.PlanPreviewed _,
                    Notice.HostLines _,
                    Notice.HostSpill _,
                    Notice.Answered _,
                    Notice.Offered _,
                    Notice.AlreadyAsked _ -> "There is an answer that does not get through.";
        };
    }
}
