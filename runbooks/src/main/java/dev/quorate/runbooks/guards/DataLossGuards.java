package dev.quorate.runbooks.guards;

import dev.quorate.core.assessment.backups.KeptCopies;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.DataComparison;
import dev.quorate.core.assessment.health.RestoredData;
import dev.quorate.core.assessment.hosts.StopAdvice;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.data.DataTimes;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.V2Writes;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.past.Continuity;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.detect.data.DataMove;
import dev.quorate.core.detect.loss.RebuildAdvice;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Refuses to give up a host's data that the cluster lacks, no matter which members are healthy.
public record DataLossGuards(RefusalFactory refusals, PlanContext now) {
    /// Refuses if the host may have data that the cluster lacks. Names both copies with their numbers.
    public Optional<Refusal> refuseIfUniqueData(Address host) {
        var copies = new Copies(now.seen(), now.health());
        if (servesLostV2Keys(host)) {
            return Optional.of(refusals.refuse(
                    RefusalCode.DATA_AT_RISK,
                    host + " has v2 keys that the other members have lost.",
                    Remedy.diagnose()));
        }
        if (copies.runningWithLostData().contains(host)) {
            return Optional.of(refusals.refuse(
                    RefusalCode.DATA_AT_RISK,
                    host + " runs with data from before the cluster lost its own.",
                    new StopAdvice(host, now.seen())
                            .remedy("Stop etcd there, so that `diagnose` can read that data.")));
        }
        if (copies.standing(host) instanceof Copies.Unsure) {
            return Optional.of(refuseIncomparableData(copies, host));
        }
        if (copies.standing(host) instanceof Copies.Unread
                && now.seen().facts(host).isEmpty()
                && copies.lost().isPresent()) {
            var then = copies.lost().get();
            return Optional.of(refusals.refuse(
                    RefusalCode.DATA_AT_RISK,
                    "The cluster has lost data since " + copies.time(then.at()) + ", when it had revision "
                            + then.revision() + ". " + host
                            + " may hold what is missing, and I cannot read its data.",
                    "Make that host reachable with etcd stopped, and ask `health`. If its disk is gone for"
                            + " good, `health` says how to restore the data or accept the loss."));
        }
        return refusals.refuseIf(
                Copies.isUnique(copies.standing(host)),
                RefusalCode.DATA_AT_RISK,
                host + " has data that the cluster lacks: " + copies.words(host) + ".",
                withStop(host, RebuildAdvice.remedy(host, now.seen()))
                        .thenByHand("To discard that data instead, move " + dataDirectory(host)
                                + "/member away yourself and ask again.")
                        .keepingStopped(host));
    }

    /// For v3 keys, a card can list what only this member has. For v2 keys it cannot.
    private boolean servesLostV2Keys(Address host) {
        var holders = now.seen()
                .lineage()
                .continuity()
                .openBreak()
                .map(HistoryBreak::holders)
                .orElse(Set.of());
        return now.seen()
                .findAnswerAt(host)
                .map(EndpointView.Answered::status)
                .filter(status -> status.v2().hasKeys() && holders.contains(status.memberId()))
                .isPresent();
    }

    private Refusal refuseIncomparableData(Copies copies, Address host) {
        var data =
                DataMove.findFocus(host, now.seen()).orElseGet(() -> new HostFocus(host, "", dataDirectory(host), ""));
        return refusals.refuse(
                RefusalCode.DATA_AT_RISK,
                "I cannot tell whether the cluster has all of this member's data: " + copies.words(host)
                        + ". The cluster has compacted that revision, so I cannot compare the two."
                        + " After a power failure, members with empty disks may have formed a new cluster"
                        + " that lacks the old data.",
                Remedy.of(new StopAdvice(host, now.seen())
                                .beforeMovingData(
                                        "Check whether the cluster has a key that was written long before the failure."
                                                + " If the key is missing, keep etcd stopped on " + host
                                                + ", because that host has data"
                                                + " that you need to save. Go on only if the key is there.",
                                        data.moveAside("old")))
                        .thenByHand("Then ask again."));
    }

