package dev.quorate.deploy.slack;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dev.quorate.chat.slack.SlackChat;
import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.chat.slack.inbound.SlackMenus;
import dev.quorate.core.approval.Person;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.memory.MemoryPeople;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.rehearsal.RehearsalCluster;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.core.testing.WallClock;
import dev.quorate.core.watch.WatchSettings;
import dev.quorate.deploy.forgery.ThreadPicture;
import dev.quorate.runbooks.stage.TestBot;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Plays the README's night, and draws its picture from the messages that the channel has at the end.
@Tag("slow")
final class WatchStoryTest {
    private static final String ROOM = SlackFixture.OPS;
    private static final ClusterName NAME = new ClusterName("rehearsal");
    /// Wider columns make the picture shorter in the README, and its letters smaller.
    private static final int COLUMN_WIDTH = 480;

    private final SettableClock clock = new SettableClock(Instant.now());
    private final RehearsalCluster cluster = new RehearsalCluster(NAME, 3, clock) {
        // Lets each action on a host take a second, so that the repair has a duration.
        @Override
        public synchronized CallOutcome execute(Action.OnHost action, Duration deadline) {
            clock.advance(Duration.ofSeconds(1));
            return super.execute(action, deadline);
        }
    };
    private final Store store = new MemoryAuditRecord().toStore();

    @Test
    void the_channel_keeps_the_alarm_the_request_the_card_and_the_all_clear() throws IOException, InterruptedException {
        try (var slack = FakeSlack.start(new WallClock());
                var engine = buildEngine();
                var chat = new SlackChat(
                        SlackFixture.settings(slack),
                        new RemoteChat.Dependencies(
                                store,
                                _ -> List.of(),
                                engine::chooseEndpoint,
                                new WallClock(),
                                Optional.empty(),
                                ChatDecorator.NONE))) {
            slack.channel(ROOM, SlackPeople.ALICE.id(), SlackPeople.BOB.id());
            engine.connect(List.of(chat));
            engine.recover();
            chat.start(engine, SlackMenus.NONE);
            Await.until("a socket", () -> slack.openSockets() > 0);
            watch(engine, 6);

            cluster.wipeMemberData(2);
            watch(engine, 2);
            var incident = awaitMessage(slack, "its data is gone");
            var request = "replace member 10.0.1.2 because its disk was wiped";
            slack.person(SlackPeople.ALICE.id()).mentions(ROOM, request);
            var card = awaitMessage(slack, "no way back");

            assertThat(incident.toString()).contains("replace member 10.0.1.2");
            assertThat(incident.toString() + card).doesNotContain("etcd2");

            awaitTold();
            watch(engine, 6);
            slack.person(SlackPeople.BOB.id()).clicks(ROOM, card.get("ts").getAsString(), "approve");
            awaitMessage(slack, "Result:");
            watch(engine, 6);
            awaitTold();

            var channel = slack.messages(ROOM).stream()
                    .filter(WatchStoryTest::isInChannel)
                    .toList();
            assertThat(channel)
                    .map(JsonObject::toString)
                    .satisfiesExactly(
                            alarm -> assertThat(alarm).contains("Resolved", "its data is gone"),
                            asked -> assertThat(asked).contains("replace member", SlackPeople.ALICE.id()),
                            done -> assertThat(done).contains("Done: replace", "no way back", "Approved"),
                            allClear -> assertThat(allClear).contains("Resolved", "bob approved"));
            var names = Map.of(SlackPeople.ALICE.id(), "alice", SlackPeople.BOB.id(), "bob");
            var picture = new ThreadPicture("slack", names, COLUMN_WIDTH).column("# ops");
            picture.told(channel.subList(0, 1), slack::file);
            picture.typed("alice", request).column("# ops, continued").told(channel.subList(2, 3), slack::file);
            picture.toldInPart(channel.getLast(), 2, slack::file);
            picture.save("night");

            slack.person(SlackPeople.BOB.id()).mentions(ROOM, "postmortem");
            awaitMessage(slack, "Post-mortem: rehearsal ran with 2 of 3 members");
            // The first one came with the all-clear.
            Await.until(
                    "the second file",
                    () -> slack.transcript(ROOM).matches("(?s)(.*file postmortem-\\w{8}\\.md){2}.*"));
            assertThat(slack.violations()).isEmpty();
        }
    }

    private Engine buildEngine() {
        var onCall = Set.of("etcd-oncall");
        return TestBot.builder(clock, store)
                .cluster(cluster.inventory(List.of("slack:" + ROOM)), cluster)
                .people(new MemoryPeople(Map.of(
                        People.Account.ofId("slack", SlackPeople.ALICE.id()), new Person("alice", onCall),
                        People.Account.ofId("slack", SlackPeople.BOB.id()), new Person("bob", onCall))))
                .watch(WatchSettings.of(Map.of(NAME, onCall), true, WatchSettings.DEFAULT_INTERVAL))
                .build();
    }

    private void watch(Engine engine, int rounds) throws InterruptedException {
        for (var round = 0; round < rounds; round++) {
            clock.advance(WatchSettings.DEFAULT_INTERVAL);
            engine.watch().runOneRound();
        }
    }

    private void awaitTold() {
        Await.until(
                "everything told", () -> store.outbox().pending("slack", 0, 1).isEmpty());
    }

    private static boolean isInChannel(JsonObject message) {
        return !message.has("thread_ts") || message.get("thread_ts").equals(message.get("ts"));
    }

    private static JsonObject awaitMessage(FakeSlack slack, String words) {
        Supplier<Optional<JsonObject>> found = () -> slack.messages(ROOM).stream()
                .filter(message -> message.has("bot_id") && message.toString().contains(words))
                .findFirst();
        Await.until(words, () -> found.get().isPresent());
        return found.get().orElseThrow().deepCopy();
    }
}
