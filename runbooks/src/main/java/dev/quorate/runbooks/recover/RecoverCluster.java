package dev.quorate.runbooks.recover;

import dev.quorate.core.assessment.backups.RestoreReach;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.DataComparison;
import dev.quorate.core.assessment.health.RetiredHosts;
import dev.quorate.core.assessment.hosts.StopAdvice;
import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.detect.BlockingFindings;
import dev.quorate.core.detect.data.MisplacedWalCause;
import dev.quorate.core.detect.survey.RebuildCommands;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Mask;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import dev.quorate.runbooks.guards.LeftoverCleanupPlanner;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.guards.StartSafetyReview;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Recovers a cluster that has lost its quorum. Source: `etcd disaster recovery on CoreOS Container Linux`. If a
/// majority still has its data and was only stopped, all members are started together, which loses nothing. Otherwise
/// X becomes a one-member cluster and the others rejoin it. That also ends a split, where X names the side to keep.
public final class RecoverCluster extends BuiltInRunbook {
    public RecoverCluster() {
        super(
                "recover-cluster",
                "recover cluster from X:MEMBER [backup DIR:NAME] [lost Y,Z:MEMBERS]",
                "regain quorum: start the members together, or rebuild them from X");
    }

    @Override
    public Set<Detail> details() {
        return Set.of(Detail.HASHES, Detail.HASHES_IF_DEGRADED, Detail.REPLAYED_DATA);
    }

    @Override
    public PodFit fitOnPods(Ask ask, ClusterState seen) {
        return PodFit.CHANGES_PODS;
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        return PlanPipeline.planAndReview(admitNamedHost(ask, seen), observed -> planByHealth(ask, observed));
    }

    /// A retired host is never advised. But people may name it when no member has data, because it may have the last
    /// copy.
    private static ClusterState admitNamedHost(Ask ask, ClusterState seen) {
        var lineage = seen.lineage();
        return seen.addresses().stream()
                .filter(host ->
                        host.value().equals(ask.target("X").word()) && new RetiredHosts(seen).isRetiredByPlan(host))
                .filter(_ ->
                        ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum && !BackupRecovery.isAskedFor(ask))
                .filter(_ -> new ClusterWithoutQuorum(seen).survivors().isEmpty())
                .findFirst()
                .map(host -> seen.withLineage(lineage.withTrail(lineage.trail().withoutRetirementOf(host))))
                .orElse(seen);
    }

    private static Planned planByHealth(Ask ask, ClusterState seen) {
        var refusals = new RefusalFactory("I did not plan to recover " + ask.cluster() + ".");
        var cluster = new ClusterWithoutQuorum(seen, BackupRecovery.isAskedFor(ask));
        var hasBackups = BackupRecovery.isAskedFor(ask) && !seen.aside().isEmpty();
        if (ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum || cluster.hasSplitBrain() || hasBackups) {
            return cluster.planCleanup(ask).orElseGet(() -> planFor(ask, cluster, refusals));
        }
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                ? new LeftoverCleanupPlanner(ask, seen)
                        .plan(cluster.findHosts(ask.target("X")), Arithmetic.of(health))
                        .or(() -> StaleMajority.find(ask, cluster)
                                .filter(_ -> !BackupRecovery.isAskedFor(ask))
                                .map(_ -> planFor(ask, cluster, refusals)))
                        .orElseGet(() -> refuseWithQuorum(ask, cluster, health, refusals))
                : refusals.refuseUnclearCluster(seen);
    }

    private static Refusal refuseWithQuorum(
            Ask ask, ClusterWithoutQuorum cluster, ClusterHealth.Clear health, RefusalFactory refusals) {
        var why = "The cluster has not lost its quorum: " + health.quorum().tally() + ".";
        var named = cluster.findHosts(ask.target("X"));
        var odd = DataComparison.of(cluster.seen(), health) instanceof DataComparison.Different different
                ? different.odd()
                : List.<Member>of();
        for (var place : cluster.usableHosts()) {
            if (named.contains(place.address()) && odd.stream().anyMatch(member -> member.isAt(place.address()))) {
                return refusals.refuse(
                        RefusalCode.HAS_QUORUM,
                        place.address() + " holds different data from the majority, but it is running and voting. "
                                + why,
                        new StopAdvice(place.address(), cluster.seen())
                                .remedy("To rebuild the cluster from its data, first stop etcd there.")
                                .thenByHand("Then ask again. The card says what the others would lose."));
            }
            var masked = place.host().unit().filter(HostView.UnitFacts::masked);
            if (named.contains(place.address()) && masked.isPresent()) {
                return refusals.refuse(
                        RefusalCode.HAS_QUORUM,
                        why + " " + masked.get().name() + " on " + place.address()
                                + " is masked, so I cannot read where its data directory is.",
                        "Run `" + Mask.lift(masked.get())
                                + "` there, which does not start etcd. Then ask again, and I compare the data.");
            }
        }
        return cluster.survivors().stream()
                .filter(one -> named.contains(one.address()))
                .filter(one -> one.dataExtent().isEmpty() && one.isUnresponsive(cluster.seen()))
                .findFirst()
                .map(one -> refusals.refuse(
                        RefusalCode.HAS_QUORUM,
                        why + " I could not read the data on " + one.address() + ".",
                        new StopAdvice(one.address(), cluster.seen())
                                .remedy("If it may hold data that the others have lost, stop etcd there.")
                                .thenByHand("Then ask again, and I compare the data.")))
                .orElseGet(() -> refusals.refuse(
                        RefusalCode.HAS_QUORUM,
                        why,
                        Remedy.unlessDiagnosed("Ask `health` to see which member is down, and what to do about it.")));
    }

