package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Remedy;
import dev.quorate.core.detect.BlockingFindings;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.plan.Refusal;
import java.util.Optional;

/// Suggests remedies that help more and cost less than a plan. Checked before any plan that removes or adds a member.
public record SimplerRemedies(Refusals refusals, ClusterState seen) {
    /// Refuses if removing or adding a member would not fix the problem, or would hide it.
    public Optional<Refusal> ofCluster() {
        return BlockingFindings.findInCluster(seen).map(refusals::forCause);
    }

    /// Whatever keeps etcd from starting on this host would also block a new member, after the old one was removed.
    public Optional<Refusal> onHost(EtcdHost place) {
        return BlockingFindings.findOnHost(place.address(), seen)
                .map(cause -> refusals.forCause(cause, Findings.detect(seen)))
                .or(() -> new ContainerGuards(refusals, place).refusal())
                .or(() -> new ScriptGuards(refusals, place).bootstrapFlag());
    }

    /// Refuses if the host holds the data of a removed member. Its id never comes back, however often etcd is started.
    public Optional<Refusal> removed(PlanContext now, HostView.Reached host) {
        return host.unit()
                .flatMap(unit -> host.facts()
                        .data()
                        .flatMap(data -> data.wal()
                                .filter(log -> log.cluster().equals(now.health().id())
                                        && now.health().member(log.member()).isEmpty())
                                .map(_ -> removed(host, unit))));
    }

    private Refusal removed(HostView.Reached host, HostView.UnitFacts unit) {
        return refusals.no(
                host.address()
                        + " holds the data of a member that somebody has removed from the cluster; a removed member"
                        + " never comes back. The host can only join as a new member.",
                Remedy.byHand("On " + host.address() + ": `" + unit.stopCommand() + "`, then `"
                                + new EtcdHost(host, unit).focus().moveAside("removed") + "`, which deletes nothing.")
                        .thenCommand("Then add the host.", BotCommand.add(unit.memberName(), host.address())));
    }
}
