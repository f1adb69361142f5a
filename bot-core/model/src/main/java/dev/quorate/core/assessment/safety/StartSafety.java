package dev.quorate.core.assessment.safety;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.assessment.safety.StartRequest.Kind;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView.DataDirectory;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import java.util.ArrayList;
import java.util.Optional;

/// The gate's question about the data: could a start lose writes? It could if the member would vote without
/// remembering what it has acknowledged, or if a majority could form without the furthest copy.
///
/// - `seen`: must hold the stored data of all hosts, unless the start is that of a new member
public record StartSafety(ClusterState seen, StartRequest start) {

    /// The undo of a recovery puts each side of a split back as it was, so what the other sides answer does not count.
    public StartSafety {
        if (start.kind() == Kind.UNDO_RECOVERY && start.cluster().isEmpty()) {
            var views = new ArrayList<>(seen.endpoints());
            var refused = EndpointView.Silence.REFUSED;
            views.replaceAll(view -> start.givenUp().contains(view.endpoint().address())
                    ? EndpointView.Silent.of(view.endpoint(), view.evidence(), refused, "it is on another side")
                    : view);
            seen = seen.withEndpoints(views);
        }
    }

    public static StartSafety toRejoin(ClusterState seen, Address host, ClusterId cluster, int voters) {
        return new StartSafety(seen, StartRequest.toRejoin(host, cluster, voters));
    }

    /// Why the data on a host must never vote again, whatever the other members do.
    public enum Defect {
        /// It is that of a member that was removed.
        REMOVED,
        /// etcd has begun anew in an emptied directory.
        EMPTY,
        /// It was copied there, and may be older than what the member has acknowledged. The copy of a cluster's only
        /// member has no defect if it has every write that the bot knows of.
        COPIED
    }

    /// Returns nothing for a host without a log.
    public Optional<Defect> defect() {
        return seen.data(host())
                .flatMap(data -> data.wal().flatMap(wal -> {
                    if (new ElectionSafety(seen, start, wal.cluster()).hasBootstrappedAgain(data)) {
                        return Optional.of(Defect.EMPTY);
                    }
                    return isMemberRemoved(wal)
                            ? Optional.of(Defect.REMOVED)
                            : checkNotCopied().map(_ -> Defect.COPIED);
                }));
    }

    /// If the data on the host is a copy, says how far it goes beside what the bot has seen of the cluster.
    public Optional<String> describeCopy() {
        return CopiedData.find(seen, start).map(CopiedData::describe);
    }

    public StartVerdict verdict() {
        return seen.data(host())
                .map(this::checkData)
                .orElseGet(this::unreadDataVerdict)
                .orElseGet(StartVerdict.Safe::new);
    }

    private Optional<StartVerdict> checkData(DataDirectory data) {
        if (data.wal().isEmpty()) {
            if (data.hasProxy()) {
                return Optional.empty();
            }
            return start.kind() == Kind.NEW_MEMBER && !hasRunAsVoter()
                    ? checkListedAsNew()
                    : refuseForLostData(data.path() + " on " + host() + " holds no etcd data.");
        }
        var wal = data.wal().get();
        return checkIdentity(wal).or(() -> switch (start.kind()) {
            case NEW_MEMBER -> Optional.empty();
            case ALONE -> new ElectionSafety(seen, start, wal.cluster()).checkForceNewCluster();
            // No election has taken place on a restored log, so the member has acknowledged nothing.
            case RESTORED ->
                data.end().filter(end -> end.term() <= 1).isPresent()
                        ? Optional.empty()
                        : checkWalReadable(data).or(() -> checkAgainstOthers(wal));
            // The only member restarts when its pod is deleted, and there is nothing to compare it with.
            case RECOVER ->
                servesAlone(wal) ? Optional.empty() : checkWalReadable(data).or(() -> checkAgainstOthers(wal));
            case UNDO_RECOVERY ->
                checkWalReadable(data).or(() -> checkNotEmptied(data, wal)).or(() -> checkAgainstOthers(wal));
            case REJOIN ->
                checkWalReadable(data)
                        .or(() -> checkNotEmptied(data, wal))
                        .or(this::checkNotCopied)
                        .or(() -> checkAgainstOthers(wal));
        });
    }

