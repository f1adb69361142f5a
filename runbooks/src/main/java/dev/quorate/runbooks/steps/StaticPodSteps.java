package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.Container;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import java.util.List;

/// Steps that only a static pod needs. After a manifest changes, kubelet restarts the pod at an unknown time or,
/// without an API server, never. So the plan restarts the pod itself.
public final class StaticPodSteps {
    private StaticPodSteps() {}

    /// Removes the override and starts etcd from its own manifest. The undo is that of the first start.
    public static List<Step> restartWithoutOverride(
            EtcdHost place, UnitOverrides overrides, Url peerUrl, Check serves, Risk risk) {
        var at = place.address();
        var fenced = new HostCheck.Fenced(at, Container.KUBELET);
        return List.of(
                HostSteps.stopAndMask(place, risk, serves).forGood(),
                HostSteps.removeDropIn(place, overrides, fenced, risk),
                HostSteps.removeSettings(place, overrides.companion().orElseThrow(), risk),
                HostSteps.unmaskWithoutUndo(place, new HostCheck.DropInGone(at, overrides.path()), risk),
                new Step(
                        "Start etcd on " + at + " from its own manifest",
                        risk,
                        at.value(),
                        new Check.Anything(),
                        new Action.Start(at, Container.KUBELET, peerUrl),
                        serves,
                        new Undo.NotNeeded(),
                        250));
    }

    /// Starts kubelet without etcd, because the node's other pods need kubelet.
    static Step startKubeletAlone(EtcdHost place, Risk risk) {
        var at = place.address();
        return new Step(
                "Start kubelet on " + at + " without etcd",
                risk,
                at.value(),
                new HostCheck.Enabled(at, Container.KUBELET, false),
                new Action.UnmaskAndStart(at, Container.KUBELET),
                new HostCheck.Unmasked(at, Container.KUBELET),
                new Undo.NotNeeded(),
                30);
    }
}
