package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.slack.fake.Delivery;
import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.delivery.channel.MessageIndex;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.FreePorts;
import dev.quorate.core.testing.WallClock;
import dev.quorate.deploy.postgres.PostgresServer;
import dev.quorate.deploy.serve.ServedBot.Choices;
import dev.quorate.deploy.wiring.SystemClock;
import dev.quorate.store.PostgresqlAuditRecord;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two bots on one PostgreSQL; what Slack sends goes to the one that stands by, as a load balancer would have it.
@Tag("long")
@Tag("store")
final class StandbyListenerTest {
    private static final String SECRET = "8f742231b10e8888abcd99yyyzzz85a5";
    private static final String ROOM = "C0OPS0001";
    private static final String ALICE = "U0ALICE01";
    private static final String BOB = "U0BOB0001";

    @TempDir
    Path folder;

    private final SimulatedCluster cluster = new SimulatedCluster(new ClusterName("lab"), 3, new SystemClock());
    private FakeSlack slack;
    private PostgresServer database;
    private PostgresqlAuditRecord record;
    private URI leading;
    private URI standingBy;
    private ServedBot ada;
    private ServedBot bea;

    @BeforeEach
    void begin() throws InterruptedException, IOException {
        cluster.wipeMemberData(2);
        slack = FakeSlack.start(new WallClock());
        slack.channel(ROOM, ALICE, BOB);
        database = PostgresServer.in(folder);
        leading = address();
        standingBy = address();
        ada = served("ada", leading);
        Await.until("a bot that leads", () -> ada.leadership() == 1);
        bea = served("bea", standingBy);
        Await.until("a bot that stands by", () -> answers(standingBy));
        record = database.reading();
    }

    private ServedBot served(String name, URI listen) {
        var own = ServedBot.folder(folder.resolve(name));
        own.put("slack-bot", FakeSlack.BOT_TOKEN, "rw-------");
        own.put("slack-signing", SECRET, "rw-------");
        var chat = "  slack: {mode: http, bot-token-file: slack-bot, signing-secret-file: slack-signing, listen: \""
                + listen.getAuthority() + "\", api-url: \"" + slack.apiUrl() + "\"}\n";
        var choices = new Choices("5m", "\"slack:" + ROOM + "\", \"console:ops\"", chat);
        return new ServedBot(own, database, choices, cluster, cluster);
    }

    private static URI address() {
        return URI.create("http://127.0.0.1:" + FreePorts.claim());
    }

    /// Checks whether the bot answers a Slack request that has no effect. It returns 200 once it knows its identity.
    private static boolean answers(URI bot) {
        var body = "{\"type\":\"url_verification\",\"challenge\":\"c\"}";
        var stamp = Long.toString(Instant.now().getEpochSecond());
        var request = HttpRequest.newBuilder(bot.resolve("/slack/events"))
                .header("Content-Type", "application/json")
                .header("X-Slack-Request-Timestamp", stamp)
                .header("X-Slack-Signature", FakeSlack.signature(SECRET, stamp, body))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        try (var http = HttpClient.newHttpClient()) {
            return http.send(request, HttpResponse.BodyHandlers.ofString()).statusCode() == 200;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @AfterEach
    void end() {
        record.close();
        bea.close();
        ada.close();
        database.close();
        slack.close();
    }

    @Test
    void what_is_asked_and_decided_at_the_bot_that_stands_by_counts_once() {
        slack.deliverTo(standingBy, SECRET);
        slack.person(ALICE).mentions(ROOM, "replace member 10.0.1.2 because its disk died");
        Await.until("a whole card", this::isShown);

        slack.person(ALICE).clicks(ROOM, card(), "approve");
        Await.until("a refusal", () -> events(RunEvent.VoteRefused.class).count() == 1);
        assertThat(events(RunEvent.VoteRefused.class))
                .singleElement()
                .extracting(RunEvent.VoteRefused::person)
                .isEqualTo("alice");
        assertThat(run().state()).isEqualTo(RunState.WAITING);

        var vote = slack.person(BOB).clicks(ROOM, card(), "approve");
        alsoAtTheLeader(vote);
        Await.until("the end of the run", () -> run().state().isOver());
        assertThat(run().state()).isEqualTo(RunState.DONE);
        assertThat(events(RunEvent.Voted.class))
                .singleElement()
                .extracting(voted -> voted.vote().person())
                .isEqualTo("bob");
        assertThat(cluster.acts())
                .filteredOn(act -> act.startsWith("RemoveMember["))
                .hasSize(1);
        assertThat(record.inbox().unclaimed()).isEmpty();
        assertThat(bea.leadership()).isZero();
        assertThat(slack.violations()).isEmpty();
    }

    /// Repeats the delivery to the leader, as Slack does if it missed the acknowledgement.
    private void alsoAtTheLeader(Delivery delivery) {
        slack.awaitAcknowledgements();
        slack.deliverTo(leading, SECRET);
        slack.repeats(delivery);
        slack.awaitAcknowledgements();
    }

    @Test
    void who_types_at_its_console_gets_answers_there_before_and_after_it_leads_itself() {
        var early = bea.says("bob", "status");
        Await.until("an answer", early::hasEnded);
        assertThat(early.exit()).as(early.text()).isZero();
        assertThat(bea.leadership()).isZero();
        ada.close();
        Await.until("the other bot to lead", () -> bea.leadership() == 1);
        var late = bea.says("bob", "status");
        Await.until("an answer", late::hasEnded);
        assertThat(late.exit()).as(late.text()).isZero();
        assertThat(answers(standingBy)).isTrue();
    }

    private boolean isShown() {
        return !record.runs().isEmpty()
                && MessageIndex.of(record.outbox(), "slack")
                        .isShownWhole(record.runs().getFirst());
    }

    private String card() {
        return MessageIndex.of(record.outbox(), "slack")
                .findCard(run().request().digest().hex())
                .orElseThrow()
                .id();
    }

    private RunProgress run() {
        return RunProgress.of(record.entries(record.runs().getFirst()));
    }

    private <E extends RunEvent> Stream<E> events(Class<E> kind) {
        return record.entries(record.runs().getFirst()).stream()
                .map(entry -> entry.event())
                .filter(kind::isInstance)
                .map(kind::cast);
    }
}
