package dev.quorate.core.cluster;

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

    /// @deprecated Use [#failureTolerance()].
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public int slack() {
        return failureTolerance();
    }

    public boolean holds() {
        return failureTolerance() >= 0;
    }

    /// The quorum in words, for a card: `3 voters, 2 healthy, quorum 2, can lose 0`.
    public String words() {
        return Amounts.count(voters, "voter") + ", " + healthy + " healthy, quorum " + majority()
                + (holds() ? ", can lose " + failureTolerance() : ", " + -failureTolerance() + " short");
    }

    /// The count as a clause of a sentence: `2 of 3 voters are healthy`.
    public String tally() {
        return healthy + " of " + Amounts.count(voters, "voter") + (healthy == 1 || voters == 1 ? " is" : " are")
                + " healthy";
    }

    @Override
    public String toString() {
        return voters + "/" + healthy + "/" + majority();
    }
}
