package dev.quorate.runbooks.guards;

import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.detect.facts.HostSettings;
import dev.quorate.core.detect.members.JoinAdvice;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.JoinSteps;
import dev.quorate.runbooks.steps.Launcher;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// A host that is to become a member, with the checks that the cluster and the host must pass first.
public record JoinPlanner(PlanContext now, RefusalFactory refusals, Address address) {
    /// Returns the plan in which the host joins, or a refusal.
    public Planned planJoin(Optional<String> name, Function<JoinSteps, Planned> plan) {
        var refusal = checkCluster();
        return refusal.isPresent()
                ? refusal.get()
                : LeftoverCleanupPlanner.planOnCleanHost(
                        now, address, refusals, place -> planOnHost(place, name, plan));
    }

    /// Returns why the cluster cannot take a new member at this address now.
    public Optional<Refusal> checkCluster() {
        return refuseSharedHost()
                .or(this::refuseIfAlreadyMember)
                .or(() -> new RootCauseGuards(refusals, now.seen()).checkCluster())
                .or(this::checkClusterHealth);
    }

    /// A new member gets the ports of the others. On a shared host they are taken, and a label is no host.
    private Optional<Refusal> refuseSharedHost() {
        var withPort = Url.parse("http://" + address)
                .or(() -> now.seen().endpoints().stream()
                        .map(EndpointView::endpoint)
                        .filter(url -> address.value().equals(url.host() + ":" + url.port()))
                        .findFirst());
        var host = withPort.map(Url::address).orElse(address);
        var isShared = now.seen().sharedHosts().contains(host);
        return refusals.refuseIf(
                isShared || withPort.isPresent(),
                RefusalCode.UNSUPPORTED_INSTALLATION,
                isShared
                        ? "Several members or endpoints share the host of " + address
                                + ", and I cannot choose the ports of a new member there."
                        : address + " has a port, and I can give a new member only the ports of the others.",
                "Add it with `etcdctl member add NAME --learner --peer-urls=URL`, and start it. Once it is in my"
                        + " `endpoints`, I can promote it.");
    }

    private Optional<Refusal> refuseIfAlreadyMember() {
        return now.health().members().stream()
                .filter(member -> member.isAt(address))
                .findFirst()
                .map(member -> refusals.refuse(
                        RefusalCode.HOST_IN_USE,
                        address + " is already a member"
                                + (member.started() ? "." : ". It was added, but has never started."),
                        member.started()
                                ? Remedy.byHand("Choose a host that is not a member.")
                                        .orCommand(
                                                "If the member there has failed, replace it.",
                                                BotCommand.replace(address))
                                : JoinAdvice.at(address, now.seen())
                                        .map(join -> Remedy.of(List.of(join.cure())))
                                        .orElseGet(() -> Remedy.ofCommand(
                                                        "Remove that member first.", BotCommand.remove(member.id()))
                                                .thenAskAgain())));
    }

    /// Growing is not a repair: every voter must be healthy first, and no learner may be pending.
    private Optional<Refusal> checkClusterHealth() {
        var sick = now.health().voters().stream()
                .filter(member -> !now.health().healthy(member))
                .map(Member::where)
                .toList();
        if (!sick.isEmpty()) {
            var first = new Address(sick.getFirst());
            var bringBack = Remedy.byHand("Bring " + first + " back first.");
            return Optional.of(refusals.refuse(
                    RefusalCode.MEMBER_UNHEALTHY,
                    Amounts.list(sick) + Amounts.plural(sick.size(), " is", " are") + " down, so only "
                            + now.health().quorum().tally() + ". I add a member only when all members are up.",
                    now.seen().facts(first).isPresent()
                            ? bringBack
                            : bringBack.orCommand(
                                    "If its host is gone for good, replace it with " + address + ".",
                                    BotCommand.replace(first, address))));
        }
        var url = now.peerUrlAt(address);
        if (now.needsSecondVoter()) {
            // The card accepts the loss of the quorum, which is all that the guard would report.
            return refusals.refuseIf(
                    !now.health().alarms().isEmpty(),
                    RefusalCode.ALARM_RAISED,
                    "etcd has raised an alarm.",
                    Remedy.diagnose());
        }
        return new LearnerPromotion(now, refusals)
                .refusePendingLearner()
                .or(() -> refusals.checkMemberChange(now.addMemberChange(url), now.health(), url));
    }

    private Planned planOnHost(EtcdHost place, Optional<String> name, Function<JoinSteps, Planned> plan) {
        var guards = new HostGuards(refusals, now.seen(), place);
        var causes = new RootCauseGuards(refusals, now.seen());
        var refusal = causes.checkHost(place)
                .or(() -> new DataLossGuards(refusals, now).refuseIfUniqueData(address))
                .or(() -> guards.holdsObsoleteWal() ? Optional.empty() : causes.refuseRemovedMember(now, place.host()))
                .or(guards::checkUnit)
                .or(guards::checkDataDirectory)
                .or(() -> guards.holdsObsoleteWal() ? Optional.empty() : guards.checkHasNoWal())
                .or(guards::checkSpace)
                .or(() -> checkListenUrls(place))
                .or(() -> refusePermanentProxy(place));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        var memberName = name.orElseGet(() -> place.unit().memberName());
        return PlanPipeline.planJoin(
                now, refusals, place.launcher(), now.health().members(), now.peerUrlAt(address), memberName, plan);
    }

    /// Checks that the permanent settings suit a member: the URLs it listens on and those it advertises.
    private Optional<Refusal> checkListenUrls(EtcdHost place) {
        return ListenUrlValidator.findProblem(place.unit(), address, now.peerUrlAt(address), clientUrl())
                .map(problem -> refusals.refuse(
                        RefusalCode.HOST_NOT_READY,
                        place.unit().name() + " on " + address + " " + problem + ".",
                        Remedy.beforeAskingAgain(ListenUrlValidator.adviseCorrection(
                                                place.unit(),
                                                HostSettings.of(address, now.seen()),
                                                now.peerUrlAt(address),
                                                clientUrl())
                                        .toSentence(address)
                                + " `quorate render " + now.ask().cluster() + " NAME " + address
                                + "` on my host prints all settings of a member.")));
    }

    /// A permanent proxy setting would apply at every start. A proxy by discovery stops being one without discovery.
    private Optional<Refusal> refusePermanentProxy(EtcdHost place) {
        return place.unit()
                .setting("ETCD_PROXY")
                .filter(mode -> !mode.equals("off"))
                .map(mode -> refusals.refuse(
                        RefusalCode.HOST_NOT_READY,
                        "The settings of " + place.unit().name() + " on " + address + " make it a proxy: proxy is "
                                + mode + ".",
                        Remedy.beforeAskingAgain(HostSettings.of(address, now.seen())
                                .locate("proxy")
                                .remove()
                                .toSentence(address))));
    }

    private Url clientUrl() {
        var like = now.seen().endpoints().getFirst().endpoint();
        return new Url(like.scheme(), address.value(), like.port());
    }

    /// Returns why the host is not a proxy, or empty if it is one.
    public static Optional<String> explainNotAProxy(Launcher place) {
        var data = place.host().data();
        if (data.filter(HostView.DataDirectory::hasProxy).isPresent()) {
            return Optional.empty();
        }
        var entries = data.map(HostView.DataDirectory::entries).orElse(List.of());
        return Optional.of(place.address() + " is not a proxy: its data directory has no `proxy` folder"
                + (entries.isEmpty() ? "" : ". It contains " + String.join(", ", entries)) + ".");
    }
}
