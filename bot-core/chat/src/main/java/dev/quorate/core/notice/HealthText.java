package dev.quorate.core.notice;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.detect.Availability;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.fingerprint.FingerprintReader;
import dev.quorate.core.fingerprint.MemberFact;
import dev.quorate.core.incident.Service;
import dev.quorate.core.plan.Effects;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import java.util.Optional;

/// Describes the health of a run's cluster in one sentence.

public final class HealthText {
    private static final String NO_QUORUM_TEXT = "The cluster has no quorum now, so reads and writes fail.";

    private HealthText() {}

    /// Describes what an observation has just shown.
    public static String describeNow(ClusterState seen) {
        return switch (Availability.of(seen)) {
            case Availability.Serving(var clear, _) -> describeMembers(clear);
            case Availability.RefusingWrites(var clear) ->
                describeMembers(clear) + " " + Service.REFUSING_WRITES.describe();
            case Availability.NoReadyPod(var clear) -> describeMembers(clear) + " No pod is ready for clients.";
            case Availability.MajorityClosed(var clear) ->
                describeMembers(clear) + " New clients cannot connect to most members.";
            case Availability.NoValidCertificate _, Availability.Unreachable _ -> "I cannot connect to any member now.";
            case Availability.Defragmenting _ -> "The cluster is being defragmented now, so reads and writes wait.";
            case Availability.NoQuorum _ -> NO_QUORUM_TEXT;
            case Availability.ListsDiffer _ -> "Now the cluster serves, but its member lists differ.";
            case Availability.Split _ -> Service.SPLIT.describe();
            case Availability.Unseen _ -> "I cannot determine the health of the cluster now.";
        };
    }

    private static String describeMembers(ClusterHealth.Clear clear) {
        return "Now " + describeQuorum(clear.quorum()) + "."
                + Quorum.noteLearners(clear.learners().size());
    }

    /// Says in a clause why a step that needs a healthy cluster cannot run.
    public static String explainUnclearHealth(ClusterState seen) {
        return Availability.of(seen) instanceof Availability.NoQuorum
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
    static String describeAfterStep(RunEvent.Verified step, Plan plan) {
        if (step.quorum().holds()) {
            return describeQuorum(step.quorum()) + ".";
        }
        var isExpected =
                !step.mark().isUndo() && plansNoQuorum(plan, step.mark().step());
        if (!hasNoQuorum(step.seen())) {
            return "I cannot confirm a quorum at this point.";
        }
        return isExpected ? "The cluster has no quorum, which is expected at this step of the plan." : NO_QUORUM_TEXT;
    }

    /// The plan's arithmetic does not count the short stop of a lone member that is restarted.
    private static boolean plansNoQuorum(Plan plan, int step) {
        var members = plan.membersAfter(step);
        var effects = plan.step(step).effects();
        var stopsEveryVoter = effects.etcd() instanceof Effects.Lifecycle.Stopped
                && members.seats().stream()
                        .filter(Arithmetic.Seat::voter)
                        .allMatch(seat -> effects.host().equals(Optional.of(seat.address())));
        return !members.quorum().holds() || stopsEveryVoter;
    }

    /// Describes what the last step of a completed plan has shown.
    static String describeAtEnd(RunEvent.Verified last, Plan plan) {
        if (last.quorum().holds()) {
            return "Now " + last.quorum().words() + ".";
        }
        if (!hasNoQuorum(last.seen())) {
            return "I cannot confirm that the cluster has a quorum.";
        }
        return plan.start().quorum().holds()
                ? NO_QUORUM_TEXT
                : "As before this plan, the cluster has no quorum, so reads and writes still fail.";
    }

    private static long countLearners(Fingerprint seen) {
        return new FingerprintReader(seen)
                .members().values().stream().filter(MemberFact::learner).count();
    }

    private static boolean hasNoQuorum(Fingerprint seen) {
        return new FingerprintReader(seen).hasNoQuorum() && !mayHideQuorum(seen);
    }

    /// If etcd runs on most hosts, the bot may only have failed to connect.
    private static boolean mayHideQuorum(Fingerprint seen) {
        var facts = new FingerprintReader(seen);
        var running = seen.hosts().stream().filter(facts::isRunningOn);
        return facts.hasNoQuorum() && 2 * running.count() > seen.hosts().size();
    }

    /// Replaces the count of a plan that begins without a member that is seen healthy, although most of them run.
    public static Optional<String> describeHiddenQuorum(Plan plan, Quorum count) {
        return Optional.of("no member seen healthy")
                .filter(_ -> count.healthy() == 0 && mayHideQuorum(plan.fingerprint()));
    }

    static String describeCount(Plan plan, Quorum count) {
        return describeHiddenQuorum(plan, count).orElseGet(count::words);
    }

    /// Warns explicitly if one more failure would stop the cluster.
    private static String describeQuorum(Quorum quorum) {
        return quorum.failureTolerance() == 0
                ? quorum.tally()
                        + (quorum.healthy() == quorum.voters()
                                ? ", but one failure would stop the cluster"
                                : ", and one more failure stops the cluster")
                : quorum.words();
    }
}
