package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.ApprovalDecision;
import dev.quorate.core.approval.ApprovalPolicy;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.layout.CardButtons;
import dev.quorate.core.layout.CardView;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.planning.AdvisedReason;
import dev.quorate.core.planning.PlanFactory;
import dev.quorate.core.port.KeyWorkQueue;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.Runbooks;
import dev.quorate.runbooks.stage.TestBot;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// An advised command has no `because`, and is approved at the first try.
final class AdvisedReasonTest {
    private final TestBot bot = new TestBot(5);

    @BeforeEach
    void requireReasons() {
        bot.configuration.policy(ApprovalPolicy.defaults());
        bot.dieAndReturn();
    }

    @AfterEach
    void end() {
        bot.close();
    }

    @Test
    void the_finding_is_the_reason_and_is_not_quoted_as_the_askers() throws Exception {
        bot.cluster.wipeMemberData(2);

        var card = bot.card("alice", advisedCommand());

        assertThat(card.plan().ask().reason()).isEmpty();
        assertThat(CardView.unabridged(card).toPlainText())
                .contains("because its data is gone. alice asked for a repair that I suggest.");
        assertThat(approve(card, "").counted()).isTrue();
        bot.awaits(RunState.DONE);
    }

    @Test
    void a_card_does_not_miss_a_reason_that_nobody_has_to_give() throws Exception {
        var card = bot.card("alice", "save snapshot");

        assertThat(CardView.unabridged(card).toPlainText())
                .contains("Asked by  alice")
                .doesNotContain("reason");
    }

    @Test
    void the_member_may_be_typed_by_name() throws Exception {
        bot.cluster.wipeMemberData(2);

        assertThat(CardButtons.needsReason(bot.card("alice", "replace member node2")))
                .isFalse();
    }

    @Test
    void an_advised_recovery_needs_only_the_name_of_the_cluster() throws Exception {
        List.of(2, 3, 4, 5).forEach(bot.cluster::wipeMemberData);

        var card = bot.card("alice", advisedCommand());

        assertThat(card.plan().risk()).isEqualTo(Risk.DISASTER);
        assertThat(approve(card, " on prod-eu").counted()).isTrue();
    }

    @Test
    void latest_counts_as_the_advised_snapshot_if_it_is_that_file() throws Exception {
        bot.runs("save snapshot");
        bot.awaits(RunState.DONE);
        List.of(1, 2, 3, 4, 5).forEach(bot.cluster::wipeMemberData);

        var card = bot.card("alice", "restore cluster from latest");

        assertThat(CardView.unabridged(card).toPlainText()).containsPattern("Untested +This snapshot has not passed");
        assertThat(approve(card, " on prod-eu").counted()).isTrue();
    }

    @Test
    void a_free_space_that_is_advised_needs_no_reason() throws Exception {
        bot.interceptor.showVitals();
        bot.cluster.databases().fill(300L << 20, 1400L << 20, 400L << 20, 2L << 30);

        var card = bot.card("alice", advisedCommand());

        assertThat(card.plan().risk()).isEqualTo(Risk.DESTRUCTIVE);
        assertThat(CardButtons.needsReason(card)).isFalse();
    }

    @Test
    void advice_for_one_member_is_no_reason_for_another_member_or_another_plan() throws Exception {
        bot.cluster.kill(3);
        var ofAnother = bot.card("alice", "replace member 10.0.1.3").plan();
        bot.cluster.revive(3);
        bot.cluster.wipeMemberData(2);

        assertThat(isAdvisedNow(bot.card("alice", "replace member 10.0.1.2").plan()))
                .isTrue();
        assertThat(isAdvisedNow(ofAnother)).isFalse();
        assertNeedsReason(bot.card("alice", "remove member 10.0.1.2"));
    }

    @Test
    void a_harsher_plan_than_advised_needs_a_reason_and_its_printed_command_counts() throws Exception {
        bot.cluster.kill(2);
        var card = bot.card("alice", "replace member 10.0.1.2");

        assertNeedsReason(card);
        bot.says(
                "bob",
                ApprovalDecision.approveCommand(card.request(), List.of()).replace("...", "its disk is bad"));
        bot.awaits(RunState.DONE);
    }

    private boolean isAdvisedNow(Plan plan) throws InterruptedException {
        var planning = new PlanFactory(Runbooks.all(), new KeyWorkQueue(bot.clock));
        var cluster = bot.watched().reader();
        var request = new ParsedCommand.PlanRequest(
                plan.ask().runbook(), Optional.empty(), plan.ask().slots(), Optional.empty(), false);
        var seen = new Observer(bot.clock).observe(cluster, new Purpose.PlanStart(planning.findRunbook(request)));
        return new AdvisedReason(planning, request, plan)
                .findIn(seen, planning.plannerWithoutReads(cluster.inventory()))
                .isPresent();
    }

    private void assertNeedsReason(Card card) throws InterruptedException {
        assertThat(CardView.unabridged(card).toPlainText()).contains("To approve it, you must give a reason.");
        var refused =
                (Notice.Refused) bot.reply("bob", "approve " + card.digest().brief());
        assertThat(refused.refusal().code()).isEqualTo(RefusalCode.REASON_NEEDED);
    }

    private String advisedCommand() throws InterruptedException {
        return ((Notice.Reported) bot.reply("alice", "diagnose"))
                .report()
                .buttons()
                .getFirst();
    }

    private Notice.VoteCast approve(Card card, String more) throws InterruptedException {
        return (Notice.VoteCast) bot.reply("bob", "approve " + card.digest().brief() + more);
    }
}
