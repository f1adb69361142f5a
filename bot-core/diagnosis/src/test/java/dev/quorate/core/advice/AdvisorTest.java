package dev.quorate.core.advice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Plans;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.Remedy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The advisor decides by the values in cures and refusals, whatever their words are.
class AdvisorTest {
    private static final Address HOST = new Address("10.0.1.2");
    private static final BotCommand START = BotCommand.start(HOST);
    private static final BotCommand RECOVER = BotCommand.recover(HOST);
    private static final BotCommand REMOVE = BotCommand.remove(HOST);
    private static final Code CODE = new Code("down", Layer.PROCESS, Severity.WARNING);
    private static final Advice NO_ADVICE = new Advice(List.of(), Optional.empty(), Optional.empty());

    private final Map<BotCommand, Remedy> refused = new HashMap<>();
    private final Advisor advisor = new Advisor(
            (command, _) ->
                    Optional.ofNullable(refused.get(BotCommand.parse(command))).map(AdvisorTest::refusal),
            Plans.scene().state());

    private static Refusal refusal(Remedy remedy) {
        return new Refusal(RefusalCode.UNSPECIFIED, "I did not plan.", "It is unsafe.", remedy);
    }

    private Advice on(Remedy cures) {
        return advisor.adviseOn(List.of(CODE.on(HOST, "It is down.").curedBy(cures.cures())));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "When you are ready, rebuild it.", "Then rebuild it once.", "Keep calm. Ask `diagnose`."})
    void no_word_switches_the_check_off(String words) {
        refused.put(RECOVER, Remedy.diagnose());

        assertThat(advisor.addNextStep(refusal(Remedy.ofCommand(words, RECOVER)), NO_ADVICE)
                        .instead())
                .isEqualTo("Ask `diagnose`.");
        assertThat(advisor.addNextStep(refusal(Remedy.ofCommand(words, START)), NO_ADVICE)
                        .remedy()
                        .commands())
                .containsExactly(START);
    }

    @Test
    void work_by_hand_ends_with_what_to_type_next_in_each_answer_to_a_question() {
        var work = new Cure.ByHand("Mend it.");
        var advice = on(Remedy.of(List.of(work)));
        var choice = new Cure.Choice(
                "Is it there?", List.of(work), Remedy.ofCommand(REMOVE).cures());

        assertThat(advice.rows().getLast().text()).isEqualTo("diagnose");
        assertThat(advice.commands()).isEmpty();
        assertThat(Remedy.of(on(Remedy.of(List.of(choice))).nextStep()).commands())
                .containsExactly(BotCommand.DIAGNOSE, REMOVE);
        assertThat(Remedy.of(on(Remedy.byHand("Mend it.").thenCommand("Start it.", START))
                                .nextStep())
                        .commands())
                .containsExactly(START);
    }

    @Test
    void a_critical_finding_whose_cures_are_all_refused_still_has_a_next_step() {
        refused.put(RECOVER, Remedy.diagnose());
        var finding =
                CODE.on(HOST, "It is down.").curedBy(Remedy.ofCommand(RECOVER).cures());

        assertThat(advisor.adviseOn(List.of(finding)).nextStep()).isEmpty();
        assertThat(advisor.adviseOn(List.of(finding.as(Severity.CRITICAL))).nextStep())
                .extracting(Cure::words)
                .satisfiesExactly(
                        work -> assertThat(work).containsSubsequence("It is unsafe.", "Delete nothing.", "by hand"),
                        again -> assertThat(again).contains("check again"));
    }

    @Test
    void without_a_cure_the_next_step_is_the_host_that_the_bot_cannot_see() {
        var seen = Scene.of(3)
                .silent(2)
                .silent(3)
                .host(2, host -> host.isUnreached(HostView.Obstacle.UNREACHABLE, "no route", ""))
                .state();
        var finding = CODE.on(HOST, "It is down.").as(Severity.CRITICAL);

        assertThat(new Advisor(Planner.NONE, seen)
                        .adviseOn(List.of(finding))
                        .nextStep()
                        .getFirst()
                        .words())
                .contains("I must first see 10.0.1.2");
    }

    @Test
    void a_caution_stays_when_its_command_goes() {
        refused.put(RECOVER, Remedy.diagnose());
        var remedy =
                Remedy.ofCommand(RECOVER).thenByHand("Or give that data up.").withCaution("Hands off that host.");

        assertThat(advisor.addNextStep(refusal(remedy), on(Remedy.ofCommand("Remove it.", REMOVE)))
                        .instead())
                .isEqualTo("Hands off that host. It is down.\nRemove it. Ask me:\n`remove member 10.0.1.2`");
    }

    @Test
    void after_work_by_hand_an_alternative_is_checked_and_a_later_step_is_not() {
        refused.put(RECOVER, Remedy.diagnose());
        refused.put(START, Remedy.diagnose());

        assertThat(on(Remedy.byHand("Mend it.").thenCommand("Start it.", START).orCommand("Rebuild it.", RECOVER))
                        .commands())
                .containsExactly(START.typed());
    }

    @Test
    void a_later_command_stands_and_falls_with_the_one_before_it_and_gets_no_button() {
        refused.put(START, Remedy.diagnose());
        var advice = on(Remedy.ofCommand(REMOVE).thenCommand("Start it.", START));

        assertThat(Remedy.of(advice.nextStep()).commands()).containsExactly(REMOVE, START);
        assertThat(advice.commands()).containsExactly(REMOVE.typed());
        assertThat(on(Remedy.ofCommand(START).thenCommand("Remove it.", REMOVE)).nextStep())
                .isEmpty();
    }

    @Test
    void a_chain_of_refusals_ends_at_the_work_that_the_last_one_needs() {
        refused.put(START, Remedy.ofCommand(RECOVER).withCaution("Hands off."));
        refused.put(RECOVER, Remedy.beforeAskingAgain("Make room."));
        var advice = on(Remedy.ofCommand(START));

        assertThat(advice.nextStep().getFirst().words()).contains("Hands off.").endsWith("Make room.");
        assertThat(advice.commands()).containsExactly(RECOVER.typed());
        assertThat(advisor.addNextStep(refusal(Remedy.beforeAskingAgain("Make room.")), advice)
                        .instead())
                .isEqualTo("Make room. Then ask again.");
    }

    @Test
    void refusals_that_point_at_each_other_advise_neither() {
        refused.put(START, Remedy.ofCommand(RECOVER));
        refused.put(RECOVER, Remedy.ofCommand(START));

        assertThat(on(Remedy.ofCommand(START)).first()).isEmpty();
    }

    @Test
    void a_refusal_ends_with_the_alternative_that_the_diagnosis_has_chosen() {
        var remedy = Remedy.byHand("Mend it.")
                .orCommand("If it is lost, rebuild it.", RECOVER)
                .orCommand("Or remove it.", REMOVE);

        assertThat(advisor.addNextStep(refusal(remedy), on(Remedy.ofCommand("Rebuild it.", RECOVER)))
                        .remedy()
                        .commands())
                .containsExactly(REMOVE, RECOVER);
    }

    @Test
    void the_only_alternative_to_work_by_hand_is_kept_with_what_it_needs() {
        refused.put(
                START,
                Remedy.byHand("Wait for it.")
                        .orCommand("If it is gone, remove it.", REMOVE)
                        .thenAskAgain());
        refused.put(REMOVE, Remedy.beforeAskingAgain("Reload systemd."));
        var advice = on(Remedy.ofCommand(START));

        assertThat(Remedy.of(advice.nextStep()).text())
                .containsSubsequence("Wait for it.", "If it is gone", "Reload systemd.");
        assertThat(advice.commands()).containsExactly(REMOVE.typed());
    }

    @ParameterizedTest
    @CsvSource({"HOST_NOT_READY, true", "QUORUM_AT_RISK, false"})
    void a_refused_stop_is_printed_only_if_the_host_is_the_obstacle(RefusalCode code, boolean isPrinted) {
        var refusing = new Advisor(
                (_, _) -> Optional.of(new Refusal(code, "I did not plan.", "No.", Remedy.diagnose())),
                Plans.scene().state());
        var finding = CODE.on(HOST, "It is down.").curedBy(new Cure.Command("Stop it.", BotCommand.stop(HOST)));

        var lines = refusing.adviseOn(List.of(finding)).nextStep().stream()
                .flatMap(cure -> cure.lines().stream())
                .toList();

        assertThat(lines).noneMatch(line -> line.startsWith("stop member"));
        assertThat(lines.contains("systemctl stop --job-mode=ignore-requirements etcd2.service"))
                .as("%s", lines)
                .isEqualTo(isPrinted);
        assertThat(lines.stream().anyMatch(line -> line.endsWith(StartLock.FILE_NAME)))
                .isEqualTo(isPrinted);
    }
}
