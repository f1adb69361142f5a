package dev.quorate.runbooks.guards;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.hosts.StopAdvice;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.BlockingFindings;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.settings.ShellWords;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.StartingVersion;
import dev.quorate.runbooks.steps.WrapperScriptGuards;
import java.util.Optional;

/// Suggests remedies that help more and cost less than a plan. Checked before any plan that removes or adds a member.
public record RootCauseGuards(RefusalFactory refusals, ClusterState seen) {
    /// Refuses if removing or adding a member would not fix the problem, or would hide it.
    public Optional<Refusal> checkCluster() {
        return BlockingFindings.findClusterBlocker(seen)
                .map(cause -> cause.cures().isEmpty()
                                && ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                                && health.blocksRestarts()
                        ? cause.curedBy(adviseOnBlockedRestart(health).cures())
                        : cause)
                .map(refusals::forCause);
    }

    /// For a database that needs a larger quota. No member is added under NOSPACE, so one that has lost its data blocks
    /// the restart until it is removed.
    public static Remedy adviseOnBlockedRestart(ClusterHealth.Clear health) {
        var down = health.downVoters().getFirst();
        return Remedy.ofCommand(
                "No member can be restarted with a larger quota while " + down.where()
                        + " is down. If its data is gone, remove it, and add it again when the space is freed.",
                BotCommand.remove(down.address()));
    }

    /// Whatever keeps etcd from starting on this host would also block a new member, after the old one was removed.
    public Optional<Refusal> checkHost(EtcdHost place) {
        return checkFindings(place.address())
                .or(() -> refuseTwoOwners(place))
                .or(() -> new ContainerGuards(refusals, place, StartingVersion.on(place.address(), seen)).findRefusal())
                .or(() -> new WrapperScriptGuards(refusals, place).refuseBootstrapFlag());
    }

    /// A plan corrects a wrong owner only after it has moved the old data, and no script moves the data and a separate
    /// log of two different users. The remedy covers all hosts at once.
    private Optional<Refusal> refuseTwoOwners(EtcdHost place) {
        if (!hasTwoOwners(place)) {
            return Optional.empty();
        }
        var cures = seen.hosts().stream()
                .flatMap(host -> EtcdHost.of(host).stream())
                .filter(RootCauseGuards::hasTwoOwners)
                .<Cure>map(one -> new Cure.ByHand(
                        "On " + one.address() + ", give the data directory to etcd's user.",
                        "chown -hR " + ShellWords.quote(one.dataOwner()) + ": "
                                + ShellWords.quote(one.dataDirectory())));
        return Optional.of(refusals.refuse(
                RefusalCode.HOST_NOT_READY,
                place.dataDirectory() + " on " + place.address() + " does not belong to the user " + place.dataOwner()
                        + ", so I cannot move it together with the separate WAL.",
                Remedy.of(cures.toList()).thenAskAgain()));
    }

    private static boolean hasTwoOwners(EtcdHost place) {
        return place.unit().walDirectory().isPresent()
                && !place.wrongDataOwners().isEmpty()
                && place.dataFacts()
                        .filter(data -> data.exists() && !data.owner().equals(place.dataOwner()))
                        .isPresent();
    }

    Optional<Refusal> checkFindings(Address host) {
        return BlockingFindings.findHostBlocker(host, seen)
                .map(cause -> refusals.forCause(cause, Findings.detect(seen)));
    }

    /// Refuses if the host holds the data of a removed member. Its id never comes back, however often etcd is started.
    public Optional<Refusal> refuseRemovedMember(PlanContext now, HostView.Reached host) {
        return host.wal()
                .filter(log -> log.cluster().equals(now.health().id())
                        && now.health().member(log.member()).isEmpty())
                .flatMap(_ -> host.unit())
                .map(unit -> refuseRemovedMember(host, unit));
    }

    private Refusal refuseRemovedMember(HostView.Reached host, HostView.UnitFacts unit) {
        return refusals.refuse(
                RefusalCode.HOST_IN_USE,
                host.address() + " holds the data of a member that somebody has removed from the cluster."
                        + " A removed member cannot rejoin, so the host can only join as a new member.",
                Remedy.of(new StopAdvice(host.address(), seen)
                                .beforeMovingData(
                                        "", new EtcdHost(host, unit).focus().moveAside("removed")))
                        .thenCommand("Then add the host.", BotCommand.add(unit.memberName(), host.address())));
    }
}
