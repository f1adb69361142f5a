package dev.quorate.core.detect.loss;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.DataComparison;
import dev.quorate.core.assessment.health.RetiredHosts;
import dev.quorate.core.assessment.health.SplitBrain;
import dev.quorate.core.assessment.hosts.StopAdvice;
import dev.quorate.core.assessment.members.Stray;
import dev.quorate.core.assessment.members.StrayHosts;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.detect.members.JoinAdvice;
import dev.quorate.core.detect.pod.EmptyPodHolds;
import dev.quorate.core.detect.survey.RebuildCommands;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The hosts form more than one cluster.
public final class SplitClusterDetector implements Detector {

    static final Code LONE_MEMBER = new Code("cluster-of-its-own", Layer.CLUSTER, Severity.CRITICAL);
    public static final Code SPLIT = new Code("split-cluster", Layer.CLUSTER, Severity.CRITICAL);

    @Override
    public List<Finding> in(ClusterState seen) {
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear) {
            return List.of();
        }
        return SplitBrain.detect(seen)
                .map(split -> detectAddedMember(split, seen)
                        .or(() -> Stray.in(seen).map(stray -> loneMemberFinding(stray, split, seen)))
                        .or(() -> StrayHosts.in(seen).map(stray -> strayHostsFinding(stray, split, seen)))
                        .orElseGet(() -> splitFinding(split, seen)))
                .stream()
                .toList();
    }

    /// The cluster that lists it may have lost its quorum by that, and is the real one all the same.
    private static Optional<Finding> detectAddedMember(SplitBrain split, ClusterState seen) {
        return seen.addresses().stream()
                .filter(seen::isServingAt)
                .flatMap(host -> JoinAdvice.at(host, seen).stream())
                .findFirst()
                .map(join -> {
                    var at = join.unstarted().host();
                    return LONE_MEMBER
                            .on(at, at + " was added as a member, but has founded a cluster of its own instead.")
                            .shownBy(describeSides(split, seen))
                            .meaning("Clients of " + at + " do not see the cluster's data.")
                            .curedBy(join.cure());
                });
    }

    private static Finding loneMemberFinding(Stray stray, SplitBrain split, ClusterState seen) {
        var at = stray.host();
        var clusters = at + " lists only itself, in cluster "
                + stray.view().status().clusterId() + ". The others have a quorum in cluster "
                + stray.health().id() + ".";
        var finding = LONE_MEMBER
                .on(at, at + " runs as a separate cluster, while the other members still list it as one of them.")
                .shownBy(Clue.read(seen.at(), clusters), Clue.read(seen.at(), stray.words()));
        var meaning = (stray.isForced()
                        ? "It was started with force-new-cluster."
                        : "A snapshot was restored there alone, or it started with an empty data directory.")
                + " Clients of " + at + " and clients of the other members do not see each other's writes.";
        if (stray.canRejoin() && stray.lacksItsDisk()) {
            return finding.meaning("Its data disk is not mounted, so etcd started a new cluster in the empty directory"
                            + " below the mount point. What clients wrote there will not be in the cluster.")
                    .curedBy(new Cure.Command("Mount the disk, and start etcd from it:", BotCommand.mountDisk(at)));
        }
        if (stray.canRejoin() && seen.unit(at).isPresent()) {
            return finding.meaning(meaning + " What they wrote there will not be in the cluster.")
                    .curedBy(new Cure.Command(
                            "Unless somebody did that on purpose, let it rejoin. Its current data is kept as a"
                                    + " backup:",
                            BotCommand.replace(at)));
        }
        var decide = stray.isAhead()
                || stray.isOnRecord()
                || new Copies(stray.rest(), stray.health()).lost().isPresent();
        var ending = decide
                ? " Its data may be the one to keep, so I will not replace it."
                : " Either side may have writes that the other lacks.";
        return finding.meaning(meaning + ending).curedBy(askWhichToKeep(split, seen));
    }

    private static Finding strayHostsFinding(StrayHosts stray, SplitBrain split, ClusterState seen) {
        var hosts = Amounts.list(stray.hosts());
        var stops = stray.hosts().stream()
                .map(host -> new StopAdvice(host, seen)
                        .cure("Stop etcd on " + host + ", and keep it stopped. That deletes nothing."))
                .toList();
        var elsewhere = new Cure.ByHand("Take " + hosts
                + " out of `endpoints` and `hosts` in my configuration, and run `systemctl reload quorate`.");
        var cause = stray.wereRetired()
                ? "A plan has taken " + hosts + " out of the cluster, and something has started etcd there again. "
                : "";
        return SPLIT.inCluster("etcd on " + hosts + " is no member, and runs as a separate cluster.")
                .shownBy(describeSides(split, seen))
                .keepingStopped(stray.hosts())
                .meaning(cause + "The cluster itself needs no recovery: "
                        + stray.health().quorum().tally() + ". What clients write to " + hosts + " does not reach it.")
                .curedBy(
                        stray.wereRetired()
                                ? stops
                                : List.of(new Cure.Choice(
                                        "Is it a mistake that etcd runs on " + hosts + "?",
                                        stops,
                                        List.of(elsewhere))));
    }

    private static Finding splitFinding(SplitBrain split, ClusterState seen) {
        var finding = SPLIT.inCluster("The hosts form " + split.sides().size() + " different clusters.")
                .shownBy(describeSides(split, seen));
        var retired = seen.answered().stream()
                .filter(view -> new RetiredHosts(seen).isRetiredByPlan(seen.nameOf(view)))
                .toList();
        // If the members have founded a new cluster, the retired hosts may have the best data.
        var haveMembersOwnId = seen.answered().stream()
                .filter(view -> !retired.contains(view))
                .allMatch(view -> seen.lineage().accepts(view.status().clusterId()));
        if (!retired.isEmpty() && haveMembersOwnId) {
            return finding.meaning("A plan has taken " + listHosts(retired)
                            + " out of the cluster. What clients write there does not reach the members.")
                    .curedBy(adviseStop(retired, seen));
        }
        var serving = split.sides().stream().filter(SplitBrain.Side::isServing).toList();
        var idle = split.sides().stream()
                .filter(side -> !side.isServing())
                .flatMap(side -> side.answers().stream())
                .toList();
        if (serving.size() == 1) {
            return finding.meaning("Only " + serving.getFirst().joinHosts()
                            + " can accept writes. The other hosts may still have data that the cluster lacks.")
                    .curedBy(isInPods(idle, seen) ? adviseOnPods(split, seen) : adviseStop(idle, seen));
        }
        var lineage = seen.lineage();
        var outdated = idle.stream()
                .filter(view -> lineage.current()
                        .filter(id -> lineage.supersedes(id, view.status().clusterId()))
                        .isPresent())
                .toList();
        if (!outdated.isEmpty() && serving.isEmpty()) {
            return finding.meaning("Neither side accepts writes. The cluster id on " + listHosts(outdated)
                            + " is one that the cluster had before a restore.")
                    .curedBy(adviseStop(outdated, seen));
        }
        return finding.meaning("That happens when etcd first starts before its member list is set, and after a restore"
                        + " or a force-new-cluster on some hosts. Each side may have writes that the others lack,"
                        + " and etcd cannot merge them. If an endpoint belongs to another cluster, just correct my"
                        + " configuration.")
                .curedBy(askWhichToKeep(split, seen));
    }

    private static boolean isInPods(List<EndpointView.Answered> side, ClusterState seen) {
        return side.stream().anyMatch(view -> seen.pod(seen.nameOf(view)).isPresent());
    }

    /// A stop would show nothing of a pod's data. Only a recovery reads the volumes.
    private static List<Cure> adviseOnPods(SplitBrain split, ClusterState seen) {
        var idle = split.sidesWorthKeeping().stream()
                .filter(side -> !side.isServing())
                .toList();
        if (idle.size() != 1 || new EmptyPodHolds(seen).advise().isEmpty()) {
            return List.of(askWhichToKeep(split, seen));
        }
        var source = idle.getFirst().source();
        return List.of(RebuildCommands.offer(
                "Rebuild the cluster from " + source + ", which has kept its data.",
                new RebuildCommands(seen).recover(source)));
    }

    static List<Clue> describeSides(SplitBrain split, ClusterState seen) {
        var clues = new ArrayList<Clue>();
        for (var side : split.sides()) {
            clues.add(Clue.read(seen.at(), side.describe(seen)));
            side.ownKeys(seen)
                    .ifPresent(own -> clues.add(new Clue(
                            seen.at(),
                            side.joinHosts() + Amounts.plural(side.hosts().size(), " has ", " have ") + own.words(),
                            !own.examples().isEmpty())));
        }
        return clues;
    }

    /// Suggests the first side. Nothing proves that its data is the right one, so people must answer.
    static Cure askWhichToKeep(SplitBrain split, ClusterState seen) {
        var first = split.sidesWorthKeeping().getFirst();
        var others = split.sidesWorthKeeping().stream()
                .skip(1)
                .<Cure>map(side -> new Cure.Command(
                        "You can keep the data of " + side.joinHosts() + " instead.", commandToKeep(side, seen)))
                .toList();
        var listing = seen.hasV2Keys() ? "ETCDCTL_API=2 etcdctl ls --recursive" : "etcdctl get '' --prefix --keys-only";
        var hint = split.sides().stream()
                        .anyMatch(side -> side.isServing() && side.ownKeys(seen).isEmpty())
                ? "To see a side's keys, run `" + listing + "` on its host.\n"
                : "";
        var command = commandToKeep(first, seen);
        var keep = new Cure.Command(
                command.verb() == BotCommand.Verb.RECOVER_CLUSTER
                        ? "I back up every side, and rebuild the cluster from that data."
                        : "I give " + command.object() + " that data, and keep its own as a backup.",
                command);
        var nothingElse =
                new Cure.ByHand("I see no data on any other side. Do not delete anything, and look for a snapshot.");
        var question = hint + "Do you want to keep the data of " + first.joinHosts() + "?";
        return new Cure.Choice(question, List.of(keep), others.isEmpty() ? List.of(nothingElse) : others);
    }

    /// To keep the data of a majority takes no outage. Only a recovery or `accept data loss` ends a break, though.
    private static BotCommand commandToKeep(SplitBrain.Side side, ClusterState seen) {
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && DataComparison.of(seen, health) instanceof DataComparison.Different different
                && different.odd().size() == 1
                && health.downVoters().isEmpty()
                && !different.isAfterBreak()
                && side.hosts().stream().noneMatch(different.odd().getFirst()::isAt)) {
            return BotCommand.replace(different.odd().getFirst().address());
        }
        return new RebuildCommands(seen).recover(side.source());
    }

    private static List<Cure> adviseStop(List<EndpointView.Answered> side, ClusterState seen) {
        var stops = side.stream()
                .map(seen::nameOf)
                .distinct()
                .map(host -> new StopAdvice(host, seen).cure("Stop etcd on " + host + ", and do not delete anything."));
        var compare = new Cure.Command("Then let me compare the data.", BotCommand.DIAGNOSE, Cure.Turn.AFTERWARDS);
        return Stream.concat(stops, Stream.of(compare)).toList();
    }

    private static String listHosts(List<EndpointView.Answered> side) {
        return side.stream().map(view -> view.endpoint().brief()).collect(Collectors.joining(" and "));
    }
}
