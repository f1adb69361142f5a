package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.port.chat.IncomingMessage.Addressing;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.FailingStore;
import dev.quorate.runbooks.stage.OutboxBot;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What people can do while the store refuses every write.
final class StoreOutageAnswersTest {
    private FailingStore disk;

    @AutoClose
    private final OutboxBot room = new OutboxBot(store -> {
        disk = new FailingStore(store, Integer.MAX_VALUE, FailingStore.Manner.LOST_FOR_GOOD);
        return disk.store();
    });

    @ParameterizedTest
    @CsvSource({"health, 2 of 3", "diagnose, 10.0.1.2", "status, I start no repair"})
    void a_question_is_answered_and_names_the_outage(String question, String answer) throws Exception {
        disk.breakDown();
        assertThat(room.reply("alice", question).text()).contains(answer, "I cannot save my own records");
    }

    @Test
    void the_outage_and_its_end_are_announced_once_each() {
        room.engine().checkStore();
        disk.breakDown();
        room.engine().checkStore();
        room.engine().checkStore();
        disk.repair();
        room.engine().checkStore();
        room.engine().checkStore();
        assertThat(room.texts())
                .satisfiesExactly(
                        first -> assertThat(first).contains("I cannot save", "the disk reports an error"),
                        second -> assertThat(second).startsWith("I can save my records again."));
    }

    @Test
    void a_refused_vote_does_not_count_when_the_chat_delivers_it_again() throws Exception {
        var plan = room.plan();
        room.awaitEmptyInbox();
        var vote = room.said("bob", "approve " + plan, Addressing.ADDRESSED);
        disk.breakDown();
        room.hears(vote);
        assertThat(room.await(told -> told.place().equals(vote.place())).text())
                .contains("I did nothing.", "the disk reports an error", "say it again");
        disk.repair();
        room.tick();
        room.hears(vote);
        room.awaitEmptyInbox();
        assertThat(room.record()).hasSize(1);
        room.reply("bob", "approve " + plan);
        room.awaits(RunState.DONE);
    }

    @Test
    void a_stop_is_held_and_comes_before_the_run_continues() throws Exception {
        room.interceptor.before("Remove", disk::breakDown);
        room.hears(room.said("bob", "approve " + room.plan(), Addressing.ADDRESSED));
        room.await(told -> told.notice().text().contains("is halted, because I cannot write"));
        var acts = List.copyOf(room.cluster.acts());
        var stop = room.said("alice", "stop", Addressing.ADDRESSED);
        room.hears(stop);
        assertThat(room.await(told -> told.place().equals(stop.place())).text())
                .startsWith("I cannot record this `stop` yet");
        disk.repair();
        room.clock.advance(Duration.ofMinutes(1));
        room.await(() -> {
            room.tick();
            return room.texts().stream().anyMatch(text -> text.startsWith("stopped"));
        });
        assertThat(room.cluster.acts()).isEqualTo(acts);
    }

    @Test
    void a_held_stop_keeps_the_next_step_from_beginning_when_the_store_returns_amid_a_step() throws Exception {
        var plan = room.plan();
        var stop = room.said("alice", "stop", Addressing.ADDRESSED);
        room.interceptor.before("Remove", () -> {
            disk.breakDown();
            room.hears(stop);
            room.await(() -> hasTold("No step begins"));
            disk.repair();
        });
        room.hears(room.said("bob", "approve " + plan, Addressing.ADDRESSED));
        room.await(() -> hasTold("is halted") || disk.openRuns().isEmpty());
        assertThat(disk.openRuns()).as("the run after %s", room.cluster.acts()).hasSize(1);

        var acts = List.copyOf(room.cluster.acts());
        room.clock.advance(Duration.ofMinutes(1));
        room.await(() -> {
            room.tick();
            return room.texts().stream().anyMatch(text -> text.startsWith("stopped"));
        });
        assertThat(room.cluster.acts()).isEqualTo(acts);
    }

    @Test
    void a_held_stop_that_the_store_has_kept_is_recorded_once() throws Exception {
        var plan = room.plan();
        room.interceptor.before("Remove", () -> {
            disk.losesNextAnswer = true;
            room.hears(room.said("alice", "stop", Addressing.ADDRESSED));
            room.await(() -> hasTold("No step begins"));
            room.tick();
        });
        room.hears(room.said("bob", "approve " + plan, Addressing.ADDRESSED));
        room.awaits(RunState.STOPPED);

        assertThat(disk.entries(disk.openRuns().getFirst()))
                .filteredOn(entry -> entry.event() instanceof RunEvent.StopAsked)
                .hasSize(1);
    }

    @Test
    void a_stop_for_a_damaged_old_run_does_not_hold_up_a_bot_whose_store_works() throws Exception {
        var plan = room.plan();
        room.reply("bob", "deny " + plan + " because it is too late");
        room.awaitEmptyInbox();
        disk.unreadableRuns = disk.runs();

        var answer = room.reply("alice", "stop " + plan).text();
        room.tick();

        assertThat(answer).contains("No run of plan");
        assertThat(room.reply("alice", "health").text()).doesNotContain("I cannot save");
    }

    private boolean hasTold(String words) {
        return room.texts().stream().anyMatch(text -> text.contains(words));
    }
}
