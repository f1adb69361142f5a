package dev.quorate.core.detect;

import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copies;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.HostFocus;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.MemberId;
import dev.quorate.core.cluster.Stray;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/// The endpoints answer as more than one cluster.
final class SplitCluster implements Detector {

    static final Code ALONE = new Code(
            "cluster-of-its-own",
            Layer.CLUSTER,
            Severity.CRITICAL,
            "One member is healthy, lists only itself, and has other keys.",
            "A snapshot was restored on that host alone, or it was started with force-new-cluster or without data.",
            "`replace member X`, unless it has more data than the others.");

    static final Code SPLIT = new Code(
            "split-cluster",
            Layer.CLUSTER,
            Severity.CRITICAL,
            "Clients get different data from different endpoints.",
            "The cluster has split in two, or an endpoint belongs to another cluster.",
            "Save a snapshot of each side, and choose one.");

    @Override
    public List<Code> codes() {
        return List.of(ALONE, SPLIT);
    }

    @Override
    public List<Finding> in(ClusterState seen) {
        if (!(seen.health() instanceof ClusterHealth.Blind)) {
            return List.of();
        }
        return Stray.in(seen).map(stray -> List.of(alone(stray, seen))).orElseGet(() -> {
            var sides = sides(seen);
            return sides.size() < 2 ? List.of() : List.of(split(sides, seen));
        });
    }

    private static Finding alone(Stray stray, ClusterState seen) {
        var at = stray.host();
        var finding = ALONE.on(at, at + " runs a cluster of its own, and the others miss it.")
                .shownBy(
                        Clue.read(
                                seen.at(),
                                at + " lists only itself, in cluster "
                                        + stray.view().status().clusterId() + ". The others have a quorum in cluster "
                                        + stray.health().id() + "."),
                        Clue.read(seen.at(), stray.words()));
        var meaning = (stray.isForced()
                        ? "It was started with force-new-cluster."
                        : "A snapshot was restored there alone, or it began anew without its data.")
                + " Clients of " + at + " see other data than the rest.";
        if (stray.canRejoin() && stray.lacksItsDisk()) {
            return finding.meaning(
                            "Its data disk is not mounted, so etcd began anew in the folder below. What clients wrote"
                                    + " there will not be in the cluster.")
                    .curedBy(new Cure.Command("Mount the disk, and start etcd from it:", BotCommand.mountDisk(at)));
        }
        if (stray.canRejoin() && seen.unit(at).isPresent()) {
            return finding.meaning(meaning + " What they wrote there will not be in the cluster.")
                    .curedBy(new Cure.Command(
                            "Unless somebody did that on purpose, let it rejoin. Its data is set aside:",
                            BotCommand.replace(at)));
        }
        var decide = stray.isAhead()
                || stray.isOnRecord()
                || new Copies(stray.rest(), stray.health()).lost().isPresent();
        return finding.meaning(meaning
                        + (decide
                                ? " Its data may be the one to keep, so I will not replace it."
                                : " Either side may have writes that the other lacks."))
                .curedBy(compare(List.of(
                        stray.view(),
                        stray.rest()
                                .answeringAs(stray.health()
                                        .healthyVoters()
                                        .getFirst()
                                        .id())
                                .orElseThrow())))
                .curedBy(giveUp(stray, seen));
    }

    private static List<Cure> giveUp(Stray stray, ClusterState seen) {
        var at = stray.host();
        var then = " Then ask " + BotCommand.replace(at) + ".";
        return seen.unit(at).stream()
                .flatMap(unit -> seen.facts(at).flatMap(HostView.Facts::data).stream()
                        .<Cure>map(data -> new Cure.ByHand(
                                "Only if the others have all that you need, stop etcd on " + at
                                        + " and set its data aside."
                                        + (unit.forcesNewCluster()
                                                ? " Take force-new-cluster out of its settings."
                                                : "")
                                        + then,
                                unit.stopCommand(),
                                new HostFocus(
                                                at,
                                                unit.name(),
                                                data.path(),
                                                unit.walDirectory().orElse(""))
                                        .moveAside("alone"))))
                .toList();
    }