    private boolean servesAlone(WalIdentity wal) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && health.members().size() == 1
                && health.member(wal.member()).isPresent()
                && seen.isServingAt(host());
    }

    /// Whether the member that was added has run as a voter since, and has lost its data again.
    private boolean hasRunAsVoter() {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && health.voters().stream()
                        .anyMatch(member -> member.isAt(host()) && member.started() && !health.healthy(member));
    }

    /// A new member takes its id from whichever peer answers first. Without a quorum that may be a peer with old data,
    /// in whose list the host is still a voter.
    public Optional<StartVerdict> checkListedAsNew() {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum)) {
            return Optional.empty();
        }
        var unheard = seen.addresses().stream()
                .filter(other -> !other.equals(host()) && !isAnswering(other) && mayAnswerPeers(other))
                .count();
        var isExpected = !seen.answered().isEmpty()
                && seen.answered().stream().allMatch(this::expectsNewMember)
                && (unheard == 0 || isOutnumberedAsVoter(unheard));
        return isExpected
                ? Optional.empty()
                : Optional.of(new StartVerdict.Unknown(
                        "The cluster has no quorum, and I cannot see that all running members expect " + host()
                                + " as a new member. It could start under the id of an earlier member, without that"
                                + " member's data.",
                        Remedy.unlessDiagnosed("The cluster needs its quorum first. Ask `diagnose`.")));
    }

    private boolean mayAnswerPeers(Address other) {
        return seen.facts(other).isEmpty()
                ? !start.givenUp().contains(other)
                : seen.wal(other).isPresent()
                        && seen.unit(other).filter(unit -> !unit.stopped()).isPresent();
    }

    /// An old list must have the same peer URLs, or etcd refuses it. So even under an old id, the host could form no
    /// majority with these few peers. A learner is not needed for the quorum, and waits.
    private boolean isOutnumberedAsVoter(long unheard) {
        var voters = TrustedMemberList.of(seen).members().stream()
                .filter(Member::voter)
                .toList();
        return voters.stream().anyMatch(member -> member.isAt(host())) && 2 * (unheard + 1) <= voters.size();
    }

    private boolean isAnswering(Address host) {
        return seen.findAnswerAt(host).isPresent();
    }

    private boolean expectsNewMember(EndpointView.Answered view) {
        return view.reading() instanceof EndpointView.NotCurrent(_, var listed)
                && listed.stream().anyMatch(member -> member.isAt(host()) && (member.learner() || !member.started()));
    }

    private Optional<StartVerdict> checkIdentity(WalIdentity wal) {
        if (start.cluster().filter(id -> !id.equals(wal.cluster())).isPresent()) {
            return refuseStart(
                    "The data on " + host() + " belongs to cluster " + wal.cluster() + ", not to "
                            + start.cluster().get() + ".",
                    Remedy.diagnose(host()).withCaution("Delete nothing.").keepingStopped(host()));
        }
        if (start.kind() != Kind.ALONE && isMemberRemoved(wal)) {
            return refuseStart(
                    "The data on " + host() + " belongs to member " + wal.member()
                            + ", which is not in the member list.",
                    Remedy.diagnose(host())
                            .withCaution("A removed member cannot return.")
                            .keepingStopped(host()));
        }
        return new ElectionSafety(seen, start, wal.cluster())
                .findDuplicateMember(wal)
                .flatMap(other -> refuseStart(
                        host() + " and " + other + " both hold the data of member " + wal.member() + ".",
                        Remedy.byHand("One of them has the wrong disk or a copy.")
                                .keepingStopped(host())));
    }

    private Optional<StartVerdict> checkWalReadable(DataDirectory data) {
        if (data.damaged()) {
            return refuseForLostData("The write-ahead log on " + host() + " is damaged.");
        }
        return data.end().isEmpty() ? unreadDataVerdict() : Optional.empty();
    }

    private Optional<StartVerdict> checkNotEmptied(DataDirectory data, WalIdentity wal) {
        return new ElectionSafety(seen, start, wal.cluster()).hasBootstrappedAgain(data)
                ? refuseForLostData("The data on " + host()
                        + " is gone: etcd started there with an empty data directory, under the member's old id.")
                : Optional.empty();
    }

    private Optional<StartVerdict> checkNotCopied() {
        return CopiedData.find(seen, start)
                .filter(copy -> !copy.canStandInForOriginal())
                .flatMap(copy -> refuseForLostData("The data on " + host()
                        + " is a copy that somebody put there, and may lack recent writes. " + copy.describe()));
    }

    private Optional<StartVerdict> checkAgainstOthers(WalIdentity wal) {
        return switch (ClusterHealth.of(seen)) {
            case ClusterHealth.Clear health -> checkAgainstQuorum(new Copies(seen, health));
            case ClusterHealth.NoQuorum _ -> new ElectionSafety(seen, start, wal.cluster()).checkElection();
            case ClusterHealth.Blind _ ->
                Optional.of(new StartVerdict.Unknown("The members do not agree on one cluster.", Remedy.diagnose()));
        };
    }

    private Optional<StartVerdict> checkAgainstQuorum(Copies copies) {
        return switch (copies.standing(host())) {
            case Copies.Covered _ -> Optional.empty();
            case Copies.Further _, Copies.Apart _ ->
                refuseStart(
                        "A start would overwrite data that the cluster lacks: " + copies.words(host()) + ".",
                        Remedy.diagnose().keepingStopped(host()));
            case Copies.Unsure _ ->
                refuseStart(
                        "I cannot tell whether the cluster has all writes of " + host()
                                + ", because the cluster has compacted the revision that I would compare.",
                        Remedy.unlessDiagnosed(BotCommand.diagnose(host()) + " says how to find out.")
                                .keepingStopped(host()));
            case Copies.Ruined _, Copies.Unread _ -> unreadDataVerdict();
        };
    }

    private boolean isMemberRemoved(WalIdentity wal) {
        return TrustedMemberList.ignoringHosts(start.givenUp(), seen)
                .provesRemoval(wal.member(), Copy.on(host(), seen));
    }

    public Address host() {
        return start.host();
    }

    private Optional<StartVerdict> refuseForLostData(String why) {
        var hasQuorum = ClusterHealth.of(seen) instanceof ClusterHealth.Clear;
        var remedy = hasQuorum ? Remedy.ofCommand(BotCommand.replace(host())) : Remedy.diagnose();
        var risk = start.voters() == 1 && !hasQuorum
                ? " If etcd starts there, committed writes could be lost."
                : " If etcd starts there, it could help to elect a leader that lacks committed writes.";
        return refuseStart(why + risk, remedy.keepingStopped(host()));
    }

    private Optional<StartVerdict> unreadDataVerdict() {
        return unreadDataVerdict(host());
    }

    static Optional<StartVerdict> unreadDataVerdict(Address host) {
        return Optional.of(new StartVerdict.Unknown(
                "I cannot read the revision of the data on " + host + ".",
                Remedy.unlessDiagnosed(
                        "Ask again. If the answer is the same, ask " + BotCommand.diagnose(host) + ".")));
    }

    /// The gate only vetoes. The diagnosis names the copy to go on with.
    static Optional<StartVerdict> refuseForNewerData(Address stopped, String why) {
        return refuseStart(why, Remedy.diagnose().keepingStopped(stopped));
    }

    static Optional<StartVerdict> refuseStart(String why, Remedy remedy) {
        return Optional.of(new StartVerdict.Unsafe(StartVerdict.Reason.DATA, why, remedy));
    }
}
