package dev.quorate.core.planning;

import dev.quorate.core.detect.PlanClientAnnotator;
import dev.quorate.core.detect.SharedHostGuard;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.runner.PlanWalk;
import dev.quorate.core.shell.PublishedPorts;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What happens to a plan between its runbook and its card, from top to bottom. The first refusal ends the list.
///
/// A request runs all of it. A preview, an advice and `check` run the parts that are named below it. Each begins
/// with the runbook's plan, which [StatefulSetGuard] asks for or refuses, and which has been through the list in
/// `runbooks.guards.RunbookPass`.
///
/// A new rule for all runbooks belongs here. Add it to `ADVICE` and `CHECK` too if they must obey it. Commands
/// that are only printed arrive as a refusal, and skip this list. [StatefulSetGuard] and [ManualRepair] apply
/// `WALK` and `FOREIGN_CLUSTER_ID` to those themselves.
enum PlanPass {
    /// Can refuse. Keeps a plan off a host with several members. It comes first, because no later check can tell
    /// their units apart.
    SHARED_HOST,

    /// Can refuse. Asks the runner's guards about the state that is predicted before each step. It costs no call,
    /// so it comes before the passes that do.
    WALK,

    /// Can change steps, and can refuse. Tries the restore tools on the hosts, and runs the list up to here again
    /// without those that fail. That discards the plan so far, so nothing may have been added to it yet.
    RESTORE_TOOLS,

    /// Can refuse. Under a cluster id that is not accepted, it allows only a stop, an accepted loss, or a plan that
    /// ends with another id. It needs the steps to tell those apart, and comes before any work for the card.
    FOREIGN_CLUSTER_ID,

    /// Adds remarks. Says what Patroni and Kubernetes will notice. This and the next two change no step, so their
    /// place decides only the order on the card.
    CLIENTS,

    /// Adds remarks. Names the cause for which the plan is needed, or a milder cure.
    CAUSE,

    /// Adds remarks. Tells the approver of a destructive plan whether a snapshot is known to restore.
    RESTORE_TEST,

    /// Adds remarks, and can refuse. Tries on the hosts and at etcd what the steps need. It follows the passes that
    /// choose those steps. `check` makes the same calls for all of its plans at once.
    PREFLIGHT,

    /// Can refuse, or drop the snapshot with a remark. The bot's disk must have room for the first snapshot, and a
    /// request deletes old snapshots for it. It follows the preflight check, so that a fault of the cluster is
    /// reported before one of the bot.
    SNAPSHOT_SPACE,

    /// Adds remarks, and shortens titles. Puts in the names and ports of members and pods, once the steps are final.
    NAMES,

    /// Adds remarks. Counts the keys that a restore changes, which may take ten seconds, so it follows the checks
    /// of the cluster.
    KEY_COUNTS,

    /// Adds remarks. Says where the snapshot of a restore comes from, next to those counts.
    SNAPSHOT_ORIGIN,

    /// Can refuse. Enough other people must be able to approve. It is the last refusal, because its advice is to
    /// preview the plan, which must then work.
    APPROVERS,

    /// Adds remarks. Records the finding as the reason, if the bot has advised this command. It may observe the
    /// cluster again, so it follows every refusal.
    REASON,

    /// Adds remarks. Shows who has denied the same request. It compares titles, so it follows `NAMES`.
    DENIALS,

    /// The only pass for a refusal. If the hosts are the obstacle, it adds the plan's script for a person.
    MANUAL_REPAIR;

    static final Set<PlanPass> REQUEST = Set.of(values());

    /// A preview saves no snapshot, and nobody votes on it.
    static final Set<PlanPass> PREVIEW =
            Set.copyOf(EnumSet.complementOf(EnumSet.of(SNAPSHOT_SPACE, APPROVERS, REASON)));

    /// An advice has no card, and its passes make no call.
    static final Set<PlanPass> ADVICE = Set.of(SHARED_HOST, WALK, FOREIGN_CLUSTER_ID);

    /// `check` plans for simulated failures. It has compared the cluster's id before, and shows no card.
    static final Set<PlanPass> CHECK = Set.of(SHARED_HOST, WALK, RESTORE_TOOLS, SNAPSHOT_SPACE);

    /// Asks the runbook, and applies these passes in the order of the list.
    static Planned plan(Set<PlanPass> passes, PlanJob job) throws InterruptedException {
        var planned = StatefulSetGuard.planOrRefuse(job.runbook(), job.ask(), job.seen());
        for (var pass : values()) {
            if (passes.contains(pass) && planned instanceof Plan plan) {
                planned = pass.apply(plan, job);
            }
        }
        return passes.contains(MANUAL_REPAIR) && planned instanceof Refusal refusal
                ? new ManualRepair(job.runbook(), job.ask(), job.seen())
                        .answer(refusal)
                        .orElse(refusal)
                : planned;
    }

    private Planned apply(Plan plan, PlanJob job) throws InterruptedException {
        var seen = job.seen();
        return switch (this) {
            case SHARED_HOST -> SharedHostGuard.refuseIfItNeedsSharedHost(plan, seen);
            case WALK -> PlanWalk.refuseIfItWouldHalt(plan, seen);
            case RESTORE_TOOLS -> {
                var narrowed = new RestoreToolSelector(job.access().cluster().hosts()).dropFailingTools(plan, seen);
                var above = Stream.of(values()).takeWhile(pass -> pass != this).collect(Collectors.toSet());
                yield narrowed.equals(seen) ? plan : plan(above, job.withState(narrowed));
            }
            case FOREIGN_CLUSTER_ID -> ClusterIdGuard.refuseIfForeign(plan, job.withoutDetails());
            case CLIENTS -> new PlanClientAnnotator(plan, seen).annotate();
            case CAUSE ->
                new PlanCauseAnnotator(job.runbook(), seen, job.request().plannerWithoutReads()).annotate(plan);
            case RESTORE_TEST ->
                job.request().addRestoreTest(plan, job.withoutDetails().schedule());
            case PREFLIGHT -> job.request().runPreflight(plan);
            case SNAPSHOT_SPACE ->
                new SnapshotSpaceGuard(job.access().disk(), job.givenRequest())
                        .requireSpace(plan, job.withoutDetails());
            case NAMES -> PublishedPorts.find(plan, seen).addTo(job.request().addNames(plan));
            case KEY_COUNTS -> job.request().addKeyCounts(plan, seen);
            case SNAPSHOT_ORIGIN -> job.request().snapshot().supplied().addTo(plan);
            case APPROVERS -> job.request().requester().requireApprovers(plan);
            case REASON -> job.request().addMissingReason(plan, seen);
            case DENIALS -> job.request().addDenials(plan);
            case MANUAL_REPAIR -> plan;
        };
    }
}
