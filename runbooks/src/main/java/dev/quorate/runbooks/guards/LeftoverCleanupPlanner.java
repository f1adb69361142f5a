package dev.quorate.runbooks.guards;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.hosts.Repairs;
import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Mask;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Removes the masks and drop-ins of an earlier plan that did not finish. That takes a plan of its own: while they are
/// there, systemd does not tell a unit's real settings, so nobody could approve the steps that are made from those.
///
/// A mask or a file that a person has put there is left to `HostGuards`, which refuses.
public record LeftoverCleanupPlanner(Ask ask, ClusterState seen) {
    private record HostLeftovers(Address host, HostView.UnitFacts unit, List<String> dropIns, boolean mask) {}

    /// Returns the plan that clears the way for work on this host. Empty if nothing of ours is in the way.
    public static Optional<Planned> planIfNeeded(PlanContext now, Address host) {
        return new LeftoverCleanupPlanner(now.ask(), now.seen()).plan(List.of(host), Arithmetic.of(now.health()));
    }

    /// Makes the plan if the host can be worked on, and needs no cleanup first.
    public static Planned planOnCleanHost(
            PlanContext now, Address host, RefusalFactory refusals, Function<EtcdHost, Planned> plan) {
        return EtcdHost.planOnHost(
                host, now.seen(), refusals, place -> planIfNeeded(now, host).orElseGet(() -> plan.apply(place)));
    }

    /// There is a plan if a host that the request `needs` is masked, or if any has our drop-ins. It clears all hosts
    /// at once.
    public Optional<Planned> plan(List<Address> needs, Arithmetic members) {
        var left = seen.hosts().stream()
                .flatMap(host -> EtcdHost.of(host).flatMap(LeftoverCleanupPlanner::findLeftovers).stream())
                .toList();
        return left.stream().anyMatch(one -> !one.dropIns().isEmpty() || needs.contains(one.host()))
                ? clusterId().map(id -> plan(left, id, members))
                : Optional.empty();
    }

    /// A running kubelet keeps our copy of the manifest, whatever happens to the files.
    private static Optional<HostLeftovers> findLeftovers(EtcdHost place) {
        var unit = place.unit();
        var launcher = place.launcher();
        var dropIns = unit.dropIns().stream()
                .filter(file ->
                        file.path().startsWith("/run/") && file.fileName().startsWith(Repairs.PREFIX))
                .map(HostView.DropIn::path)
                .toList();
        var isLeft = !dropIns.isEmpty() || unit.masked();
        var isOurs = unit.masked() ? Mask.isOurs(unit) : unit.stopped() || !launcher.restartsToDropOverride();
        return Optional.of(new HostLeftovers(place.address(), unit, dropIns, unit.masked()))
                .filter(_ -> isLeft && isOurs);
    }

    private Optional<ClusterId> clusterId() {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                ? Optional.of(health.id())
                : seen.lineage()
                        .current()
                        .or(() -> seen.hosts().stream()
                                .flatMap(host -> Lineage.logOn(host).stream())
                                .findFirst());
    }

    private Plan plan(List<HostLeftovers> left, ClusterId id, Arithmetic members) {
        return new Plan(
                "clean up after an unfinished plan on "
                        + left.stream().map(one -> one.host().value()).collect(Collectors.joining(", ")) + " in "
                        + ask.cluster(),
                ask,
                id,
                seen.hosts().stream()
                        .flatMap(host -> host.seen().flatMap(HostView.Facts::etcdVersion).stream())
                        .min(Version::compareTo)
                        .map(Version::toString)
                        .orElse("unknown"),
                seen.at(),
                Fingerprint.of(seen),
                members,
                List.of(),
                Remarks.notes(List.of(
                        "This is not yet the plan that you asked for. An earlier plan did not finish, and I must first"
                                + " remove what it left behind: " + describeLeftovers(left)
                                + ". When this plan is done, send your command again.",
                        "This plan does not start or stop etcd, and does not change any data.")),
                left.stream().flatMap(one -> steps(one).stream()).toList());
    }

    private static String describeLeftovers(List<HostLeftovers> left) {
        if (left.stream().noneMatch(HostLeftovers::mask)) {
            return "temporary settings";
        }
        var hasFiles = left.stream()
                .anyMatch(one ->
                        !one.dropIns().isEmpty() || !one.unit().settingsFiles().isEmpty());
        return "the systemd mask on etcd's unit" + (hasFiles ? ", and temporary settings" : "");
    }

    private List<Step> steps(HostLeftovers left) {
        var at = left.host();
        var unit = left.unit().name();
        var steps = new ArrayList<Step>();
        left.dropIns()
                .forEach(path -> steps.add(cleanupStep(
                        "Remove " + path,
                        new Action.RemoveDropIn(at, unit, path),
                        new HostCheck.DropInGone(at, path))));
        left.unit().settingsFiles().stream()
                .map(HostView.DropIn::path)
                .forEach(path -> steps.add(cleanupStep(
                        "Remove " + path, new Action.RemoveSettings(at, path), new HostCheck.DropInGone(at, path))));
        var cleared = new HostCheck.Cleared(at, unit);
        steps.add(
                left.mask()
                        ? cleanupStep("Unmask " + unit, new Action.UnmaskAndReload(at, unit), cleared)
                        : cleanupStep("Reload systemd", new Action.Reload(at, unit), cleared));
        return steps;
    }

    /// The guards allow work on a cluster without quorum only under the risk DISASTER.
    private Step cleanupStep(String title, Action.OnHost action, Check after) {
        return new Step(
                title + " on " + action.host(),
                ClusterHealth.of(seen) instanceof ClusterHealth.Clear ? Risk.CHANGING : Risk.DISASTER,
                action.host().value(),
                new Check.Anything(),
                action,
                after,
                new Undo.NotNeeded(),
                30);
    }
}
