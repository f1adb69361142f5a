package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Remedy;
import dev.quorate.core.cluster.StartVerdict;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Lets one refusal name several pieces of work by hand. Planning can go on past two obstacles: another version of
/// etcd, and a reload that systemd is waiting for. Any other obstacle hides those behind it.
final class WorkByHand {
    private WorkByHand() {}

    /// Plans. If a missing reload is in the way, the refusal also names what is in the way after it.
    static Planned includingReloads(ClusterState seen, Function<ClusterState, Planned> plan) {
        var planned = plan.apply(seen);
        return asWork(planned)
                .flatMap(first -> seen.hosts().stream()
                        .flatMap(host -> reloaded(host).stream())
                        .map(seen::with)
                        .filter(look -> !plan.apply(look).equals(first))
                        .findFirst()
                        .<Planned>map(look -> followedBy(first, includingReloads(look, plan))))
                .orElse(planned);
    }

    /// Returns the refusal, with the work that `rest` needs. `rest` was planned as if the obstacle were gone.
    static Refusal before(Refusal obstacle, Planned rest, ClusterState seen) {
        return followedBy(
                obstacle,
                rest instanceof Plan plan
                        ? new StartReview(seen, plan)
                                .objection()
                                .filter(unsafe -> unsafe.reason() == StartVerdict.Reason.SETTINGS)
                                .<Planned>map(new Refusals(obstacle.what())::forStart)
                                .orElse(plan)
                        : rest);
    }

    private static Refusal followedBy(Refusal first, Planned next) {
        return asWork(next)
                .map(second -> {
                    var more = second.remedy().cures();
                    var reason = (second.why() + " " + second.remedy().caution()).strip() + " ";
                    var cures = Stream.of(
                                    first.remedy().cures().stream(),
                                    Stream.of(more.getFirst().withPrefix(reason)),
                                    more.stream().skip(1))
                            .flatMap(part -> part)
                            .toList();
                    return new Refusal(first.what(), first.why(), first.remedy().withCures(cures));
                })
                .orElse(first);
    }

    private static Optional<Refusal> asWork(Planned planned) {
        return planned instanceof Refusal refusal
                        && refusal.remedy().use() == Remedy.Use.BEFORE_ASKING_AGAIN
                        && !refusal.remedy().cures().isEmpty()
                        && refusal.remedy().cures().stream().allMatch(Cure.ByHand.class::isInstance)
                ? Optional.of(refusal)
                : Optional.empty();
    }

    private static Optional<HostView> reloaded(HostView view) {
        return view instanceof HostView.Reached host
                ? host.unit()
                        .filter(HostView.UnitFacts::needsReload)
                        .map(unit -> new HostView.Reached(
                                host.address(), host.evidence(), host.facts().with(reloaded(unit))))
                : Optional.empty();
    }

    /// The settings stay those that systemd has loaded, because no others are known.
    private static HostView.UnitFacts reloaded(HostView.UnitFacts unit) {
        return new HostView.UnitFacts(
                unit.name(),
                unit.fragmentPath(),
                unit.user(),
                unit.loadState(),
                unit.activeState(),
                unit.subState(),
                unit.restart(),
                unit.restarts(),
                false,
                unit.dropIns(),
                unit.loadedDropIns(),
                unit.environment(),
                unit.environmentFiles(),
                unit.arguments(),
                unit.mainPid(),
                unit.enablement(),
                unit.configFile(),
                unit.settingsFiles(),
                unit.container());
    }
}
