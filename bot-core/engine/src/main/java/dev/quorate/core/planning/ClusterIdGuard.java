package dev.quorate.core.planning;

import dev.quorate.core.assessment.backups.V2Backups;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.RestoredData;
import dev.quorate.core.assessment.health.SplitBrain;
import dev.quorate.core.assessment.hosts.StopAdvice;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.past.Continuity;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.detect.loss.RebuildAdvice;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import java.util.Optional;

/// Detects a different cluster under a known name: the endpoints are wrong, two clusters share hosts, or the cluster
/// was rebuilt.
public final class ClusterIdGuard {
    private ClusterIdGuard() {}

    /// Without a quorum, the id is read from the logs on the hosts.
    public static Optional<Refusal> findRefusal(ClusterState seen) {
        return switch (ClusterHealth.of(seen)) {
            case ClusterHealth.Clear clear ->
                isOwnId(seen, clear.id()) ? Optional.empty() : Optional.of(refuseForeignId(seen, clear.id()));
            case ClusterHealth.NoQuorum _
            when SplitBrain.detect(seen).isPresent() && findHostWithOwnWal(seen).isPresent() -> Optional.empty();
            case ClusterHealth.NoQuorum _ ->
                seen.hosts().stream()
                        .filter(host -> !new RestoredData(seen).holdsForeignRestore(host.address()))
                        .flatMap(host -> Lineage.logOn(host)
                                .filter(id -> !isOwnId(seen, id)
                                        && new V2Backups(seen)
                                                .findRestoredOn(host.address())
                                                .isEmpty())
                                .map(id -> refuseForeignWal(seen, host, id))
                                .stream())
                        .findFirst();
            case ClusterHealth.Blind _ -> refuseSplit(seen);
        };
    }

    /// Whether a host has this cluster's log. Whatever else runs on its hosts is then in its way.
    static boolean seesOwnCluster(ClusterState seen) {
        return findHostWithOwnWal(seen).isPresent();
    }

    /// An id that is known only by the logs next to it may be recovered from, and nothing else: a plan for it would
    /// put it on record as the cluster's id.
    static Planned refuseIfForeign(Planned planned, ClusterState seen) {
        if (!(planned instanceof Plan plan
                && ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && plan.acceptedLoss().isEmpty()
                && !plan.onlyStops()
                && plan.clusterId().equals(health.id())
                && !seen.lineage().accepts(health.id()))) {
            return planned;
        }
        var copies = new Copies(seen, health);
        return copies.unique().stream()
                .findFirst()
                .map(host -> refusal(
                        RefusalCode.DATA_AT_RISK,
                        seen,
                        host + " has data that the cluster lacks: " + copies.words(host) + ".",
                        RebuildAdvice.remedy(host, seen).keepingStopped(host)))
                .orElseGet(() -> refuseForeignId(seen, health.id()));
    }

    /// A log of the cluster proves that these are its hosts, so any id that it has had may turn up on the others.
    private static boolean isOwnId(ClusterState seen, ClusterId id) {
        return seen.lineage().accepts(id)
                || (seen.lineage().knows(id) && findHostWithOwnWal(seen).isPresent());
    }

    private static Optional<HostView> findHostWithOwnWal(ClusterState seen) {
        return seen.hosts().stream()
                .filter(host ->
                        Lineage.logOn(host).filter(seen.lineage()::accepts).isPresent())
                .findFirst();
    }

    private static Refusal refuseForeignId(ClusterState seen, ClusterId found) {
        var why = "Its endpoints belong to" + describeMismatch(seen, found);
        var remedy = Remedy.byHand("Correct the endpoints" + advisePinning(found));
        return refusal(
                RefusalCode.CLUSTER_MISMATCH,
                seen,
                why,
                seen.lineage().continuity() instanceof Continuity.Broken
                                && ClusterHealth.of(seen) instanceof ClusterHealth.Clear
                        ? remedy.orCommand(
                                "If somebody restored or rebuilt it, let me compare it with the copies of its data.",
                                BotCommand.DIAGNOSE)
                        : remedy);
    }

    /// Next to a log of its own, pinning the other id would only turn the refusal around, unless the cluster has
    /// been restored by hand: then its own id is the one that the static list gives.
    private static Refusal refuseForeignWal(ClusterState seen, HostView host, ClusterId found) {
        var why = host.address() + " has data of" + describeMismatch(seen, found);
        var own = findHostWithOwnWal(seen);
        if (own.isEmpty()) {
            return refusal(
                    RefusalCode.CLUSTER_MISMATCH,
                    seen,
                    why,
                    "If another cluster shares that host, bring this one back by hand" + advisePinning(found));
        }
        var instead = "Find out whose data that is. If somebody restored this cluster by hand, write `cluster-id: "
                + found + "` under it in my configuration and reload me (`systemctl reload quorate`). If it is"
                + " another cluster's, stop etcd there, rename its `member` directory, and keep it.";
        return refusal(RefusalCode.CLUSTER_MISMATCH, seen, why, Remedy.beforeAskingAgain(instead));
    }

    /// Members answer under two of its ids. One without a quorum serves nobody, and can be compared once it is
    /// stopped.
    private static Optional<Refusal> refuseSplit(ClusterState seen) {
        var ids = seen.answered().stream()
                .map(view -> view.status().clusterId())
                .distinct()
                .toList();
        if (SplitBrain.detect(seen).isPresent()
                && ids.stream().noneMatch(seen.lineage()::accepts)
                && findHostWithOwnWal(seen).isEmpty()) {
            return Optional.of(refuseForeignId(seen, ids.getFirst()));
        }
        if (ids.size() < 2 || !ids.stream().allMatch(seen.lineage()::knows)) {
            return Optional.empty();
        }
        var serving = seen.answered().stream()
                .filter(EndpointView.Answered::isServing)
                .map(view -> view.status().clusterId())
                .toList();
        return seen.answered().stream()
                .filter(view -> !serving.contains(view.status().clusterId()))
                .findFirst()
                .flatMap(view -> adviseStopping(seen, seen.nameOf(view), view.status()));
    }

    private static Optional<Refusal> adviseStopping(ClusterState seen, Address host, EndpointView.Status status) {
        var why = host + " answers as cluster " + status.clusterId() + " at revision " + status.revision()
                + ", without a quorum. Others answer under another id that this cluster has had.";
        var stop = new StopAdvice(host, seen)
                .remedy("Stop etcd on " + host + ", which serves no clients now.")
                .thenByHand("Then ask `health`, and I compare its data with theirs.")
                .withCaution("Delete nothing.");
        return seen.unit(host).map(_ -> refusal(RefusalCode.CLUSTER_MISMATCH, seen, why, stop));
    }

    private static String describeMismatch(ClusterState seen, ClusterId found) {
        return " cluster " + found + ", but I expect " + seen.lineage().words() + ".";
    }

    private static String advisePinning(ClusterId found) {
        return ". If it was rebuilt, write `cluster-id: " + found
                + "` under it in my configuration and reload me (`systemctl reload quorate`).";
    }

    private static Refusal refusal(RefusalCode code, ClusterState seen, String why, String instead) {
        return refusal(code, seen, why, Remedy.byHand(instead));
    }

    private static Refusal refusal(RefusalCode code, ClusterState seen, String why, Remedy remedy) {
        return new Refusal(code, "I planned nothing for " + seen.name() + ".", why, remedy);
    }
}
