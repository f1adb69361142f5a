package dev.quorate.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEntry;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.IncidentFault;
import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.incident.Service;
import dev.quorate.core.incident.Urgency;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.RunId;
import dev.quorate.store.file.RecordBookmark;
import dev.quorate.store.table.RecordVerification;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Incidents beside the runs, in both databases.
@Tag("programs")
final class IncidentTablesTest {
    private static final Instant AT = Instant.parse("2026-11-22T02:00:00Z");
    private static final RunId RUN = new RunId("20261122-020000-7f3a91c2");

    private static final Incident OVER = opened("prod", "over")
            .append(AT, new IncidentEvent.Diagnosed("prod is degraded.", "", "Say `diagnose`.", "a\n\u0000\ud800"))
            .append(
                    AT,
                    new IncidentEvent.Assessed(
                            Service.NO_QUORUM,
                            new Quorum(0, 0),
                            List.of(new IncidentFault(
                                    "disk-full", "10.0.1.2", IncidentFault.Role.CAUSE, "Its disk is full.")),
                            Optional.empty()))
            .append(AT, new IncidentEvent.Assessed(Service.SPLIT, new Quorum(0, 0), List.of(), Optional.of(AT)))
            .append(AT, new IncidentEvent.Called("m1", Urgency.OUTAGE, List.of("alice")))
            .append(AT, new IncidentEvent.Reminded("m2", List.of()))
            .append(AT, new IncidentEvent.Acknowledged("alice", "unix:alice", ""))
            .append(AT, new IncidentEvent.PlanAsked(RUN, "7f3a91c2", "replace", "alice"))
            .append(AT, new IncidentEvent.Continued())
            .append(AT, new IncidentEvent.Repeated(2))
            .append(AT.plusSeconds(60), new IncidentEvent.Closed(AT, "prod is healthy."));
    private static final Incident RETURNED = opened("", "returned")
            .append(AT, new IncidentEvent.Closed(AT, ""))
            .append(AT, new IncidentEvent.Returned(AT));

    private static Incident opened(String cluster, String unique) {
        return Incident.of(
                IncidentId.of(AT, unique),
                AT,
                new IncidentEvent.Opened(cluster, "members", List.of("console:ops"), AT));
    }

    @Test
    void sqlite_keeps_incidents_apart_from_the_runs(@TempDir Path folder) {
        try (var journal = SqliteAuditRecord.open(folder.resolve("quorate.db"))) {
            keepsIncidents(journal, folder);
        }
    }

    @Test
    @Tag("slow")
    @ExtendWith(Postgres.Shared.class)
    void postgresql_keeps_incidents_apart_from_the_runs(Postgres postgres, @TempDir Path folder) {
        try (var bot = new LoneBot(postgres.database())) {
            keepsIncidents(bot.opened(), folder);
        }
    }

    private static void keepsIncidents(SqlAuditRecord journal, Path folder) {
        var bookmark = RecordBookmark.inFolder(folder, "db");
        journal.attachBookmark(bookmark);
        var incidents = journal.incidents();
        OVER.entries().forEach(incidents::append);
        RETURNED.entries().forEach(incidents::append);

        assertThat(incidents.entries(OVER.id())).isEqualTo(OVER.entries());
        assertThat(incidents.all()).containsExactly(RETURNED.id(), OVER.id());
        assertThat(incidents.ofCluster("prod")).containsExactly(OVER.id());
        assertThat(incidents.ofCluster("")).containsExactly(RETURNED.id());
        assertThat(incidents.activeSince(AT.plusSeconds(30))).containsExactly(OVER.id(), RETURNED.id());
        assertThat(incidents.activeSince(AT.plusSeconds(90))).containsExactly(RETURNED.id());
        assertThat(incidents.openDuring(new RunId("20261122-020000-00000000"))).isEmpty();
        assertThat(List.of(
                        journal.runs(),
                        journal.runs(new ClusterName("prod")),
                        journal.openRuns(),
                        journal.listHeadings()))
                .allMatch(List::isEmpty);
        assertThat(journal.verify(Optional.empty())).isEqualTo(new RecordVerification.Intact(journal.lastCheckpoint()));
        assertThat(bookmark.lastSaved()).contains(journal.lastCheckpoint());

        assertThatThrownBy(() -> incidents.append(OVER.entries().getLast())).isInstanceOf(StoreException.class);
        var unopened = new IncidentEntry(IncidentId.of(AT, "new"), 1, AT, new IncidentEvent.Continued());
        assertThatThrownBy(() -> incidents.append(unopened)).hasMessageContaining("begins with its only opening");
    }

    @Test
    void an_ack_that_no_bot_wrote_does_not_count(@TempDir Path folder) throws SQLException {
        var file = folder.resolve("quorate.db");
        try (var journal = SqliteAuditRecord.open(file);
                var database = DriverManager.getConnection("jdbc:sqlite:" + file);
                var sql = database.createStatement()) {
            RETURNED.entries().forEach(journal.incidents()::append);
            sql.execute("""
                insert into run_event values ('%s', 4, '%s', 'acknowledged',
                    '{"kind":"acknowledged","person":"eve","account":"unix:eve","note":""}')
                """.formatted(RETURNED.id(), AT));
            assertThatThrownBy(() -> journal.incidents().entries(RETURNED.id()))
                    .hasMessageContaining("not written by a bot");
        }
    }
}
