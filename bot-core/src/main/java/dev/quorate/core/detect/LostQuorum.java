package dev.quorate.core.detect;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copies;
import dev.quorate.core.cluster.Copy;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.Utc;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.finding.Subject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides what a missing quorum calls for. A recovery by force is advised only when a majority's data is seen to be
/// gone. While a majority may still have its data, bringing those members back loses nothing.

record LostQuorum(ClusterState seen, List<Finding> found) {
    static final Code WAITING = new Code(
            "no-quorum",
            Layer.CLUSTER,
            Severity.CRITICAL,
            "`etcdserver: no leader`, and requests time out.",
            "Most members are down or cut off, but may still have their data.",
            "Cure those members. No recovery by force is needed.");
    static final Code HOSTS_AWAY = new Code(
            "majority-unreachable",
            Layer.CLUSTER,
            Severity.CRITICAL,
            "There is no quorum, and most hosts do not answer.",
            "The hosts are off or cut off, or gone for good.",
            "Bring them back. Only if they are gone for good, `recover cluster from X`.");
    static final Code LOST = new Code(
            "majority-lost",
            Layer.CLUSTER,
            Severity.CRITICAL,
            "There is no quorum, and most members cannot start.",
            "The data of a majority is gone or damaged.",
            "`recover cluster from X`, or `restore cluster from latest` if no member has data.");
    static final Code HIDDEN = new Code(
            "quorum-hidden",
            Layer.BOT,
            Severity.CRITICAL,
            "Quorate sees no quorum, but clients work.",
            "Quorate cannot reach the client ports.",
            "Stop nothing. Repair the way to the client ports.");

    private static final String EFFECT = "Reads and writes fail.";

    Optional<Finding> finding() {
        if (!(seen.health() instanceof ClusterHealth.NoQuorum)
                || found.stream().anyMatch(one -> one.layer() == Layer.BOT && one.matters())) {
            return Optional.empty();
        }
        var growing = Copies.growing(seen);
        if (!growing.isEmpty()) {
            return Optional.of(HIDDEN.at(new Subject.Bot(), "The cluster has a quorum, and only I cannot reach it.")
                    .shownBy(Clue.read(seen.at(), "the data on " + growing.getFirst() + " grows"))
                    .curedBy(new Cure.ByHand("Stop nothing. Check the network from my host to etcd's client ports.")));
        }
        var members = members();
        var majority = members.size() / 2 + 1;
        var withoutData = members.stream().filter(this::lacksData).toList();
        var away = members.stream().filter(this::isAway).toList();
        var others = members.stream()
                .filter(host -> !withoutData.contains(host) && !away.contains(host))
                .toList();
        if (members.size() - withoutData.size() < majority) {
            return Optional.of(lost(withoutData, others, away));
        }
        return Optional.of(others.size() < majority && !others.isEmpty() ? away(away, others) : waiting());
    }

    /// The voters as a member lists them, or else the configured endpoints.
    private List<Address> members() {
        return seen.answered().stream()
                .flatMap(view ->
                        view.reading() instanceof EndpointView.NotCurrent(_, var listed) && !listed.isEmpty()
                                ? Stream.of(listed)
                                : Stream.empty())
                .findFirst()
                .map(listed -> listed.stream().filter(Member::voter).map(member -> new Address(member.where())))
                .orElseGet(() ->
                        seen.endpoints().stream().map(view -> view.endpoint().address()))
                .distinct()
                .sorted()
                .toList();
    }

    private boolean lacksData(Address host) {
        return found.stream().anyMatch(finding -> finding.isOn(host) && finding.layer() == Layer.DATA)
                && found.stream()
                        .noneMatch(finding -> finding.isOn(host) && finding.layer() == Layer.HOST && finding.matters());
    }

    private boolean isAway(Address host) {
        return seen.host(host).orElse(null) instanceof HostView.Unreached gone
                && (gone.obstacle() == HostView.Obstacle.TIMEOUT || gone.obstacle() == HostView.Obstacle.UNREACHABLE)
                && seen.answered().stream()
                        .noneMatch(view -> view.endpoint().address().equals(host));
    }

