package dev.quorate.deploy.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.recording.LineageReader;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.store.SqlAuditRecord;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Stores as commit 59d85aa2 wrote them. prod-eu was restored, and its bot was killed in the middle of a later
/// replacement; prod-us is in the middle of a restore; a plan for prod-ap waits with one vote of two.
@Tag("slow")
@Tag("programs")
final class ReleasedRestoresTest {
    private static final String RELEASE = "released-store-59d85aa2";

    /// The id of each of the three clusters before any restore.
    private static final ClusterId FIRST = new ClusterId(0x181c969f82c4656L);

    @TempDir
    Path folder;

    @Test
    void a_signed_sqlite_file_opens_whole_and_its_runs_go_on() throws Exception {
        ReleasedStore.inSqlite(RELEASE, folder, this::isWholeAndGoesOn);
    }

    @Test
    void a_postgresql_database_opens_whole_and_its_runs_go_on() throws Exception {
        ReleasedStore.inPostgresql(RELEASE, folder, this::isWholeAndGoesOn);
    }

    private void isWholeAndGoesOn(SqlAuditRecord journal) throws Exception {
        assertThat(new OpenStore(journal, folder, Optional.empty()).findHashMismatch())
                .isEmpty();
        assertThat(journal.runs())
                .map(run -> RunProgress.of(journal.entries(run)).state())
                .containsExactly(
                        RunState.WAITING,
                        RunState.RUNNING,
                        RunState.RUNNING,
                        RunState.DONE,
                        RunState.DONE,
                        RunState.DONE);
        assertThat(journal.outbox().pending("slack", 0, 1000))
                .hasSize(163)
                .extracting(Outbox.OutboxEntry::outgoing)
                .noneMatch(entry -> entry.notice() instanceof Notice.Broken);

        try (var engine = ReleasedStore.served(RELEASE, folder, journal)) {
            ReleasedStore.isDone(journal, "prod-eu");
            ReleasedStore.isDone(journal, "prod-us");
            ReleasedStore.approve(engine, ReleasedStore.newest(journal, "prod-ap"));
            ReleasedStore.isDone(journal, "prod-ap");
        }

        knowsBothIds(journal, "prod-eu");
        knowsBothIds(journal, "prod-us");
        assertThat(new OpenStore(journal, folder, Optional.empty()).findHashMismatch())
                .isEmpty();
    }

    private static void knowsBothIds(SqlAuditRecord journal, String cluster) {
        var restored = ReleasedStore.newest(journal, cluster).request().plan().clusterId();
        var pinned = new Inventory(
                new ClusterName(cluster),
                List.of(),
                List.of(),
                List.of(),
                Optional.of(FIRST),
                Optional.empty(),
                Optional.empty(),
                false);

        var lineage = new LineageReader(journal).read(pinned, journal.outbox());

        assertThat(lineage.had()).containsExactly(FIRST, restored);
        assertThat(lineage.accepts(restored)).isTrue();
    }
}
