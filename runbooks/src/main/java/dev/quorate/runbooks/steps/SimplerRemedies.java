package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.BesideDisk;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Diagnosis;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.MemberId;
import dev.quorate.core.plan.FreeingSpace;
import dev.quorate.core.plan.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Suggests remedies that help more and cost less than a plan. Checked before any plan that removes or adds a member.
public record SimplerRemedies(Refusals refusals, ClusterState seen) {
    /// The systemd results of a unit that a person has stopped, whether or not it was restarting.
    private static final Set<String> STOPPED = Set.of("success", "exit-code", "timeout");

    /// Refuses if removing or adding a member would not fix the problem, or would hide it.
    public Optional<Refusal> ofCluster() {
        return besideDisks().or(this::fullDatabase);
    }

    /// After a boot without their disks, members with a static list bootstrap an empty cluster under the old ids.
    private Optional<Refusal> besideDisks() {
        return seen.health() instanceof ClusterHealth.Clear health
                ? Optional.of(BesideDisk.in(seen, health))
                        .filter(BesideDisk::isMajority)
                        .map(found -> refusals.no(
                                "The majority runs without its disks: on " + found.addresses()
                                        + " nothing is mounted where the data belongs, so these members may have begun"
                                        + " empty, and the cluster's data may lie on the disks.",
                                "Mount such a disk at another place, read-only, and look for `member/snap/db` in it."
                                    + " If the data is there: stop etcd on every host, mount the disks, start etcd"
                                    + " again. What was written since then stays in the folders under the disks. If it"
                                    + " is not, take the disks out of /etc/fstab and ask again."))
                : Optional.empty();
    }

    private Optional<Refusal> fullDatabase() {
        return FreeingSpace.in(seen).map(space -> refusals.no(space.why(), space.instead()));
    }

    /// Refuses if the quorum is lost because members fail to start for reasons that their hosts show.
    public Optional<Refusal> withoutQuorum() {
        var down = seen.hosts().stream()
                .filter(HostView.Reached.class::isInstance)
                .map(HostView.Reached.class::cast)
                .filter(host -> cause(host).isPresent())
                .toList();
        return refusals.because(
                !down.isEmpty(),
                "No endpoint can read from a quorum, and members do not come up or do not find each other. "
                        + sentences(down, host -> cause(host).orElseThrow().why()),
                sentences(
                        down,
                        host -> cause(host)
                                .orElseThrow()
                                .instead(seen, host, "`recover cluster from " + host.address() + "`")));
    }

    /// For a running member, reports only what keeps the others from reaching it.
    private Optional<Diagnosis> cause(HostView.Reached host) {
        return host.unit()
                .flatMap(unit -> unit.activeState().equals("active")
                        ? Diagnosis.betweenMembers(seen, host)
                        : Diagnosis.of(seen, host));
    }

    private static String sentences(List<HostView.Reached> hosts, Function<HostView.Reached, String> words) {
        return hosts.stream().map(words).collect(Collectors.joining(" "));
    }

    /// Whatever keeps etcd from starting on this host would also block a new member, after the old one was removed.
    public Optional<Refusal> onHost(EtcdHost place) {
        return Diagnosis.of(seen, place.host())
                .map(found -> refusals.no(found.why(), found.instead(seen, place.host(), "again")))
                .or(() -> new ContainerGuards(refusals, place).refusal())
                .or(() -> new ScriptGuards(refusals, place).bootstrapFlag());
    }

    /// Suggests a plain start if somebody stopped the unit, or nothing started it since the boot, and its data is
    /// there. An etcd that was killed or that panics needs more than a start.
    public Optional<Refusal> stopped(EtcdHost place) {
        var unit = place.unit();
        var symptoms = place.host().facts().symptoms();
        return refusals.because(
                unit.activeState().equals("inactive")
                        && !unit.masked()
                        && !seen.holdsOutdatedLog(place.address())
                        && STOPPED.contains(symptoms.result())
                        && symptoms.lastLines().stream().noneMatch(line -> line.contains("panic"))
                        && place.host()
                                .facts()
                                .data()
                                .filter(data -> data.wal().isPresent() && !DataGuards.isCopy(data))
                                .isPresent(),
                unit.name() + " on " + place.address() + " is stopped, and its data is there.",
                "On " + place.address() + ": `systemctl start " + unit.name()
                        + "`. If it does not come up, ask again.");
    }

    /// Refuses if the host holds the data of a removed member. Its id never comes back, however often etcd is started.
    public Optional<Refusal> removed(PlanContext now, HostView.Reached host) {
        return host.unit()
                .flatMap(unit -> host.facts()
                        .data()
                        .flatMap(data -> data.wal()
                                .filter(log -> log.cluster().equals(now.health().id())
                                        && now.health().member(log.member()).isEmpty())
                                .map(log -> removed(host, unit, log.member()))));
    }

    private Refusal removed(HostView.Reached host, HostView.UnitFacts unit, MemberId member) {
        return refusals.no(
                host.address() + " holds the data of member " + member
                        + ", which somebody has removed from the cluster; a removed member never comes back.",
                "On " + host.address() + ": `" + unit.stopCommand() + "`, then `"
                        + new EtcdHost(host, unit).focus().moveAside("removed")
                        + "`, which deletes nothing. Then ask `add member " + unit.memberName() + " at "
                        + host.address() + "`.");
    }
}
