package dev.quorate.deploy.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.chat.slack.inbound.SlackMenus;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.history.MarkText;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.port.Clock;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.core.watch.WatchSettings;
import dev.quorate.store.SqlAuditRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Stores, revision files and Slack channels as version 0.5.0 wrote them. A member of prod-eu has an open incident, is
/// muted, and was locked by `stop member`. A replacement on prod-ap waits for its approval. The bot was killed before
/// a replacement on prod-us started the new member.
@Tag("slow")
@Tag("programs")
final class ReleasedCardsTest {
    private static final String RELEASE = "released-store-cc1c0d61";
    private static final ClusterName WATCHED = new ClusterName("prod-eu");
    private static final WatchSettings WATCH =
            WatchSettings.of(Map.of(WATCHED, Set.of("etcd-oncall")), false, WatchSettings.DEFAULT_INTERVAL);

    private final Clock wall = ShiftedClock.startingAt(ReleasedStore.SOON_AFTER);
    private final Clock clock = new SettableClock(ReleasedStore.SOON_AFTER);

    @TempDir
    Path folder;

    @Test
    void a_signed_sqlite_file_opens_whole_and_its_runs_finish_on_their_old_cards() throws Exception {
        ReleasedStore.inSqlite(RELEASE, folder, journal -> isWholeAndGoesOn(journal, "slack-sqlite.json.gz"));
    }

    @Test
    void a_postgresql_database_opens_whole_and_its_runs_finish_on_their_old_cards() throws Exception {
        ReleasedStore.inPostgresql(RELEASE, folder, journal -> isWholeAndGoesOn(journal, "slack-postgresql.json.gz"));
    }

    private void isWholeAndGoesOn(SqlAuditRecord journal, String channels) throws Exception {
        for (var cluster : ReleasedStore.CLUSTERS) {
            ReleasedStore.copyRevisionFiles(RELEASE, folder, List.of(cluster + ".txt", cluster + ".mark"));
        }
        var open = new OpenStore(journal, folder, Optional.empty());
        var store = open.store();
        assertThat(open.findHashMismatch()).isEmpty();
        assertThat(ReleasedStore.CLUSTERS)
                .map(cluster -> ReleasedStore.newest(journal, cluster).state())
                .containsExactly(RunState.DONE, RunState.RUNNING, RunState.WAITING);
        assertThat(new MarkText(store.revisions().mark(WATCHED).orElseThrow())
                        .toMark()
                        .evidence()
                        .keys())
                .isNotEmpty();
        var incident =
                new Incident(store.incidents().entries(store.incidents().all().getFirst()));
        assertThat(incident.eventsOf(IncidentEvent.Assessed.class)).isNotEmpty();
        var running = ReleasedThreadsTest.card(store, "slack", ReleasedStore.newest(journal, "prod-us"));
        var waiting = ReleasedThreadsTest.card(store, "slack", ReleasedStore.newest(journal, "prod-ap"));

        try (var slack = slack(RELEASE, channels, wall);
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
            // That release's cards had sentences that the bot no longer writes.
            List.of(running, waiting).forEach(slack::allowsAnyEditOf);
            engine.connect(List.of(new ScriptedChat("console", "unix"), chat));
            engine.recover();
            chat.start(engine, SlackMenus.NONE);
            Await.until("Slack", () -> chat.receiveFailure().isEmpty());
            endsOnCard(journal, slack, "prod-us", running);

            slack.person("U0BOB").clicks(ReleasedStore.slackChannel("prod-ap"), waiting, "approve");
            endsOnCard(journal, slack, "prod-ap", waiting);

            engine.watch().runOneRound();
            assertThat(engine.watch().statusRemarks(WATCHED))
                    .anyMatch(remark -> remark.contains("10.0.1.2 of prod-eu are muted"));
            assertThat(slack.violations()).isEmpty();
        }
        assertThat(store.incidents().all()).containsExactly(incident.id());
        assertThat(open.findHashMismatch()).isEmpty();
    }

    static void endsOnCard(SqlAuditRecord journal, FakeSlack slack, String cluster, String card) {
        ReleasedThreadsTest.awaitTold(journal, cluster);
        assertThat(slack.reads(
                        slack.message(ReleasedStore.slackChannel(cluster), card).orElseThrow()))
                .contains("Done: replace")
                .doesNotContain("[Stop", "[Approve");
    }

    static FakeSlack slack(String release, String resource, Clock wall) throws IOException, InterruptedException {
        var channels = JsonParser.parseString(
                        new String(ReleasedStore.bytes(release, resource), StandardCharsets.UTF_8))
                .getAsJsonObject();
        var slack = FakeSlack.start(wall);
        for (var channel : channels.keySet()) {
            slack.channel(
                    channel, slack.person("U0ALICE").id(), slack.person("U0BOB").id());
            channels.getAsJsonArray(channel).forEach(message -> slack.restore(channel, message.getAsJsonObject()));
        }
        return slack;
    }
}
