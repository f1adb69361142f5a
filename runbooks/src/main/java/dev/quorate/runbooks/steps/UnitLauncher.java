package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import java.util.List;
import java.util.Optional;

/// The steps for an etcd that has a systemd unit of its own.
record UnitLauncher(EtcdHost place) implements SystemdLauncher {
    @Override
    public String stopTitle() {
        return "Stop and mask " + unit() + " on " + address();
    }

    @Override
    public String bootTitle(boolean enables) {
        return (enables ? "Enable " : "Disable ") + unit() + " on " + address();
    }

    @Override
    public boolean startsOnlyIfEnabled() {
        return false;
    }

    @Override
    public int startSeconds() {
        return 120;
    }

    @Override
    public Undo undoLock(StartLock.Reason reason) {
        return new Undo.NotNeeded();
    }

    @Override
    public Step unmaskLocked(Risk risk) {
        return HostSteps.unmaskWithoutUndo(place, new HostCheck.StartLocked(address(), unit()), risk);
    }

    @Override
    public Undo leaveWithoutMember() {
        return new Undo.By(
                "unmask " + unit() + " on " + address() + " without moving its old data back",
                List.of(new Action.UnmaskAndReload(address(), unit())),
                new HostCheck.Unmasked(address(), unit()));
    }

    /// What nobody has seen may be a container, which keeps its settings at each restart.
    @Override
    public boolean restartsToDropOverride() {
        return place.unit().isSupposed();
    }

    @Override
    public List<Step> dropOverride(UnitOverrides overrides, Url peerUrl, Check serves) {
        return restartsToDropOverride()
                ? restartWithoutOverride(overrides, peerUrl, serves, Risk.DISASTER)
                : HostSteps.removeOverride(place, overrides, serves, Risk.CHANGING);
    }

    @Override
    public List<Step> restartWithoutOverride(UnitOverrides overrides, Url peerUrl, Check serves, Risk risk) {
        var title = "Start " + unit() + " on " + address() + " with its usual "
                + (restartsToDropOverride() ? "settings" : "quota");
        return HostSteps.restartWithoutOverride(
                place, overrides, serves, HostSteps.startAgain(place, title, peerUrl, serves, risk));
    }

    @Override
    public Optional<String> warnOfStop() {
        return Optional.empty();
    }
}
