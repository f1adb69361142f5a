package dev.quorate.core.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.CheckpointRecipients;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import dev.quorate.core.run.SampleRuns;
import dev.quorate.core.testing.SettableClock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

final class RunRecorderTest {
    private final SettableClock clock = new SettableClock(SampleRuns.request().posted());
    private final MemoryAuditRecord journal = new MemoryAuditRecord();
    private final Notifier notifier = new Notifier(journal.toStore().outbox(), clock, List.of());
    private final RunRecorder runRecorder = new RunRecorder(
            journal,
            notifier,
            new EndpointChooser(List.of()),
            new CheckpointSender(CheckpointRecipients.NOBODY, notifier),
            clock);

    /// The database failed over to a server that had not received the last plan.
    @Test
    void a_plan_that_the_store_has_lost_holds_up_no_vote_on_another() {
        var lost = new MemoryAuditRecord();
        var kept = new AtomicReference<AuditRecord>(lost);
        var failing = new RunRecorder(
                new Failover(kept),
                notifier,
                new EndpointChooser(List.of()),
                new CheckpointSender(CheckpointRecipients.NOBODY, notifier),
                clock);
        var run = failing.propose(SampleRuns.request(), SampleRuns.PLACE, List.of(), Optional.empty())
                .orElseThrow()
                .run();
        kept.set(journal);
        var end = new RunEvent.Closed(RunState.EXPIRED, "Nobody decided.");
        assertThatThrownBy(() -> failing.append(run, end)).isInstanceOf(StoreException.class);
        assertThat(failing.openRuns()).isEmpty();
        assertThatThrownBy(() -> failing.append(run, end))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("has nothing of run " + run);
    }

    private record Failover(AtomicReference<AuditRecord> now) implements AuditRecord {
        @Override
        public RunEntry append(RunId run, long after, Instant at, RunEvent event, NoticeFactory outboxEntries) {
            return now.get().append(run, after, at, event, outboxEntries);
        }

        @Override
        public List<RunEntry> entries(RunId run) {
            return now.get().entries(run);
        }

        @Override
        public List<RunId> runs() {
            return now.get().runs();
        }

        @Override
        public List<RunId> runs(ClusterName cluster) {
            return now.get().runs(cluster);
        }

        @Override
        public List<RunId> openRuns() {
            return now.get().openRuns();
        }
    }

    /// A second click on Approve, or a `stop`, may have found the run open a moment ago.
    @Test
    void a_word_to_a_run_that_has_just_ended_is_not_put_on_record_and_is_no_bug() {
        var run = runRecorder
                .propose(SampleRuns.request(), SampleRuns.PLACE, List.of(), Optional.empty())
                .orElseThrow()
                .run();
        var word =
                new RunEvent.VoteRefused("dave", "unix:dave", new Refusal(RefusalCode.UNSPECIFIED, "a.", "b.", "c."));
        assertThat(runRecorder.appendIfOpen(run, word)).isPresent();
        runRecorder.append(run, new RunEvent.Closed(RunState.DONE, "The end."));
        assertThat(runRecorder.appendIfOpen(run, word)).isEmpty();
        assertThat(journal.entries(run))
                .extracting(RunEntry::event)
                .hasSize(3)
                .last()
                .isInstanceOf(RunEvent.Closed.class);
    }
}
