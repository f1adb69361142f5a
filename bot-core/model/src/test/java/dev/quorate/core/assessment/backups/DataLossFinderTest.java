package dev.quorate.core.assessment.backups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The change log leads from the first snapshot to revision 296, and the second snapshot has revision 151.
final class DataLossFinderTest {
    private static final Instant NOW = Instant.parse("2027-01-09T12:00:00Z");
    private static final ClusterId CLUSTER = new ClusterId(7);
    private static final ChangeLogState.Position LOG_END = new ChangeLogState.Position(296, NOW.minusSeconds(60));
    private static final Snapshot FIRST = snapshot(26, NOW.minusSeconds(600));

    @Test
    void a_snapshot_of_a_clock_that_was_ahead_shows_no_loss() {
        var catalog = catalogWithSecondAt(NOW.plus(Duration.ofDays(30)), List.of());

        assertThat(catalog.all()).allMatch(one -> one.provenance().held().isEmpty());
    }

    @Test
    void a_later_snapshot_below_the_logged_revision_shows_a_loss() {
        assertThat(catalogWithSecondAt(NOW, List.of())
                        .all()
                        .getLast()
                        .provenance()
                        .held())
                .contains("the cluster left the history that I had logged up to revision 296");
    }

    @Test
    void a_break_that_the_log_has_noticed_counts_although_the_clock_was_ahead() {
        var noticed = new ChangeLogState.Interruption(ChangeLogState.Cause.BREAK, LOG_END, NOW, false);
        var catalog = catalogWithSecondAt(NOW.plus(Duration.ofDays(30)), List.of(noticed));

        assertThat(catalog.all().getLast().provenance().held()).isPresent();
    }

    private static SnapshotCatalog catalogWithSecondAt(Instant date, List<ChangeLogState.Interruption> interruptions) {
        var start = new ChangeLogState.Position(FIRST.revision(), FIRST.at());
        var span = new ChangeLogState.Span(CLUSTER, start, LOG_END, List.of(FIRST), false);
        var log = new ChangeLogState(true, List.of(span), interruptions, Map.of(), List.of(), Optional.empty());
        return new SnapshotCatalog(List.of(snapshot(151, date), FIRST), Optional.empty(), log, Lineage.UNKNOWN, NOW);
    }

    private static Snapshot snapshot(long revision, Instant at) {
        return Snapshot.of(at, "s" + revision, 1, "", revision)
                .withProvenance(Provenance.by(Provenance.Maker.SCHEDULE).from(CLUSTER));
    }
}
