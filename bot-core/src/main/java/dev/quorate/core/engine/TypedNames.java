package dev.quorate.core.engine;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.observe.HostNames;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Target;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;

/// Turns the hosts that somebody typed into the names that a look has for them.
record TypedNames(HostNames names, ClusterState seen) {
    Map<String, Ask.Argument> in(Map<String, Ask.Argument> slots) throws InterruptedException {
        var meant = new HashMap<String, Ask.Argument>();
        for (var slot : slots.entrySet()) {
            meant.put(slot.getKey(), meant(slot.getValue()));
        }
        return meant;
    }

    private Ask.Argument meant(Ask.Argument typed) throws InterruptedException {
        return switch (typed) {
            case Ask.ForName _ -> typed;
            case Ask.ForAddress(var address) ->
                new Ask.ForAddress(names.meant(address).orElse(address));
            case Ask.ForMember(var target) -> new Ask.ForMember(meant(target));
            case Ask.ForMembers(var targets) -> {
                var all = new ArrayList<Target>();
                for (var target : targets) {
                    all.add(meant(target));
                }
                yield new Ask.ForMembers(all);
            }
        };
    }

    private Target meant(Target typed) throws InterruptedException {
        return names.meant(new Address(typed.word()))
                .filter(host -> !namesAnother(typed, host))
                .map(host -> new Target(host.value()))
                .orElse(typed);
    }

    /// A member's own name may be the name of another member's host. Then the runbook decides.
    private boolean namesAnother(Target typed, Address host) {
        return seen.health() instanceof ClusterHealth.Clear health
                && health.members().stream()
                        .anyMatch(member -> member.name().equalsIgnoreCase(typed.word()) && !member.isAt(host));
    }
}
