package dev.quorate.runbooks.steps;

import dev.quorate.core.assessment.members.UnstartedMember;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.CureCheck;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The steps that make a host a member: from a stopped etcd without data to a voter whose next restart needs nothing of
/// ours. On versions with learners it joins as one, so that the quorum never depends on it before it is ready.
///
/// - `version`: what the members run
/// - `suffix`: the suffix for the names of what is set aside
public record JoinSteps(
        Launcher place, Url peerUrl, ClusterId cluster, Version version, JoinStart start, String suffix) {
    private Address address() {
        return place.address();
    }

    /// Like `joinAsVoter`, for a host that is not a member and is not stopped yet.
    public List<Step> joinAsNewHost() {
        return Stream.concat(place.stop(new ClusterCheck.NobodyAt(peerUrl)).stream(), joinAsVoter().stream())
                .toList();
    }

    /// Like `joinAsVoter`, for a host whose old member was removed. That member's log is never put back.
    public List<Step> rejoin() {
        return joinAsVoter(start.moveDataAside(suffix).forGood());
    }

    /// Like `rejoin`, for a plan whose rollback ends at the removal.
    public List<Step> joinAsReplacement() {
        return joinAsVoter(start.moveDataAside(suffix).withUndo(start.leaveWithoutMember()));
    }

    private boolean joinsAsLearner() {
        return version.hasLearners();
    }

    /// Returns the steps from setting the data aside to becoming a voter. A voter counts toward the quorum once it is
    /// added, so without learners it is added only when nothing but the start is left.
    public List<Step> joinAsVoter() {
        return joinAsVoter(start.moveDataAside(suffix));
    }

    private List<Step> joinAsVoter(Step setAside) {
        return Stream.concat(Stream.of(setAside), joinEmpty().stream()).toList();
    }

    private List<Step> joinEmpty() {
        var steps = new ArrayList<>(start.makeStartable());
        if (joinsAsLearner()) {
            steps.add(addMemberStep());
            steps.addAll(start.prepare());
        } else {
            steps.addAll(start.prepare());
            steps.add(addMemberStep());
        }
        steps.add(startStep(Risk.CHANGING));
        if (joinsAsLearner()) {
            steps.addAll(start.settleLearner(catchUpStep("learner")));
            steps.add(promoteStep());
        }
        return steps;
    }

    /// Like `joinAsNewHost`, for a member that somebody else has added. A voter counts from its start, so its new data
    /// is never taken away again.
    public List<Step> joinAsAdded(UnstartedMember unstarted) {
        var added = unstarted.member();
        var givenUp = unstarted.data() == UnstartedMember.Data.STRAY
                ? Lineage.logOn(place.host())
                : Optional.<ClusterId>empty();
        var neverJoined = new CureCheck.NeverJoined(address(), added.id(), givenUp);
        var steps = new ArrayList<>(List.of(
                HostSteps.holdStopped(place.asHost().orElseThrow(), Risk.CHANGING, neverJoined),
                VerifySteps.waitUntil(
                        address().value(), "Verify that " + address() + " has no data that is needed", neverJoined, 20),
                HostSteps.moveDataAside(place, suffix, givenUp.isPresent() ? Risk.DESTRUCTIVE : Risk.CHANGING)
                        .forGood()));
        steps.addAll(start.makeStartable());
        steps.addAll(start.prepare());
        var first = startStep(Risk.CHANGING);
        steps.add(added.voter() ? first.sealing(address() + " votes from its start, and must keep its data") : first);
        steps.addAll(start.settleLearner(catchUpStep(added.voter() ? "new member" : "learner")));
        if (added.learner()) {
            steps.add(promoteStep().sealing("etcd cannot turn a voter back into a learner"));
        }
        return steps;
    }

    /// Like `cleanUpSteps`, after `joinAsAdded`.
    public List<Step> cleanUpAfterSettling() {
        return start.cleanUp(cluster, true);
    }

    /// Returns what the card must say about these joins.
    public static List<String> remarks(List<JoinSteps> joinings) {
        return joinings.stream()
                .flatMap(joining -> joining.start.remarks().stream())
                .distinct()
                .toList();
    }

    /// Like `rejoin`, for joining a lone voter without learners. The quorum is lost from the add until the
    /// start.
    public List<Step> joinAsSecondVoter(MemberId lone) {
        return joinAsSecondVoter(List.of(start.moveDataAside(suffix).forGood()), lone);
    }

    /// Like `joinAsSecondVoter`, for a host that is not a member and is not stopped yet.
    public List<Step> joinLoneVoterAsNewHost(MemberId lone) {
        var clearing = new ArrayList<>(place.stop(new ClusterCheck.NobodyAt(peerUrl)));
        clearing.add(start.moveDataAside(suffix));
        return joinAsSecondVoter(clearing, lone);
    }

    private List<Step> joinAsSecondVoter(List<Step> clearing, MemberId lone) {
        var steps = new ArrayList<>(clearing);
        steps.addAll(start.makeStartable());
        steps.addAll(start.prepare());
        steps.add(new Step(
                "Add a voter at " + peerUrl + " (no quorum until it starts)",
                Risk.DISASTER,
                peerUrl.toString(),
                new ClusterCheck.StandsAlone(lone),
                new Action.AddVoter(peerUrl),
                new ClusterCheck.Listed(peerUrl),
                new Undo.Impossible("etcd cannot remove a member while it has no quorum"),
                60));
        steps.add(
                startStep(Risk.DISASTER).sealing("stopping " + address() + " again would cost the cluster its quorum"));
        return steps;
    }

    /// Removes all that is ours, and verifies that.
    public List<Step> cleanUpSteps() {
        return start.cleanUp(cluster, joinsAsLearner());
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

    private Step startStep(Risk risk) {
        return start.start(risk, suffix + "-joined");
    }

    private Step catchUpStep(String role) {
        return VerifySteps.waitUntil(
                peerUrl.toString(),
                "Wait until the " + role + " on " + address() + " has caught up",
                new ClusterCheck.CaughtUp(peerUrl, ClusterCheck.CaughtUp.CLOSE_ENOUGH),
                3600);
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
