package dev.quorate.core.assessment.safety;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import java.util.Optional;
import java.util.stream.Collectors;

/// Decides whether a change may happen now. Our arithmetic is stricter than etcd's, which lets a healthy voter leave
/// while another one is down. Called when a plan is made and again right before each step, each time with the current
/// state.
public final class Guard {
    private Guard() {}

    /// Why a change is refused.
    public enum Reason {
        /// There is no quorum now, or no leader.
        NO_QUORUM,
        /// The change would lose the quorum, or the last voter.
        LOSES_QUORUM,
        /// One of at most two voters would stop: nothing can be written meanwhile.
        OUTAGE,
        /// A healthy voter would be removed while another one is down, or a dead learner would be promoted.
        SPENDS_VOTE,
        /// An earlier change of members is half done.
        UNFINISHED,
        /// The leader would be stopped or removed, or leadership would move to a member that cannot take it.
        LEADER,
        ALARM,
        /// The members run different minor versions.
        UPGRADE,
        /// The guards allow it, and etcd itself would refuse.
        ETCD_REFUSES
    }

    /// A change refused. `why` is whole sentences.
    public record Objection(Reason reason, String why, Remedy remedy) {
        public Objection(Reason reason, String why, String instead) {
            this(reason, why, Remedy.byHand(instead));
        }

        public Objection(Reason reason, String why) {
            this(reason, why, Remedy.unlessDiagnosed("Ask `diagnose`, and fix what it finds. Then ask again."));
        }
    }

    /// Returns empty if the change may happen. `ownLearnerUrl` is the peer URL of the learner that this plan adds or
    /// has added. No other learner may exist.
    public static Optional<Objection> objection(Change change, ClusterHealth.Clear now, Url ownLearnerUrl) {
        return switch (change) {
            case Change.Free _ -> Optional.empty();
            case Change.Guarded guarded ->
                checkLeftoverEntry(guarded, now)
                        .or(() -> checkVisibleQuorum(now))
                        .or(() -> checkQuorum(guarded, now))
                        .or(() -> checkLeader(guarded, now))
                        .or(() -> checkAlarms(guarded, now))
                        .or(() -> checkPendingChanges(guarded, now, ownLearnerUrl))
                        .or(() -> checkPromotion(guarded, now))
                        .or(() -> duringUpgrade(guarded, now))
                        .or(() -> checkEtcdWouldAccept(guarded, now));
        };
    }

    /// Judges the stop of a member as after a move of the lead, because the objection to stopping a leader would hide
    /// the later ones.
    public static Optional<Objection> objectionToStop(Member member, ClusterHealth.Clear now) {
        var moved = now.nextLeader(member.id())
                .filter(_ -> member.id().equals(now.leader()))
                .map(next -> now.withLeader(next.id()))
                .orElse(now);
        return objection(new Change.Stop(member.id()), moved, member.peerUrls().getFirst());
    }

    /// etcd gives no peer URL to two members, so such an entry is only in the database
    /// ([VersionEffect#REMOVED_MEMBERS_RETURN]). 3.6 panics when it misses the entry in its v2 store.
    private static Optional<Objection> checkLeftoverEntry(Change.Guarded change, ClusterHealth.Clear now) {
        if (!(change instanceof Change.RemoveMember(var id))
                || now.versions().stream().noneMatch(new Version(3, 6, 0)::sameMinor)) {
            return Optional.empty();
        }
        var taken = now.healthyVoters().stream()
                .flatMap(voter -> voter.peerUrls().stream())
                .toList();
        return now.member(id)
                .filter(entry -> !now.healthy(entry) && taken.stream().anyMatch(entry::hasPeerUrl))
                .map(entry -> new Objection(
                        Reason.ETCD_REFUSES,
                        "The entry " + id
                                + " has the peer URL of a member that runs, so an older etcd has left it in the"
                                + " database. Its removal can make every member on 3.6 panic, and at every start"
                                + " afterwards.",
                        "Do not use `etcdctl member remove` either. To get a new member list, plan an outage, and"
                                + " restore a fresh snapshot on all hosts with `etcdutl snapshot restore`."));
    }

