package dev.quorate.core.detect;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.Remedy;
import java.util.Optional;
import java.util.stream.Stream;

/// Keeps plans off a host on which several members run. The bot knows one unit and one data directory on each host, so
/// a step there could stop or empty the wrong member.
public final class SharedHostGuard {
    private SharedHostGuard() {}

    public static Planned refuseIfItNeedsSharedHost(Plan plan, ClusterState seen) {
        var needed = plan.steps().stream()
                .flatMap(step -> step.effects().host().stream())
                .filter(seen.sharedHosts()::contains);
        return refuseFirst(needed, seen).map(Planned.class::cast).orElse(plan);
    }

    /// For a runbook that has looked for a host under the name of a member, and found none.
    public static Optional<Refusal> refuseIfOnSharedHost(Address member, ClusterState seen) {
        return refuseFirst(seen.sharedHostsOf(member).stream(), seen);
    }

    /// Without a login, that is the reason to name.
    private static Optional<Refusal> refuseFirst(Stream<Address> shared, ClusterState seen) {
        return shared.filter(host -> seen.facts(host).isPresent()).findFirst().map(host -> refuse(host, seen));
    }

    private static Refusal refuse(Address host, ClusterState seen) {
        return new Refusal(
                RefusalCode.UNSUPPORTED_INSTALLATION,
                "I planned nothing for " + seen.name() + ".",
                "Several members run on " + host + ", and I cannot tell their units and data directories apart.",
                Remedy.byHand("Use the tool that set up these members."));
    }
}
