package dev.quorate.core.notice;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Fingerprint;
import dev.quorate.core.cluster.MemberFact;
import dev.quorate.core.cluster.Quorum;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;

/// Describes the health of a run's cluster in one sentence.

public final class HealthText {
    private HealthText() {}

    /// Describes what an observation has just shown.
    public static String describeNow(ClusterState seen) {
        return switch (seen.health()) {
            case ClusterHealth.Clear clear ->
                "Now " + describeQuorum(clear.quorum()) + "."
                        + Quorum.noteLearners(clear.learners().size());
            case ClusterHealth.NoQuorum _ -> "The cluster has no quorum now, so reads and writes fail.";
            case ClusterHealth.Blind _ -> "I cannot determine the health of the cluster now.";
        };
    }

    /// Says in a clause why a step that needs a healthy cluster cannot run.
    public static String explainUnclearHealth(ClusterState seen) {
        return seen.health() instanceof ClusterHealth.NoQuorum
                ? "this needs a quorum, and the cluster has none"
                : "I cannot determine the cluster's health right now";
    }

    /// Describes what the run saw when it last verified a step.
    static String describeLastSeen(RunProgress run) {
        if (run.quorum().holds()) {
            return "Health at my last check: " + run.quorum().words() + "."
                    + Quorum.noteLearners(countLearners(run.baseline()));
        }
        return hasNoQuorum(run.baseline())
                ? "At my last check, the cluster had no quorum, so reads and writes failed."
                : "At my last check, I could not confirm that the cluster has a quorum.";
    }

    /// Describes what the verification of a step has just shown.
    static String describeAfterStep(RunEvent.Verified step) {
        if (step.quorum().holds()) {
            return describeQuorum(step.quorum()) + ".";
        }
        return hasNoQuorum(step.seen())
                ? "The cluster has no quorum at this point."
                : "I cannot confirm a quorum at this point.";
    }

    private static long countLearners(Fingerprint seen) {
        return seen.facts().entrySet().stream()
                .filter(fact -> fact.getKey().startsWith("member/"))
                .flatMap(fact -> MemberFact.parse(fact.getValue()).stream())
                .filter(MemberFact::learner)
                .count();
    }

    private static boolean hasNoQuorum(Fingerprint seen) {
        return Fingerprint.NO_QUORUM.equals(seen.facts().get("cluster"));
    }

    /// Warns explicitly if one more failure would stop the cluster.
    private static String describeQuorum(Quorum quorum) {
        return quorum.failureTolerance() == 0
                ? quorum.tally() + ", and one more failure stops the cluster"
                : quorum.words();
    }
}
