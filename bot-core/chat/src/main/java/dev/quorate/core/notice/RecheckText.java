package dev.quorate.core.notice;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.run.StateDrift;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import java.time.Duration;
import java.time.Instant;

/// Describes whether a plan still fits the current state of the cluster.
public final class RecheckText {
    private RecheckText() {}

    public static String of(RunProgress run, ClusterState seen, Instant now) {
        var plan = run.plan();
        var strange = StateDrift.findBlocking(run, Fingerprint.of(seen));
        var age = Duration.between(plan.observedAt(), now);
        var evidence = "I checked at " + Utc.clock(seen.at()) + ". The plan is "
                + Amounts.duration(Duration.ofSeconds(age.toSeconds())) + " old"
                + (run.state() == RunState.WAITING
                        ? " and expires at " + Utc.clock(run.request().expires()) + "."
                        : ".");
        return strange.isEmpty()
                ? "Plan " + run.digest() + " still matches the cluster. " + evidence
                : "Plan " + run.digest() + " no longer matches the cluster: "
                        + DriftText.of(strange, run.baseline())
                        + ". " + evidence + " " + describeConsequence(run);
    }

    private static String describeConsequence(RunProgress run) {
        return run.hasChangedAnything()
                ? "Unless that changes, the run stops before its next step."
                : "It will not run, so ask again for a new plan.";
    }
}
