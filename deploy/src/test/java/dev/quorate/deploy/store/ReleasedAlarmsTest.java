package dev.quorate.deploy.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.chat.slack.inbound.SlackMenus;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.core.watch.WatchSettings;
import dev.quorate.store.SqlAuditRecord;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Stores, revision files and Slack channels as version 0.7.0 wrote them. A member of prod-eu has lost its data, and
/// the alarm stands in Slack. A replacement on prod-ap waits for its approval. The bot was killed before a replacement
/// on prod-us started the new member.
@Tag("slow")
@Tag("programs")
final class ReleasedAlarmsTest {
    private static final String RELEASE = "released-store-badc9f01";
    private static final String ALARM_CHANNEL = ReleasedStore.slackChannel("prod-eu");
    private static final WatchSettings WATCH = WatchSettings.of(
            Map.of(new ClusterName("prod-eu"), Set.of("etcd-oncall")), false, WatchSettings.DEFAULT_INTERVAL);

    /// The alarm is of 02:10:20, so the test ends before a reminder is due.
    private static final Instant RESTART = Instant.parse("2026-11-22T02:12:00Z");

    private final Clock wall = ShiftedClock.startingAt(RESTART);
    private final SettableClock clock = new SettableClock(RESTART);

    @TempDir
    Path folder;

    @Test
    void a_signed_sqlite_file_opens_whole_and_its_incident_goes_on_in_new_messages() throws Exception {
        ReleasedStore.inSqlite(RELEASE, folder, journal -> isWholeAndGoesOn(journal, "slack-sqlite.json.gz"));
    }

    @Test
    void a_postgresql_database_opens_whole_and_its_incident_goes_on_in_new_messages() throws Exception {
        ReleasedStore.inPostgresql(RELEASE, folder, journal -> isWholeAndGoesOn(journal, "slack-postgresql.json.gz"));
    }

    private void isWholeAndGoesOn(SqlAuditRecord journal, String channels) throws Exception {
        for (var cluster : ReleasedStore.CLUSTERS) {
            ReleasedStore.copyRevisionFiles(RELEASE, folder, List.of(cluster + ".txt", cluster + ".mark"));
        }
        var open = new OpenStore(journal, folder, Optional.empty());
        var store = open.store();
        assertThat(open.findHashMismatch()).isEmpty();
        assertThat(ReleasedStore.newest(journal, "prod-us").state()).isEqualTo(RunState.RUNNING);
        assertThat(ReleasedStore.newest(journal, "prod-ap").state()).isEqualTo(RunState.WAITING);
        var running = newestCard(journal, "prod-us");
        var waiting = newestCard(journal, "prod-ap");
        var left = onlyIncident(store);
        assertThat(left.isOpen()).isTrue();
        assertThat(left.eventsOf(IncidentEvent.Called.class)).hasSize(1);

        try (var slack = ReleasedCardsTest.slack(RELEASE, channels, wall);
                var engine = ReleasedStore.configured(RELEASE, folder, store, clock)
                        .watch(WATCH)
                        .build();
                var chat = ReleasedThreadsTest.chat(
                        slack,
                        new RemoteChat.Dependencies(
                                store,
                                _ -> List.of(),
                                engine::chooseEndpoint,
                                wall,
                                Optional.empty(),
                                ChatDecorator.NONE))) {
            assertThat(slack.messages(ALARM_CHANNEL)).hasSize(1);
            var alarm = slack.messages(ALARM_CHANNEL).getFirst();
            assertThat(slack.reads(alarm)).contains("prod-eu is degraded", "<@U0ALICE>", "<@U0BOB>");
            assertThat(hasButtons(alarm)).isTrue();
            var reported = alarm.toString();

            // A running card of 0.7.0 has the cluster's present state in its row about the risk.
            slack.allowsAnyEditOf(running);
            engine.connect(List.of(new ScriptedChat("console", "unix"), chat));
            engine.recover();
            chat.start(engine, SlackMenus.NONE);
            Await.until("Slack", () -> chat.receiveFailure().isEmpty());
            ReleasedCardsTest.endsOnCard(journal, slack, "prod-us", running);
            approveOnCard(journal, slack, "prod-ap", waiting);

            watchThreeRounds(engine, journal);
            assertThat(onlyIncident(store).isOpen()).isTrue();
            assertThat(slack.messages(ALARM_CHANNEL)).as("one new alarm").hasSize(2);
            var renewed = slack.messages(ALARM_CHANNEL).getLast();
            assertThat(slack.reads(renewed))
                    .contains("prod-eu is degraded", left.id().shortId())
                    .doesNotContain("<@");
            assertThat(hasButtons(renewed)).isTrue();

            replaceWipedMember(journal, slack);
            watchThreeRounds(engine, journal);
            assertThat(reread(slack, renewed).get("text").getAsString()).contains("Resolved");
            assertThat(slack.transcript(ALARM_CHANNEL, renewed.get("ts").getAsString()))
                    .containsSubsequence("alice asked for plan", "Resolved", "postmortem-");
            assertThat(hasButtons(reread(slack, renewed))).isFalse();
            assertThat(reread(slack, alarm)).as("the old alarm").hasToString(reported);
            assertThat(slack.violations()).isEmpty();
        }

        var ended = onlyIncident(store);
        assertThat(ended.id()).isEqualTo(left.id());
        assertThat(ended.isOpen()).isFalse();
        assertThat(ended.eventsOf(IncidentEvent.Called.class)).isEqualTo(left.eventsOf(IncidentEvent.Called.class));
        assertThat(open.findHashMismatch()).isEmpty();
    }

    private void watchThreeRounds(Engine engine, SqlAuditRecord journal) throws InterruptedException {
        for (var round = 0; round < 3; round++) {
            clock.advance(WatchSettings.DEFAULT_INTERVAL);
            engine.watch().runOneRound();
        }
        awaitDelivery(journal);
    }

    private static void replaceWipedMember(SqlAuditRecord journal, FakeSlack slack) {
        slack.person("U0ALICE").commands(ALARM_CHANNEL, "replace member 10.0.1.2 because its disk was wiped");
        Await.until("the card", () -> slack.transcript(ALARM_CHANNEL).contains("[Approve"));
        awaitDelivery(journal);
        approveOnCard(journal, slack, "prod-eu", newestCard(journal, "prod-eu"));
    }

    private static void approveOnCard(SqlAuditRecord journal, FakeSlack slack, String cluster, String card) {
        slack.person("U0BOB").clicks(ReleasedStore.slackChannel(cluster), card, "approve");
        ReleasedCardsTest.endsOnCard(journal, slack, cluster, card);
    }

    private static void awaitDelivery(SqlAuditRecord journal) {
        Await.until(
                "an empty outbox", () -> journal.outbox().pending("slack", 0, 1).isEmpty());
    }

    private static String newestCard(SqlAuditRecord journal, String cluster) {
        return ReleasedThreadsTest.card(journal.store(), "slack", ReleasedStore.newest(journal, cluster));
    }

    private static Incident onlyIncident(Store store) {
        var incidents = store.incidents();
        assertThat(incidents.all()).hasSize(1);
        return new Incident(incidents.entries(incidents.all().getFirst()));
    }

    private static JsonObject reread(FakeSlack slack, JsonObject alarm) {
        return slack.message(ALARM_CHANNEL, alarm.get("ts").getAsString()).orElseThrow();
    }

    private static boolean hasButtons(JsonObject message) {
        return message.toString().contains("\"type\":\"button\"");
    }
}
