package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import java.util.ArrayList;
import java.util.List;

/// The start as the only member on a host, with a drop-in that the same plan removes.
record SystemdLoneStart(SystemdLauncher launcher, UnitOverrides forced, Url peerUrl, boolean withSnapshot)
        implements LoneStart {

    @Override
    public String subject() {
        return launcher.unit() + " on " + launcher.address();
    }

    @Override
    public List<Step> prepare(Check before) {
        return HostSteps.installOverride(launcher.place(), forced, before, Risk.DISASTER);
    }

    @Override
    public Action start() {
        return new Action.StartAlone(launcher.address(), launcher.unit(), peerUrl);
    }

    @Override
    public List<Action> stop() {
        return List.of(new Action.Fence(launcher.address(), launcher.unit()));
    }

    @Override
    public Undo restartAsUsual(String words) {
        var at = launcher.address();
        var actions = new ArrayList<>(stop());
        actions.add(new Action.RemoveDropIn(at, launcher.unit(), forced.path()));
        forced.companion().ifPresent(file -> actions.add(new Action.RemoveSettings(at, file.path())));
        actions.add(new Action.UnmaskAndStart(at, launcher.unit()));
        var usual = HostCheck.Computed.asIs(at, launcher.place().unit());
        return new Undo.By(words, actions, new RecoveryCheck.StartedWith(usual));
    }

    @Override
    public List<Step> dropOverride(Check serves, String whyFinal) {
        var steps = new ArrayList<>(launcher.dropOverride(forced, peerUrl, serves));
        steps.add(steps.removeLast().sealing(whyFinal));
        if (withSnapshot && !launcher.restartsToDropOverride()) {
            steps.addAll(HostSteps.restartWithCurrentSettings(launcher.place(), serves));
        }
        return steps;
    }
}
