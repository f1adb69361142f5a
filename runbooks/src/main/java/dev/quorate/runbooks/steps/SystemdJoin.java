package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.SpaceCheck;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import java.util.ArrayList;
import java.util.List;

/// The start as a new member on a host, with a drop-in that the same plan removes.
record SystemdJoin(SystemdLauncher launcher, UnitOverrides overrides, Url peerUrl) implements JoinStart {
    @Override
    public Step moveDataAside(String suffix) {
        return HostSteps.moveDataAside(place(), suffix, Risk.CHANGING);
    }

    @Override
    public Undo leaveWithoutMember() {
        return launcher.leaveWithoutMember();
    }

    @Override
    public List<Step> makeStartable() {
        return place().hasParkedManifest() ? List.of(HostSteps.enableUnit(place())) : List.of();
    }

    @Override
    public List<Step> prepare() {
        var steps = new ArrayList<>(HostSteps.changeOwnerIfWrong(place(), Risk.CHANGING));
        steps.addAll(HostSteps.installOverride(place(), overrides, noData(), Risk.CHANGING));
        return steps;
    }

    @Override
    public Step start(Risk risk, String suffix) {
        var at = launcher.address();
        return new Step(
                "Start " + launcher.unit() + " on " + at + " as a new member",
                risk,
                at.value(),
                noData(),
                new Action.Start(at, launcher.unit(), peerUrl),
                answers(),
                new Undo.By(
                        "stop etcd on " + at + " and move its new data aside",
                        List.of(
                                new Action.Fence(at, launcher.unit()),
                                new Action.SetAside(at, place().dataDirectory(), suffix)),
                        noData()),
                120);
    }

    @Override
    public List<Step> settleLearner(Step catchUp) {
        var steps =
                new ArrayList<>(overrides.lifted().map(this::defragmentSteps).orElseGet(() -> List.of(catchUp)));
        if (restartsAsLearner()) {
            steps.addAll(launcher.restartWithoutOverride(overrides, peerUrl, answers(), Risk.CHANGING));
            steps.add(catchUp);
        }
        return steps;
    }

    private boolean restartsAsLearner() {
        return launcher.restartsToDropOverride() || overrides.lifted().isPresent();
    }

    /// Restarts the learner with the override, which defragments it. The override is written again if a reboot has
    /// removed it. The undo of all this is that of the first start.
    private List<Step> defragmentSteps(QuotaOverride quotaOverride) {
        var at = launcher.address();
        var steps = new ArrayList<Step>();
        steps.add(VerifySteps.waitUntil(
                peerUrl.toString(),
                "Wait until the new member on " + at + " has replayed the Raft log",
                new SpaceCheck.Replayed(peerUrl),
                3600));
        steps.add(HostSteps.stopAndMask(place(), Risk.CHANGING, answers()).forGood());
        HostSteps.installOverride(place(), overrides, new Check.Anything(), Risk.CHANGING)
                .forEach(step -> steps.add(step.forGood()));
        var title = "Defragment the new member on " + at + " and start it";
        steps.add(HostSteps.startAgain(place(), title, peerUrl, answers(), Risk.CHANGING));
        steps.add(VerifySteps.belowQuota(at.value(), peerUrl, quotaOverride.quota()));
        return steps;
    }

    /// Also enables a unit that would not start at boot.
    @Override
    public List<Step> cleanUp(ClusterId cluster, boolean wasLearner) {
        var steps = new ArrayList<Step>();
        if (!launcher.restartsToDropOverride() && !(wasLearner && restartsAsLearner())) {
            steps.addAll(launcher.dropOverride(overrides, peerUrl, answers()));
        }
        if (!launcher.startsOnlyIfEnabled() && place().unit().enablement().equals("disabled")) {
            steps.add(HostSteps.enableUnit(place()));
        }
        steps.add(HostSteps.verifyNextStart(place(), peerUrl, cluster));
        return steps;
    }

    @Override
    public List<String> remarks() {
        return overrides.lifted().map(QuotaOverride::remark).stream().toList();
    }

    private Check answers() {
        return new ClusterCheck.Answers(launcher.address(), launcher.unit(), peerUrl);
    }

    private Check noData() {
        return new HostCheck.NoData(launcher.address(), place().dataDirectory());
    }

    private EtcdHost place() {
        return launcher.place();
    }
}
