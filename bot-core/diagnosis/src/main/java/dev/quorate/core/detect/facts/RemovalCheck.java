package dev.quorate.core.detect.facts;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.ClusterVersion;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.keys.Contents.Followers;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import java.util.Optional;

/// The one answer to "may this member be removed, although it does not answer the bot?". Its silence alone proves
/// nothing: it may work for everybody else, or be an entry that was never a member of this Raft group.
public record RemovalCheck(ClusterState seen, ClusterHealth.Clear health, Member member) {
    private static final Version V3_6 = new Version(3, 6, 0);

    /// `what` is the sentence that says what was not done.
    public Optional<Refusal> findRefusal(String what) {
        if (seen.answeringAs(member.id()).isPresent()) {
            return Optional.empty();
        }
        if (member.id().equals(health.leader())) {
            var why = member.where() + " does not answer me, yet the others still follow it as their leader.";
            var remedy = Remedy.beforeAskingAgain("Check the network between my host and " + member.where()
                    + ". If it really died, the others elect a new leader within seconds.");
            return Optional.of(new Refusal(RefusalCode.MEMBER_RUNNING, what, why, remedy));
        }
        if (isUnknownToRaft()) {
            var why = member.where() + " is only an entry in the member list. " + explainEntry();
            return Optional.of(new Refusal(RefusalCode.QUORUM_AT_RISK, what, why, adviseNewList()));
        }
        // The refusal for a member without an endpoint says how to add one.
        var mayHaveEndpoint =
                seen.asked(member) || seen.answered().size() < seen.endpoints().size();
        if (mayHaveEndpoint && isWorking()) {
            return Optional.of(refuseWorkingMember(what));
        }
        return mayBeUnknownToRaft() ? Optional.of(refuseUncheckedEntry(what)) : Optional.empty();
    }

    /// A new member on the same host has to answer the bot, or the run halts after the removal. A host refuses the
    /// connection to a closed port, so only a firewall is silent there. A container can leave such a rule behind.
    public Optional<Refusal> refuseBlockedSuccessor(String what) {
        return observed()
                .filter(one -> one.vitals().clientPort() instanceof Contact.Unreachable)
                .filter(one ->
                        one.hasUnit(unit -> !unit.running() && unit.container().isEmpty()))
                .map(one -> new Refusal(
                        RefusalCode.HOST_NOT_READY,
                        what,
                        "A firewall blocks me from " + one.view().endpoint()
                                + ", so I could not see the new member, and the run would halt after the removal.",
                        Remedy.beforeAskingAgain("Open that port to my machine.")));
    }

    /// Whether the cluster shows that it works. If no peer tells, something on its host must show it.
    private boolean isWorking() {
        var isFrozen = observed()
                .flatMap(ObservedMember::process)
                .filter(process -> process.state() != HostExam.EtcdProcess.State.RUNNING)
                .isPresent();
        var replicates = readFollowers()
                .filter(Followers::isRead)
                .map(followers -> followers.replicating().contains(member.id()));
        if (isFrozen || !replicates.orElse(true)) {
            return false;
        }
        return seen.exam()
                .hasActivePeers(member)
                .orElseGet(() -> observed()
                        .filter(one -> one.hasUnit(HostView.UnitFacts::running))
                        .filter(one ->
                                replicates.isPresent() || one.vitals().clientPort() instanceof Contact.Unreachable)
                        .isPresent());
    }

    /// Whether only the database lists it. etcd 3.6 then panics at its removal, and at every start afterwards.
    public boolean isUnknownToRaft() {
        return runs36()
                && readFollowers()
                        .filter(followers ->
                                followers.isRead() && !followers.known().contains(member.id()))
                        .isPresent();
    }

    /// From 3.7 on, Raft adopts every entry, so such a leader says nothing about what its followers on 3.6 know. A
    /// member that has answered the bot since the bot's start is no entry of an older release.
    private boolean mayBeUnknownToRaft() {
        var isUnchecked = seen.answeringAs(health.leader())
                        .filter(leader -> !leader.status().version().isAtLeast(3, 7, 0))
                        .isEmpty()
                || readFollowers().equals(Optional.of(Followers.UNREAD));
        var hasAnswered = observed()
                .flatMap(ObservedMember::silence)
                .flatMap(EndpointView.Silent::lastMember)
                .filter(last -> last.id().equals(member.id()))
                .isPresent();
        return runs36() && isUnchecked && !hasAnswered;
    }

    public String explainEntry() {
        return "Raft does not know the id " + member.id() + ", so an older etcd has left it in the database. Do not"
                + " use `etcdctl member remove`: it can make every member on 3.6 panic, and at every start afterwards.";
    }

    /// Such an entry keeps the cluster's version at 3.5, so the members can usually go back without an outage.
    public Remedy adviseNewList() {
        var canGoBack = ClusterVersion.of(seen).filter(version -> !version.isAtLeast(3, 6, 0));
        return Remedy.byHand("The entry has no vote, so nothing is urgent. "
                + (canGoBack.isPresent()
                        ? "Install the newest etcd 3.5 on every member again. From 3.5.26 on, etcd corrects the list"
                                + " when it starts. Restart one member at a time by hand, and wait until it serves."
                                + " Upgrade again only when `check upgrade 3.6` finds nothing."
                        : "To get a new member list, plan an outage, stop the clients, and restore a fresh snapshot on"
                                + " all hosts with `etcdutl snapshot restore`."));
    }

    private Refusal refuseWorkingMember(String what) {
        var at = member.address();
        var remedy = Remedy.byHand("Repair my access to its client port. " + BotCommand.diagnose(at)
                + " looks for the cause. If it has failed only seconds ago, ask again.");
        var toRemove = "To remove it although it works, stop etcd there first";
        return new Refusal(
                RefusalCode.MEMBER_RUNNING,
                what,
                at + " does not answer me, but it runs and is in contact with the other members.",
                seen.unit(at).isPresent()
                        ? remedy.orCommand(toRemove + ".", BotCommand.stop(at))
                        : remedy.thenByHand(toRemove + ", or shut down its host."));
    }

    private Refusal refuseUncheckedEntry(String what) {
        return new Refusal(
                RefusalCode.QUORUM_AT_RISK,
                what,
                "I cannot check that Raft knows " + member.where() + ". If an older etcd has only left its entry in"
                        + " the database, the removal can make every member on 3.6 panic.",
                Remedy.beforeAskingAgain("I read that at /debug/vars on the client port of a leader that runs 3.6."
                                + " Let me reach that page, or use `move leader` if the leader runs 3.7.")
                        .thenByHand("If you know that it has worked as a member on 3.6, you can instead run"
                                + " `etcdctl member remove " + member.id() + "`, and then `add member`."));
    }

    private boolean runs36() {
        return health.versions().stream().anyMatch(V3_6::sameMinor);
    }

    /// Empty if the observation has not asked.
    private Optional<Followers> readFollowers() {
        return seen.answeringAs(health.leader())
                .flatMap(leader -> seen.exam().of(leader.endpoint()))
                .flatMap(vitals -> vitals.contents().followers());
    }

    private Optional<ObservedMember> observed() {
        return seen.endpoints().stream()
                .filter(view -> seen.isEndpointOf(member, view))
                .map(view -> new ObservedMember(seen, health, view))
                .findFirst();
    }
}
