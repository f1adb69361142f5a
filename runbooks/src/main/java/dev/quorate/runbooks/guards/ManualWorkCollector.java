package dev.quorate.runbooks.guards;

import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.Function;

/// Lets one refusal name several pieces of work by hand. Planning can go on past two obstacles: another version of
/// etcd, and a reload that systemd is waiting for. Any other obstacle hides those behind it.
final class ManualWorkCollector {
    private ManualWorkCollector() {}

    /// Plans. If a missing reload is in the way, the refusal also names what is in the way after it.
    static Planned planIgnoringReloads(ClusterState seen, Function<ClusterState, Planned> plan) {
        var planned = plan.apply(seen);
        return asManualWork(planned)
                .flatMap(first -> seen.hosts().stream()
                        .flatMap(host -> asIfReloaded(host).stream())
                        .map(seen::replaceHost)
                        .filter(observed -> !plan.apply(observed).equals(first))
                        .findFirst()
                        .<Planned>map(observed -> mergeRefusals(first, planIgnoringReloads(observed, plan))))
                .orElse(planned);
    }

    /// Returns the refusal, with the work that `rest` needs. `rest` was planned as if the obstacle were gone.
    static Refusal addRemainingManualWork(Refusal obstacle, Planned rest, ClusterState seen) {
        if (!(rest instanceof Plan plan)) {
            return mergeRefusals(obstacle, rest);
        }
        return new StartSafetyReview(seen, plan)
                .findUnsafeStart()
                .filter(unsafe -> unsafe.reason() == StartVerdict.Reason.SETTINGS)
                .map(unsafe -> mergeRefusals(obstacle, new RefusalFactory(obstacle.what()).unsafeStart(unsafe)))
                .orElse(obstacle);
    }

    private static Refusal mergeRefusals(Refusal first, Planned next) {
        return asManualWork(next)
                .map(second -> {
                    var more = second.remedy().cures();
                    var reason = (second.why() + " " + second.remedy().caution()).strip() + " ";
                    var cures = new ArrayList<>(first.remedy().cures());
                    cures.add(more.getFirst().withPrefix(reason));
                    cures.addAll(more.subList(1, more.size()));
                    return first.withRemedy(first.remedy().withCures(cures));
                })
                .orElse(first);
    }

    private static Optional<Refusal> asManualWork(Planned planned) {
        return planned instanceof Refusal refusal
                        && refusal.remedy().use() == Remedy.Use.BEFORE_ASKING_AGAIN
                        && !refusal.remedy().cures().isEmpty()
                        && refusal.remedy().cures().stream().allMatch(Cure.ByHand.class::isInstance)
                ? Optional.of(refusal)
                : Optional.empty();
    }

    private static Optional<HostView> asIfReloaded(HostView view) {
        return view instanceof HostView.Reached host
                ? host.unit()
                        .filter(HostView.UnitFacts::needsReload)
                        .map(unit -> new HostView.Reached(
                                host.address(),
                                host.evidence(),
                                host.facts().withOwner(new HostView.Unit(asIfReloaded(unit)))))
                : Optional.empty();
    }

    /// The settings stay those that systemd has loaded, because no others are known.
    private static HostView.UnitFacts asIfReloaded(HostView.UnitFacts unit) {
        return unit.withNeedsReload(false);
    }
}
