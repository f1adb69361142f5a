package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.Rule;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.IncomingMessage.Addressing;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.OutboxBot;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// The configuration is edited and the bot started again, while a plan waits and while it runs. Rules and people are
/// read at the start.
final class ChangedRulesTest {
    @Test
    void a_plan_that_waits_does_not_run_under_a_rule_that_wants_more_now() throws Exception {
        try (var room = new OutboxBot()) {
            var plan = room.plan();
            startsAgain(room, two());
            assertThat(room.awaits(RunState.VOID).text())
                    .contains("changed while this plan waited", "Nothing was changed");
            assertThat(room.texts()).noneMatch(text -> text.contains("still waiting"));
            assertThat(room.reply("bob", "approve " + plan).text()).contains("does not count", "ask again");
            assertThat(room.cluster.acts()).isEmpty();
            var card = ((Notice.CardShown) room.reply("alice", "replace member 10.0.1.2 because it is dead")).card();
            assertThat(card.request().describeNeededVotes()).startsWith("needs 2 approvals from etcd-oncall");
        }
    }

    @Test
    void votes_of_before_do_not_start_a_plan_of_which_the_rule_wants_less_now() throws Exception {
        try (var room = new OutboxBot()) {
            startsAgain(room, two());
            var plan = room.plan();
            room.reply("bob", "approve " + plan);
            startsAgain(room, one());
            room.awaits(RunState.VOID);
            assertThat(room.cluster.acts()).isEmpty();
        }
    }

    @Test
    void of_an_approver_who_left_while_a_plan_waits_only_the_vote_goes_and_it_waits_for_another_one() throws Exception {
        try (var room = new OutboxBot()) {
            room.groups.put("dave", Set.of("etcd-oncall"));
            startsAgain(room, two());
            var plan = room.plan();
            room.reply("bob", "approve " + plan);
            room.groups.put("bob", Set.of());
            startsAgain(room, two());
            assertThat(room.texts())
                    .contains("bob, who approved, is not in etcd-oncall any more. The plan waits for another vote.");
            room.reply("carol", "approve " + plan);
            assertThat(room.record()).noneMatch(RunEvent.Permitted.class::isInstance);
            room.reply("dave", "approve " + plan);
            room.awaits(RunState.DONE);
            assertThat(room.record()).contains(new RunEvent.Permitted(List.of("carol", "dave")));
        }
    }

    @Test
    void an_approver_who_is_nobody_after_the_start_lets_no_further_step_be_intended() throws Exception {
        try (var room = stopped()) {
            var acts = room.cluster.acts().size();
            room.groups.remove("bob");
            startsAgain(room, one());
            room.reply("carol", "resume");
            assertThat(room.awaits(RunState.NEEDS_PERSON).text()).contains("is not known as bob any more");
            assertThat(room.cluster.acts()).hasSize(acts);
        }
    }

    /// A half-done replacement is worse than finishing one under the rule that permitted it.
    @Test
    void a_run_that_was_permitted_goes_on_under_the_rule_on_its_card() throws Exception {
        try (var room = stopped()) {
            startsAgain(room, two());
            room.reply("carol", "resume");
            room.awaits(RunState.DONE);
        }
    }

    @Test
    void a_run_whose_cluster_is_not_in_the_configuration_offers_nothing_until_it_is_again() throws Exception {
        try (var room = stopped()) {
            room.watches = false;
            startsAgain(room, one());
            assertThat(room.awaits(RunState.NEEDS_PERSON).text())
                    .endsWith("The cluster of this run is not in my configuration. Add it again, and run `systemctl"
                            + " reload quorate`.");
            room.watches = true;
            startsAgain(room, one());
            room.await(outboxEntry -> outboxEntry.notice().text().contains("configuration again. `abort` will"));
            room.reply("carol", "retry");
            room.awaits(RunState.DONE);
        }
    }

    private static void startsAgain(OutboxBot room, Rule rule) {
        room.awaitEmptyInbox();
        room.dies();
        room.rule = rule;
        room.returns();
    }

    private static OutboxBot stopped() throws InterruptedException {
        var room = new OutboxBot();
        var plan = room.plan();
        room.interceptor.before("Fence", () -> {
            room.hears(room.said("carol", "stop", Addressing.ADDRESSED));
            room.await(outboxEntry -> outboxEntry.notice().text().contains("asked to stop"));
        });
        room.reply("bob", "approve " + plan);
        room.awaits(RunState.STOPPED);
        return room;
    }

    private static Rule one() {
        return new Rule(1, Set.of("etcd-oncall"), Duration.ofMinutes(15), false, false, false, false);
    }

    private static Rule two() {
        return new Rule(2, Set.of("etcd-oncall"), Duration.ofMinutes(15), false, false, false, false);
    }
}
