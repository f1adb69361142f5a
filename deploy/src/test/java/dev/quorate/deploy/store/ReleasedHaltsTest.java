package dev.quorate.deploy.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.slack.inbound.SlackMenus;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.core.watch.WatchSettings;
import dev.quorate.runbooks.stage.TestBot;
import dev.quorate.store.SqlAuditRecord;
import dev.quorate.store.table.RecordVerification;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Stores, revision files and Slack channels as version 0.8.0 wrote them. The PostgreSQL store had no key. A member of
/// prod-eu has lost its data, and its incident is open. A replacement on prod-us has halted, because the host refused
/// its drop-in. A replacement on the [DockerCluster] waits for its approval, with the unit's password in its drop-in.
@Tag("slow")
@Tag("programs")
final class ReleasedHaltsTest {
    static final String RELEASE = "released-store-e2277ea30";

    private static final WatchSettings WATCH = WatchSettings.of(
            Map.of(new ClusterName("prod-eu"), Set.of("etcd-oncall")), false, WatchSettings.DEFAULT_INTERVAL);
    private static final Instant RESTART = Instant.parse("2026-11-22T02:13:00Z");

    private final Clock wall = ShiftedClock.startingAt(RESTART);
    private final SettableClock clock = new SettableClock(RESTART);

    @TempDir
    Path folder;

    @Test
    void a_signed_sqlite_file_opens_whole_and_its_runs_finish() throws Exception {
        var last = new AuditCheckpoint(24, "e7a79031540ccc5d58ebdcd2d2433a0dd5921dff8b55060e39b9a40f242d9e2a", "");
        ReleasedStore.inSqlite(RELEASE, folder, journal -> isWholeAndGoesOn(journal, last, "slack-sqlite.json.gz"));
    }

    @Test
    void a_postgresql_database_opens_whole_and_its_runs_finish() throws Exception {
        var last = new AuditCheckpoint(24, "2c9e8cbfbca132af274846faa107a188875ccd6167e2a39f791b9256c0723525", "");
        ReleasedStore.inPostgresql(
                RELEASE, folder, journal -> isWholeAndGoesOn(journal, last, "slack-postgresql.json.gz"));
    }

    private void isWholeAndGoesOn(SqlAuditRecord journal, AuditCheckpoint last, String channels) throws Exception {
        for (var cluster : ReleasedStore.CLUSTERS) {
            ReleasedStore.copyRevisionFiles(RELEASE, folder, List.of(cluster + ".txt", cluster + ".mark"));
        }
        var store = new OpenStore(journal, folder, Optional.empty()).store();
        assertThat(journal.verify(Optional.of(last))).isInstanceOf(RecordVerification.Intact.class);
        var halted = ReleasedStore.newest(journal, "prod-us");
        var waiting = ReleasedStore.newest(journal, "prod-ap");
        assertThat(halted.state()).isEqualTo(RunState.NEEDS_PERSON);
        assertThat(waiting.state()).isEqualTo(RunState.WAITING);
        assertThat(waiting.plan().steps())
                .anyMatch(step -> step.action() instanceof Action.WriteDropIn dropIn
                        && dropIn.content().contains(DockerCluster.PASSWORD));
        var left = onlyIncident(store);
        assertThat(left.isOpen()).isTrue();
        var haltedCard = ReleasedThreadsTest.card(store, "slack", halted);
        var waitingCard = ReleasedThreadsTest.card(store, "slack", waiting);

        try (var slack = ReleasedCardsTest.slack(RELEASE, channels, wall);
                var engine = configured(folder, store, clock).watch(WATCH).build();
                var chat = ReleasedThreadsTest.chat(slack, chatDependencies(store, engine))) {
            List.of(haltedCard, waitingCard).forEach(slack::allowsAnyEditOf);
            engine.connect(List.of(new ScriptedChat("console", "unix"), chat));
            engine.recover();
            chat.start(engine, SlackMenus.NONE);
            Await.until("Slack", () -> chat.receiveFailure().isEmpty());

            slack.person("U0BOB").commands(ReleasedStore.slackChannel("prod-us"), "retry");
            ReleasedCardsTest.endsOnCard(journal, slack, "prod-us", haltedCard);
            slack.person("U0BOB").clicks(ReleasedStore.slackChannel("prod-ap"), waitingCard, "approve");
            ReleasedCardsTest.endsOnCard(journal, slack, "prod-ap", waitingCard);

            engine.watch().runOneRound();
            assertThat(slack.violations()).isEmpty();
        }

        assertThat(onlyIncident(store).id()).isEqualTo(left.id());
        assertThat(onlyIncident(store).isOpen()).isTrue();
        assertThat(journal.verify(Optional.of(last))).isInstanceOf(RecordVerification.Intact.class);
    }

    /// Returns a bot with the old bot's clusters and people.
    static TestBot.Builder configured(Path folder, Store store, Clock clock) throws IOException {
        return TestBot.builder(clock, store)
                .people(ReleasedStore.people())
                .clusters(List.of(
                        ReleasedStore.keptCluster(RELEASE, folder, "prod-eu", clock)
                                .watched(ReleasedStore.rooms("prod-eu")),
                        ReleasedStore.keptCluster(RELEASE, folder, "prod-us", clock)
                                .watched(ReleasedStore.rooms("prod-us")),
                        DockerCluster.watched(ReleasedStore.rooms("prod-ap"), clock)));
    }

    private RemoteChat.Dependencies chatDependencies(Store store, Engine engine) {
        return new RemoteChat.Dependencies(
                store, _ -> List.of(), engine::chooseEndpoint, wall, Optional.empty(), ChatDecorator.NONE);
    }

    private static Incident onlyIncident(Store store) {
        var incidents = store.incidents();
        assertThat(incidents.all()).hasSize(1);
        return new Incident(incidents.entries(incidents.all().getFirst()));
    }
}
