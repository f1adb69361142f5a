package dev.quorate.core.runner;

import dev.quorate.core.assessment.safety.StartRequest;
import dev.quorate.core.assessment.safety.StartSafety;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PlannedStarts;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Checks the files of a member that was started with data, and cannot be asked for it yet because it has no quorum.
record StartedDataCheck(RunObserver observer, UnaryOperator<ClusterState> withPast) {

    /// Returns a clause if the member that this step has started runs without its data.
    Optional<String> findLoss(StepAttempt attempt, ClusterState seen) throws InterruptedException {
        if (seen.isServingAt(attempt.step().effects().host().orElseThrow())) {
            return Optional.empty();
        }
        var plan = attempt.plan();
        var start = new PlannedStarts(plan).now(attempt.mark().step(), attempt.action());
        if (start.kind() == StartRequest.Kind.NEW_MEMBER || !(lacksLog(start, seen) || isNew(start, plan, seen))) {
            return Optional.empty();
        }

        var read = withPast.apply(observer.withAllData(observer.observeAll()));
        var hasBegunAnew = isNew(start, plan, read)
                && new StartSafety(read, start).defect().equals(Optional.of(StartSafety.Defect.EMPTY));
        return lacksLog(start, read) || hasBegunAnew
                ? Optional.of("etcd on " + start.host() + " has started without its data")
                : Optional.empty();
    }

    private static boolean lacksLog(StartRequest start, ClusterState seen) {
        return seen.data(start.host())
                .filter(data -> !data.hasProxy())
                .filter(data -> !data.wal().map(WalIdentity::cluster).equals(start.cluster()))
                .isPresent();
    }

    /// A founder that starts empty gets its old ids again, unless the cluster was restored. One that was empty when the
    /// plan was made is on the card.
    private static boolean isNew(StartRequest start, Plan plan, ClusterState seen) {
        var skew = seen.facts(start.host()).map(HostView.Facts::skew).orElse(Duration.ZERO);
        return seen.isFoundedAfter(plan.observedAt().plus(skew), start.host());
    }
}