    private static Planned planFor(Ask ask, ClusterWithoutQuorum cluster, RefusalFactory refusals) {
        var lost = Set.copyOf(new LostHosts(ask, cluster, refusals).declaredLost());
        var refusal = new RecoveryGuards(refusals, cluster).findRefusal(lost);
        return refusal.isPresent() ? refusal.get() : planFromNamedHost(ask, cluster, refusals);
    }

    private static Planned planFromNamedHost(Ask ask, ClusterWithoutQuorum cluster, RefusalFactory refusals) {
        var named = cluster.findHosts(ask.target("X"));
        if (named.size() != 1) {
            return refusals.refuse(
                    named.isEmpty() ? RefusalCode.UNKNOWN_MEMBER : RefusalCode.AMBIGUOUS,
                    "`" + ask.target("X") + "` matches " + (named.isEmpty() ? "no host" : named.size() + " hosts")
                            + " of this cluster. The hosts are " + cluster.hostList() + ".",
                    "Ask again with one of these addresses.");
        }
        var host = named.getFirst();
        if (cluster.seen().facts(host).isEmpty() || cluster.unreachedAddresses().contains(host)) {
            return refusals.refuse(
                    RefusalCode.INVALID_ARGUMENT,
                    "You listed " + host + " as `lost`, so I can neither read its data nor start it.",
                    "If it has the data, make it reachable and ask again without `lost`.");
        }
        if (BackupRecovery.isAskedFor(ask)) {
            return cluster.usableHosts().stream()
                    .filter(place -> place.address().equals(host) && !cluster.hasSplitBrain())
                    .findFirst()
                    .map(place -> new BackupRecovery(ask, cluster, refusals, place).plan())
                    .orElseGet(() -> refusals.refuseUnclearCluster(cluster.seen()));
        }
        var survivors = cluster.survivors();
        var chosen = SurvivingMember.findAt(host, survivors);
        if (chosen.isEmpty()) {
            var why = SurvivingMember.findAt(host, cluster.hostsWithWal()).isPresent()
                    ? "The data on " + host + " is empty or from before a restore."
                    : host + " has no etcd data.";
            return refusals.refuse(
                    RefusalCode.DATA_UNUSABLE,
                    why,
                    survivors.isEmpty() ? adviseRestore(cluster) : adviseOtherSource(cluster));
        }
        if (survivors.size() == 1
                && BlockingFindings.findDatabaseDamage(host, cluster.seen()).isPresent()) {
            return refusals.refuseUnclearCluster(cluster.seen());
        }

        var damage = BlockingFindings.findDatabaseDamage(host, cluster.seen())
                .filter(found -> cluster.isStatefulSet() || found.code().equals(MisplacedWalCause.OLD_WAL));
        if (damage.isPresent()) {
            return refusals.refuse(RefusalCode.DATA_UNUSABLE, damage.get().summary(), Remedy.diagnose());
        }
        return cluster.hasSplitBrain()
                ? planForSplit(ask, cluster, refusals, chosen.get())
                : planFromSurvivor(ask, cluster, refusals, chosen.get());
    }

    private static Planned planForSplit(
            Ask ask, ClusterWithoutQuorum cluster, RefusalFactory refusals, SurvivingMember named) {
        var side = SplitBrainRecovery.of(cluster, named.address());
        if (side.isEmpty()) {
            return refusals.refuseUnclearCluster(cluster.seen());
        }
        var refusal = side.get().findRefusal(refusals);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        var start =
                new ForceNewClusterPlanner(ask, cluster, refusals, side.get().chooseSource(named));
        return planIfMostData(side.get().stoppedMembers(), start);
    }

