package dev.quorate.core.runner;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.recording.KnownMembersStore;
import dev.quorate.core.recording.RevisionTracker;
import dev.quorate.core.recording.RunRecorder;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// What the runs of all clusters share. `planners` tell which advice for a halted run would be refused.
public record RunContext(
        RunRecorder recorder,
        ApproverVerifier approvers,
        Store store,
        Function<Inventory, Planner> planners,
        Clock clock,
        BooleanSupplier goingDown,
        RevisionTracker revisionTracker,
        KnownMembersStore members,
        Function<ClusterName, SnapshotScheduleState> schedules) {}
