package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.SpaceCheck;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.text.Amounts;
import java.util.Optional;

/// Read-only steps that observe the cluster until a condition holds.
public final class VerifySteps {
    private static final long CHEAP_COMPARE_BYTES = 64L << 20;

    private VerifySteps() {}

    /// Verifies that there are exactly this many voters, all healthy, and no write up to `revision` is lost.
    public static Step allHealthy(Ask ask, int voters, long revision, int waitSeconds) {
        return waitUntil(ask, allHealthyTitle(voters), new ClusterCheck.AllHealthy(voters, revision), waitSeconds);
    }

    /// Like `allHealthy`, for a recovery, which also brings back a cluster whose database is full.
    public static Step allRecovered(Ask ask, int voters) {
        return waitUntil(ask, allHealthyTitle(voters), new RecoveryCheck.AllBack(voters), 60);
    }

    /// Verifies that at least this many voters are healthy.
    public static Step votersHealthy(Ask ask, int voters, int waitSeconds) {
        var check = new ClusterCheck.HealthyVoters(voters);
        return waitUntil(
                ask,
                "Verify that " + Amounts.count(voters, "member is", "members are") + " healthy",
                check,
                waitSeconds);
    }

    public static String allHealthyTitle(int voters) {
        return switch (voters) {
            case 1 -> "Verify that the only member is healthy";
            case 2 -> "Verify that both members are healthy";
            default -> "Verify that all " + voters + " members are healthy";
        };
    }

    /// Returns the last step of every membership change: this many voters exist and hold the same data. Hashing a
    /// large database is slow, and a compaction in between requires another try.
    public static Step compareData(Ask ask, int voters) {
        return waitUntil(ask, "Compare the data of all members", new DataCheck.SameData(voters), 600);
    }

    /// Returns a remark on the comparison's cost if clients would notice it. etcd applies no write while it hashes.
    static Optional<String> describeCompareCost(ClusterState seen) {
        var inUse = seen.answered().stream()
                .mapToLong(view -> view.status().dbInUseBytes())
                .max()
                .orElse(0);
        return inUse > CHEAP_COMPARE_BYTES
                ? Optional.of("Writes pause while I compare the data, because each member in turn reads its whole"
                        + " database (" + Amounts.bytes(inUse) + " in use). The pause is longer on a slow disk.")
                : Optional.empty();
    }

    static Step belowQuota(String learner, Url peerUrl, long quota) {
        return waitUntil(
                peerUrl.toString(),
                "Verify that " + learner + " is below its quota",
                new SpaceCheck.FitsQuota(peerUrl, quota),
                30);
    }

    public static Step waitUntil(Ask ask, String title, Check after, int waitSeconds) {
        return waitUntil(ask.cluster().value(), title, after, waitSeconds);
    }

    static Step waitUntil(String target, String title, Check after, int waitSeconds) {
        var before = new Check.Anything();
        return new Step(
                title, Risk.READ_ONLY, target, before, new Action.Look(), after, new Undo.NotNeeded(), waitSeconds);
    }
}
