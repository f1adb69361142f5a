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

/// The steps for a static pod, whose unit is kubelet. After a manifest changes, kubelet restarts the pod at an unknown
/// time or, without an API server, never. So the plan restarts the pod itself.
record StaticPodLauncher(EtcdHost place) implements SystemdLauncher {
    @Override
    public String stopTitle() {
        return "Stop and mask " + unit() + " on " + address() + ", then stop etcd";
    }

    @Override
    public String bootTitle(boolean enables) {
        return (enables ? "Put etcd's manifest in place on " : "Move etcd's manifest aside on ") + address();
    }

    @Override
    public boolean startsOnlyIfEnabled() {
        return true;
    }

    /// As long as kubeadm's startup probe waits.
    @Override
    public int startSeconds() {
        return 250;
    }

    /// The lock has taken the manifest away, unless an earlier step had.
    @Override
    public Undo undoLock(StartLock.Reason reason) {
        return place.unit().startsAtBoot() && reason == StartLock.Reason.REQUESTED
                ? new Undo.By(
                        "put etcd's manifest back on " + address(),
                        List.of(new Action.Enable(address(), unit())),
                        new HostCheck.Enabled(address(), unit(), true))
                : new Undo.NotNeeded();
    }

    /// The node's other pods need kubelet.
    @Override
    public Step unmaskLocked(Risk risk) {
        var at = address();
        return new Step(
                "Start kubelet on " + at + " without etcd",
                risk,
                at.value(),
                new HostCheck.Enabled(at, unit(), false),
                new Action.UnmaskAndStart(at, unit()),
                new HostCheck.Unmasked(at, unit()),
                new Undo.NotNeeded(),
                30);
    }

    @Override
    public Undo leaveWithoutMember() {
        return new Undo.By(
                "start kubelet on " + address() + " without etcd",
                List.of(new Action.Disable(address(), unit()), new Action.UnmaskAndStart(address(), unit())),
                new HostCheck.Unmasked(address(), unit()));
    }

    @Override
    public boolean restartsToDropOverride() {
        return true;
    }

    /// This stops a voter, which only a recovery may do.
    @Override
    public List<Step> dropOverride(UnitOverrides overrides, Url peerUrl, Check serves) {
        return restartWithoutOverride(overrides, peerUrl, serves, Risk.DISASTER);
    }

    @Override
    public List<Step> restartWithoutOverride(UnitOverrides overrides, Url peerUrl, Check serves, Risk risk) {
        var title = "Start etcd on " + address() + " from its own manifest";
        return HostSteps.restartWithoutOverride(
                place, overrides, serves, HostSteps.startAgain(place, title, peerUrl, serves, risk));
    }

    @Override
    public Optional<String> warnOfStop() {
        return Optional.of("etcd is a static pod, so I stop kubelet on each host that I change."
                + " Within a minute that node is NotReady and its pods leave their Services."
                + " By default they are evicted five minutes later."
                + " If the run stops halfway, kubelet stays stopped.");
    }
}
