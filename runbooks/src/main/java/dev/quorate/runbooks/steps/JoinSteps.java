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
import dev.quorate.core.plan.SpaceCheck;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The steps that make a host a member: from a fenced unit without data to a voter whose next restart needs none of
/// our files. On versions with learners it joins as one, so that the quorum never depends on it before it is ready.
///
/// - `version`: what the members run
/// - `suffix`: the suffix for the names of what is set aside
public record JoinSteps(
        EtcdHost place, Url peerUrl, ClusterId cluster, Version version, UnitOverrides overrides, String suffix) {
    private Address address() {
        return place.address();
    }

    private String unit() {
        return place.unit().name();
    }

    private String dataDirectory() {
        return place.dataDirectory();
    }

    /// Stops and masks the unit. `before` is the check that justifies doing so.
    public Step stopAndMask(Check before) {
        return HostSteps.stopAndMask(place, Risk.CHANGING, before);
    }

    /// Like `joinAsVoter`, for a host that is not a member and is not stopped yet.
    public List<Step> joinAsNewHost() {
        return Stream.concat(Stream.of(stopAndMask(new ClusterCheck.NobodyAt(peerUrl))), joinAsVoter().stream())
                .toList();
    }

    /// Like `joinAsVoter`, for a host whose old member was removed. That member's log is never put back.
    public List<Step> rejoin() {
        return joinAsVoter(HostSteps.moveDataAside(place, suffix, Risk.CHANGING).forGood());
    }

    /// Like `rejoin`, for a plan whose rollback ends at the removal. The undo of its first step lifts the
    /// mask, so that `add member` finds the host ready. A node gets its kubelet back, without etcd.
    public List<Step> joinAsReplacement() {
        var release = new Undo.By(
                isPod()
                        ? "start kubelet on " + address() + " without etcd"
                        : "unmask " + unit() + " on " + address() + " without moving its old data back",
                isPod()
                        ? List.of(new Action.Disable(address(), unit()), new Action.UnmaskAndStart(address(), unit()))
                        : List.of(new Action.UnmaskAndReload(address(), unit())),
                new HostCheck.Unmasked(address(), unit()));
        return joinAsVoter(HostSteps.moveDataAside(place, suffix, Risk.CHANGING, release));
    }

    private boolean joinsAsLearner() {
        return version.hasLearners();
    }

    /// Returns the steps from setting the data aside to becoming a voter. A voter counts toward the quorum once it is
    /// added, so without learners it is added only when nothing but the start is left.
    public List<Step> joinAsVoter() {
        return joinAsVoter(HostSteps.moveDataAside(place, suffix, Risk.CHANGING));
    }

    private List<Step> joinAsVoter(Step setAside) {
        var steps = new ArrayList<Step>();
        steps.add(setAside);
        if (place.hasParkedManifest()) {
            steps.add(HostSteps.enableUnit(place));
        }
        if (joinsAsLearner()) {
            steps.add(addMemberStep());
            steps.addAll(installOverride());
        } else {
            steps.addAll(installOverride());
            steps.add(addMemberStep());
        }
        var undo = new Undo.By(
                "stop etcd on " + address() + " and move its new data aside",
                List.of(
                        new Action.Fence(address(), unit()),
                        new Action.SetAside(address(), dataDirectory(), suffix + "-joined")),
                new HostCheck.NoData(address(), dataDirectory()));
        steps.add(startStep(Risk.CHANGING, undo));
        if (joinsAsLearner()) {
            steps.addAll(overrides.lifted().map(this::defragmentSteps).orElseGet(() -> List.of(catchUpStep())));
            if (restartsAsLearner()) {
                steps.addAll(restartWithOwnSettings());
                steps.add(catchUpStep());
            }
            steps.add(promoteStep());
        }
        return steps;
    }

    /// A restart costs nothing while the member has no vote.
    private boolean restartsAsLearner() {
        return isPod() || overrides.lifted().isPresent();
    }

    /// Restarts the learner with the override, which defragments it. The override is written again if a reboot has
    /// removed it. The undo of all this is that of the first start.
    private List<Step> defragmentSteps(QuotaOverride quotaOverride) {
        var steps = new ArrayList<Step>();
        steps.add(waitStep(
                "Wait until the learner on " + address() + " has replayed the Raft log",
                new SpaceCheck.Replayed(peerUrl),
                3600));
        steps.add(stopAndMask(answersCheck()).forGood());
        HostSteps.installOverride(place, overrides, new Check.Anything(), Risk.CHANGING)
                .forEach(step -> steps.add(step.forGood()));
        steps.add(startAgain("Defragment the learner on " + address() + " and start it"));
        steps.add(waitStep(
                "Verify that " + address() + " is below its quota",
                new SpaceCheck.FitsQuota(peerUrl, quotaOverride.quota()),
                30));
        return steps;
    }

    private List<Step> restartWithOwnSettings() {
        if (isPod()) {
            return StaticPodSteps.restartWithoutOverride(place, overrides, peerUrl, answersCheck(), Risk.CHANGING);
        }
        var steps = new ArrayList<Step>();
        steps.add(stopAndMask(answersCheck()).forGood());
        steps.add(HostSteps.removeDropIn(place, overrides, new HostCheck.Fenced(address(), unit()), Risk.CHANGING));
        overrides.companion().ifPresent(file -> steps.add(HostSteps.removeSettings(place, file, Risk.CHANGING)));
        steps.add(HostSteps.unmaskWithoutUndo(
                place, new HostCheck.DropInGone(address(), overrides.path()), Risk.CHANGING));
        steps.add(startAgain("Start " + unit() + " on " + address() + " with its usual quota"));
        return steps;
    }

    private Step startAgain(String title) {
        return new Step(
                title,
                Risk.CHANGING,
                address().value(),
                new Check.Anything(),
                new Action.Start(address(), unit(), peerUrl),
                answersCheck(),
                new Undo.NotNeeded(),
                250);
    }

    /// Returns what the card must say about these joins.
    public static List<String> remarks(List<JoinSteps> joinings) {
        return joinings.stream()
                .flatMap(joining -> joining.overrides.lifted().stream())
                .map(QuotaOverride::remark)
                .toList();
    }

    private List<Step> installOverride() {
        return HostSteps.installOverride(
                place, overrides, new HostCheck.NoData(address(), dataDirectory()), Risk.CHANGING);
    }

    /// Like `rejoin`, for joining a lone voter without learners. The quorum is lost from the add until the
    /// start.
    public List<Step> joinAsSecondVoter(MemberId lone) {
        var steps = new ArrayList<Step>();
        steps.add(HostSteps.moveDataAside(place, suffix, Risk.CHANGING).forGood());
        steps.addAll(installOverride());
        steps.add(new Step(
                "Add a voter at " + peerUrl + " (no quorum until it starts)",
                Risk.DISASTER,
                peerUrl.toString(),
                new ClusterCheck.StandsAlone(lone),
                new Action.AddVoter(peerUrl),
                new ClusterCheck.Listed(peerUrl),
                new Undo.Impossible("etcd cannot remove a member while it has no quorum"),
                60));
        steps.add(startStep(
                Risk.DISASTER,
                new Undo.Impossible("stopping " + address() + " again would cost the cluster its quorum")));
        return steps;
    }

    /// Removes all our files and verifies that. Enables the unit if it would not start at boot.
    public List<Step> cleanUpSteps() {
        if (isPod()) {
            return List.of(HostSteps.verifyNextStart(place, peerUrl, cluster));
        }
        var steps = new ArrayList<Step>();
        if (!joinsAsLearner() || !restartsAsLearner()) {
            steps.addAll(HostSteps.removeOverride(place, overrides, answersCheck(), Risk.CHANGING));
        }
        if (place.unit().enablement().equals("disabled")) {
            steps.add(HostSteps.enableUnit(place));
        }
        steps.add(HostSteps.verifyNextStart(place, peerUrl, cluster));
        return steps;
    }

    public boolean isPod() {
        return place.unit().isPod();
    }

    private Check answersCheck() {
        return new ClusterCheck.Answers(address(), unit(), peerUrl);
    }

    private Step addMemberStep() {
        return new Step(
                "Add " + (joinsAsLearner() ? "a learner" : "a voter") + " at " + peerUrl,
                Risk.CHANGING,
                peerUrl.toString(),
                new ClusterCheck.NobodyAt(peerUrl),
                joinsAsLearner() ? new Action.AddLearner(peerUrl) : new Action.AddVoter(peerUrl),
                new ClusterCheck.Joined(peerUrl, joinsAsLearner()),
                removeMemberUndo(),
                60);
    }

    private Undo removeMemberUndo() {
        return new Undo.By(
                "remove the new member " + address(),
                List.of(new Action.RemoveAdded(peerUrl)),
                new ClusterCheck.NobodyAt(peerUrl));
    }

    private Step startStep(Risk risk, Undo undo) {
        return new Step(
                "Start " + unit() + " on " + address() + " as a new member",
                risk,
                address().value(),
                new HostCheck.NoData(address(), dataDirectory()),
                new Action.Start(address(), unit(), peerUrl),
                answersCheck(),
                undo,
                120);
    }

    private Step catchUpStep() {
        return waitStep(
                "Wait until the learner on " + address() + " has caught up",
                new ClusterCheck.CaughtUp(peerUrl, ClusterCheck.CaughtUp.CLOSE_ENOUGH),
                3600);
    }

    private Step waitStep(String title, Check after, int waitSeconds) {
        return VerifySteps.waitUntil(peerUrl.toString(), title, after, waitSeconds);
    }

    private Step promoteStep() {
        return new Step(
                "Promote the learner on " + address() + " to voter",
                Risk.CHANGING,
                peerUrl.toString(),
                new ClusterCheck.CaughtUp(peerUrl, ClusterCheck.CaughtUp.CLOSE_ENOUGH),
                new Action.Promote(peerUrl),
                new ClusterCheck.Joined(peerUrl, false),
                removeMemberUndo(),
                60);
    }
}