    private Finding waiting() {
        var finding = WAITING.inCluster("The cluster has no quorum.").shownBy(copies());
        if (found.stream().anyMatch(Finding::matters)) {
            return finding.meaning(EFFECT + " The quorum returns when a majority of the members is back.");
        }
        return finding.meaning(EFFECT
                        + " The members run, and I do not know why they elect no leader. The usual causes are"
                        + " a blocked peer port and a slow disk.")
                .curedBy(seen.answered().stream()
                        .limit(1)
                        .map(view -> new Cure.Command(
                                "Read what a member says:",
                                BotCommand.logs(view.endpoint().address())))
                        .toList());
    }

    private Finding away(List<Address> away, List<Address> others) {
        return HOSTS_AWAY
                .inCluster("There is no quorum, because I reach neither etcd nor SSH on " + names(away) + ".")
                .shownBy(copies())
                .meaning(EFFECT
                        + " Either the hosts are down, or the network is split and they still serve clients."
                        + " Their console tells which.")
                .curedBy(
                        new Cure.ByHand("Bring back " + names(away) + " if you can. That loses nothing."),
                        new Cure.ByHand("Only if they are gone for good, ask " + BotCommand.recover(furthest(others))
                                + ". Writes that never reached it will be lost."));
    }

    private Finding lost(List<Address> withoutData, List<Address> others, List<Address> away) {
        var finding = LOST.inCluster("The quorum cannot return by itself: the data on " + names(withoutData)
                        + " is gone or damaged.")
                .shownBy(copies());
        if (!others.isEmpty()) {
            var survivor = furthest(others);
            return finding.meaning(EFFECT + " Writes that never reached " + survivor + " will be lost."
                            + (away.isEmpty()
                                    ? ""
                                    : " First bring back " + names(away) + " if you can, because it may have more."))
                    .curedBy(new Cure.Command(
                            "Rebuild the cluster from the furthest data that I could read:",
                            BotCommand.recover(survivor)));
        }
        if (!away.isEmpty()) {
            return finding.meaning(EFFECT)
                    .curedBy(new Cure.ByHand(
                            "Bring back " + names(away) + " if you can. It may have the only data that is left."));
        }
        if (found.stream()
                .anyMatch(one -> one.layer() == Layer.DATA && !one.commands().isEmpty())) {
            return finding;
        }
        return seen.snapshot()
                .map(snapshot -> finding.meaning(EFFECT + " My newest snapshot is from " + Utc.day(snapshot.at())
                                + ". Writes since then will be lost.")
                        .curedBy(new Cure.Command(
                                "Restore it. The damaged data is set aside:", BotCommand.RESTORE_LATEST)))
                .orElseGet(() -> finding.meaning(EFFECT + " I have no snapshot of this cluster.")
                        .curedBy(new Cure.ByHand(
                                "Delete nothing. Restore a backup of your own with `etcdutl snapshot restore`.")));
    }

    /// A recovery is refused while any host has more, also one whose log is damaged. Among equals, `among` comes first.
    private Address furthest(List<Address> among) {
        var hosts = Stream.concat(among.stream(), seen.addresses().stream().filter(host -> !seen.isRetired(host)))
                .distinct()
                .toList();
        var best = Copy.furthestFirst(hosts, host -> Copy.on(host, seen)).getFirst();
        return among.stream().anyMatch(host -> Copy.on(host, seen).isPresent()) ? best : among.getFirst();
    }

    private List<Clue> copies() {
        var held = Copies.held(seen);
        return held.isEmpty()
                ? List.of()
                : List.of(Clue.read(
                        seen.at(), held.stream().map(Copies.Held::words).collect(Collectors.joining(", "))));
    }

    private static String names(List<Address> hosts) {
        return hosts.stream().map(Address::value).collect(Collectors.joining(" and "));
    }
}
