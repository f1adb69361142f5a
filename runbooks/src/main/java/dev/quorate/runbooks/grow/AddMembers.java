package dev.quorate.runbooks.grow;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.Arithmetic;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Planned;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import dev.quorate.runbooks.steps.Joining;
import dev.quorate.runbooks.steps.JoiningHost;
import dev.quorate.runbooks.steps.JoiningInTurn;
import dev.quorate.runbooks.steps.Leftovers;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.Plans;
import dev.quorate.runbooks.steps.Refusals;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Makes voters of several hosts in one plan, one at a time. Each gets the name from its own settings, or its address
/// if that name is taken.
public final class AddMembers extends BuiltInRunbook {
    public AddMembers() {
        super("add-members", "add members X:MEMBERS", "add several hosts, one at a time");
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        return Plans.withQuorum(ask, seen, AddMembers::planFor);
    }

    private static Planned planFor(PlanContext now) {
        var hosts = now.ask().targets("X").stream().map(now::hostNamed).toList();
        var list = hosts.stream().map(Address::value).collect(Collectors.joining(","));
        var refusals = new Refusals("I did not plan to add " + list + ".");
        if (Set.copyOf(hosts).size() < hosts.size()) {
            return refusals.no("A host is named twice.", "Name each once.");
        }
        var turns = new JoiningInTurn(now, hosts);
        return new Leftovers(now.ask(), now.seen())
                .plan(hosts, Arithmetic.of(now.health()))
                .orElseGet(() -> turns.plan(
                        (then, host, next) -> planOneHost(then, refusals, host, next),
                        joinings -> GrowthPlanner.plan(
                                now, "add members " + list + " in " + now.ask().cluster(), List.of(), joinings)));
    }

    private static Planned planOneHost(
            PlanContext then, Refusals refusals, Address host, Function<Joining, Planned> next) {
        var name = then.seen()
                .unit(host)
                .map(HostView.UnitFacts::memberName)
                .filter(own -> then.health().members().stream()
                        .noneMatch(member -> member.name().equals(own)))
                .orElse(host.value());
        return new JoiningHost(then, refusals, host)
                .joining(Optional.of(name), joining -> GrowthPlanner.planUnlessProxy(refusals, joining, next));
    }
}