    /// Some member has just read from a quorum. So at least one of the voters that seem to be down still votes.
    private static Optional<Objection> checkVisibleQuorum(ClusterHealth.Clear now) {
        if (Arithmetic.of(now).quorum().holds()) {
            return Optional.empty();
        }
        var silent = now.downVoters().stream().map(Member::where).toList();
        var why = "The cluster serves clients, but I cannot confirm its quorum: " + String.join(" and ", silent)
                + Amounts.plural(silent.size(), " does", " do") + " not answer me.";
        var remedy = Remedy.beforeAskingAgain(
                "Do not stop any member. Check the network from my machine to the members' client ports.");
        return Optional.of(new Objection(Reason.NO_QUORUM, why, remedy));
    }

    private static Optional<Objection> checkQuorum(Change.Guarded change, ClusterHealth.Clear now) {
        var arithmetic = Arithmetic.of(now);
        var before = arithmetic.quorum();
        var during = arithmetic.during(change);

        if (during.voters() == 0) {
            return Optional.of(new Objection(
                    Reason.LOSES_QUORUM,
                    "That would remove the last voting member.",
                    Remedy.beforeAskingAgain("Add another member first, with `add member`.")));
        }
        if (!during.holds()) {
            var left = "only " + during.healthy() + " of " + Amounts.count(during.voters(), "member")
                    + " would be up, and a quorum needs " + during.majority() + ".";
            return change instanceof Change.Stop && before.voters() <= 2
                    ? Optional.of(new Objection(
                            Reason.OUTAGE,
                            "That would cause an outage: " + left,
                            "Add a third member first. Or accept the outage, and ask `restart member` for one"
                                    + " member at a time."))
                    : Optional.of(
                            objectToMissingVotes(Reason.LOSES_QUORUM, "The cluster would lose quorum: " + left, now));
        }
        if (change instanceof Change.RemoveMember(var id) && removesHealthyWhileDegraded(id, arithmetic)) {
            return Optional.of(objectToMissingVotes(
                    Reason.SPENDS_VOTE,
                    "That would remove a healthy member while another one is down: " + before.tally() + ".",
                    now));
        }
        return Optional.empty();
    }

    private static Objection objectToMissingVotes(Reason reason, String why, ClusterHealth.Clear now) {
        if (now.downVoters().isEmpty()) {
            // With all voters up, only a second voter costs the quorum.
            return new Objection(reason, why, "Add a second member with `add member` first.");
        }
        var down = now.downVoters().getFirst();
        var instead = "Bring " + down.where() + " back first, then ask again. To see why it is down, ask "
                + BotCommand.diagnose(down.address()) + ".";
        return new Objection(reason, why, instead);
    }

    private static boolean removesHealthyWhileDegraded(MemberId id, Arithmetic arithmetic) {
        var quorum = arithmetic.quorum();
        return quorum.healthy() < quorum.voters()
                && arithmetic.seats().stream().anyMatch(seat -> seat.id().equals(id) && seat.voter() && seat.healthy());
    }

    private static Optional<Objection> checkLeader(Change.Guarded change, ClusterHealth.Clear now) {
        if (now.leader().isNobody()) {
            return Optional.of(new Objection(
                    Reason.NO_QUORUM,
                    "The cluster has no leader at this moment.",
                    Remedy.unlessDiagnosed(
                            "An election takes a few seconds. Ask again. If the answer is the same, ask `diagnose`.")));
        }
        return switch (change) {
            // A leader that cannot hand over is stopped, and the others elect a new one.
            case Change.Stop(var id) ->
                (id.equals(now.leader()) && now.has(Capability.MOVE_LEADER))
                        ? requireLeaderMove(id, now)
                        : Optional.empty();
            case Change.RemoveMember(var id) -> id.equals(now.leader()) ? requireLeaderMove(id, now) : Optional.empty();
            case Change.MoveLeader(_, var to) ->
                now.member(to).filter(Member::voter).filter(now::healthy).isPresent()
                        ? Optional.empty()
                        : refuseChange(
                                Reason.LEADER,
                                describeMember(to, now)
                                        + " is not a healthy voting member, so it cannot become leader.");
            case Change.AddLearner _, Change.AddVoter _, Change.Promote _ -> Optional.empty();
        };
    }

