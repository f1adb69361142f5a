package dev.quorate.deploy.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.store.SqlAuditRecord;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Stores as commit ffe3f157 wrote them. The bot was killed when a recovery of prod-eu had started the survivor alone.
/// A recovery of prod-ap waits with one vote of two. On prod-us a replacement was aborted while its host was off, and
/// a diagnosis that asks for that host waits for Slack.
@Tag("slow")
@Tag("programs")
final class ReleasedRecoveriesTest {
    private static final String RELEASE = "released-store-ffe3f157";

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
                .containsExactly(RunState.RUNNING, RunState.WAITING, RunState.FAILED);
        assertThat(journal.entries(journal.runs().getLast()))
                .anyMatch(entry -> entry.event() instanceof RunEvent.Skipped);
        assertThat(ReleasedStore.newest(journal, "prod-eu").request().plan().steps())
                .anyMatch(step -> step.after() instanceof RecoveryCheck.Reproducible);
        assertThat(journal.outbox().pending("slack", 0, 1000))
                .hasSize(90)
                .map(entry -> entry.outgoing().notice())
                .noneMatch(Notice.Broken.class::isInstance)
                .anyMatch(notice -> notice.text().contains("Is 10.0.1.2 coming back?"));

        try (var engine = ReleasedStore.served(RELEASE, folder, journal)) {
            ReleasedStore.isDone(journal, "prod-eu");
            ReleasedStore.approve(engine, ReleasedStore.newest(journal, "prod-ap"));
            ReleasedStore.isDone(journal, "prod-ap");
        }

        assertThat(new OpenStore(journal, folder, Optional.empty()).findHashMismatch())
                .isEmpty();
    }
}
