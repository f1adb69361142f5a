package dev.quorate.runbooks.guards;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.ClusterVersion;
import dev.quorate.core.assessment.health.DataComparison;
import dev.quorate.core.assessment.hosts.VersionStep;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.cluster.versions.VersionEffect;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Step;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Applies the known effects of the members' etcd version (`VersionEffect`) to a plan. Adds a remark to the card, or
/// refuses the plan if there is a better option.
public final class VersionHazards {
    private static final Set<VersionEffect> DAMAGING = Set.of(
            VersionEffect.CRASH_PARTS_DATA,
            VersionEffect.DEFRAG_MEETS_SNAPSHOT,
            VersionEffect.DEFRAG_CRASH_PARTS_REVISIONS);

    private VersionHazards() {}

    static Planned applyTo(ClusterState seen, Plan plan) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)) {
            return plan;
        }
        var now = new PlanContext(plan.ask(), seen, health);
        var panicking = now.health().versions().stream()
                .filter(VersionEffect.RESTART_PANICS::in)
                .min(Version::compareTo)
                .filter(_ -> removesVoter(now.health(), plan.steps()));
        if (panicking.isPresent() && isAllHealthy(now)) {
            return refusePanickingVersion(now, panicking.get());
        }
        var warning = panicking.map(version -> warn(VersionEffect.RESTART_PANICS, version));
        return plan.withMoreRemarks(noteFinalUpgrade(now, plan.steps()).stream().toList())
                .withMoreRemarks(warning.stream().toList())
                .withMoreRemarks(remarks(now.health().versions(), plan.steps()));
    }

    /// Returns the card's warning about this effect. A bug that can damage the data is a risk to it.
    public static Remark warn(VersionEffect effect, Version version) {
        var kind = DAMAGING.contains(effect) ? Remark.Kind.DATA_RISK : Remark.Kind.WARNING;
        return Remark.of(kind, effect.words(version) + ".");
    }

    /// etcd raises the cluster's version as soon as the last member that is down or on the old one has left.
    private static Optional<Remark> noteFinalUpgrade(PlanContext now, List<Step> steps) {
        var health = now.health();
        var leaving = health.members().stream()
                .filter(member -> steps.stream()
                        .anyMatch(step -> step.effects().quorum().equals(new Change.RemoveMember(member.id()))))
                .toList();
        var isLast = !leaving.isEmpty()
                && health.members().stream().allMatch(member -> health.healthy(member) || leaving.contains(member));
        var line = VersionStep.line(now.version());
        return ClusterVersion.of(now.seen())
                .filter(agreed -> isLast && agreed.minor() < now.version().minor())
                .map(VersionStep::line)
                .map(old -> Remark.of(
                        Remark.Kind.FINAL_UPGRADE,
                        "This plan ends an upgrade. The cluster's version is still " + old
                                + ", and all other members run etcd " + line + ". The removal of "
                                + leaving.getFirst().where()
                                + " makes the upgrade to " + line + " final, and " + old
                                + " no longer starts afterwards."));
    }

    /// Returns the card's remarks for running these steps on members of these versions.
    public static List<Remark> remarks(List<Version> versions, List<Step> steps) {
        var promotes = steps.stream().anyMatch(step -> step.effects().quorum() instanceof Change.Promote);
        return versions.stream()
                .filter(VersionEffect.PROMOTION_NOT_SAVED::in)
                .filter(_ -> promotes)
                .min(Version::compareTo)
                .map(version -> Remark.of(Remark.Kind.DETAIL, VersionEffect.PROMOTION_NOT_SAVED.words(version) + "."))
                .stream()
                .toList();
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

    private static Refusal refusePanickingVersion(PlanContext now, Version version) {
        var row = VersionEffect.RESTART_PANICS;
        return RefusalFactory.forRequest(now.ask())
                .refuse(
                        RefusalCode.UNSUPPORTED_VERSION,
                        row.describeIn(version),
                        Remedy.beforeAskingAgain("The cluster is healthy, so there is time to avoid this bug."
                                + " First install the newest " + version.major() + "." + version.minor()
                                + " release, one member at a time."));
    }
}