    /// Members that read from a quorum are on one side if they list the same members and follow the same leader. Either
    /// alone differs for a moment in one cluster. Of the others only the cluster id is certain.
    private static List<List<EndpointView.Answered>> sides(ClusterState seen) {
        var sides = new ArrayList<List<EndpointView.Answered>>();
        var servingFirst = seen.answered().stream().sorted(Comparator.comparing(view -> !serves(view)));
        servingFirst.forEach(view -> sides.stream()
                .filter(side -> isSameSide(side.getFirst(), view))
                .findFirst()
                .ifPresentOrElse(side -> side.add(view), () -> sides.add(new ArrayList<>(List.of(view)))));
        return sides;
    }

    private static boolean isSameSide(EndpointView.Answered one, EndpointView.Answered other) {
        return one.status().clusterId().equals(other.status().clusterId())
                && (!serves(other)
                        || one.status().leader().equals(other.status().leader())
                        || ids(one).equals(ids(other)));
    }

    private static Finding split(List<List<EndpointView.Answered>> sides, ClusterState seen) {
        var finding = SPLIT.inCluster("My endpoints answer as " + sides.size() + " different clusters.")
                .shownBy(sides.stream()
                        .map(side -> Clue.read(seen.at(), words(side)))
                        .toList());
        var idle = sides.stream()
                .filter(side -> !serves(side.getFirst()))
                .flatMap(List::stream)
                .toList();
        if (!idle.isEmpty()
                && serves(sides.getFirst().getFirst())
                && !serves(sides.get(1).getFirst())) {
            return finding.meaning("Only " + hosts(sides.getFirst())
                            + " can take writes. The rest may still have data that the cluster lacks.")
                    .curedBy(stopping(idle, seen));
        }
        var lineage = seen.lineage();
        var outdated = idle.stream()
                .filter(view -> lineage.current()
                        .filter(id -> lineage.supersedes(id, view.status().clusterId()))
                        .isPresent())
                .toList();
        if (!outdated.isEmpty() && !serves(sides.getFirst().getFirst())) {
            return finding.meaning("No side takes writes. The id on " + hosts(outdated)
                            + " is one that the cluster had before a restore.")
                    .curedBy(stopping(outdated, seen));
        }
        return finding.meaning(
                        "Either an endpoint in my configuration belongs to another cluster, or this one has split"
                                + " after a restore or a force-new-cluster on some hosts. The keys tell which. After a"
                                + " split each side may have writes that the other lacks.")
                .curedBy(compare(sides.stream().map(List::getFirst).toList()))
                .curedBy(new Cure.ByHand(
                        "If an endpoint is wrong, correct my configuration. Otherwise point all clients at the"
                                + " side that you keep, stop etcd on the other hosts, and ask `diagnose`."));
    }

    private static Cure stopping(List<EndpointView.Answered> side, ClusterState seen) {
        return new Cure.ByHand(
                "Stop etcd on " + hosts(side) + ", and delete nothing. Then ask " + BotCommand.DIAGNOSE
                        + ": I compare the data.",
                side.stream()
                        .flatMap(view -> seen.unit(view.endpoint().address()).stream())
                        .map(HostView.UnitFacts::stopCommand)
                        .distinct()
                        .toList());
    }

    private static Cure compare(List<EndpointView.Answered> sides) {
        return new Cure.ByHand(
                "Delete nothing. Save a snapshot of each side, with your usual etcdctl options, and compare their"
                        + " keys.",
                sides.stream()
                        .map(view -> "etcdctl --endpoints=" + view.endpoint() + " snapshot save "
                                + view.endpoint().host() + ".db")
                        .toList());
    }

    private static String words(List<EndpointView.Answered> side) {
        return hosts(side) + ": cluster " + side.getFirst().status().clusterId() + ", revision "
                + side.stream()
                        .mapToLong(view -> view.status().revision())
                        .max()
                        .orElse(0)
                + (serves(side.getFirst()) ? ", with a quorum." : ", without a quorum.");
    }

    private static String hosts(List<EndpointView.Answered> side) {
        return side.stream().map(view -> view.endpoint().host()).collect(Collectors.joining(" and "));
    }

    private static boolean serves(EndpointView.Answered view) {
        return view.reading() instanceof EndpointView.Current;
    }

    private static List<MemberId> ids(EndpointView.Answered view) {
        return view.reading() instanceof EndpointView.Current current
                ? current.members().stream().map(Member::id).toList()
                : List.of();
    }
}
