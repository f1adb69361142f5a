package dev.quorate.runbooks.guards;

import dev.quorate.core.cluster.Capability;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Generation;
import dev.quorate.core.cluster.KeptCopies;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Remark;
import dev.quorate.runbooks.steps.BootstrapSettings;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.FileTimestamp;
import dev.quorate.runbooks.steps.JoinSteps;
import dev.quorate.runbooks.steps.Launcher;
import dev.quorate.runbooks.steps.ObservedVersions;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.StartingVersion;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Entry points for planning that runbooks share. Each one refuses if its preconditions do not hold.
public final class PlanPipeline {
    private PlanPipeline() {}

    /// Makes the plan if the cluster can be seen clearly and has a quorum, and refuses otherwise.
    public static Planned planWithQuorum(Ask ask, ClusterState seen, Function<PlanContext, Planned> plan) {
        return planAndReview(seen, observed -> switch (observed.health()) {
            case ClusterHealth.Blind _ -> RefusalFactory.forRequest(ask).refuseUnclearCluster(observed);
            case ClusterHealth.NoQuorum _ ->
                RefusalFactory.forRequestWithoutQuorum(ask).refuseUnclearCluster(observed);
            case ClusterHealth.Clear health -> {
                var now = new PlanContext(ask, observed, health);
                var refusal = refuseIfUnplannable(now);
                yield refusal.isPresent() ? refusal.get() : VersionHazards.applyTo(now, plan.apply(now));
            }
        });
    }

    /// Completes what a runbook has planned: duplicate manifests are moved away, retired hosts are locked, dependent
    /// units are started again, and the gate is asked about each start.
    public static Planned planAndReview(ClusterState seen, Function<ClusterState, Planned> plan) {
        return ManualWorkCollector.planIgnoringReloads(
                seen, observed -> completeAndReview(observed, plan.apply(observed)));
    }

    private static Planned completeAndReview(ClusterState seen, Planned planned) {
        var whole = DuplicateManifestSteps.addTo(seen, planned);
        return whole instanceof Plan plan
                ? new StartSafetyReview(
                                seen,
                                DependentUnitSteps.addTo(
                                        seen,
                                        noteStrandedWrites(seen, StartLockSteps.addTo(seen, plan))
                                                .withMoreRemarks(DataLossGuards.warnOfRemovals(seen, plan))
                                                .withMoreRemarks(noteV2Keys(seen, plan))))
                        .review()
                : whole;
    }

    private static List<Remark> noteV2Keys(ClusterState seen, Plan plan) {
        var isNeeded = plan.generation() == Generation.V3
                && seen.hasV2Keys()
                && plan.steps().stream()
                        .anyMatch(step ->
                                step.effects().host().isPresent() || step.after() instanceof DataCheck.SameData);
        var words = "Clients have written v2 keys. No snapshot contains those, and I cannot compare hidden ones.";
        return isNeeded ? List.of(Remark.of(Remark.Kind.V2_KEYS, words)) : List.of();
    }

    private static Plan noteStrandedWrites(ClusterState seen, Plan plan) {
        return plan.typedRemarks().has(Remark.Kind.STRANDED_WRITES)
                ? plan
                : plan.withMoreRemarks(new KeptCopies(seen)
                        .stranded().stream()
                                .map(words -> Remark.of(Remark.Kind.STRANDED_WRITES, words))
                                .toList());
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
        var name = place.memberName();
        return planJoin(now, refusals, place, others, peerUrl, name, plan);
    }

    /// Joins under the given name. etcd starts only if `initial-cluster` names the one URL that was added.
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
        var bootstrap = new BootstrapSettings(seats, name, List.of(peerUrl));
        var suffix = FileTimestamp.suffix(now.seen());
        var planned = place.planJoin(now, refusals, bootstrap, start -> {
            var joining = plan.apply(new JoinSteps(place, peerUrl, now.health().id(), now.version(), start, suffix));
            return joining instanceof Plan whole ? whole.remarking(start.remarks()) : joining;
        });
        return HostGuards.requireVersion(
                StartingVersion.of(now.version()),
                EtcdHost.of(place.host()).stream().toList(),
                refusals,
                now.seen(),
                planned);
    }
}