    /// Refuses if the others lack data that this healthy voter has, or disagree about which data is right. A voter
    /// that merely has less than an agreeing majority may leave.
    public Optional<Refusal> refuseIfDataDiffers(Member leavingMember) {
        return leavingMember.voter()
                        && DataComparison.of(now.seen(), now.health()) instanceof DataComparison.Different different
                        && !isBehindMajority(leavingMember, different)
                ? Optional.of(refusals.refuse(
                        RefusalCode.DATA_DIFFERS,
                        "Healthy members hold different data: " + different.describeDetails() + ".",
                        different.remedy()))
                : Optional.empty();
    }

    /// Whether the member merely has less data than an agreeing majority.
    public static boolean isBehindMajority(PlanContext now, Member leavingMember) {
        return DataComparison.of(now.seen(), now.health()) instanceof DataComparison.Different different
                && isBehindMajority(leavingMember, different);
    }

    private static boolean isBehindMajority(Member leavingMember, DataComparison.Different different) {
        return different.odd().contains(leavingMember)
                && different
                        .furthest()
                        .filter(most -> most.members().contains(leavingMember))
                        .isEmpty();
    }

    /// Whether an older copy of the data was put back: its files are older than their directory. Such a copy lacks
    /// what the member had acknowledged, so etcd must not start from it.
    public static boolean isOlderCopy(HostView.DataDirectory data) {
        return data.times().filter(DataTimes::isOfACopy).isPresent();
    }

    /// Returns what a card must say before it gives up a down member's data that the cluster is not proven to have.
    /// `outcome` says what the plan does with that data.
    public static Optional<Remark> warnOfUnconfirmedWrites(PlanContext now, Member member, String outcome) {
        var host = member.address();
        if (now.health().healthy(member) || new RestoredData(now.seen()).holdsOutdatedLog(host)) {
            return Optional.empty();
        }
        return now.seen()
                .data(host)
                .filter(data -> data.wal().isPresent())
                .flatMap(data -> explainUnconfirmedWrites(data, now))
                .map(why -> Remark.of(
                        Remark.Kind.DATA_RISK,
                        "I cannot confirm that the cluster has the last writes of " + host + why
                                + ". These writes can only be missing if the disks of the other members were rolled"
                                + " back. "
                                + outcome));
    }

    private static Optional<String> explainUnconfirmedWrites(HostView.DataDirectory data, PlanContext now) {
        if (data.shared() == Shared.YES || data.presence().isEmpty()) {
            return Optional.empty();
        }
        var stored = data.database();
        if (stored.isEmpty() && now.health().has(Capability.SNAPSHOTS)) {
            return Optional.of(", because I could not read its database");
        }
        var hasV2Keys =
                data.v2().map(V2Writes::presence).filter(DataPresence::hasData).isPresent();
        return stored.filter(DataLossGuards::hasUnconfirmedWrites)
                .map(end -> " (revision " + end.revision() + "). That is normal after a compaction")
                .or(() -> hasV2Keys || stored.isEmpty()
                        ? Optional.of(", because I could not find them in the write-ahead logs of the others")
                        : Optional.empty());
    }

    public static boolean hasUnconfirmedWrites(DatabaseEnd stored) {
        return stored.shared() == Shared.UNKNOWN && stored.newest().isPresent();
    }

