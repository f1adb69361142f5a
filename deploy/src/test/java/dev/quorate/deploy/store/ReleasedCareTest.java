package dev.quorate.deploy.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.core.watch.WatchSettings;
import dev.quorate.store.SqlAuditRecord;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Stores as commit 16185362 wrote them. The bot was killed while `restart members` had stopped a member of prod-eu.
/// A restart on prod-us has halted, with findings. On prod-ap the watch has told of a dead member and is kept quiet,
/// and `start member` waits.
@Tag("slow")
@Tag("programs")
final class ReleasedCareTest {
    private static final String RELEASE = "released-store-16185362";
    private static final ClusterName WATCHED = new ClusterName("prod-ap");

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
                .containsExactly(RunState.RUNNING, RunState.WAITING, RunState.DONE, RunState.NEEDS_PERSON);
        assertThat(notices(journal)).hasSize(41).noneMatch(Notice.Broken.class::isInstance);
        var told = incidents(journal).getFirst();

        var clock = new SettableClock(ReleasedStore.SOON_AFTER);
        var settings = WatchSettings.of(Map.of(WATCHED, Set.of("etcd-oncall")), false, WatchSettings.DEFAULT_INTERVAL);
        try (var engine = ReleasedStore.served(RELEASE, folder, journal, settings, clock)) {
            ReleasedStore.isDone(journal, "prod-eu");
            engine.watch().runOneRound();
            assertThat(String.join("\n", engine.watch().statusRemarks(WATCHED)))
                    .contains("10.0.1.2 is stopped", "are muted until");

            ReleasedStore.approve(engine, ReleasedStore.newest(journal, "prod-ap"));
            ReleasedStore.isDone(journal, "prod-ap");
            for (var look = 0; look < 3; look++) {
                clock.advance(WatchSettings.DEFAULT_INTERVAL);
                engine.watch().runOneRound();
            }
        }

        assertThat(incidents(journal))
                .as("edits of the old message")
                .extracting(Notice.Incident::id)
                .containsOnly(told.id());
        assertThat(incidents(journal).getLast().text()).startsWith("Resolved.");
        assertThat(ReleasedStore.newest(journal, "prod-us").state()).isEqualTo(RunState.NEEDS_PERSON);
        assertThat(new OpenStore(journal, folder, Optional.empty()).findHashMismatch())
                .isEmpty();
    }

    private static List<Notice> notices(SqlAuditRecord journal) {
        return journal.outbox().pending("slack", 0, 1000).stream()
                .map(entry -> entry.outgoing().notice())
                .toList();
    }

    private static List<Notice.Incident> incidents(SqlAuditRecord journal) {
        return notices(journal).stream()
                .filter(Notice.Incident.class::isInstance)
                .map(Notice.Incident.class::cast)
                .toList();
    }
}
