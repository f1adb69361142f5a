package dev.quorate.core.planning;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.notice.RestoreTestRemark;
import dev.quorate.core.observe.PreflightRunner;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Planner;

/// A person's request once its cluster has been observed, with the work of the passes that only a request runs.
///
/// - `observed`: what the cluster has answered, without what the bot remembers
record ObservedRequest(RequestPlanner bot, Requester requester, RequestedSnapshot snapshot, ClusterState observed) {
    Planner plannerWithoutReads() {
        return bot.planning().plannerWithoutReads(requester.cluster().inventory());
    }

    Plan addRestoreTest(Plan plan, SnapshotScheduleState schedule) {
        return new RestoreTestRemark(observed.withSchedule(schedule)).addTo(plan);
    }

    Planned runPreflight(Plan plan) throws InterruptedException {
        var cluster = requester.cluster();
        return new PreflightRunner(cluster.etcd(), cluster.hosts())
                .check(plan, 1, observed)
                .decide(plan);
    }

    void makeRoom(long missingBytes) {
        bot.makeRoom(requester.command(), observed.name(), missingBytes);
    }

    Plan addNames(Plan plan) {
        var cluster = requester.cluster();
        return PodNames.of(cluster.inventory())
                .addTo(cluster.names().memberNames().addTo(plan));
    }

    /// Counts nothing for an unknown person, whose preview has only the snapshot that a replay would start from.
    Plan addKeyCounts(Plan plan, ClusterState seen) throws InterruptedException {
        return requester.person().isPresent()
                ? new RestoreKeyCounter(requester.cluster().etcd(), bot.joinQueue(requester)).addTo(plan, seen)
                : plan;
    }

    /// Looks for a finding that advises this command, if the rule wants a reason and the request has none. Some
    /// findings need facts that no runbook reads, so the second try observes the cluster as for a question.
    Plan addMissingReason(Plan plan, ClusterState seen) throws InterruptedException {
        if (requester.command().reason().isPresent()
                || !bot.policy().ruleFor(plan).reason()) {
            return plan;
        }
        var reason = new AdvisedReason(bot.planning(), requester.command(), plan);
        var planner = bot.planning().plannerForAdvice(requester.cluster(), bot.clock(), Purpose.Effort.LIGHT);
        var explained = reason.findIn(seen, planner);
        if (explained.isEmpty()) {
            explained = reason.findIn(requester.observeAsForQuestion(), planner);
        }
        return explained.orElse(plan);
    }

    Plan addDenials(Plan plan) {
        return new EarlierDenials(bot.recorder(), bot.clock()).addTo(plan, requester.text());
    }
}
