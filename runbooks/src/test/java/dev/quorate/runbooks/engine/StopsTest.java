package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.IncomingMessage.Addressing;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.OutboxBot;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/// After a user says `stop`, no further step starts, whatever the bot was doing at that moment.
final class StopsTest {
    /// A learner may take an hour to catch up.
    @Test
    void a_stop_ends_a_wait_in_which_nothing_is_half_done() throws Exception {
        try (var room = new OutboxBot()) {
            room.interceptor.before("Start", () -> {
                room.interceptor.learnersLag = 5_000;
                room.interceptor.afterLooks(100, () -> stops(room));
            });
            room.reply("bob", "approve " + room.plan());
            assertThat(room.awaits(RunState.STOPPED).text())
                    .contains(
                            "I have completed 8 of 15 steps",
                            "The cluster also has 1 learner, which cannot vote.",
                            "`resume` continues with step 9 (Wait until the learner");
            room.interceptor.learnersLag = 0;
            room.reply("carol", "resume");
            room.awaits(RunState.DONE);
        }
    }

    @Test
    void pause_and_continue_are_no_orders_and_lead_to_the_one_that_fits() throws Exception {
        try (var room = new OutboxBot()) {
            var plan = room.plan();
            var answer = new CompletableFuture<String>();
            room.interceptor.before("Fence", () -> {
                answer.complete(room.reply("carol", "pause " + plan, Addressing.OVERHEARD)
                        .text());
                stops(room);
            });
            room.reply("bob", "approve " + plan);
            room.awaits(RunState.STOPPED);

            assertThat(answer.get()).contains("Only `stop` stops a run", "`stop " + plan + "`");
            assertThat(room.reply("carol", "continue").text())
                    .contains("To continue, name the plan.", "`resume " + plan + "`");
            assertThat(room.reply("carol", "pause").text()).contains("has already halted");
            assertThat(room.reply("carol", "cancel").text())
                    .containsSubsequence("`abort` will unmask", "`abort " + plan + "`", "`resume " + plan + "`");
        }
    }

    @Test
    void a_stop_holds_though_the_bot_goes_down_before_it_is_obeyed() throws Exception {
        try (var room = new OutboxBot()) {
            var plan = room.plan();
            room.interceptor.before("Fence", () -> {
                stops(room);
                room.dies();
            });
            room.reply("bob", "approve " + plan);
            room.awaits(RunState.PAUSED);
            room.returns();
            room.awaits(RunState.STOPPED);
            assertThat(room.cluster.acts()).hasSize(1);
        }
    }

    @Test
    void a_restarted_bot_says_that_it_continues_a_paused_run_and_finishes_it() throws Exception {
        try (var room = new OutboxBot()) {
            parked(room);
            room.returns();
            room.awaits(RunState.DONE);
            assertThat(room.texts())
                    .filteredOn(text -> text.contains("Quorate was restarted or reloaded."))
                    .singleElement()
                    .asString()
                    .endsWith("\nI am checking the cluster, and will continue the run if that is safe.");
        }
    }

    /// Earlier messages may take long to answer.
    @Test
    void a_stop_that_was_said_while_no_bot_was_there_is_handled_before_anything_runs() throws Exception {
        try (var room = new OutboxBot()) {
            var plan = parked(room);
            var inbox = room.journal.toStore().inbox();
            inbox.add(room.said("carol", "deny " + plan + " because no", Addressing.ADDRESSED), room.clock.now());
            inbox.add(room.said("bob", "stop", Addressing.ADDRESSED), room.clock.now());
            var slow = new CountDownLatch(1);
            room.doubts = (who, _) -> {
                if (who.equals("carol")) {
                    await(slow);
                }
                return Optional.empty();
            };
            room.returns();
            room.awaits(RunState.STOPPED);
            slow.countDown();
            assertThat(room.cluster.acts()).hasSize(1);
        }
    }

    /// The store answered too late, or the bot was killed between the two writes.
    @Test
    void a_stop_that_was_begun_and_not_put_on_record_is_handled_again() throws Exception {
        try (var room = new OutboxBot()) {
            parked(room);
            var inbox = room.journal.toStore().inbox();
            var stop = room.said("bob", "stop", Addressing.ADDRESSED);
            inbox.add(stop, room.clock.now());
            inbox.claim(stop);
            room.returns();
            room.await(outboxEntry -> outboxEntry.notice() instanceof Notice.RunChanged run
                    && Set.of(RunState.STOPPED, RunState.DONE).contains(run.state()));
            assertThat(room.cluster.acts()).hasSize(1);
            room.awaitEmptyInbox();
        }
    }

    /// Shuts the bot down cleanly while the member is being fenced. Returns the run's plan.
    private static String parked(OutboxBot room) throws InterruptedException {
        var plan = room.plan();
        room.interceptor.before("Fence", room::dies);
        room.reply("bob", "approve " + plan);
        room.awaits(RunState.PAUSED);
        return plan;
    }

    private static void stops(OutboxBot room) throws InterruptedException {
        room.hears(room.said("carol", "stop", Addressing.ADDRESSED));
        room.await(outboxEntry -> outboxEntry.notice().text().contains("asked to stop"));
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
