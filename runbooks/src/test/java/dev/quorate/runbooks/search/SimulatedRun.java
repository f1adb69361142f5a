package dev.quorate.runbooks.search;

import dev.quorate.core.assessment.safety.StartRequest;
import dev.quorate.core.assessment.safety.StartSafety;
import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PlannedStarts;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.plan.Verdict;
import java.util.HashMap;
import java.util.Map;

/// Does to simulated members what a plan does to real ones, forward and on the way back.
final class SimulatedRun {
    private final Members members;
    private final Plan plan;
    /// Data that was copied or set aside, by host and suffix.
    private final Map<String, Disk> aside = new HashMap<>();
    private int done;

    SimulatedRun(Members members, Plan plan) {
        this.members = members;
        this.plan = plan;
    }

    /// Returns false where a comparison of data stops the run before that step.
    boolean upTo(int last) {
        for (; done < last; done++) {
            var step = plan.steps().get(done);
            if (objects(step.before())
                    || objects(step.after())
                    || (step.effects().runsUnit() && isBarred(new PlannedStarts(plan).now(done + 1, step.action())))) {
                return false;
            }
            members.atWorst(() -> apply(step.action()));
        }
        return true;
    }

    void abort() {
        var proven = done;
        if (mayHaveServed(done)) {
            done++;
        }
        for (;
                done > 0
                        && !plan.step(done).pointOfNoReturn()
                        && !plan.isLastComparison(done)
                        && !(proven >= done && mayHaveServed(done));
                done--) {
            if (plan.step(done).undo() instanceof Undo.By undo) {
                members.atWorst(() -> undo.actions().forEach(this::applyUndo));
            }
        }
    }

    private void applyUndo(Action action) {
        if (!action.effects().runsUnit() || !isBarred(new PlannedStarts(plan).undoing(done, action))) {
            apply(action);
        }
    }

    private boolean isBarred(StartRequest start) {
        return !(new StartSafety(members.scene().state(), start).verdict() instanceof StartVerdict.Safe);
    }

    private boolean mayHaveServed(int step) {
        return step > 0 && plan.step(step).after() instanceof RecoveryCheck.MayServe;
    }

    private boolean objects(Check check) {
        return (check instanceof DataCheck.DownWithoutMore
                        || check.reason().isPresent()
                        || check instanceof DataCheck.NotOverruled)
                && check.on(members.scene().state()) instanceof Verdict.Not;
    }

    private void apply(Action action) {
        switch (action) {
            case Action.Fence(var host, _) -> members.stop(at(host));
            case Action.CopyData(var host, _, var suffix) -> aside.put(host + suffix, at(host).copy());
            case Action.SetAside(var host, _, var suffix) -> {
                aside.put(host + suffix, at(host).copy());
                at(host).wipe();
            }
            case Action.PutBack(var host, _, var suffix) -> putBack(at(host), aside.get(host + suffix));
            case Action.StartAlone(var host, _, _) -> members.startAlone(at(host));
            case Action.UnmaskAndStart(var host, _) -> members.start(at(host));
            case Action.Start(var host, _, _) -> {
                at(host).removed = false;
                members.start(at(host));
            }
            case Action.RemoveAdded(var url) -> remove(at(url.address()));
            case Action.RemoveMember(var id) ->
                members.disks.stream()
                        .filter(disk -> Scene.id(disk.number).equals(id))
                        .forEach(this::remove);
            case Action.OnHost _, Action.OnCluster _, Action.Look _ -> {}
        }
    }

    /// The copy from before a lone start has the old list of members.
    private void putBack(Disk disk, Disk copy) {
        disk.take(copy);
        plan.start().seats().forEach(seat -> at(seat.peerUrl().address()).removed = false);
    }

    private void remove(Disk disk) {
        disk.removed = true;
        members.settle();
    }

    private Disk at(Address host) {
        return members.disks.stream()
                .filter(disk -> Scene.address(disk.number).equals(host))
                .findFirst()
                .orElseThrow();
    }
}
