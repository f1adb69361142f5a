package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.Rule;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.IncomingMessage.Addressing;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.OutboxBot;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Tests ways in which one person might count as two, each with the message that people get.
final class SecondPersonTest {
    private static final Set<String> ONCALL = Set.of("etcd-oncall");
    private static final String NOTHING = " Nothing was changed. Ask again for a new plan.";

    @Test
    void whoever_asked_does_not_approve_under_a_new_name() throws Exception {
        try (var room = new OutboxBot()) {
            var plan = room.plan();
            isRenamed(room);
            startsAgain(room);
            assertThat(room.awaits(RunState.VOID).text())
                    .isEqualTo("void: alice asked for this plan, and the account is alice.smith's in my configuration"
                            + " now. So I can no longer tell who asked."
                            + NOTHING);
            assertThat(room.reply("alice", "approve " + plan).text()).startsWith("The vote does not count.");
            assertThat(room.cluster.acts()).isEmpty();
        }
    }

    @Test
    void nor_where_the_new_name_is_noticed_at_the_vote() throws Exception {
        try (var room = new OutboxBot()) {
            var plan = room.plan();
            isRenamed(room);
            assertThat(room.reply("alice", "approve " + plan).text())
                    .startsWith("The vote does not count. alice.smith is using an account of alice, who asked for this"
                            + " plan. Nobody can approve their own plan.");
            room.awaits(RunState.VOID);
            assertThat(room.cluster.acts()).isEmpty();
        }
    }

    private static void isRenamed(OutboxBot room) {
        room.groups.remove("alice");
        room.groups.put("alice.smith", ONCALL);
        room.names.put("alice", "alice.smith");
    }

    @Test
    void a_plan_whose_asker_is_nobody_any_more_is_void() throws Exception {
        try (var room = new OutboxBot()) {
            var plan = room.plan();
            room.groups.remove("alice");
            startsAgain(room);
            assertThat(room.awaits(RunState.VOID).text())
                    .isEqualTo("void: alice, who asked for this plan from slack:alice, is not in my configuration any"
                            + " more." + NOTHING);
            assertThat(room.reply("bob", "approve " + plan).text()).contains("does not count", "ask again");
            assertThat(room.cluster.acts()).isEmpty();
        }
    }

    @Test
    void an_asker_who_goes_between_the_vote_and_the_first_change_voids_the_run() throws Exception {
        try (var room = new OutboxBot()) {
            var plan = room.plan();
            room.interceptor.before("Save", () -> room.groups.remove("alice"));
            room.reply("bob", "approve " + plan);
            assertThat(room.awaits(RunState.VOID).text()).contains("alice, who asked for this plan");
            assertThat(room.cluster.acts()).noneMatch(act -> act.contains("Fence"));
        }
    }

    @Test
    void a_plan_is_not_approved_for_another_cluster_than_its_own() throws Exception {
        try (var room = new OutboxBot()) {
            var plan = room.plan();
            assertThat(room.reply("bob", "approve " + plan + " on prod-us").text())
                    .isEqualTo(
                            "The vote does not count. Plan " + plan + " is for prod-eu, not for prod-us. Say `approve "
                                    + plan + " on prod-eu`, if prod-eu is what you mean.");
            assertThat(room.cluster.acts()).isEmpty();
            room.reply("bob", "approve " + plan + " on prod-eu");
            room.awaits(RunState.DONE);
        }
    }

    @Test
    void a_plan_from_later_than_now_is_over() throws Exception {
        try (var room = new OutboxBot()) {
            var plan = room.plan();
            room.dies();
            room.clock.advance(Duration.ofMinutes(16));
            room.clock.set(Duration.ofHours(1).negated());
            room.returns();
            assertThat(room.reply("bob", "approve " + plan).text()).contains("does not count", "ask again");
            assertThat(room.awaits(RunState.EXPIRED).text()).contains("which is in the future. My clock was set back");
            assertThat(room.cluster.acts()).isEmpty();
        }
    }

    @Test
    void no_restart_gives_a_plan_more_time() throws Exception {
        try (var room = new OutboxBot()) {
            var plan = room.plan();
            for (var restart = 0; restart < 3; restart++) {
                room.clock.advance(Duration.ofMinutes(5));
                room.clock.set(Duration.ofMinutes(4).negated());
                startsAgain(room);
            }
            assertThat(room.reply("bob", "approve " + plan).text()).contains("does not count", "ask again");
            room.awaits(RunState.EXPIRED);
            assertThat(room.cluster.acts()).isEmpty();
        }
    }

    @Test
    void what_root_says_for_somebody_counts_as_long_as_that_is_allowed_and_is_on_record_as_such() throws Exception {
        try (var room = new OutboxBot()) {
            room.rule = new Rule(2, ONCALL, Duration.ofMinutes(15), false, false, false, false);
            room.allowAs = true;
            startsAgain(room);
            var plan = room.plan();
            saysAs(room, "bob", "approve " + plan);
            room.await(told -> told.notice().text().equals("bob (said by root) approved " + plan));
            room.allowAs = false;
            startsAgain(room);
            assertThat(room.texts())
                    .contains("slack:bob said by root, from which bob approved, is not known as bob any more. The plan"
                            + " waits for another vote.");
            room.reply("carol", "approve " + plan);
            assertThat(room.record()).noneMatch(RunEvent.Permitted.class::isInstance);
            assertThat(room.cluster.acts()).isEmpty();
            room.reply("bob", "approve " + plan);
            room.awaits(RunState.DONE);
        }
    }

