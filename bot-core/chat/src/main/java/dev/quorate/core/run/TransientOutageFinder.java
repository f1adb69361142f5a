package dev.quorate.core.run;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.fingerprint.FingerprintReader;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.Step;
import java.util.List;
import java.util.stream.Stream;

/// Finds what a run has seen before and misses now. It may come back by itself: a host that reboots, a member that is
/// slow or hidden from the bot, the quorum during an election.
public final class TransientOutageFinder {
    public static final String QUORUM_LABEL = "the quorum";

    private TransientOutageFinder() {}

    /// Returns the names of what is missing: hosts, or `the quorum`.
    public static List<String> findMissing(RunProgress run, ClusterState seen) {
        var reached = new FingerprintReader(run.baseline()).machineIds().keySet();
        var hosts = seen.hosts().stream()
                .filter(host -> host.seen().isEmpty())
                .map(HostView::address)
                .filter(host -> reached.contains(host) || run.plan().podOn(host).isPresent())
                .map(Address::value);
        var members = ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                ? health.members().stream()
                        .filter(member -> !health.healthy(member) && wasHealthy(run, member))
                        .filter(member -> !isBeingRecreated(run, member))
                        .map(Member::where)
                : Stream.of(QUORUM_LABEL).filter(_ -> hadQuorum(run));
        var pods = PodDrift.findCutOff(run, seen).map(Address::value);
        return Stream.concat(Stream.concat(hosts, pods), members).distinct().toList();
    }

    /// A learner is away as planned while its pod is being deleted.
    private static boolean isBeingRecreated(RunProgress run, Member member) {
        return run.begun() == run.mark().step()
                && run.begun() > 0
                && run.plan()
                        .step(run.begun())
                        .action()
                        .as(PodAction.RecreatePod.class)
                        .filter(action -> member.hasPeerUrl(action.peerUrl()))
                        .isPresent();
    }

    /// The baseline alone does not tell, because it takes in whatever happens to the members that the run has started.
    private static boolean wasHealthy(RunProgress run, Member member) {
        return new FingerprintReader(run.baseline()).isHealthy(member.id())
                || verifiedSteps(run)
                        .flatMap(step -> step.action().effects().starts().stream())
                        .anyMatch(start -> member.hasPeerUrl(start.peerUrl()));
    }

    /// A saved snapshot does not show that there is a quorum: the plan may have stopped the cluster since.
    private static boolean hadQuorum(RunProgress run) {
        return !new FingerprintReader(run.baseline()).hasNoQuorum()
                || verifiedSteps(run)
                        .map(Step::after)
                        .anyMatch(check ->
                                check instanceof ClusterCheck && !(check instanceof ClusterCheck.SnapshotSince));
    }

    private static Stream<Step> verifiedSteps(RunProgress run) {
        return run.plan().steps().stream().limit(run.verified());
    }
}
