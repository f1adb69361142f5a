package dev.quorate.core.recording;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.history.MarkText;
import dev.quorate.core.history.RunEvidence;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.run.RunId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Keeps the evidence of a cluster's latest run. It names keys, so it is beside the audit record and not in it. A
/// standby bot has the same database.
public record RunEvidenceStore(Outbox outbox, ClusterName cluster, RunId run) {
    /// Empty if the run has saved none.
    public Optional<RunEvidence> read() {
        return outbox.metadata(HistoryMarks.OWNER, key())
                .map(MarkText::new)
                .filter(text -> HistoryMarks.isReadable(text, cluster)
                        && text.readAfter().equals(run.value()))
                .map(MarkText::toRunEvidence);
    }

    /// Durable when it returns.
    public void save(RunEvidence evidence) {
        outbox.markDelivered(
                HistoryMarks.OWNER,
                List.of(),
                Map.of(key(), MarkText.of(evidence, run.value()).text()));
    }

    private String key() {
        return "run/" + cluster;
    }
}
