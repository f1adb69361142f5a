package dev.quorate.deploy.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.history.MarkText;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.notice.IncidentTurn;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.core.watch.ClusterStatus;
import dev.quorate.core.watch.WatchSettings;
import dev.quorate.store.SqlAuditRecord;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Stores and revision files as commit 7a2a186a wrote them, with the watch on. A member of prod-eu is down, and people
/// were called. The bot was killed before a replacement on prod-us started the new member. prod-ap was restored from
/// revision 66 to revision 41 and observed again, and a restart there waits with one vote of two.
@Tag("slow")
@Tag("programs")
final class ReleasedIncidentsTest {
    private static final String RELEASE = "released-store-7a2a186a";
    private static final List<String> REVISION_FILES =
            List.of("prod-eu.txt", "prod-us.txt", "prod-ap.txt", "prod-ap.highest");
    private static final WatchSettings WATCH = WatchSettings.of(
            ReleasedStore.CLUSTERS.stream().collect(Collectors.toMap(ClusterName::new, _ -> Set.of("etcd-oncall"))),
            false,
            WatchSettings.DEFAULT_INTERVAL);

    private final SettableClock clock = new SettableClock(ReleasedStore.SOON_AFTER);

    @TempDir
    Path folder;

    @Test
    void a_signed_sqlite_file_opens_whole_and_its_incident_and_runs_go_on() throws Exception {
        ReleasedStore.inSqlite(RELEASE, folder, this::isWholeAndGoesOn);
    }

    @Test
    void a_postgresql_database_opens_whole_and_its_incident_and_runs_go_on() throws Exception {
        ReleasedStore.inPostgresql(RELEASE, folder, this::isWholeAndGoesOn);
    }

    @Test
    void a_fault_that_is_over_before_the_first_observation_gets_its_all_clear() throws Exception {
        ReleasedStore.inSqlite(RELEASE, folder, journal -> {
            ReleasedStore.copyRevisionFiles(RELEASE, folder, REVISION_FILES);
            var open = new OpenStore(journal, folder, Optional.empty());
            try (var engine = ReleasedStore.served(RELEASE, folder, open.store(), WATCH, clock)) {
                ReleasedStore.isDone(journal, "prod-us");
                startStoppedMember(engine, journal);
                for (var round = 0; round < 3; round++) {
                    watchWithoutDataLoss(engine);
                }
            }
            assertThat(onlyIncident(open).isOpen()).isFalse();
            assertThat(watchMessages(journal))
                    .filteredOn(
                            message -> message.turn().stream().anyMatch(turn -> turn.kind() == IncidentTurn.Kind.NEWS))
                    .singleElement()
                    .matches(message -> message.text().startsWith("Resolved"));
        });
    }

    private void isWholeAndGoesOn(SqlAuditRecord journal) throws Exception {
        ReleasedStore.copyRevisionFiles(RELEASE, folder, REVISION_FILES);
        var open = new OpenStore(journal, folder, Optional.empty());
        assertThat(open.findHashMismatch()).isEmpty();
        assertThat(journal.runs())
                .map(run -> RunProgress.of(journal.entries(run)).state())
                .containsExactly(RunState.RUNNING, RunState.WAITING, RunState.DONE, RunState.DONE);
        assertThat(notices(journal)).hasSize(133).noneMatch(Notice.Broken.class::isInstance);
        var left = onlyIncident(open);
        assertThat(left.opened().cluster()).isEqualTo("prod-eu");
        assertThat(left.isOpen()).isTrue();
        assertThat(left.eventsOf(IncidentEvent.Called.class)).hasSize(1);
        var call = watchMessages(journal).getFirst();
        assertThat(call.calls()).isNotEmpty();
        assertThat(call.turn().map(IncidentTurn::kind)).contains(IncidentTurn.Kind.ALARM);

        try (var engine = ReleasedStore.served(RELEASE, folder, open.store(), WATCH, clock)) {
            ReleasedStore.isDone(journal, "prod-us");
            watchWithoutDataLoss(engine);
            assertThat(ReleasedStore.CLUSTERS)
                    .as("the first observation has added the evidence")
                    .allSatisfy(name -> {
                        var mark = open.store()
                                .revisions()
                                .mark(new ClusterName(name))
                                .orElseThrow();
                        assertThat(new MarkText(mark).toMark().evidence().keys())
                                .isNotEmpty();
                    });
            var continued = onlyIncident(open);
            assertThat(continued.id()).isEqualTo(left.id());
            assertThat(continued.isOpen()).isTrue();

            ReleasedStore.approve(engine, ReleasedStore.newest(journal, "prod-ap"));
            ReleasedStore.isDone(journal, "prod-ap");

            startStoppedMember(engine, journal);
            for (var round = 0; round < 3; round++) {
                watchWithoutDataLoss(engine);
            }
            assertThat(engine.watch().clusters()).map(ClusterStatus::state).containsOnly(ClusterStatus.State.HEALTHY);
        }

        var ended = onlyIncident(open);
        assertThat(ended.id()).isEqualTo(left.id());
        assertThat(ended.isOpen()).isFalse();
        assertThat(ended.eventsOf(IncidentEvent.Called.class)).isEqualTo(left.eventsOf(IncidentEvent.Called.class));
        assertThat(ended.eventsOf(IncidentEvent.Reminded.class)).isEmpty();
        assertThat(watchMessages(journal))
                .as("the old call, and later turns that call nobody")
                .allMatch(message -> message.id().equals(call.id()))
                .filteredOn(message -> message.stage() == Notice.Incident.Stage.BEGUN)
                .containsExactly(call);
        assertThat(watchMessages(journal).getLast().stage()).isEqualTo(Notice.Incident.Stage.OVER);
        assertThat(open.findHashMismatch()).isEmpty();
    }

    /// Runs one round of the watch, which must observe every cluster and find no lost data.
    private void watchWithoutDataLoss(Engine engine) throws InterruptedException {
        clock.advance(WatchSettings.DEFAULT_INTERVAL);
        engine.watch().runOneRound();
        assertThat(engine.watch().clusters())
                .hasSameSizeAs(ReleasedStore.CLUSTERS)
                .allSatisfy(cluster -> {
                    assertThat(cluster.seen()).isPresent();
                    assertThat(cluster.findings())
                            .map(finding -> finding.code().id())
                            .doesNotContain("revision-went-back");
                });
    }

    private static void startStoppedMember(Engine engine, SqlAuditRecord journal) {
        engine.handle(IncomingMessage.addressed(
                Account.ofId("unix", "alice"),
                new Place("console:prod-eu", "later"),
                "start member 10.0.1.2 because it is down"));
        Await.until(
                "the plan for prod-eu",
                () -> !journal.runs(new ClusterName("prod-eu")).isEmpty());
        ReleasedStore.approve(engine, ReleasedStore.newest(journal, "prod-eu"));
        ReleasedStore.isDone(journal, "prod-eu");
    }

    private static Incident onlyIncident(OpenStore open) {
        var incidents = open.store().incidents();
        assertThat(incidents.all()).hasSize(1);
        return new Incident(incidents.entries(incidents.all().getFirst()));
    }

    private static List<Notice> notices(SqlAuditRecord journal) {
        return journal.outbox().pending("slack", 0, 1000).stream()
                .map(entry -> entry.outgoing().notice())
                .toList();
    }

    private static List<Notice.Incident> watchMessages(SqlAuditRecord journal) {
        return notices(journal).stream()
                .filter(Notice.Incident.class::isInstance)
                .map(Notice.Incident.class::cast)
                .toList();
    }
}
