package dev.quorate.core.cluster.endpoints;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Version;
import java.util.List;
import java.util.Optional;

/// The answer of one configured endpoint during an observation, or its failure to answer.
public sealed interface EndpointView {
    Url endpoint();

    Evidence evidence();

    /// Whether it did not answer, for this reason.
    default boolean isSilent(Silence reason) {
        return this instanceof Silent silent && silent.kind() == reason;
    }

    /// It answered Status. `reading` says whether it could also read linearizably.
    record Answered(Url endpoint, Evidence evidence, Status status, Reading reading) implements EndpointView {
        /// Whether it has read through a quorum.
        public boolean isServing() {
            return reading instanceof Current;
        }

        /// Returns its member list, which may be stale or empty without a quorum.
        public List<Member> listedMembers() {
            return switch (reading) {
                case Current current -> current.members();
                case NotCurrent stale -> stale.members();
            };
        }

        /// Returns the member list that it has read through a quorum; empty if it has not.
        public List<Member> currentMembers() {
            return reading instanceof Current current ? current.members() : List.of();
        }
    }

    /// It did not answer: refused, timed out, wrong certificate, no permission. `why` is one clause for people.
    /// `lastMember` has last answered there, if the bot remembers that.
    record Silent(Url endpoint, Evidence evidence, Silence kind, String why, Optional<Member> lastMember)
            implements EndpointView {
        public static Silent of(Url endpoint, Evidence evidence, Silence kind, String why) {
            return new Silent(endpoint, evidence, kind, why, Optional.empty());
        }
    }

    /// Why an endpoint is silent, where the reason affects a decision. DENIED means that we cannot see the
    /// members, never that there are none.
    enum Silence {
        REFUSED,
        TIMEOUT,
        TLS,
        DENIED,
        OTHER,
        /// The way through SSH is closed, so nothing is known about the member.
        TUNNEL,
        /// The bot had too little CPU to meet even a longer deadline, so nothing is known about the member.
        BOT_LATE
    }

    /// Maintenance.Status of one member. `leader` is MemberId.NOBODY if it knows none; sizes are in bytes.
    /// etcd's list of errors is left out: it only reports a missing leader and, on each member, the alarms of
    /// the whole cluster, which `Current` has. `revision` is the newest that the member itself has applied; 0 if
    /// not reported. `v2` is read last, after the linearizable read.
    @Copyable
    record Status(
            ClusterId clusterId,
            MemberId memberId,
            Version version,
            MemberId leader,
            long term,
            long raftIndex,
            long appliedIndex,
            long dbBytes,
            long dbInUseBytes,
            boolean learner,
            long revision,
            V2Store v2)
            implements EndpointViewStatusBuilder.With {
        public DataPresence presence() {
            return DataPresence.of(revision, v2);
        }

        public boolean isLeader() {
            return memberId.equals(leader);
        }
    }

    /// What was read right after a linearizable read on the same endpoint.
    sealed interface Reading {}

    /// The read succeeded, so the member list and alarms fetched after it are current as of that read.
    record Current(long revision, List<Member> members, List<Alarm> alarms) implements Reading {
        public Current {
            members = members.stream().sorted().toList();
            alarms = alarms.stream().sorted().toList();
        }
    }

    /// The member could not prove that its state is current: it has no quorum, or it is a learner. `members` is
    /// its local list, if that was requested, and may be stale.
    record NotCurrent(String why, List<Member> members) implements Reading {
        public NotCurrent {
            members = members.stream().sorted().toList();
        }

        public static NotCurrent of(String why) {
            return new NotCurrent(why, List.of());
        }
    }
}
