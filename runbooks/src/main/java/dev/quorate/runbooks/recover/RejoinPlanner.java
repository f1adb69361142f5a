package dev.quorate.runbooks.recover;

import dev.quorate.core.assessment.hosts.RaftLogReplay;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.PodCheck;
import dev.quorate.core.plan.Step;
import dev.quorate.runbooks.steps.BootstrapSettings;
import dev.quorate.runbooks.steps.HostSteps;
import dev.quorate.runbooks.steps.JoinSteps;
import dev.quorate.runbooks.steps.Launcher;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.VerifySteps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// The second half of a rebuild: the others join its only member, one after the other and as learners first.
///
/// - `log`: the ids of that member
/// - `replay`: what it sends to a new member
record RejoinPlanner(
        Ask ask, ClusterWithoutQuorum cluster, Launcher first, WalIdentity log, Version version, RaftLogReplay replay) {

    /// Computes the settings of each host in turn; any of them may end in a refusal.
    Planned plan(RefusalFactory refusals, List<Launcher> places, Function<List<JoinSteps>, Plan> whole) {
        return planRemaining(refusals, places, List.of(), whole);
    }

    private Planned planRemaining(
            RefusalFactory refusals,
            List<Launcher> places,
            List<JoinSteps> joined,
            Function<List<JoinSteps>, Plan> whole) {
        if (joined.size() == places.size()) {
            return whole.apply(joined).withMoreNotes(JoinSteps.remarks(joined));
        }
        var next = places.get(joined.size());
        return next.planRejoin(cluster.seen(), refusals, bootstrapSettings(next, joined), version, replay, start -> {
            var more = new ArrayList<>(joined);
            more.add(new JoinSteps(next, cluster.peerUrl(next), log.cluster(), version, start, cluster.fileSuffix()));
            return planRemaining(refusals, places, more, whole);
        });
    }

    /// The first member is named by its id, and those that have `joined` by their addresses, because their new ids are
    /// not known yet. Joining compares only peer URLs.
    private BootstrapSettings bootstrapSettings(Launcher place, List<JoinSteps> joined) {
        var seats = new ArrayList<BootstrapSettings.Peer>();
        seats.add(new BootstrapSettings.Peer(log.member().hex(), List.of(cluster.peerUrl(first))));
        joined.forEach(one ->
                seats.add(new BootstrapSettings.Peer(one.place().address().value(), List.of(one.peerUrl()))));
        return new BootstrapSettings(seats, place.memberName(), List.of(cluster.peerUrl(place)), Map.of());
    }

    /// `disabled` are the hosts that are to start etcd at boot again.
    List<Step> steps(List<JoinSteps> joinings, List<Launcher> disabled) {
        // With a password, Bitnami's script restarts etcd, and a learner that starts just then would exit.
        var steps = new ArrayList<>(first.awaitClients());
        var voters = 1;
        for (var joining : joinings) {
            var enabling = joining.place().asHost().filter(host -> disabled.contains(host.launcher()));
            enabling.filter(host -> host.launcher().startsOnlyIfEnabled())
                    .map(HostSteps::enableUnit)
                    .ifPresent(steps::add);
            steps.addAll(
                    voters == 1 && !version.hasLearners() ? joining.joinAsSecondVoter(log.member()) : joining.rejoin());
            steps.add(VerifySteps.allRecovered(ask, ++voters));
            steps.addAll(joining.cleanUpSteps());
            enabling.filter(host -> !host.launcher().startsOnlyIfEnabled())
                    .map(HostSteps::enableUnit)
                    .ifPresent(steps::add);
            var compared = VerifySteps.compareData(ask, voters);
            steps.add(
                    voters > joinings.size() && steps.stream().noneMatch(RejoinPlanner::awaitsReadiness)
                            ? compared
                            : compared.sealing(joining.place().address()
                                    + " has rejoined by then, and removing it would leave fewer copies of the data"));
        }
        // A chart may probe a new pod only after a minute. No pod is stopped again, so those minutes can overlap.
        steps.sort(Comparator.comparing(RejoinPlanner::awaitsReadiness));
        return steps;
    }

    private static boolean awaitsReadiness(Step step) {
        return step.after() instanceof PodCheck.Ready;
    }
}
