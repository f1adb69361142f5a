package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.Alarm;
import dev.quorate.core.cluster.Change;
import dev.quorate.core.cluster.Generation;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.MemberId;
import dev.quorate.core.cluster.Quorum;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Answers membership calls at one member: as etcd 3.4 with its strict reconfiguration check does, or as
/// etcd 2, which has no such check by default.
record SimulatedCalls(SimulatedWorld world, SimulatedMember via, Duration deadline) {
    private static final CallOutcome UNHEALTHY = new CallOutcome.NotNow("etcdserver: unhealthy cluster");

    static boolean isForeignToV2(EtcdCall call) {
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

    private boolean isStrict() {
        return world.version.generation() == Generation.V3;
    }

    CallOutcome moveLeader(MemberId to) {
        if (!via.leads()) {
            return new CallOutcome.Refused(via.data.member + " is not the leader; only the leader moves its lead.");
        }
        if (!via.data.isVoter(to)) {
            return new CallOutcome.Refused(to + " is no voter of this cluster.");
        }
        var successor = running(to);
        if (successor.isEmpty()) {
            return noAnswer();
        }
        world.raft.moveLeader(via, successor.get());
        return proposed(new Change.MoveLeader(via.data.member, to), "lead moved to " + to);
    }

    CallOutcome remove(MemberId id) {
        if (via.data.find(id).isEmpty()) {
            return new CallOutcome.Refused("member " + id + " is not in the list");
        }
        return isStrict() && isNeeded(id) ? UNHEALTHY : proposed(new Change.RemoveMember(id), "removed " + id);
    }

    CallOutcome add(Url url, boolean learner) {
        if (via.data.find(url).isPresent()) {
            return new CallOutcome.Refused("a member with the peer URL " + url + " exists");
        }
        if (learner && via.data.members.stream().anyMatch(Member::learner)) {
            return new CallOutcome.Refused("there is a learner already");
        }
        var quorum = world.raft.quorum(via.data);
        return isStrict() && quorum.healthy() < quorum.voters()
                ? UNHEALTHY
                : proposed(learner ? new Change.AddLearner(url) : new Change.AddVoter(url), "added " + url);
    }

    CallOutcome update(MemberId id, Url url) {
        return via.data
                .find(id)
                .map(was -> new Member(id, was.name(), List.of(url), was.clientUrls(), was.learner()))
                .map(renamed -> committed(data -> data.put(renamed), "updated " + id + " to " + url))
                .orElseGet(() -> new CallOutcome.Refused("member " + id + " is not in the list"));
    }

    CallOutcome promote(MemberId id) {
        var learner = via.data.find(id).filter(Member::learner);
        if (learner.isEmpty()) {
            return new CallOutcome.Refused("can only promote a learner member");
        }
        return running(id).isPresent()
                ? proposed(new Change.Promote(learner.get().peerUrls().getFirst()), "promoted " + id)
                : new CallOutcome.NotNow("the learner is not in sync with the leader");
    }

    CallOutcome disarm() {
        return committed(without(Alarm.Kind.CORRUPT), "disarmed CORRUPT");
    }

    CallOutcome disarmNoSpace() {
        if (via.leader.isEmpty()) {
            return noAnswer();
        }
        world.raft.commit(via.leader.get(), without(Alarm.Kind.NOSPACE));
        world.acts.add("Disarm NOSPACE");
        return new CallOutcome.Done(List.of("disarmed NOSPACE"));
    }

    CallOutcome disarmAll() {
        return committed(data -> data.alarms = List.of(), "disarmed all");
    }

    private static Consumer<SimulatedData> without(Alarm.Kind kind) {
        return data -> data.alarms =
                data.alarms.stream().filter(alarm -> alarm.kind() != kind).toList();
    }

    CallOutcome tryWrite() {
        if (!via.data.alarms.isEmpty()) {
            return new CallOutcome.Refused("etcd refuses writes while an alarm is raised");
        }
        return via.leader.isPresent() ? new CallOutcome.Done(List.of("a test write succeeded")) : noAnswer();
    }

    private Optional<SimulatedMember> running(MemberId id) {
        return world.raft.peersOf(via.data).stream()
                .filter(peer -> peer.data.member.equals(id))
                .findFirst();
    }

    private CallOutcome committed(Consumer<SimulatedData> change, String words) {
        via.leader.ifPresent(leader -> world.raft.commit(leader, change));
        return proposed(new Change.None(), words);
    }

    private CallOutcome proposed(Change change, String words) {
        world.acts.add(change.toString());
        var isCommitted = world.raft.propose(change, via);
        world.settle();
        return isCommitted ? new CallOutcome.Done(List.of(words)) : noAnswer();
    }

    private CallOutcome noAnswer() {
        return new CallOutcome.Unknown(SimulatedEtcd.noAnswer(deadline));
    }

    /// Without this voter the others would be fewer than a majority.
    private boolean isNeeded(MemberId id) {
        var quorum = world.raft.quorum(via.data);
        var left = new Quorum(quorum.voters() - 1, 0).majority();
        return via.data.isVoter(id) && running(id).isPresent() && quorum.healthy() - 1 < left;
    }
}