    private static void saysAs(OutboxBot room, String who, String text) {
        room.hears(new IncomingMessage(
                new Account("slack", who, Optional.of("root"), Optional.empty()),
                new Place(OutboxBot.ROOM, "as " + who),
                text,
                Addressing.ADDRESSED,
                Optional.of("as " + who)));
    }

    @Test
    void before_the_first_change_somebody_else_than_the_asker_resumes() throws Exception {
        try (var room = stoppedBeforeTheFirstChange("bob")) {
            room.clock.advance(Duration.ofDays(21));
            assertThat(room.reply("alice", "resume").text())
                    .isEqualTo(
                            "I did nothing. Nothing has been changed yet, and alice asked for it. A second person must"
                                    + " agree to continue. Get somebody else in etcd-oncall to say `resume`.");
            assertThat(room.cluster.acts()).noneMatch(act -> act.contains("Fence"));
            assertThat(room.reply("carol", "resume")).isNotInstanceOf(Notice.Refused.class);
            room.awaits(RunState.DONE);
        }
    }

    @Test
    void an_asker_who_said_stop_has_to_be_for_it_again() throws Exception {
        try (var room = stoppedBeforeTheFirstChange("alice")) {
            room.reply("bob", "resume");
            assertThat(room.texts())
                    .contains("stopped: bob wants to continue. Nothing has been changed yet. To continue, 2 people"
                            + " must agree, including 1 from etcd-oncall other than alice. So far, only bob agrees.\n"
                            + "To agree, say `resume`.");
            room.reply("alice", "resume");
            room.awaits(RunState.DONE);
        }
    }

    @Test
    void what_root_said_for_an_asker_ends_with_allow_as_too() throws Exception {
        try (var room = stoppedBeforeTheFirstChange("alice")) {
            room.allowAs = true;
            startsAgain(room);
            saysAs(room, "alice", "resume");
            room.await(told -> told.notice().text().contains("only alice and bob agree"));
            room.allowAs = false;
            startsAgain(room);
            room.reply("bob", "resume");
            assertThat(room.awaits(RunState.VOID).text())
                    .isEqualTo("void: alice, who asked for this plan, does not count at the moment: slack:alice said by"
                            + " root, from which alice spoke last, is not known as alice any more." + NOTHING);
            assertThat(room.cluster.acts()).noneMatch(act -> act.contains("Fence"));
        }
    }

    private static OutboxBot stoppedBeforeTheFirstChange(String who) throws InterruptedException {
        var room = new OutboxBot();
        var plan = room.plan();
        room.interceptor.before("Save", () -> {
            room.hears(room.said(who, "stop", Addressing.ADDRESSED));
            room.await(told -> told.notice().text().contains("asked to stop"));
        });
        room.reply("bob", "approve " + plan);
        room.awaits(RunState.STOPPED);
        return room;
    }

    @Test
    void after_the_time_of_the_plan_its_asker_alone_does_not_let_it_go_on_either() throws Exception {
        try (var room = new OutboxBot()) {
            var plan = room.plan();
            room.interceptor.before("Fence", () -> {
                room.hears(room.said("bob", "stop", Addressing.ADDRESSED));
                room.await(told -> told.notice().text().contains("asked to stop"));
            });
            room.reply("bob", "approve " + plan);
            room.awaits(RunState.STOPPED);
            room.clock.advance(Duration.ofMinutes(16));
            assertThat(room.reply("alice", "resume").text())
                    .contains("which has passed, and alice asked for it. A second person must agree to continue.");
            room.reply("bob", "resume");
            room.awaits(RunState.DONE);
        }
    }

    @Test
    void a_clock_set_back_after_another_machine_took_over_gives_the_asker_no_time_alone() throws Exception {
        try (var room = new OutboxBot()) {
            var plan = room.plan();
            room.interceptor.before("Fence", () -> {
                room.hears(room.said("bob", "stop", Addressing.ADDRESSED));
                room.await(told -> told.notice().text().contains("asked to stop"));
            });
            room.reply("bob", "approve " + plan);
            room.awaits(RunState.STOPPED);
            room.clock.reboot();
            startsAgain(room);
            room.clock.advance(Duration.ofMinutes(10));
            room.tick();
            room.clock.set(Duration.ofMinutes(9).negated());
            room.clock.advance(Duration.ofMinutes(10));
            assertThat(room.reply("alice", "resume").text())
                    .contains("which has passed, and alice asked for it. A second person must agree to continue.");
        }
    }

    @Test
    void a_run_that_is_found_after_its_time_and_has_changed_nothing_waits_for_another_word() throws Exception {
        try (var room = new OutboxBot()) {
            var plan = room.plan();
            room.interceptor.before("Save", room::dies);
            room.hears(room.said("bob", "approve " + plan, Addressing.ADDRESSED));
            room.await(() -> room.record().stream().anyMatch(RunEvent.Intended.class::isInstance));
            room.parks();
            room.clock.advance(Duration.ofHours(5));
            room.returns();
            assertThat(room.awaits(RunState.NEEDS_PERSON).text())
                    .contains("To continue, somebody other than alice must agree.");
            assertThat(room.reply("alice", "retry").text()).startsWith("I did nothing.");
            room.reply("carol", "retry");
            room.awaits(RunState.DONE);
        }
    }

    private static void startsAgain(OutboxBot room) {
        room.awaitEmptyInbox();
        room.dies();
        room.returns();
    }
}
