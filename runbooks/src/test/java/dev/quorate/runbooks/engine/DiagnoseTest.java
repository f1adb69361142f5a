package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Report;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// What people are told about a simulated cluster, and that following it helps.
class DiagnoseTest {
    private final TestBot bot = new TestBot(3);

    @AfterEach
    void close() {
        bot.close();
    }

    @Test
    void a_wiped_member_gets_its_cause_and_the_button_repairs_it() throws InterruptedException {
        bot.cluster.wipeMemberData(2);

        var report = report("alice", "diagnose");

        Golden.matches(
                "diagnose-wiped",
                report.text() + "\n\n" + report("alice", "health").text());
        assertThat(report.buttons()).containsExactly("replace member 10.0.1.2");
        bot.runs(report.buttons().getFirst());
        assertThat(bot.outcome())
                .isInstanceOfSatisfying(
                        Notice.RunChanged.class, end -> assertThat(end.state()).isEqualTo(RunState.DONE));
        assertThat(report("alice", "health").findings()).isEmpty();
    }

    @Test
    void the_card_names_the_cause_that_needs_the_plan() throws InterruptedException {
        bot.cluster.wipeMemberData(2);

        assertThat(remarks("replace member 10.0.1.2"))
                .anyMatch(remark -> remark.startsWith(
                        "Cause: " + report().findings().getFirst().summary()))
                .noneMatch(remark -> remark.startsWith("Milder cure: "));
    }

    @Test
    void a_heavier_plan_than_the_cause_needs_has_the_milder_cure_on_its_card() throws InterruptedException {
        bot.cluster.kill(2);
        bot.cluster.giveToRoot(2);

        assertThat(remarks("remove member 10.0.1.2"))
                .anyMatch(remark -> remark.startsWith("Milder cure: ") && remark.contains("`fix owner on 10.0.1.2`"));
    }

    @Test
    void a_milder_cure_begins_with_what_to_do_and_the_fault_stands_apart() throws InterruptedException {
        bot.cluster.powerOff(2);
        assertThat(remarks("remove member 10.0.1.2"))
                .anyMatch(remark -> remark.startsWith("Cause: 10.0.1.2 cannot be reached"))
                .anyMatch(remark -> remark.startsWith("Milder cure: Can 10.0.1.2 be brought back online? If so,"));
    }

    @Test
    void a_card_for_two_members_names_the_cause_on_each() throws InterruptedException {
        try (var five = new TestBot(5)) {
            five.cluster.wipeMemberData(2);
            five.cluster.wipeMemberData(4);
            assertThat(five.answer("alice", "preview replace members 10.0.1.2,10.0.1.4"))
                    .contains("on 10.0.1.2 because its data is gone", "on 10.0.1.4 because its data is gone");
        }
    }

    @Test
    void a_member_whose_host_answers_is_not_called_gone_for_good() throws InterruptedException {
        bot.cluster.kill(2);
        assertThat(bot.answer("alice", "preview add member node4 at 10.0.1.4"))
                .contains("all members are up", "start member 10.0.1.2")
                .doesNotContain("gone for good");
    }

    @Test
    void a_refusal_carries_the_finding_and_its_cure() throws InterruptedException {
        bot.cluster.kill(2);
        bot.cluster.giveToRoot(2);

        var refused = (Notice.Refused) bot.reply("alice", "replace member 10.0.1.2");

        assertThat(refused.findings())
                .extracting(Finding::code)
                .containsExactly(report().findings().getFirst().code());
        assertThat(refused.commands()).containsExactly("fix owner on 10.0.1.2");
    }

    @Test
    void members_that_its_own_run_has_stopped_are_cured_by_that_run() throws InterruptedException {
        var plan = bot.plan("restart member 10.0.1.2");
        bot.interceptor.before("StopMember", () -> bot.stops("bob"));
        bot.approve(plan);
        bot.awaits(RunState.STOPPED);

        var report = report();

        assertThat(report.findings()).extracting(finding -> finding.code().id()).containsExactly("own-run-halted");
        assertThat(report.text())
                .contains("\n  resume " + plan, "\n  abort " + plan)
                .doesNotContain("recover cluster", "replace member");
    }

