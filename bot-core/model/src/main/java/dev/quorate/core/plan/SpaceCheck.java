package dev.quorate.core.plan;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.hosts.MemberQuota;
import dev.quorate.core.assessment.members.BlockedMember;
import dev.quorate.core.assessment.members.MemberDatabase;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.Set;
import java.util.function.Function;

/// A check of the plans that compact and defragment.
public sealed interface SpaceCheck extends Check {
    /// The member may be defragmented now: it is the only one that will be blocked, and nothing is known that would
    /// make it fail or last.
    record MayBlock(MemberId member, int healthyVoters) implements SpaceCheck {
        @Override
        public String words() {
            return "no member is being defragmented, at least "
                    + Amounts.count(healthyVoters, "member is", "members are")
                    + " healthy, and this member's disk has room for a copy of its database";
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.DATABASES);
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkWithQuorum(
                    seen,
                    health -> BlockedMember.in(seen, health).stream()
                            .findFirst()
                            .map(blocked -> Verdict.not(blocked.words()))
                            .orElseGet(() -> health.quorum().healthy() < healthyVoters
                                    ? Verdict.not("only " + health.quorum().tally())
                                    : checkServingMember(seen, member, MayBlock::checkDatabase)));
        }

        private static Verdict checkDatabase(MemberDatabase database) {
            var needed = MemberDatabase.diskNeededFor(database.usedBytes());
            var disk = database.diskBytes().orElse(needed);
            var pause = database.pauseFor(database.usedBytes());
            if (disk < needed) {
                return Verdict.not("the data disk of " + database.where() + " has " + Amounts.bytes(disk)
                        + " free, and the new file needs " + Amounts.bytes(needed));
            }
            var limit = database.findExceededLimit(pause);
            if (limit.isPresent()) {
                return Verdict.never(database.where() + " would not answer for about " + Amounts.seconds(pause) + ". "
                        + limit.get().describe());
            }
            return database.sendsSnapshot()
                    ? Verdict.not(database.where() + " is sending a snapshot, which would prolong its pause")
                    : Verdict.holds("no member is being defragmented");
        }
    }

    /// The member serves again from a new file. Only a rewrite makes a file smaller than its `fileBytes` of before.
    record Shrunk(MemberId member, long fileBytes) implements SpaceCheck {
        @Override
        public String words() {
            return "the member answers again, and its database is smaller than " + Amounts.bytes(fileBytes);
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.DATABASES);
        }

        /// A file that somebody rewrote before our compaction is smaller too, but full of free pages again.
        @Override
        public Verdict on(ClusterState seen) {
            return checkServingMember(
                    seen,
                    member,
                    now -> now.fileBytes() < fileBytes && 4 * now.freeBytes() <= now.fileBytes()
                            ? reportShrinkage(now)
                            : Verdict.not(now.where() + " answers, and its database still has "
                                    + Amounts.bytes(now.fileBytes())));
        }

        /// Writes and compactions go on, so a new file may be of any size.
        @Override
        public Verdict onceConfirmed(ClusterState seen) {
            return checkServingMember(seen, member, this::reportShrinkage);
        }

        private Verdict reportShrinkage(MemberDatabase now) {
            return Verdict.holds(
                    now.where() + " went from " + Amounts.bytes(fileBytes) + " to " + Amounts.bytes(now.fileBytes()));
        }
    }

    /// The member has removed the history before this revision. No observation shows when it has finished, so only
    /// etcd's answer proves it. Without one the call is repeated, which changes nothing.
    record Compacted(MemberId member, long revision) implements SpaceCheck {
        @Override
        public String words() {
            return "etcd confirms the compaction to revision " + revision;
        }

        @Override
        public Verdict on(ClusterState seen) {
            return checkServingMember(
                    seen, member, now -> Verdict.not(now.where() + " has not confirmed the compaction"));
        }

        @Override
        public Verdict onceConfirmed(ClusterState seen) {
            return checkServingMember(
                    seen,
                    member,
                    now -> Verdict.holds(now.where() + " is compacted to revision " + revision + ", and has "
                            + Amounts.bytes(now.usedBytes()) + " in use"));
        }
    }

    /// No healthy voter's file is at its quota, as far as the quotas are known.
    record BelowQuota() implements SpaceCheck {
        @Override
        public String words() {
            return "the databases are below their quota";
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.DATABASES);
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkWithQuorum(
                    seen,
                    health -> MemberDatabase.ofVoters(seen, health).stream()
                            .filter(one -> one.fills(one.fileBytes(), 100))
                            .findFirst()
                            .map(full -> Verdict.never("the database of " + full.where() + " still has "
                                    + Amounts.bytes(full.fileBytes()) + ", and its quota is "
                                    + Amounts.bytes(full.quota().orElseThrow()) + ". " + STILL_FULL))
                            .orElse(Verdict.holds(words())));
        }
    }

    /// The learner has caught up, and has had time for the compactions that it replayed. They run in the background,
    /// and no observation shows their end.
    record Replayed(Url peerUrl) implements SpaceCheck {
        @Override
        public String words() {
            return "the learner at " + peerUrl + " has kept up with the leader for " + Amounts.duration(lasting());
        }

        @Override
        public Duration lasting() {
            return Duration.ofSeconds(10);
        }

        @Override
        public Verdict on(ClusterState seen) {
            return new ClusterCheck.CaughtUp(peerUrl, ClusterCheck.CaughtUp.CLOSE_ENOUGH).on(seen);
        }
    }

    /// A new member that runs without a quota can get this one back. A file that is no larger than the leader's owes
    /// nothing to the replay, and is left to the gate.
    record FitsQuota(Url peerUrl, long quota) implements SpaceCheck {
        @Override
        public String words() {
            return "the database of the new member fits its quota of " + Amounts.bytes(quota);
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkMemberAt(
                    seen,
                    peerUrl,
                    (health, member) -> checkServingMember(seen, member.id(), own -> checkSize(own, health.leader())));
        }

        private Verdict checkSize(MemberDatabase own, MemberId leader) {
            var size = "the database of " + own.where() + " has " + Amounts.bytes(own.fileBytes())
                    + ", and its quota is " + Amounts.bytes(quota);
            var isLikeLeader = own.seen()
                    .answeringAs(leader)
                    .filter(view -> own.fileBytes() <= view.status().dbBytes())
                    .isPresent();
            return isLikeLeader || !MemberQuota.isNearlyFull(own.fileBytes(), quota)
                    ? Verdict.holds(size)
                    : Verdict.not(size + ", so it is still too large. "
                            + (own.seen().unit(peerUrl.address()).isPresent()
                                    ? "A restart of etcd on that host defragments it again"
                                    : "End this run with `abort`. Ask again once the leader has compacted its"
                                            + " Raft log, which it does after `snapshot-count` writes"));
        }
    }

    record Disarmed() implements SpaceCheck {
        @Override
        public String words() {
            return "the alarm NOSPACE is not raised";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkWithQuorum(
                    seen,
                    health -> health.isFull() ? Verdict.not("the alarm NOSPACE is raised") : Verdict.holds(words()));
        }

        /// The next write of any client raises the alarm again if a database is still full.
        @Override
        public Verdict onceConfirmed(ClusterState seen) {
            return isFull(seen) ? Verdict.never(BACK) : on(seen);
        }
    }

    /// This many voters accept a write. The write is a lease without keys, which the quota refuses like any other.
    record TakesWrites(int voters) implements SpaceCheck {
        @Override
        public String words() {
            return "a test write succeeds on " + Amounts.count(voters, "voter");
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.WRITES);
        }

        @Override
        public Verdict on(ClusterState seen) {
            return isFull(seen)
                    ? Verdict.never(BACK)
                    : VerdictFactory.checkWithQuorum(
                            seen,
                            health -> health.quorum().healthy() >= voters
                                    ? Verdict.holds("a test write succeeded")
                                    : Verdict.not("a test write succeeded on only "
                                            + health.quorum().healthy() + " of " + Amounts.count(voters, "voter")));
        }
    }

    String STILL_FULL = "End this run with `abort`. Then ask `space` what fills the database";

    String BACK = "etcd has raised the alarm NOSPACE again. " + STILL_FULL;

    private static boolean isFull(ClusterState seen) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health && health.isFull();
    }

    /// A read through the quorum shows that the member has applied all that it missed.
    private static Verdict checkServingMember(
            ClusterState seen, MemberId id, Function<MemberDatabase, Verdict> question) {
        return VerdictFactory.checkWithQuorum(seen, health -> {
            var blocked = BlockedMember.in(seen, health).stream()
                    .filter(one -> one.certain() && one.member().id().equals(id))
                    .findFirst();
            if (blocked.isPresent()) {
                return Verdict.not(blocked.get().words());
            }
            return health.health().get(id) instanceof ClusterHealth.Down(var why)
                    ? Verdict.not(VerdictFactory.describeMember(health, id) + " does not serve clients: " + why)
                    : health.member(id)
                            .flatMap(member -> MemberDatabase.of(seen, member))
                            .map(question)
                            .orElse(Verdict.never("member " + id + " is no longer in the cluster"));
        });
    }
}