    private static Optional<Objection> requireLeaderMove(MemberId id, ClusterHealth.Clear now) {
        var why = describeMember(id, now) + " is the leader. Leadership has to move first.";
        return now.nextLeader(id)
                .map(next ->
                        Remedy.ofCommand(BotCommand.moveLeader(next.address())).thenAskAgain())
                .map(remedy -> new Objection(Reason.LEADER, why, remedy))
                .or(() -> refuseChange(Reason.LEADER, why));
    }

    private static String describeMember(MemberId id, ClusterHealth.Clear now) {
        return now.member(id).map(Member::where).orElseGet(id::hex);
    }

    private static Optional<Objection> checkAlarms(Change.Guarded change, ClusterHealth.Clear now) {
        return now.alarms().stream()
                .filter(alarm -> blocksChange(alarm.kind(), change))
                .filter(alarm -> alarm.kind() != Alarm.Kind.CORRUPT || !removesDivergentMember(change, now))
                .findFirst()
                .map(alarm -> {
                    var where = alarm.member().isNobody() ? "the whole cluster" : describeMember(alarm.member(), now);
                    var why = "The alarm " + alarm.kind() + " is raised on " + where + ".";
                    var freeSpace = Remedy.ofCommand(BotCommand.FREE_SPACE).thenAskAgain();
                    var isFull = alarm.kind() == Alarm.Kind.NOSPACE;
                    return new Objection(Reason.ALARM, why, isFull ? freeSpace : adviseOnCorruption(now));
                });
    }

    /// If a majority is proven to hold the same data, a member outside it may be stopped or removed.
    private static boolean removesDivergentMember(Change.Guarded change, ClusterHealth.Clear now) {
        return switch (change) {
            case Change.Stop(var id) -> now.isOutsideMajority(id);
            case Change.RemoveMember(var id) -> now.isOutsideMajority(id);
            case Change.MoveLeader _, Change.AddLearner _, Change.AddVoter _, Change.Promote _ -> false;
        };
    }

    private static Remedy adviseOnCorruption(ClusterHealth.Clear now) {
        if (now.agreeing().isEmpty()) {
            return Remedy.byHand(
                    "I see no majority with the same data, so I cannot tell which member is right. Do not change the"
                            + " members yet. Save a snapshot of each with `etcdctl snapshot save`, and compare their"
                            + " keys.");
        }
        return now.voters().stream()
                .filter(member -> now.isOutsideMajority(member.id()))
                .findFirst()
                .map(odd -> Remedy.ofCommand(
                                odd.where() + " is not part of the majority that holds the same data.",
                                BotCommand.replace(odd.address()))
                        .thenAskAgain())
                .orElse(Remedy.beforeAskingAgain("All members hold the same data now. Run `etcdctl alarm disarm`."));
    }

    /// A full database blocks adding a member, but not removing one. With corrupt data, no member can be trusted.
    private static boolean blocksChange(Alarm.Kind kind, Change.Guarded change) {
        return switch (kind) {
            case NOSPACE -> isAdd(change);
            case CORRUPT -> !(change instanceof Change.MoveLeader);
            case UNKNOWN -> true;
        };
    }

    private static boolean isAdd(Change.Guarded change) {
        return change instanceof Change.AddLearner || change instanceof Change.AddVoter;
    }

    /// Allows one membership change at a time: the member added last must have started before the next change. A
    /// learner has no part in a move of the lead.
    private static Optional<Objection> checkPendingChanges(
            Change.Guarded change, ClusterHealth.Clear now, Url ownLearnerUrl) {
        return undoesPendingChange(change, now)
                ? Optional.empty()
                : checkForeignLearner(now, ownLearnerUrl)
                        .filter(_ -> !(change instanceof Change.MoveLeader))
                        .or(() -> checkUnstartedVoter(now))
                        .or(() -> checkSecondAdd(change, now));
    }

