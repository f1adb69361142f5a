package dev.quorate.core.watch.polling;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.remedy.OpenRun;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunId;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// All that the watch can reach besides the clusters. Nothing here starts a plan.
///
/// - `remembering`: adds the cluster's past to an observation, after it has checked that the history goes on
/// - `schedules`: how a cluster's scheduled snapshots stand. It is asked at every observation, and never waits
/// - `runs`: the open plans of a cluster
/// - `runEntries`: the events of a run
/// - `planned`: what its run explains at this moment
/// - `planners`: tell which advice would be refused
/// - `rooms`: takes a notice for a place
public record WatchEnvironment(
        UnaryOperator<ClusterState> remembering,
        Function<ClusterName, SnapshotScheduleState> schedules,
        Function<ClusterName, List<OpenRun>> runs,
        Function<RunId, List<RunEntry>> runEntries,
        Function<ClusterName, ExpectedDisruption> planned,
        Function<Inventory, Planner> planners,
        BiConsumer<Place, Notice.Incident> rooms,
        WatchStore store,
        People people,
        Clock clock) {}
