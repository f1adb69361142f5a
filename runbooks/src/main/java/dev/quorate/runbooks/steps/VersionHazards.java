package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.Change;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.DataComparison;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.Version;
import dev.quorate.core.cluster.VersionEffect;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Step;
import java.util.List;
import java.util.stream.Stream;

/// Applies the known effects of the members' etcd version (`VersionEffect`) to a plan. Adds a remark to the card, or
/// refuses the plan if there is a better option.
public final class VersionHazards {
    private VersionHazards() {}

    static Planned on(PlanContext now, Planned planned) {
        if (!(planned instanceof Plan plan)) {
            return planned;
        }
        var panicking = now.health().versions().stream()
                .filter(VersionEffect.RESTART_PANICS::in)
                .min(Version::compareTo)
                .filter(_ -> removesVoter(now.health(), plan.steps()));
        return panicking
                .filter(_ -> isAllHealthy(now))
                .<Planned>map(version -> installFirst(now, version))
                .orElseGet(() -> plan.remarking(Stream.concat(
                                panicking.map(VersionHazards::warning).stream(),
                                remarks(now.health().versions(), plan.steps()).stream())
                        .toList()));
    }

    /// Returns the card's remarks for running these steps on members of these versions.
    public static List<String> remarks(List<Version> versions, List<Step> steps) {
        var promotes = steps.stream().anyMatch(step -> step.effects().quorum() instanceof Change.Promote);
        return versions.stream()
                .filter(VersionEffect.PROMOTION_NOT_SAVED::in)
                .filter(_ -> promotes)
                .min(Version::compareTo)
                .map(VersionEffect.PROMOTION_NOT_SAVED::words)
                .stream()
                .toList();
    }

    private static String warning(Version version) {
        return "WARNING: " + VersionEffect.RESTART_PANICS.words(version);
    }

    private static boolean removesVoter(ClusterHealth.Clear health, List<Step> steps) {
        return steps.stream()
                .anyMatch(step -> step.effects().quorum() instanceof Change.RemoveMember(var id)
                        && health.member(id).filter(Member::voter).isPresent());
    }

    /// Checks that nothing is wrong, so that there is time to install another release first.
    private static boolean isAllHealthy(PlanContext now) {
        var health = now.health();
        return health.quorum().healthy() == health.quorum().voters()
                && health.quorum().failureTolerance() > 0
                && health.alarms().isEmpty()
                && !(DataComparison.of(now.seen(), health) instanceof DataComparison.Different);
    }

    private static Refusal installFirst(PlanContext now, Version version) {
        var row = VersionEffect.RESTART_PANICS;
        return Refusals.nothingFor(now.ask())
                .no(
                        "etcd " + version + " " + row.effect() + " (" + row.source() + ").",
                        "Nothing is wrong yet. First install the newest " + version.major() + "." + version.minor()
                                + ", one member at a time. Then ask again.");
    }
}