    /// Removing a learner, or a voter that never started, undoes a half-finished change. That holds no matter who
    /// started the change and what else is unfinished.
    private static boolean undoesPendingChange(Change.Guarded change, ClusterHealth.Clear now) {
        return change instanceof Change.RemoveMember(var id)
                && now.member(id)
                        .filter(member -> member.learner() || !member.started())
                        .isPresent();
    }

    private static Optional<Objection> checkForeignLearner(ClusterHealth.Clear now, Url ownLearnerUrl) {
        return now.learners().stream()
                .filter(member -> !member.hasPeerUrl(ownLearnerUrl))
                .findFirst()
                .map(member -> objectToUnfinished(
                        member,
                        "There is a learner that this plan did not add, at " + member.where()
                                + ". I change one member at a time."));
    }

    private static Optional<Objection> checkUnstartedVoter(ClusterHealth.Clear now) {
        return now.voters().stream()
                .filter(member -> !member.started())
                .findFirst()
                .map(member -> objectToUnfinished(
                        member,
                        "The member at " + member.where()
                                + " was added but has never started. It still counts toward the quorum."));
    }

    private static Objection objectToUnfinished(Member member, String why) {
        var remedy = Remedy.ofCommand("If nobody is adding it right now, remove it.", BotCommand.remove(member.id()));
        return new Objection(Reason.UNFINISHED, why, remedy.thenAskAgain());
    }

    private static Optional<Objection> checkSecondAdd(Change.Guarded change, ClusterHealth.Clear now) {
        return now.learners().stream()
                .filter(_ -> isAdd(change))
                .findFirst()
                .map(member -> objectToUnfinished(
                        member,
                        "The learner at " + member.where() + " is not a voter yet. I add one member at a time."));
    }

    private static Optional<Objection> checkPromotion(Change.Guarded change, ClusterHealth.Clear now) {
        return change instanceof Change.Promote(var url)
                ? now.withPeerUrl(url)
                        .filter(member -> !now.healthy(member))
                        .map(member -> new Objection(
                                Reason.SPENDS_VOTE,
                                "The learner at " + member.where()
                                        + " does not answer. Promoting it would add a voter that is down."))
                : Optional.empty();
    }

    /// During an upgrade a healthy voter may not leave, because it may be the one that keeps the way back open.
    /// A member may join, since no restart can finish the upgrade while one is missing. That needs etcd 3.
    public static Optional<Objection> duringUpgrade(Change.Guarded change, ClusterHealth.Clear now) {
        var versions = now.versions();
        var mixed = versions.stream().anyMatch(version -> !version.sameMinor(versions.getFirst()));
        var isRestart = change instanceof Change.Stop || change instanceof Change.MoveLeader;
        var joins = isAdd(change) || change instanceof Change.Promote;
        var repairs = now.isAll(Generation.V3) && (joins || removesDivergentMember(change, now));
        if (!mixed || isRestart || repairs || removesNoHealthyVoter(change, now)) {
            return Optional.empty();
        }
        var running = versions.stream().distinct().map(Version::toString).collect(Collectors.joining(" and "));
        return Optional.of(new Objection(
                Reason.UPGRADE,
                "The members run different minor versions, " + running + ". An upgrade is in progress.",
                Remedy.beforeAskingAgain("Finish the upgrade or roll it back. `health` shows each member's version.")));
    }

    private static boolean removesNoHealthyVoter(Change.Guarded change, ClusterHealth.Clear now) {
        return change instanceof Change.RemoveMember(var id)
                && now.healthyVoters().stream().noneMatch(member -> member.id().equals(id));
    }

    private static Optional<Objection> checkEtcdWouldAccept(Change.Guarded change, ClusterHealth.Clear now) {
        return ServerVerdict.predicted(change, now).map(why -> new Objection(Reason.ETCD_REFUSES, why));
    }

    private static Optional<Objection> refuseChange(Reason reason, String why) {
        return Optional.of(new Objection(reason, why));
    }
}
