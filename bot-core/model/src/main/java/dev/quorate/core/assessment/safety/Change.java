package dev.quorate.core.assessment.safety;

import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;

/// What a step does to the cluster as quorum arithmetic sees it.
public sealed interface Change {
    /// A change that costs no vote and no leadership, or starts with no quorum to lose. It is never refused.
    sealed interface Free extends Change {}

    /// A change that can cost a vote or the leadership, or block the next change. The Guard checks it first.
    sealed interface Guarded extends Change {}

    /// Does not affect quorum.
    record None() implements Free {}

    /// The member stops answering; it stays in the list.
    record Stop(MemberId member) implements Guarded {}

    record RemoveMember(MemberId member) implements Guarded {}

    record AddLearner(Url peerUrl) implements Guarded {}

    record AddVoter(Url peerUrl) implements Guarded {}

    /// The member at this peer URL starts answering.
    record Start(Url peerUrl) implements Free {}

    /// The learner at this peer URL becomes a voter.
    record Promote(Url peerUrl) implements Guarded {}

    /// The member at this peer URL starts as the only member: all others are dropped from its list.
    record StandAlone(Url peerUrl) implements Free {}

    /// Leadership goes from one member to the other: a moment without a leader, no change of voters.
    record MoveLeader(MemberId from, MemberId to) implements Guarded {}
}
