package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.Copies;
import dev.quorate.core.cluster.Distribution;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Version;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The refusals that all runbooks share. `what` is the sentence that says what was not done.
public record Refusals(String what) {
    public Refusal no(String why, String instead) {
        return new Refusal(what, why, instead);
    }

    Optional<Refusal> because(boolean holds, String why, String instead) {
        return holds ? Optional.of(no(why, instead)) : Optional.empty();
    }

    public static Refusals nothingFor(Ask ask) {
        return new Refusals("I planned nothing for " + ask.cluster() + ".");
    }

    public Refusal blind(List<String> reasons) {
        return no(
                "My view of the cluster contradicts itself or is blocked: " + String.join(" ", reasons),
                "Check for a network partition, a wrong endpoint in my configuration, or a login without rights. Then"
                        + " ask again.");
    }

    /// Refuses during a rolling upgrade from etcd 2 to 3: neither the v2 nor the v3 forms fit all members.
    public Optional<Refusal> generations(SeenVersions ages) {
        return because(
                ages.isMixed(),
                "The cluster is in the middle of an upgrade from etcd 2 to 3: " + ages.words() + ".",
                "Finish the upgrade or roll it back, so that all members run the same minor version. Then ask again.");
    }

    Refusal noPlaceForABackup(Version version) {
        return no(
                "It runs etcd " + version
                        + ", so I need to run `etcdctl backup` on the host of a healthy voter. I cannot see the data"
                        + " on any such host.",
                "Make one of these hosts reachable for me (see `health`), then ask again.");
    }

    /// `held` lists the copies of the data, the most advanced first.
    public Refusal noQuorum(List<String> findings, List<Copies.Held> held) {
        var data = held.stream().map(Copies.Held::words).collect(Collectors.joining(", "));
        return no(
                "No endpoint can read from a quorum, so no member can be removed or added: "
                        + String.join("; ", findings) + "." + (data.isEmpty() ? "" : " On disk, " + data + "."),
                "Repair the network if it is partitioned. Otherwise ask `recover cluster from "
                        + (data.isEmpty()
                                ? "X`, with a host that still has its data as X."
                                : held.getFirst().host() + "`, which has the newest data that I could read."));
    }

    /// Refuses if no voter is healthy, as when the endpoints answer as members that are not in the list.
    Optional<Refusal> nobodyHealthy(ClusterHealth.Clear health) {
        return because(
                health.healthyVoters().isEmpty(),
                "I see no healthy voter: " + health.quorum().words() + ".",
                "Ask `health` to see what is wrong with each member.");
    }

    public Refusal hostUnknown(Address address) {
        return no(
                "Its host " + address + " is not in my configuration, and I connect only to configured hosts.",
                "Add it to the cluster's `endpoints` or `hosts`, then run `systemctl reload quorate`.");
    }

    public Refusal hostUnreached(HostView.Unreached host) {
        return no("I cannot work on its host: " + host.why() + ".", host.instead() + " Nothing was changed.");
    }

    public Refusal foreign(Address at, String manager) {
        return foreign(at, manager, Distribution::changingMembers);
    }

    private Refusal foreign(Address at, String manager, Function<Distribution, String> way) {
        return no(
                "etcd on " + at + " is run by " + manager + ", which would undo my changes.",
                "Use the tools of " + manager + " instead."
                        + Distribution.named(manager)
                                .map(known -> " " + way.apply(known))
                                .orElse(""));
    }

    public Refusal foreignWithoutQuorum(Address at, String manager) {
        return foreign(at, manager, Distribution::recovering);
    }

    public Refusal noUnit(Address at, String why) {
        return no(
                "No systemd unit on " + at + " runs etcd: " + why + ".",
                "Install and enable the unit, then ask again.");
    }
}
