package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The story of the README in Slack, with a real bot and real hosts. The fake Slack records whatever the real one
/// forbids, delivers everything twice and breaks its sockets in the middle of the run.
@Tag("lab")
@Tag("chats")
final class SlackLabTest {
    @TempDir
    private Path folder;

    @BeforeEach
    void renew() throws InterruptedException {
        Lab.renew();
    }

    @Tag("smoke")
    @Test
    void a_wiped_member_is_replaced_from_a_channel() throws Exception {
        var old = Etcd.idOf(2);
        try (var room = SlackRoom.in(folder, "slack-thread.txt")) {
            room.slack().changeUser(SlackRoom.CAROL, user -> user.addProperty("is_restricted", true));
            isFoundGood();
            Lab.hurt(2, "wipe");
            Lab.awaitSurvivors();
            replaces(room);
            assertThat(room.slack().violations()).isEmpty();
        }
        Etcd.endsWithout(old);
    }

    @Test
    void a_night_with_a_lost_quorum_can_be_read_from_the_channel() throws Exception {
        var old = Etcd.idOf(2);
        try (var room = SlackRoom.in(folder, "slack-night.txt", LostQuorumNight.WATCH)) {
            var night = new LostQuorumNight(() -> room.slack().transcript(SlackRoom.ID));
            night.losesAndRegainsItsQuorum();
            var card = room.asks(SlackRoom.ALICE, "replace member 10.0.1.2 because its disk was wiped");
            room.clicks(SlackRoom.BOB, card, "approve");
            night.isToldToItsEnd();
            assertThat(room.slack().violations()).isEmpty();
        }
        Etcd.endsWithout(old);
    }

    private static void replaces(SlackRoom room) throws InterruptedException {
        var card = room.asks(SlackRoom.ALICE, "replace member 10.0.1.2 because its disk is gone");
        room.clicks(SlackRoom.ALICE, card, "approve");
        room.isTold(SlackRoom.ALICE, "approve their own plan");
        room.clicks(SlackRoom.CAROL, card, "approve");
        room.isTold(SlackRoom.CAROL, "guest");
        room.clicks(SlackRoom.BOB, card, "approve");
        room.reads(card, "approved by bob");
        room.slack().cutSockets();
        room.reads(card, "Done:");
        room.reads(card, ".png]");
        room.reads(card, "Result:");
        room.cardEnds(card, "Done");
        assertThat(room.thread(card))
                .containsSubsequence("Running: approved by bob", "(step 3 of", "(step 10 of", "Done:")
                .contains("-step-8-10.0.1.2.log]")
                .doesNotContain("approved by alice", "not counted")
                .containsOnlyOnce("Running: approved by bob");
    }

    private void isFoundGood() throws InterruptedException {
        try (var check = LabBot.quorate(
                "check", "--config", folder.resolve("quorate.yaml").toString())) {
            assertThat(check.end().text())
                    .contains(
                            "slack: app token: Socket Mode may be used",
                            "slack: scopes: all 10 that are needed are granted",
                            "slack: room " + SlackRoom.ID + ": I am in");
        }
    }
}
