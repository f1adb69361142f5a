package dev.quorate.core.cluster.members;

import dev.quorate.core.text.Amounts;

/// Voters and how many of them are proven healthy; unknown counts as not healthy. Printed
/// `voters/healthy/quorum`.
public record Quorum(int voters, int healthy) {
    public Quorum {
        if (voters < 0 || healthy < 0 || healthy > voters) {
            throw new IllegalArgumentException(healthy + " healthy of " + voters + " voters");
        }
    }

    /// Half plus one.
    public int majority() {
        return voters / 2 + 1;
    }

    /// Failures that can still happen now without losing quorum; negative when it is lost.
    public int failureTolerance() {
        return healthy - majority();
    }

    public boolean holds() {
        return failureTolerance() >= 0;
    }

    /// The one wording of a cluster's health, for a row or a line: `2 of 3 members up, can lose 0`. Learners do not
    /// count. Without a quorum no member proves healthy although it runs, so a count of zero is left out.
    public String words() {
        if (healthy == 0) {
            return "no quorum";
        }
        return count() + " up, " + (holds() ? "can lose " + failureTolerance() : "no quorum");
    }

    /// The same count as a clause of a sentence: `2 of 3 members are up`.
    public String tally() {
        return count() + (healthy == 1 || voters == 1 ? " is up" : " are up");
    }

    /// Returns a sentence with a leading space that follows such a count, or nothing if there is no learner.
    public static String noteLearners(long learners) {
        return learners == 0
                ? ""
                : " The cluster also has " + Amounts.count(learners, "learner") + ", which cannot vote.";
    }

    private String count() {
        return healthy + " of " + Amounts.count(voters, "member");
    }

    @Override
    public String toString() {
        return voters + "/" + healthy + "/" + majority();
    }
}
