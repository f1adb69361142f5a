package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dev.quorate.core.testing.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Nights on real hosts with the watch on. Each is judged by what its Slack channel shows at the end.
@Tag("lab")
@Tag("chats")
final class ChannelLogLabTest {
    /// Longer than the watch takes to report a member that is down.
    private static final Duration TIME_FOR_AN_ALARM = Duration.ofSeconds(20);

    private static final List<String> ON_CALL = List.of(SlackRoom.ALICE, SlackRoom.BOB, SlackRoom.CAROL);

    @TempDir
    private Path folder;

    @BeforeEach
    void renew() throws InterruptedException {
        Lab.renew();
    }

    @Test
    void the_recovery_of_a_lost_quorum_can_be_read_from_the_channel() throws Exception {
        try (var room = SlackRoom.in(folder, "channel-recovery.txt", LostQuorumNight.WATCH)) {
            Lab.hurt(3, "wipe");
            Lab.hurt(2, "wipe");
            awaitWords(room, "recover cluster from 10.0.1.1");
            var card = room.asks(SlackRoom.ALICE, "recover cluster from 10.0.1.1");
            room.fillsIn(SlackRoom.BOB, card, "approve-in-words", Map.of("cluster", "lab"));
            room.reads(card, "bob approved");
            room.fillsIn(SlackRoom.CAROL, card, "approve-in-words", Map.of("cluster", "lab"));
            room.reads(card, "Result:");
            awaitPostmortems(room, 1);
            room.cardEnds(card, "Done");

            assertThat(channel(room))
                    .containsSubsequence("is without quorum", "recover cluster from 10.0.1.1", "Resolved.");
            assertThat(room.thread(card)).contains("approved by bob, carol").containsPattern("plan-\\w{8}\\.txt");
            assertThat(allClears(room))
                    .singleElement()
                    .asString()
                    .contains("no quorum", "recover cluster")
                    .contains(ON_CALL);
            assertThat(room.slack().violations()).isEmpty();
        }
    }

    @Test
    void a_rolling_restart_leaves_its_card_and_no_incident() throws Exception {
        try (var room = SlackRoom.in(folder, "channel-rolling-restart.txt", LostQuorumNight.WATCH)) {
            var card = room.asks(SlackRoom.ALICE, "restart members because it is a drill");
            room.clicks(SlackRoom.BOB, card, "approve");
            room.reads(card, "Result:");
            room.cardEnds(card, "Done");
            var end = System.nanoTime() + TIME_FOR_AN_ALARM.toNanos();
            Await.untilAfter(TIME_FOR_AN_ALARM, "the time for an alarm", () -> System.nanoTime() - end > 0);

            assertThat(room.slack().transcript(SlackRoom.ID))
                    .doesNotContain("Incident", "I detected this", "Resolved", "postmortem-");
            assertThat(channel(room)).doesNotContain("<@" + SlackRoom.CAROL + ">");
            assertThat(room.thread(card)).containsPattern("plan-\\w{8}\\.txt");
            assertThat(room.slack().violations()).isEmpty();
        }
    }

    @Test
    void a_disk_that_is_wiped_again_after_its_repair_is_told_again() throws Exception {
        try (var room = SlackRoom.in(folder, "channel-second-accident.txt", LostQuorumNight.WATCH)) {
            losesAndReplacesSecondMember(room, "its disk was wiped");
            awaitPostmortems(room, 1);
            losesAndReplacesSecondMember(room, "the new disk failed too");
            awaitPostmortems(room, 2);

            assertThat(channel(room))
                    .containsSubsequence(
                            "its data is gone",
                            "its disk was wiped",
                            "Resolved.",
                            "its data is gone",
                            "the new disk failed too",
                            "Resolved.");
            assertThat(allClears(room)).hasSize(2);
            // A fault that returns so soon is posted at once, but calls only when it has lasted five minutes.
            assertThat(alarms(room)).hasSize(2).first().asString().contains(ON_CALL);
            assertThat(room.slack().violations()).isEmpty();
        }
    }

    private static void losesAndReplacesSecondMember(SlackRoom room, String reason) throws InterruptedException {
        var before = alarms(room).size();
        Lab.hurt(2, "wipe");
        Await.until("an alarm with the cause", () -> alarms(room).size() > before);
        var card = room.asks(SlackRoom.ALICE, "replace member 10.0.1.2 because " + reason);
        room.clicks(SlackRoom.BOB, card, "approve");
        room.reads(card, "Result:");
        room.cardEnds(card, "Done");
    }

    private static void awaitWords(SlackRoom room, String words) {
        Await.until(words, () -> room.slack().transcript(SlackRoom.ID).contains(words));
    }

    private static void awaitPostmortems(SlackRoom room, int count) {
        Await.until(
                count + " post-mortems",
                () -> room.slack()
                                .transcript(SlackRoom.ID)
                                .lines()
                                .filter(line -> line.contains("[file postmortem-"))
                                .count()
                        == count);
    }

    private static List<String> alarms(SlackRoom room) {
        return topLevel(room).stream()
                .filter(message -> message.contains("its data is gone") && message.contains("Ask me:"))
                .toList();
    }

    private static List<String> allClears(SlackRoom room) {
        return topLevel(room).stream().filter(ChannelLogLabTest::isAllClear).toList();
    }

    /// The headline does not tell, because an edit may put any later state on top of a message.
    private static boolean isAllClear(String message) {
        return message.contains("on lab is over.");
    }

    private static String channel(SlackRoom room) {
        return String.join("\n", topLevel(room));
    }

    private static List<String> topLevel(SlackRoom room) {
        return room.slack().messages(SlackRoom.ID).stream()
                .filter(ChannelLogLabTest::isTopLevel)
                .map(room.slack()::reads)
                .toList();
    }

    private static boolean isTopLevel(JsonObject message) {
        return !message.has("thread_ts") || message.get("thread_ts").equals(message.get("ts"));
    }
}
