package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the other decisions on a Slack card, on real hosts: deny, stop, resume, abort, and a typed approval for a
/// lost cluster. Everything is delivered twice.
@Tag("lab")
@Tag("chats")
final class SlackDecisionsLabTest {
    @TempDir
    private Path folder;

    @BeforeEach
    void renew() throws InterruptedException {
        Lab.renew();
        Lab.put("story", "written before");
    }

    @Test
    void a_plan_is_denied_with_a_reason_and_the_next_one_stopped_and_resumed() throws Exception {
        var old = Etcd.idOf(2);
        try (var room = SlackRoom.in(folder, "slack-deny-and-stop.txt")) {
            Lab.hurt(2, "wipe");
            Lab.awaitSurvivors();
            denies(room);
            var card = room.asks(SlackRoom.ALICE, "replace member 10.0.1.2 because its disk is gone");
            room.clicks(SlackRoom.BOB, card, "approve");
            room.clicks(SlackRoom.CAROL, card, "stop");
            room.reads(card, "Stopped:");
            room.clicks(SlackRoom.CAROL, card, "resume");
            room.reads(card, "Done:");
            room.reads(card, ".png]");
            room.reads(card, "Result:");
            assertThat(room.thread(card))
                    .containsSubsequence(
                            "approved by bob", "carol asked to stop", "Stopped:", "The run continues.", "(step 10 of");
            assertThat(room.messagesWith(card, "carol asked to stop")).isEqualTo(1);
            assertThat(room.messagesWith(card, "The run continues.")).isEqualTo(1);
            room.cardEnds(card, "Done");
            assertThat(room.slack().violations()).isEmpty();
        }
        Etcd.endsWithout(old);
        assertThat(Lab.get("story")).endsWith("written before");
    }

    private static void denies(SlackRoom room) throws InterruptedException {
        var before = Etcd.members(1);
        var card = room.asks(SlackRoom.ALICE, "replace member 10.0.1.2 because its disk is gone");
        room.fillsIn(SlackRoom.BOB, card, "deny", Map.of("reason", "first save\nwhat is left of the disk"));
        room.reads(card, "bob voted against the plan");
        Await.until("a card without buttons", () -> !room.card(card).contains("action_id"));
        assertThat(room.card(card)).contains("Denied");
        assertThat(room.thread(card)).contains("bob voted against the plan: first save what is left of the disk");
        assertThat(Etcd.members(1)).isEqualTo(before);
    }

    /// Data that a process holds is not renamed. The trial takes one that is called etcd for the member itself.
    @Test
    void a_step_that_fails_is_given_up_and_what_that_leaves_is_said() throws Exception {
        try (var room = SlackRoom.in(folder, "slack-abort.txt")) {
            Lab.killSecond();
            var card = room.asks(SlackRoom.ALICE, "replace member 10.0.1.2 because it does not come back");
            Lab.on(2, "sudo ln -sf /bin/sleep /var/tmp/etcd");
            Lab.on(
                    2,
                    "sudo systemd-run --quiet --unit=holder --working-directory=/var/lib/etcd2/member /var/tmp/etcd"
                            + " infinity");
            room.clicks(SlackRoom.BOB, card, "approve");
            room.reads(card, "Needs a person:");
            room.clicks(SlackRoom.ALICE, card, "abort");
            room.reads(card, "Aborted:");
            room.reads(card, ".png]");
            room.reads(card, "Result:");
            assertThat(room.thread(card))
                    .containsSubsequence("Needs a person: step", "<@" + SlackRoom.BOB + ">", "alice said", "Aborted:");
            room.cardEnds(card, "Aborted");
            assertThat(room.slack().violations()).isEmpty();
        } finally {
            Lab.on(2, "sudo systemctl stop holder");
        }
        assertThat(Lab.get("story")).endsWith("written before");
    }

    @Test
    void a_lost_cluster_is_recovered_by_two_who_typed_its_name() throws Exception {
        try (var room = SlackRoom.in(folder, "slack-recover.txt")) {
            Lab.hurt(3, "wipe");
            Lab.hurt(2, "wipe");
            Lab.hurt(1, "kill");
            var card = room.asks(SlackRoom.ALICE, "recover cluster from 10.0.1.1");
            room.fillsIn(SlackRoom.BOB, card, "approve-in-words", Map.of("cluster", "prod"));
            room.isTold(SlackRoom.BOB, "is for lab, not for prod");
            room.fillsIn(SlackRoom.BOB, card, "approve-in-words", Map.of("cluster", "lab"));
            room.reads(card, "bob approved");
            room.fillsIn(SlackRoom.CAROL, card, "approve-in-words", Map.of("cluster", "lab"));
            room.reads(card, "Done:");
            room.reads(card, ".png]");
            room.reads(card, "Result:");
            assertThat(room.thread(card))
                    .containsSubsequence("bob approved", "approved by bob, carol", "Done:")
                    .contains("The quorum cannot return by itself", "alice asked for a repair that I suggest");
            room.cardEnds(card, "Done");
            assertThat(room.slack().violations()).isEmpty();
        }
        Await.until("three healthy voters", Etcd::isHealthy);
        assertThat(Lab.get("story")).endsWith("written before");
    }
}
