package dev.quorate.deploy.crash;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A journal that halts before and after each event that it writes.
final class HaltingJournal implements AuditRecord {
    private final AuditRecord auditRecord;
    private final Halts halts;
    private Optional<RunProgress> newest;

    HaltingJournal(AuditRecord auditRecord, Halts halts) {
        this.auditRecord = auditRecord;
        this.halts = halts;
        newest = Optional.of(StateFolder.entries(auditRecord))
                .filter(entries -> !entries.isEmpty())
                .map(RunProgress::of);
    }

    @Override
    public RunEntry append(RunId run, long after, Instant at, RunEvent event, NoticeFactory outboxEntries) {
        halts.at("before " + (after + 1) + " " + words(event));
        var entry = auditRecord.append(run, after, at, event, outboxEntries);
        halts.at("after " + (after + 1) + " " + words(event));
        happened(entry);
        return entry;
    }

    private synchronized void happened(RunEntry entry) {
        newest = Optional.of(
                newest.map(progress -> progress.withEntry(entry)).orElseGet(() -> RunProgress.of(List.of(entry))));
    }

    /// Returns the progress of the run that this bot found or began.
    synchronized Optional<RunProgress> newest() {
        return newest;
    }

    @Override
    public List<RunEntry> entries(RunId run) {
        return auditRecord.entries(run);
    }

    @Override
    public List<RunId> runs() {
        return auditRecord.runs();
    }

    @Override
    public List<RunId> runs(ClusterName cluster) {
        return auditRecord.runs(cluster);
    }

    @Override
    public List<RunId> openRuns() {
        return auditRecord.openRuns();
    }

    /// `Intended step 5`, `Permitted`.
    static String words(RunEvent event) {
        var kind = event.getClass().getSimpleName();
        return switch (event) {
            case RunEvent.Intended(var mark) -> kind + " " + mark;
            case RunEvent.Acted(var mark, _) -> kind + " " + mark;
            case RunEvent.Deferred(var mark, _, _) -> kind + " " + mark;
            case RunEvent.Unknown(var mark, _) -> kind + " " + mark;
            case RunEvent.NotDone(var mark, _) -> kind + " " + mark;
            case RunEvent.Verified(var mark, _, _, _, _, _, _) -> kind + " " + mark;
            case RunEvent.Failed(var mark, _, _) -> kind + " " + mark;
            case RunEvent.Advanced(var mark, _) -> kind + " " + mark;
            case RunEvent.Repeated(var mark, _) -> kind + " " + mark;
            case RunEvent.Diagnosed _ -> kind;
            case RunEvent.Rebooted(var mark, _, _) -> kind + " " + mark;
            case RunEvent.Heard(var mark, _, _) -> kind + " " + mark;
            case RunEvent.Spilled(var last, _) -> kind + " " + last.mark();
            case RunEvent.Closed(var state, _) -> kind + " " + state.label();
            case RunEvent.Proposed _,
                    RunEvent.Voted _,
                    RunEvent.VoteRefused _,
                    RunEvent.VoteLapsed _,
                    RunEvent.Permitted _,
                    RunEvent.NeedsPerson _,
                    RunEvent.StopAsked _,
                    RunEvent.Stopped _,
                    RunEvent.Resumed _,
                    RunEvent.RetryAsked _,
                    RunEvent.AbortAsked _,
                    RunEvent.Skipped _,
                    RunEvent.KeysDeleted _,
                    RunEvent.Parked _,
                    RunEvent.Recovered _ -> kind;
        };
    }
}