    @Test
    void a_run_that_halts_records_the_cause_and_offers_no_other_plan() throws InterruptedException {
        bot.interceptor.before("Start", () -> bot.cluster.giveToRoot(2));
        bot.runs("restart member 10.0.1.2");
        bot.awaits(RunState.NEEDS_PERSON);

        assertThat(bot.record())
                .filteredOn(RunEvent.Diagnosed.class::isInstance)
                .singleElement()
                .satisfies(event -> {
                    var cause = ((RunEvent.Diagnosed) event).findings().getFirst();
                    assertThat(cause.code().id()).isEqualTo("wrong-owner");
                    assertThat(cause.commands()).isEmpty();
                });
        assertThat(report().findings())
                .extracting(finding -> finding.code().id())
                .containsExactly("own-run-halted", "wrong-owner");
    }

    @Test
    void a_stopped_member_is_replaced_on_request_and_the_card_names_the_start() throws InterruptedException {
        bot.cluster.kill(2);

        assertThat(remarks("replace member 10.0.1.2"))
                .anyMatch(remark -> remark.startsWith("Milder cure: ") && remark.contains("`start member 10.0.1.2`"));
    }

    @Test
    void a_majority_that_is_only_stopped_is_not_recovered_by_force() throws InterruptedException {
        bot.cluster.kill(2);
        bot.cluster.kill(3);

        assertThat(report().text())
                .startsWith("prod-eu is without quorum")
                .doesNotContain("recover cluster", "replace member");
    }

    @Test
    void a_majority_without_data_is_recovered_from_the_survivor() throws InterruptedException {
        bot.cluster.wipeMemberData(1);
        bot.cluster.wipeMemberData(2);

        assertThat(report().buttons()).containsExactly("recover cluster from 10.0.1.3");
        assertThat(report().text()).doesNotContain("replace member");
    }

    @Test
    void hosts_that_do_not_answer_get_both_explanations_and_no_button() throws InterruptedException {
        bot.cluster.powerOff(1);
        bot.cluster.powerOff(2);

        assertThat(report().text())
                .contains(
                        "is either down, or cut off by a network partition",
                        "Can at least one of 10.0.1.1 and 10.0.1.2 be brought back online?");
        assertThat(report().buttons()).isEmpty();
    }

    @Test
    void when_nothing_answers_it_does_not_blame_the_cluster() throws InterruptedException {
        List.of(1, 2, 3).forEach(bot.cluster::freeze);
        List.of(1, 2, 3).forEach(bot.cluster::unreachable);

        assertThat(report().text())
                .startsWith("I cannot see prod-eu.")
                .doesNotContain("recover cluster", "restore cluster");
    }

    @Test
    void a_member_is_named_in_any_way_also_without_a_quorum() throws InterruptedException {
        var id = bot.cluster.memberOn(3);
        bot.cluster.kill(2);
        bot.cluster.kill(3);

        for (var word : List.of("10.0.1.3", "NODE3", id.hex())) {
            assertThat(report("alice", "diagnose " + word).buttons()).as(word).containsExactly("start member 10.0.1.3");
        }
        assertThat(report("alice", "diagnose node7").text()).contains("No member is called `node7`");
    }

    @Test
    void a_healthy_cluster_is_measured_again_and_a_script_is_told_to_wait() throws InterruptedException {
        assertThat(report().moreFollows()).isTrue();

        var second = (Notice.Reported) bot.chat.await(
                told -> told instanceof Notice.Reported said && !said.report().moreFollows(), Duration.ofSeconds(30));

        assertThat(second.report().verdict()).isEqualTo(Report.Verdict.HEALTHY);
    }

    private List<String> remarks(String ask) throws InterruptedException {
        return ((Notice.CardShown) bot.reply("alice", ask))
                .card()
                .request()
                .plan()
                .remarkTexts();
    }

    private Report report() {
        try {
            return report("alice", "diagnose");
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private Report report(String who, String words) throws InterruptedException {
        return ((Notice.Reported) bot.reply(who, words)).report();
    }
}