    /// Returns what the card of any plan must say before it removes a member whose data the others are not proven to
    /// have.
    static List<Remark> warnOfRemovals(ClusterState seen, Plan plan) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)) {
            return List.of();
        }
        return plan.actions(Action.RemoveMember.class)
                .flatMap(removal -> health.member(removal.member()).stream())
                .flatMap(member -> warnOfOwnKeys(seen, health, member)
                        .or(() -> readsDataLater(plan, member)
                                ? Optional.empty()
                                : warnOfUnknownHistory(new Copies(seen, health), member))
                        .stream())
                .toList();
    }

    static List<Remark> noteStrandedWrites(ClusterState seen, Plan plan) {
        return plan.remarks().has(Remark.Kind.STRANDED_WRITES)
                ? List.of()
                : new KeptCopies(seen)
                        .stranded().stream()
                                .map(words -> Remark.of(Remark.Kind.STRANDED_WRITES, words))
                                .toList();
    }

    static List<Remark> noteV2Keys(ClusterState seen, Plan plan) {
        var isNeeded = plan.generation() == Generation.V3
                && seen.hasV2Keys()
                && plan.steps().stream()
                        .anyMatch(step ->
                                step.effects().host().isPresent() || step.after() instanceof DataCheck.SameData);
        var words = "Clients have written v2 keys. No snapshot contains those, and I cannot compare hidden ones.";
        return isNeeded ? List.of(Remark.of(Remark.Kind.V2_KEYS, words)) : List.of();
    }

    /// The volume of a pod is read only during the run.
    private static boolean readsDataLater(Plan plan, Member member) {
        return plan.podOn(member.address()).isPresent()
                && plan.actions(PodAction.AbandonVolume.class)
                        .noneMatch(action -> action.host().equals(member.address()));
    }

    private static Optional<Remark> warnOfOwnKeys(ClusterState seen, ClusterHealth.Clear health, Member member) {
        if (!(DataComparison.of(seen, health) instanceof DataComparison.Different different)
                || !different.odd().contains(member)
                || different.isCoveredByMajority(member)) {
            return Optional.empty();
        }
        var at = member.where();
        var keys = different
                .ownKeysOf(member)
                .map(own -> at + " has " + own.words() + ".")
                .orElse("I could not compare its keys with those of the other members.");
        return Optional.of(Remark.aboutHost(
                at,
                Remark.Kind.LOSES_WRITES,
                "Writes that only " + at + " has will be missing from the cluster. " + keys
                        + " Read the keys that you need before you approve, and write them again afterwards."));
    }

    private static Optional<Remark> warnOfUnknownHistory(Copies copies, Member member) {
        if (!(copies.seen().lineage().continuity() instanceof Continuity.Unknown(var unconfirmed))
                || copies.cluster().healthy(member)
                || !(copies.standing(member.address()) instanceof Copies.Unread)) {
            return Optional.empty();
        }
        return unconfirmed.map(then -> Remark.of(
                Remark.Kind.DATA_RISK,
                "I cannot confirm that the cluster still has the data that I saw at " + copies.time(then.at())
                        + ". That is normal after a compaction. But if the disks of the other members were rolled back"
                        + " since, "
                        + member.where() + " has the only copy, and I cannot read it."));
    }

    /// Names the hosts with data that the cluster lacks, for the card of a plan that leaves them alone.
    static List<String> remarks(ClusterState seen, Optional<Address> survivor) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)) {
            return List.of();
        }
        var copies = new Copies(seen, health);
        return copies.unique().stream()
                .filter(host -> !survivor.equals(Optional.of(host)))
                .map(host ->
                        host + " has data that the cluster lacks: " + copies.words(host) + ". Keep etcd stopped there. "
                                + RebuildAdvice.remedy(host, seen).inOneLine())
                .toList();
    }

    /// A recovery stops etcd itself, so the stop is only for those who need more time.
    private Remedy withStop(Address host, Remedy rescue) {
        return now.seen().unit(host).filter(unit -> !unit.stopped()).isPresent()
                ? rescue.orCommand(
                        "If you need time to decide, keep systemd from restarting etcd there.", BotCommand.stop(host))
                : rescue;
    }

    private String dataDirectory(Address host) {
        return now.seen().data(host).map(HostView.DataDirectory::path).orElse("");
    }
}