    private static Planned planFromSurvivor(
            Ask ask, ClusterWithoutQuorum cluster, RefusalFactory refusals, SurvivingMember chosen) {
        var survivors = cluster.survivors();
        var stale = StaleMajority.find(ask, cluster);
        if (stale.isPresent()) {
            return planIfMostData(
                    stale.get().othersWithUniqueData(cluster),
                    new ForceNewClusterPlanner(ask, cluster, refusals, chosen));
        }
        if (!cluster.survey().listDisplacedBy(chosen.address()).isEmpty()) {
            return planForceNewCluster(ask, cluster, refusals, chosen);
        }
        var whole = survivors.stream()
                .filter(one -> !one.isCrashing() && !one.wasRemoved(cluster.seen()))
                .filter(one -> !BlockingFindings.isRejectedByPeer(one.address(), cluster.seen()))
                .filter(one -> !BlockingFindings.hasUnusableData(one.address(), cluster.seen()))
                .toList();
        if (!cluster.isMajority(whole)
                || cluster.hasOutdatedPeerUrls()
                || cluster.wouldOutvoteNewestData(survivors)
                || whole.stream().anyMatch(one -> whole.stream().anyMatch(one::hasLaterHistory))) {
            return planForceNewCluster(ask, cluster, refusals, chosen);
        }
        if (cluster.isStatefulSet()) {
            return planForPods(ask, cluster, refusals, chosen, whole);
        }
        var unknown =
                survivors.stream().filter(one -> one.dataExtent().isEmpty()).findFirst();
        if (unknown.isPresent() && whole.stream().allMatch(one -> one.equals(unknown.get()) || one.isEmpty())) {
            return refuseIncomparable(
                    refusals,
                    unknown.get(),
                    whole.stream().filter(SurvivingMember::isEmpty).toList());
        }
        var started = whole.stream().filter(one -> !one.supervisor().stopped()).toList();
        if (cluster.isMajority(started)) {
            return refuseAlreadyStarted(started, cluster, refusals);
        }
        // A joint start claims to lose nothing. Where the start gate doubts that, the lone start keeps each copy and
        // names the loss.
        var together = new MajorityRestartPlanner(ask, cluster).plan(whole);
        return new StartSafetyReview(cluster.seen(), together)
                        .findUnsafeStart()
                        .filter(unsafe -> unsafe.reason() == StartVerdict.Reason.DATA)
                        .isPresent()
                ? planForceNewCluster(ask, cluster, refusals, chosen)
                : together;
    }

    /// Kubernetes starts pods by itself, so a majority with data that is down is held. The furthest log among them has
    /// every acknowledged write, and a lone start keeps all of it.
    private static Planned planForPods(
            Ask ask,
            ClusterWithoutQuorum cluster,
            RefusalFactory refusals,
            SurvivingMember chosen,
            List<SurvivingMember> whole) {
        var running = whole.stream()
                .filter(one -> !one.supervisor().stopped() && !one.isUnread())
                .toList();
        return cluster.isMajority(running)
                ? refusals.refuse(
                        RefusalCode.NO_QUORUM,
                        Amounts.list(SurvivingMember.hostsOf(running))
                                + " run with their data, but do not form a quorum. Nothing is lost yet.",
                        Remedy.unlessDiagnosed(
                                "Delete nothing. Check the NetworkPolicies, the DNS names and the peer certificates of"
                                        + " the pods."))
                : planForceNewCluster(ask, cluster, refusals, chosen);
    }

    /// A snapshot or a backup may have more than any member, and then only the diagnosis explains the choice.
    private static Remedy adviseOtherSource(ClusterWithoutQuorum cluster) {
        var survey = cluster.survey();
        return Stream.concat(survey.findAdvisedMember().stream(), survey.unreadVolumes().stream())
                .filter(host ->
                        SurvivingMember.findAt(host, cluster.survivors()).isPresent())
                .findFirst()
                .map(best -> Remedy.ofCommand(
                        cluster.describeSurvivors(), new RebuildCommands(cluster.seen()).recover(best)))
                .orElseGet(Remedy::diagnose);
    }

    private static Remedy adviseRestore(ClusterWithoutQuorum cluster) {
        var restore = cluster.survey().findRestore().map(RestoreReach::command);
        return cluster.unreachedHosts().isEmpty()
                ? Remedy.ofCommand(
                        "No other host has any data either, so only a snapshot is left."
                                + " Writes since that snapshot will be lost.",
                        restore.orElse(BotCommand.DIAGNOSE))
                : Remedy.byHand("No host that I can reach has any data. Bring the others back if you can: they"
                        + " may have the only data that is left. Otherwise ask `restore cluster`, which"
                        + " restores a snapshot and loses all writes since then.");
    }

    /// The others give up their data for the chosen member's, so none of them may have more than it has.
    private static Planned planForceNewCluster(
            Ask ask, ClusterWithoutQuorum cluster, RefusalFactory refusals, SurvivingMember chosen) {
        var displaced = cluster.survey().listDisplacedBy(chosen.address());
        var others = cluster.survivors().stream()
                .filter(one -> !one.address().equals(chosen.address()) && !displaced.contains(one.address()))
                .filter(one -> one.dataExtent().isPresent())
                .toList();
        if (chosen.dataExtent().isEmpty() && !others.isEmpty() && !chosen.isUnread()) {
            return refuseIncomparable(refusals, chosen, others);
        }
        return planIfMostData(others, new ForceNewClusterPlanner(ask, cluster, refusals, chosen));
    }

