package dev.quorate.core.watch.polling;

import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Effects;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.run.RunProgress;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The disruption that the current step of a run is expected to cause.
///
/// - `isExecuting`: whether the run is at work. One that stands still, even for a store that fails, is not
/// - `down`: the hosts whose members it holds down, or is working on
/// - `outage`: whether it is at work in the part that does without a quorum
/// - `lostWrites`: whether it has started one member alone, which gives up what only the others had
/// - `focus`: where its hosts keep their data, which a masked unit no longer tells
public record ExpectedDisruption(
        boolean isExecuting, Set<String> down, boolean outage, boolean lostWrites, List<HostFocus> focus) {
    public static final ExpectedDisruption NONE = new ExpectedDisruption(false, Set.of(), false, false, List.of());

    public ExpectedDisruption {
        down = Set.copyOf(down);
        focus = List.copyOf(focus);
    }

    public static ExpectedDisruption of(RunProgress run, boolean isExecuting) {
        var begun = run.plan().steps().stream()
                .limit(Math.min(
                        run.begun(), run.mark().step() + run.concurrentSteps().size()))
                .toList();
        return new ExpectedDisruption(
                isExecuting,
                findDown(run, begun, isExecuting),
                isExecuting && run.hasChangedAnything() && explainsOutage(run),
                begun.stream().anyMatch(step -> step.effects().quorum() instanceof Change.StandAlone),
                run.plan().focus());
    }

    /// The member that was started or blocked last may still be catching up while the next steps verify it.
    private static Set<String> findDown(RunProgress run, List<Step> begun, boolean isExecuting) {
        var down = new HashSet<String>();
        var latest = Optional.<String>empty();
        for (var index = 0; index < begun.size(); index++) {
            var effects = begun.get(index).effects();
            var host = findAffectedHost(begun.get(index));
            var isBack = index + 1 < run.mark().step() && (effects.mayStartEtcd() || blocksMember(effects));
            host.ifPresent(isBack ? down::remove : down::add);
            latest = host.isPresent() ? host : latest;
        }
        latest.filter(_ -> isExecuting).ifPresent(down::add);
        return down;
    }

    /// Returns the host whose member the action stops, starts, adds or blocks.
    private static Optional<String> findAffectedHost(Step step) {
        var effects = step.effects();
        if (effects.quorum() instanceof Change.AddLearner(var peer)) {
            return Optional.of(peer.host());
        }
        if (effects.quorum() instanceof Change.AddVoter(var peer)) {
            return Optional.of(peer.host());
        }
        if (blocksMember(effects) && effects.via() instanceof Effects.Via.Endpoint) {
            return Optional.of(step.target());
        }
        return effects.host().filter(_ -> !effects.touchesOnlyFiles()).map(Address::value);
    }

    /// Only a plan for a disaster, or for a cluster without a member to spare, may cost the quorum. Once a step has
    /// proven that it is back, it takes another such step to lose it.
    private static boolean explainsOutage(RunProgress run) {
        var plan = run.plan();
        var mayCostQuorum =
                plan.risk() == Risk.DISASTER || plan.start().quorum().voters() <= 2;
        var step = plan.step(Math.clamp(run.mark().step(), 1, run.stepCount()));
        var actions =
                (run.mark().isUndo() && step.undo() instanceof Undo.By undo) ? undo.actions() : List.of(step.action());
        return mayCostQuorum
                && (!run.quorum().holds()
                        || actions.stream().map(Action::effects).anyMatch(ExpectedDisruption::costsVote));
    }

    private static boolean costsVote(Effects effects) {
        return effects.stops()
                || blocksMember(effects)
                || effects.etcd() instanceof Effects.Lifecycle.LeftToKubelet
                || effects.quorum() instanceof Change.AddVoter;
    }

    private static boolean blocksMember(Effects effects) {
        return effects.pace() == Effects.Pace.BLOCKS_MEMBER;
    }
}
