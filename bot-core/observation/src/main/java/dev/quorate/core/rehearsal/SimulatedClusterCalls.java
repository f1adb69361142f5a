package dev.quorate.core.rehearsal;

import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Answers membership calls at one member: as etcd 3.4 with its strict reconfiguration check does, or as
/// etcd 2, which has no such check by default.
record SimulatedClusterCalls(SimulationState world, SimulatedMember via, Duration deadline) {
    private static final CallOutcome UNHEALTHY_CLUSTER = new CallOutcome.NotNow("etcdserver: unhealthy cluster");

    static boolean isUnsupportedInV2(EtcdCall call) {
        return switch (call) {
            case EtcdCall.Save _,
                    EtcdCall.MoveLeader _,
                    EtcdCall.Promote _,
                    EtcdCall.DisarmCorrupt _,
                    EtcdCall.DisarmAlarms _,
                    EtcdCall.DisarmNoSpace _,
                    EtcdCall.Compact _,
                    EtcdCall.Defragment _,
                    EtcdCall.TryWrite _ -> true;
            case EtcdCall.Add(_, var learner) -> learner;
            case EtcdCall.Remove _, EtcdCall.Update _ -> false;
        };
    }

    private boolean hasStrictReconfig() {
        return world.version.generation() == Generation.V3;
    }

    CallOutcome moveLeader(MemberId to) {
        if (!via.host.runningVersion.has(Capability.MOVE_LEADER)) {
            return new CallOutcome.Refused("etcd " + via.host.runningVersion + " is too old for this call.");
        }
        if (!via.isLeader()) {
            return new CallOutcome.Refused(via.data.member + " is not the leader; only the leader moves its lead.");
        }
        if (!via.data.isVoter(to)) {
            return new CallOutcome.Refused(to + " is no voter of this cluster.");
        }
        var successor = findRunning(to);
        if (successor.isEmpty()) {
            return noAnswer();
        }
        world.raft.moveLeader(via, successor.get());
        return proposeChange(new Change.MoveLeader(via.data.member, to), "lead moved to " + to);
    }

    CallOutcome removeMember(MemberId id) {
        if (via.data.findMember(id).isEmpty()) {
            return new CallOutcome.Refused("member " + id + " is not in the list");
        }
        return hasStrictReconfig() && isNeededForQuorum(id)
                ? UNHEALTHY_CLUSTER
                : proposeChange(new Change.RemoveMember(id), "removed " + id);
    }

    CallOutcome addMember(Url url, boolean learner) {
        if (learner && !via.host.runningVersion.hasLearners()) {
            return new CallOutcome.Refused("etcd " + via.host.runningVersion + " has no learners");
        }
        if (via.data.findMember(url).isPresent()) {
            return new CallOutcome.Refused("a member with the peer URL " + url + " exists");
        }
        if (learner && via.data.members.stream().anyMatch(Member::learner)) {
            return new CallOutcome.Refused("there is a learner already");
        }
        var quorum = world.raft.quorum(via.data);
        return hasStrictReconfig() && quorum.healthy() < quorum.voters()
                ? UNHEALTHY_CLUSTER
                : proposeChange(learner ? new Change.AddLearner(url) : new Change.AddVoter(url), "added " + url);
    }

    CallOutcome updatePeerUrl(MemberId id, Url url) {
        return via.data
                .findMember(id)
                .map(was -> was.withPeerUrls(List.of(url)))
                .map(renamed -> commitChange(data -> data.putMember(renamed), "updated " + id + " to " + url))
                .orElseGet(() -> new CallOutcome.Refused("member " + id + " is not in the list"));
    }

    CallOutcome promote(MemberId id) {
        var learner = via.data.findMember(id).filter(Member::learner);
        if (learner.isEmpty()) {
            return new CallOutcome.Refused("can only promote a learner member");
        }
        return findRunning(id).isPresent()
                ? proposeChange(new Change.Promote(learner.get().peerUrls().getFirst()), "promoted " + id)
                : new CallOutcome.NotNow("the learner is not in sync with the leader");
    }

    CallOutcome disarmCorrupt() {
        return commitChange(clearAlarms(Alarm.Kind.CORRUPT), "disarmed CORRUPT");
    }

    CallOutcome disarmNoSpace() {
        if (via.leader.isEmpty()) {
            return noAnswer();
        }
        world.raft.commit(via.leader.get(), clearAlarms(Alarm.Kind.NOSPACE));
        world.appliedActions.add("Disarm NOSPACE");
        return new CallOutcome.Done(List.of("disarmed NOSPACE"));
    }

    CallOutcome disarmAll() {
        return commitChange(data -> data.alarms = List.of(), "disarmed all");
    }

    private static Consumer<SimulatedMemberData> clearAlarms(Alarm.Kind kind) {
        return data -> data.alarms =
                data.alarms.stream().filter(alarm -> alarm.kind() != kind).toList();
    }

    CallOutcome tryWrite() {
        if (!via.data.alarms.isEmpty()) {
            return new CallOutcome.Refused("etcd refuses writes while an alarm is raised");
        }
        return via.leader.isPresent() ? new CallOutcome.Done(List.of("a test write succeeded")) : noAnswer();
    }

    private Optional<SimulatedMember> findRunning(MemberId id) {
        return world.raft.peersOf(via.data).stream()
                .filter(peer -> peer.data.member.equals(id))
                .findFirst();
    }

    private CallOutcome commitChange(Consumer<SimulatedMemberData> change, String words) {
        via.leader.ifPresent(leader -> world.raft.commit(leader, change));
        return proposeChange(new Change.None(), words);
    }

    private CallOutcome proposeChange(Change change, String words) {
        world.appliedActions.add(change.toString());
        var isCommitted = world.raft.propose(change, via);
        world.runUntilStable();
        return isCommitted ? new CallOutcome.Done(List.of(words)) : noAnswer();
    }

    private CallOutcome noAnswer() {
        return new CallOutcome.Unknown(SimulatedEtcdApi.describeTimeout(deadline));
    }

    /// Without this voter the others would be fewer than a majority.
    private boolean isNeededForQuorum(MemberId id) {
        var quorum = world.raft.quorum(via.data);
        var left = new Quorum(quorum.voters() - 1, 0).majority();
        return via.data.isVoter(id) && findRunning(id).isPresent() && quorum.healthy() - 1 < left;
    }
}
