package dev.quorate.core.planning;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Remedy;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;

/// Keeps plans off a host on which several members run. The bot knows one unit and one data directory on each host, so
/// a step there could stop or empty the wrong member.
final class SharedHostGuard {
    private SharedHostGuard() {}

    /// Without a login, the runbook's steps by hand stay as they are.
    static Planned refuseIfItNeedsSharedHost(Planned planned, ClusterState seen) {
        return seen.sharedHosts().stream()
                .filter(host -> seen.facts(host).isPresent() && needsHost(planned, host))
                .findFirst()
                .<Planned>map(host -> refuse(host, seen))
                .orElse(planned);
    }

    /// A runbook looks for the host of such a member under its label, and finds none configured.
    private static boolean needsHost(Planned planned, Address host) {
        return switch (planned) {
            case Plan plan ->
                plan.steps().stream()
                        .flatMap(step -> step.effects().host().stream())
                        .anyMatch(host::equals);
            case Refusal refusal -> refusal.code() == RefusalCode.NOT_CONFIGURED;
        };
    }

    private static Refusal refuse(Address host, ClusterState seen) {
        return new Refusal(
                RefusalCode.UNSUPPORTED_INSTALLATION,
                "I planned nothing for " + seen.name() + ".",
                "Several members run on " + host + ", and I cannot tell their units and data directories apart.",
                Remedy.byHand("Do it by hand. I print the steps if this cluster has no `ssh` in my configuration."));
    }
}
