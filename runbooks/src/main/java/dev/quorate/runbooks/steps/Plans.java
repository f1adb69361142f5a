package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Generation;
import dev.quorate.core.cluster.KeptCopies;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.RaftLogReplay;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Remark;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Entry points for planning that runbooks share. Each one refuses if its preconditions do not hold.
public final class Plans {
    private Plans() {}

    /// Makes the plan if the cluster can be seen clearly and has a quorum, and refuses otherwise.
    public static Planned withQuorum(Ask ask, ClusterState seen, Function<PlanContext, Planned> plan) {
        return reviewed(seen, look -> switch (look.health()) {
            case ClusterHealth.Blind _, ClusterHealth.NoQuorum _ ->
                Refusals.nothingFor(ask).unclear(look);
            case ClusterHealth.Clear health -> {
                var now = new PlanContext(ask, look, health);
                yield unplannable(now)
                        .<Planned>map(refusal -> refusal)
                        .orElseGet(() -> VersionHazards.on(now, plan.apply(now)));
            }
        });
    }

    /// Completes what a runbook has planned: duplicate manifests are moved away, dependent units are started again,
    /// and the gate is asked about each start.
    public static Planned reviewed(ClusterState seen, Function<ClusterState, Planned> plan) {
        return WorkByHand.includingReloads(seen, look -> completed(look, plan.apply(look)));
    }

    private static Planned completed(ClusterState seen, Planned planned) {
        var whole = ManifestCopies.on(seen, planned);
        return whole instanceof Plan plan
                ? new StartReview(seen, DependentSteps.on(seen, withStrandedWrites(seen, plan))).planned()
                : whole;
    }

    private static Plan withStrandedWrites(ClusterState seen, Plan plan) {
        return plan.typedRemarks().has(Remark.Kind.STRANDED_WRITES)
                ? plan
                : plan.withMoreRemarks(new KeptCopies(seen)
                        .stranded().stream()
                                .map(words -> Remark.of(Remark.Kind.STRANDED_WRITES, words))
                                .toList());
    }

    /// Refuses if no voter is healthy, if etcd 2 and 3 are mixed, or if no backup of etcd 2 can be made.
    private static Optional<Refusal> unplannable(PlanContext now) {
        var refusals = Refusals.nothingFor(now.ask());
        return refusals.nobodyHealthy(now.health())
                .or(() -> refusals.generations(SeenVersions.ofMembers(now.seen())))
                .or(() -> now.generation() == Generation.V2
                                && now.backupPlaces().findAny().isEmpty()
                        ? Optional.of(refusals.noPlaceForABackup(now.version()))
                        : Optional.empty());
    }

    /// Makes a plan in which `place` joins `others` as a member. Uses the name from the host's own settings, so that
    /// the next start without the drop-in publishes the same name.
    public static Planned joining(
            PlanContext now,
            Refusals refusals,
            EtcdHost place,
            List<Member> others,
            Url peerUrl,
            Function<Joining, Planned> plan) {
        var name = place.unit().memberName();
        return joining(now, refusals, place, others, peerUrl, name, plan);
    }

    /// Joins under the given name. etcd starts only if `initial-cluster` names the one URL that was added.
    public static Planned joining(
            PlanContext now,
            Refusals refusals,
            EtcdHost place,
            List<Member> others,
            Url peerUrl,
            String name,
            Function<Joining, Planned> plan) {
        var seats = others.stream()
                .map(member -> new Bootstrap.Seat(member.id().hex(), member.peerUrls()))
                .toList();
        var lifted = LiftedQuota.ifNeeded(
                now.seen(), place, now.version(), RaftLogReplay.estimateForJoiner(place.address(), now.seen()));
        var planned = Overrides.joining(
                        refusals, place, new Bootstrap(seats, name, List.of(peerUrl)), lifted, Stamp.of(now.seen()))
                .asPlan(overrides -> plan.apply(new Joining(
                        place, peerUrl, now.health().id(), now.version(), overrides, Stamp.suffix(now.seen()))));
        var remarked = planned instanceof Plan whole
                ? whole.remarking(lifted.map(LiftedQuota::remark).stream().toList())
                : planned;
        return HostGuards.withVersion(now.version(), List.of(place), refusals, now.seen(), remarked);
    }
}
