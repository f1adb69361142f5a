package dev.quorate.runbooks.guards;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.runbooks.steps.BootstrapSettings;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.FileTimestamp;
import dev.quorate.runbooks.steps.JoinSteps;
import dev.quorate.runbooks.steps.Launcher;
import dev.quorate.runbooks.steps.ObservedVersions;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.StartingVersion;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Entry points for planning that runbooks share. Each one refuses if its preconditions do not hold. A plan then
/// goes through the list in [RunbookPass].
public final class PlanPipeline {
    private PlanPipeline() {}

    /// Makes the plan if the cluster can be seen clearly and has a quorum, and refuses otherwise.
    public static Planned planWithQuorum(Ask ask, ClusterState seen, Function<PlanContext, Planned> plan) {
        return planAndApply(EnumSet.allOf(RunbookPass.class), seen, observed -> switch (ClusterHealth.of(observed)) {
            case ClusterHealth.Blind _ -> RefusalFactory.forRequest(ask).refuseUnclearCluster(observed);
            case ClusterHealth.NoQuorum _ ->
                RefusalFactory.forRequestWithoutQuorum(ask).refuseUnclearCluster(observed);
            case ClusterHealth.Clear health -> {
                var now = new PlanContext(ask, observed, health);
                var refusal = refuseIfUnplannable(now);
                yield refusal.isPresent() ? refusal.get() : plan.apply(now);
            }
        });
    }

    /// For a runbook that needs no quorum. It skips `VERSION_HAZARDS`, which needs the versions that a quorum
    /// reports.
    public static Planned planAndReview(ClusterState seen, Function<ClusterState, Planned> plan) {
        return planAndApply(EnumSet.complementOf(EnumSet.of(RunbookPass.VERSION_HAZARDS)), seen, plan);
    }

    /// If systemd awaits a reload, the list runs again as if that were done, so that one refusal names all manual
    /// work.
    private static Planned planAndApply(
            Set<RunbookPass> passes, ClusterState seen, Function<ClusterState, Planned> plan) {
        return ManualWorkCollector.planIgnoringReloads(
                seen, observed -> RunbookPass.applyAll(passes, observed, plan.apply(observed)));
    }

    /// Refuses if no voter is healthy, if etcd 2 and 3 are mixed, or if no backup of etcd 2 can be made.
    private static Optional<Refusal> refuseIfUnplannable(PlanContext now) {
        var refusals = RefusalFactory.forRequest(now.ask());
        return refusals.refuseIfNoneHealthy(now.health())
                .or(() -> refusals.refuseMixedMajors(ObservedVersions.ofMembers(now.seen())))
                .or(() -> !now.health().has(Capability.SNAPSHOTS)
                                && now.v2BackupHosts().findAny().isEmpty()
                        ? Optional.of(refusals.noHostForV2Backup(now.version()))
                        : Optional.empty());
    }

    /// Makes a plan in which `place` joins `others` as a member. Uses the name from the host's own settings, so that
    /// the next start without the drop-in publishes the same name.
    public static Planned planJoin(
            PlanContext now,
            RefusalFactory refusals,
            Launcher place,
            List<Member> others,
            Url peerUrl,
            Function<JoinSteps, Planned> plan) {
        return planJoin(now, refusals, place, others, peerUrl, place.memberName(), plan);
    }

    /// Joins under the given name. Refuses if etcd's settings cannot be overridden, or if the host has another
    /// minor version. `initial-cluster` must name only the URL that was added, because etcd does not start
    /// otherwise.
    public static Planned planJoin(
            PlanContext now,
            RefusalFactory refusals,
            Launcher place,
            List<Member> others,
            Url peerUrl,
            String name,
            Function<JoinSteps, Planned> plan) {
        var seats = others.stream()
                .map(member -> new BootstrapSettings.Peer(member.id().hex(), member.peerUrls()))
                .toList();
        var bootstrap = new BootstrapSettings(seats, name, List.of(peerUrl), Map.of());
        var suffix = FileTimestamp.suffix(now.seen());
        var planned = place.planJoin(now, refusals, bootstrap, start -> {
            var joining = plan.apply(new JoinSteps(place, peerUrl, now.health().id(), now.version(), start, suffix));
            return joining instanceof Plan whole ? whole.withMoreNotes(start.remarks()) : joining;
        });
        return HostGuards.requireVersion(
                StartingVersion.of(now.version()),
                EtcdHost.of(place.host()).stream().toList(),
                refusals,
                now.seen(),
                planned);
    }
}