    private static Planned planIfMostData(List<SurvivingMember> others, ForceNewClusterPlanner start) {
        var chosen = start.chosen();
        var survey = start.cluster().survey();
        var more = survey.listMembersAheadOf(chosen.address()).stream()
                .flatMap(host -> SurvivingMember.findAt(host, others).stream())
                .findFirst()
                .orElse(null);
        if (more == null) {
            return start.plan();
        }
        var why = more.address() + " has newer data than " + chosen.address() + ": " + more.describeDataExtent()
                + ", compared with " + chosen.describeDataExtent() + ".";
        var otherwise = "If the data on " + more.address()
                + " turns out to be unusable, rename its `member` directory (do not delete it), and ask again.";
        // Where each copy is behind another, only the diagnosis can offer the choice.
        var remedy = survey.listMembersAheadOf(more.address()).isEmpty()
                ? Remedy.ofCommand(new RebuildCommands(survey.seen()).recover(more.address()))
                        .thenByHand(otherwise)
                : Remedy.diagnose();
        return start.refusals().refuse(RefusalCode.DATA_AT_RISK, why, remedy);
    }

    private static Refusal refuseIncomparable(
            RefusalFactory refusals, SurvivingMember chosen, List<SurvivingMember> others) {
        var at = chosen.address();

        return refusals.refuse(
                RefusalCode.DATA_UNUSABLE,
                "I cannot compare the data: " + chosen.describe() + ", and "
                        + others.stream().map(SurvivingMember::describeHostData).collect(Collectors.joining(", "))
                        + ".",
                chosen.supervisor().running()
                        ? Remedy.ofCommand(
                                        "Stop etcd on " + at
                                                + ", so that I can read its write-ahead log. That member serves no"
                                                + " clients now.",
                                        BotCommand.stop(at))
                                .thenAskAgain()
                        : Remedy.beforeAskingAgain(
                                at + " may have the newest data, so inspect its write-ahead log first."
                                        + " If that is unreadable, rename the `member` directory there, but do not"
                                        + " delete it."));
    }

    /// Another start would change nothing, and force-new-cluster on one member would discard what the others have.
    private static Refusal refuseAlreadyStarted(
            List<SurvivingMember> started, ClusterWithoutQuorum cluster, RefusalFactory refusals) {
        return refusals.refuse(
                RefusalCode.NO_QUORUM,
                started.size() + " of " + cluster.voterCount()
                        + " members have their data and have been started: "
                        + started.stream().map(one -> one.address().value()).collect(Collectors.joining(", "))
                        + ". But they do not form a quorum: either they exit again, or they cannot reach"
                        + " each other. Nothing is lost yet.",
                adviseHealthCheck(started, cluster) + describeKnownData(started) + " their journals (`journalctl -u "
                        + started.getFirst().supervisor().name()
                        + "`) and fix the cause: a bad flag, an expired certificate, a closed peer port, or"
                        + " clock skew. Delete nothing. If you cannot fix one of them, ask `stop member`"
                        + " for each of them, and then ask again. Then I can compare their data.");
    }

    /// The files of a cluster to which nobody writes look the same with and without a quorum.
    private static String adviseHealthCheck(List<SurvivingMember> started, ClusterWithoutQuorum cluster) {
        var silent = started.stream()
                .filter(one -> one.supervisor().running())
                .filter(one -> one.isUnresponsive(cluster.seen()))
                .toList();
        return cluster.isMajority(silent)
                ? "First run `etcdctl endpoint health` on "
                        + silent.getFirst().address()
                        + ". If it reports healthy, the cluster works and I just cannot reach it."
                        + " In that case stop nothing, and check the network from my host to etcd's client"
                        + " ports. If it fails, continue as follows. "
                : "";
    }

    /// A member that serves no clients can still hold data that the answering members have lost.
    private static String describeKnownData(List<SurvivingMember> started) {
        var known = started.stream().filter(one -> one.dataExtent().isPresent()).toList();
        return started.stream()
                .filter(one -> one.dataExtent().isEmpty() && !known.isEmpty())
                .findFirst()
                .map(one ->
                        known.stream().map(SurvivingMember::describeHostData).collect(Collectors.joining(", "))
                                + ". I cannot read the data on "
                                + one.address()
                                + " while etcd runs there. It serves no clients now. If it may have newer data, ask "
                                + BotCommand.stop(one.address()) + ", and then ask again. Otherwise read")
                .orElse("Read");
    }
}
