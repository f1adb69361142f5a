package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.cluster.MemberId;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.cluster.Version;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import java.util.ArrayList;
import java.util.List;

/// How a host becomes a member, step by step: from a fenced unit without data to a voter whose next restart
/// needs nothing of ours. On versions with learners it joins as one, so that quorum never depends on it
/// before it is there.
///
/// - `version`: what the members run
/// - `suffix`: ends the names of what is set aside
public record Joining(
        EtcdHost place, Url peerUrl, ClusterId cluster, Version version, Overrides overrides, String suffix) {
    private Address at() {
        return place.address();
    }

    private String unit() {
        return place.unit().name();
    }

    private String data() {
        return place.data();
    }

    /// Stop and mask; `before` is the reason why this may be done to what runs there.
    public Step fence(Check before) {
        return HostSteps.fence(place, Risk.CHANGING, before);
    }

    /// The same as `toVoter` where its old member was removed: the log of that one never comes back.
    public List<Step> toVoterAgain() {
        return toVoter().stream()
                .map(step -> step.action() instanceof Action.SetAside ? step.forGood() : step)
                .toList();
    }

    private boolean learner() {
        return version.hasLearners();
    }

    /// The steps from setting its data aside to its vote. A voter counts in the quorum from its add on, so
    /// where there are no learners it is added when it only has to be started.
    public List<Step> toVoter() {
        var steps = new ArrayList<Step>();
        steps.add(HostSteps.setAside(place, suffix, Risk.CHANGING));
        if (place.isParked()) {
            steps.add(HostSteps.enable(place));
        }
        if (learner()) {
            steps.add(add());
            steps.addAll(override());
        } else {
            steps.addAll(override());
            steps.add(add());
        }
        steps.add(start(
                Risk.CHANGING,
                new Undo.By(
                        "stop it, set what it has aside",
                        List.of(new Action.Fence(at(), unit()), new Action.SetAside(at(), data(), suffix + "-joined")),
                        new HostCheck.NoData(at(), data()))));
        if (learner()) {
            steps.add(catchUp());
            if (isPod()) {
                // Its restart costs nothing while it has no vote.
                steps.addAll(PodSteps.restart(place, overrides, peerUrl, answers(), Risk.CHANGING));
                steps.add(catchUp());
            }
            steps.add(promote());
        }
        return steps;
    }

    private List<Step> override() {
        return HostSteps.override(place, overrides, new HostCheck.NoData(at(), data()), Risk.CHANGING);
    }

    /// The same as `toVoterAgain` beside a lone voter and without learners: its add takes the quorum until it has
    /// started.
    public List<Step> toSecondVoter(MemberId lone) {
        var steps = new ArrayList<Step>();
        steps.add(HostSteps.setAside(place, suffix, Risk.CHANGING).forGood());
        steps.addAll(override());
        steps.add(new Step(
                "Add a voter at " + peerUrl + ": no quorum till start",
                Risk.DISASTER,
                peerUrl.toString(),
                new ClusterCheck.StandsAlone(lone),
                new Action.AddVoter(peerUrl),
                new ClusterCheck.Listed(peerUrl),
                new Undo.Impossible("one of two is no majority, so its removal could not be decided either"),
                60));
        steps.add(start(Risk.DISASTER, new Undo.Impossible("stopping it would take the quorum with it")));
        return steps;
    }

    /// Leaves nothing of ours behind and proves it. A unit that no boot would start is enabled.
    public List<Step> tidy() {
        if (isPod()) {
            return List.of(HostSteps.verifyNextStart(place, peerUrl, cluster));
        }
        var steps = new ArrayList<Step>();
        steps.addAll(HostSteps.asBefore(place, overrides, answers(), Risk.CHANGING));
        if (place.unit().enablement().equals("disabled")) {
            steps.add(HostSteps.enable(place));
        }
        steps.add(HostSteps.verifyNextStart(place, peerUrl, cluster));
        return steps;
    }

    public boolean isPod() {
        return place.unit().isPod();
    }

    private Check answers() {
        return new ClusterCheck.Answers(at(), unit(), peerUrl);
    }

    private Step add() {
        return new Step(
                "Add " + (learner() ? "a learner" : "a voter") + " at " + peerUrl,
                Risk.CHANGING,
                peerUrl.toString(),
                new ClusterCheck.NobodyAt(peerUrl),
                learner() ? new Action.AddLearner(peerUrl) : new Action.AddVoter(peerUrl),
                new ClusterCheck.Joined(peerUrl, learner()),
                removeAgain(),
                60);
    }

    private Undo removeAgain() {
        return new Undo.By(
                "remove it again", List.of(new Action.RemoveAdded(peerUrl)), new ClusterCheck.NobodyAt(peerUrl));
    }

    private Step start(Risk risk, Undo undo) {
        return new Step(
                "Start " + unit() + " on " + at() + " and watch its journal",
                risk,
                at().value(),
                new HostCheck.NoData(at(), data()),
                new Action.Start(at(), unit(), peerUrl),
                answers(),
                undo,
                120);
    }

    private Step catchUp() {
        return new Step(
                "Wait until the learner on " + at() + " has caught up",
                Risk.READ_ONLY,
                peerUrl.toString(),
                new Check.Anything(),
                new Action.Look(),
                new ClusterCheck.CaughtUp(peerUrl, Learners.ENTRIES_BEHIND),
                new Undo.NotNeeded(),
                3600);
    }

    private Step promote() {
        return new Step(
                "Promote the learner on " + at() + " to voter",
                Risk.CHANGING,
                peerUrl.toString(),
                new ClusterCheck.CaughtUp(peerUrl, Learners.ENTRIES_BEHIND),
                new Action.Promote(peerUrl),
                new ClusterCheck.Joined(peerUrl, false),
                removeAgain(),
                60);
    }
}
