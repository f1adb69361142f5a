package dev.quorate.core.plan;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// A parsed request for a plan: the runbook, the cluster, the typed arguments and the reason. `asker` is the person's
/// name in the configuration. `slots` are keyed by their names in the runbook's phrase.
public record Ask(
        String runbook, ClusterName cluster, Map<String, Argument> slots, Optional<String> reason, String asker) {
    public Ask {
        slots = Map.copyOf(slots);
    }

    /// A typed value of a slot.
    public sealed interface Argument {}

    public record ForMember(Target target) implements Argument {}

    public record ForAddress(Address address) implements Argument {}

    public record ForMembers(List<Target> targets) implements Argument {
        public ForMembers {
            targets = List.copyOf(targets);
        }
    }

    /// An existing or new name, with the same characters as an Address; or the word of a `KeyPattern`.
    public record ForName(String name) implements Argument {}

    /// The address in the slot of this name.
    public Address address(String slot) {
        return new Address(target(slot).word());
    }

    /// Returns the raw word in this slot, whatever its type.
    public String word(String slot) {
        return slots.get(slot) instanceof ForName(var name)
                ? name
                : target(slot).word();
    }

    /// Returns the members in this slot, or none if the slot was left out.
    public List<Target> targets(String slot) {
        return slots.get(slot) instanceof ForMembers(var targets) ? targets : List.of();
    }

    /// Returns the member in this slot.
    public Target target(String slot) {
        return switch (slots.get(slot)) {
            case ForMember(var target) -> target;
            case ForAddress(var address) -> new Target(address.value());
            case ForName(var name) -> new Target(name);
            case ForMembers(var targets) -> targets.getFirst();
            case null -> throw new IllegalArgumentException("the grammar let an ask without " + slot + " through");
        };
    }

    /// The request as one would type it.
    public String words(Phrase phrase) {
        return phrase.fillSlots(new TreeMap<>(slots))
                + reason.map(why -> " because " + why).orElse("");
    }

    static String word(Argument argument) {
        return switch (argument) {
            case ForMember(var target) -> target.word();
            case ForAddress(var address) -> address.value();
            case ForName(var name) -> name;
            case ForMembers(var targets) -> targets.stream().map(Target::word).collect(Collectors.joining(","));
        };
    }
}
