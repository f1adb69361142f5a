package dev.quorate.core.shell;

import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.assessment.safety.Arithmetic.Seat;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Remark;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Where each member answers if several share a host, so that their addresses do not tell. A plan keeps this in its
/// remarks, because a card has no observation.
public record PublishedPorts(Map<Address, Url> byMember) {
    public PublishedPorts {
        byMember = Collections.unmodifiableMap(new LinkedHashMap<>(byMember));
    }

    public static PublishedPorts find(Plan plan, ClusterState seen) {
        var found = new LinkedHashMap<Address, Url>();
        for (var seat :
                seen.sharedHosts().isEmpty() ? List.<Seat>of() : plan.start().seats()) {
            var named =
                    seen.endpoints().stream().filter(view -> seen.nameOf(view).equals(seat.address()));
            Stream.concat(seen.answeringAs(seat.id()).stream(), named)
                    .forEach(view -> found.putIfAbsent(seat.address(), view.endpoint()));
        }
        return new PublishedPorts(found);
    }

    static PublishedPorts of(Plan plan) {
        var kept = new LinkedHashMap<Address, Url>();
        plan.remarks()
                .ofKind(Remark.Kind.ENDPOINT)
                .forEach(one -> kept.put(
                        new Address(one.host().orElseThrow()),
                        Url.parse(one.words()).orElseThrow()));
        return new PublishedPorts(kept);
    }

    public Plan addTo(Plan plan) {
        return plan.withMoreRemarks(byMember.entrySet().stream()
                .map(one -> new Remark(
                        Remark.Kind.ENDPOINT,
                        "Endpoint of " + one.getKey() + ": ",
                        one.getValue().toString(),
                        Optional.of(one.getKey().value())))
                .toList());
    }

    Optional<Url> findEndpoint(Seat seat) {
        return Optional.ofNullable(byMember.get(seat.address()));
    }

    /// `--cluster` dials what the members advertise. Behind the ports of one host, that may not work from outside.
    /// `members` are those at the time of the command.
    String replaceClusterFlag(String command, Arithmetic members) {
        var called = EtcdctlCommands.findEndpointsIn(Stream.of(command));
        var others = members.seats().stream()
                .filter(Seat::healthy)
                .flatMap(seat -> findEndpoint(seat).stream())
                .filter(url -> !called.contains(url))
                .map(url -> " --endpoints=" + url);
        return byMember.isEmpty() ? command : command.replace(" --cluster", others.collect(Collectors.joining()));
    }
}
