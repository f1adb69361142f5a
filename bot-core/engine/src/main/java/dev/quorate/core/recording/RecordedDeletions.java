package dev.quorate.core.recording;

import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.cluster.past.RecordedSnapshotUses.AcceptedDeletion;
import dev.quorate.core.cluster.past.RecordedSnapshotUses.ApprovedDeletion;
import dev.quorate.core.cluster.past.RecordedSnapshotUses.GivenUpHistory;
import dev.quorate.core.cluster.past.RecordedSnapshotUses.PlannedDeletion;
import dev.quorate.core.gate.keys.KeyFolder;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads from the audit record what a run has deleted or given up, so that every bot with that record agrees.
public final class RecordedDeletions {
    private static final Logger LOG = LoggerFactory.getLogger(RecordedDeletions.class);

    private RecordedDeletions() {}

    static List<ApprovedDeletion> listApproved(RunProgress run, List<RunEntry> entries) {
        var plan = run.plan();
        if (run.state() == RunState.DONE
                && plan.steps().getFirst().after() instanceof DataCheck.DeletionAccepted(var revision, var keys)) {
            return List.of(new AcceptedDeletion(plan.clusterId(), revision, keys));
        }
        var recorded = listRecorded(entries);
        var unrecorded = run.state().isOver() && !recorded.isEmpty()
                ? List.<PlannedDeletion>of()
                : listUnrecorded(plan, entries);
        return Stream.<ApprovedDeletion>concat(recorded.stream(), unrecorded.stream())
                .toList();
    }

    /// Returns the deletions that only the run's journal has. That is so while the run writes, and for stored runs
    /// from before such events. Without the journal, they count as anybody's.
    public static List<PlannedDeletion> listUnrecorded(Plan plan, List<RunEntry> entries) {
        var deletions = new ArrayList<PlannedDeletion>();
        for (var action : plan.actions(Action.OnKeys.class).toList()) {
            try {
                deletions.addAll(KeyFolder.listDeletions(Path.of(action.path()), plan.clusterId()));
            } catch (IOException e) {
                LOG.warn("the journal of {} cannot be read: {}", action.path(), e.toString());
            }
        }
        var last = listRecorded(entries).stream()
                .mapToLong(PlannedDeletion::revision)
                .max()
                .orElse(0);
        deletions.removeIf(one -> one.revision() <= last);
        return deletions;
    }

    /// Returns the source from which this run has brought back all keys that it could, with the time.
    static Map<String, Instant> listKeySources(RunProgress run) {
        var ask = run.plan().ask();
        var isOfAllKeys =
                ask.runbook().equals("restore-keys") && ask.word("PREFIX").equals(KeyPattern.ALL.word());
        return isOfAllKeys && run.state() == RunState.DONE ? Map.of(ask.word("WHEN"), run.updated()) : Map.of();
    }

    private static List<PlannedDeletion> listRecorded(List<RunEntry> entries) {
        return entries.stream()
                .flatMap(entry -> entry.event() instanceof RunEvent.KeysDeleted(_, var deletions)
                        ? deletions.stream()
                        : Stream.empty())
                .toList();
    }

    /// A stored `save snapshot` with a warning counts too, because that card said that it confirms a deletion. Neither
    /// it nor an acceptance without a shared revision tells which of the earlier data the cluster still has.
    static Optional<GivenUpHistory> findGivenUp(RunProgress run) {
        var plan = run.plan();
        if (run.state() != RunState.DONE) {
            return Optional.empty();
        }
        if (plan.ask().runbook().equals("save-snapshot") && plan.remarks().has(Remark.Kind.WARNING)) {
            return Optional.of(new GivenUpHistory(run.permitted(), 0));
        }
        var lastShared = plan.steps().getFirst().before() instanceof RecoveryCheck.Reached(var revision) ? revision : 0;
        return plan.acceptedLoss().map(loss -> new GivenUpHistory(loss.noticed(), lastShared));
    }
}
