package dev.quorate.core.layout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Readiness;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class CardViewTest {
    private static final CardView.SizeLimits SMALL = new CardView.SizeLimits(3_000, 3_000, Line::length);

    @Test
    void a_waiting_card_has_the_decision_first_and_then_every_step_in_phases() {
        var plan = new Readiness(List.of(), List.of("ports", "disks"), List.of("I could not check the clock."))
                .decide(Scenes.replace()
                        .withMoreRemarks(List.of(
                                Remark.of(Remark.Kind.CAUSE, "Its data directory is empty."),
                                Remark.of(Remark.Kind.MILDER, "`restart member 10.0.1.2`"),
                                Remark.warning("it is old"))));
        assertThat(CardView.unabridged(Scenes.waiting((Plan) plan, Scenes.ONE)).toPlainText())
                .isEqualTo("""
                    Replace member 10.0.1.2 in prod-eu   Needs 1 approval from etcd-oncall (not alice), until 02:26:40 UTC
                    Milder cure  `restart member 10.0.1.2`
                    Why          Its data directory is empty. alice: "its disk is gone"
                    Risk         Step 3 (remove member 10.0.1.2) cannot be undone. \
                    Until step 10, losing 10.0.1.1 or \
                    10.0.1.3 stops the cluster.
                                 it is old
                    Now          🟢🔴🟢 2 of 3 members up, can lose 0
                    After        🟢🟢🟢 3 of 3 members up, can lose 1
                    Untested     I could not check the clock.

                    Back up            1 Snapshot from 10.0.1.3
                    Take out 10.0.1.2  2 Stop etcd   3 Remove the member (no way back)   4 Move its data aside
                    Rejoin 10.0.1.2    5 Add a learner   6 Write its settings   7 Unmask   8 Start   9 Catch up   10 Promote
                    Verify             11 Check health   12-13 Remove the settings   14 Verify that 10.0.1.2 will \
                    rejoin after a restart
                    Note               10.0.1.2 is down: connection refused. etcd2.service is activating (auto-restart), \
                    restarted 12 times.\
                    """);
    }

    @Test
    void a_recovery_says_first_what_is_lost() {
        assertThat(CardView.unabridged(Scenes.waiting(Scenes.disaster(), Scenes.TWO))
                        .facts()
                        .getFirst()
                        .toLine()
                        .toPlainText())
                .isEqualTo("Data loss: Writes that never reached 10.0.1.1 will be lost. That includes acknowledged"
                        + " writes.");
    }

    @Test
    void writes_that_only_the_leaving_member_has_are_a_loss() {
        var plan = Scenes.replace()
                .withMoreRemarks(
                        List.of(Remark.aboutHost("10.0.1.2", Remark.Kind.LOSES_WRITES, "It has more writes.")));

        assertThat(CardView.unabridged(Scenes.waiting(plan, Scenes.ONE)).toPlainText())
                .contains("Data loss  It has more writes.")
                .containsOnlyOnce("It has more writes.")
                .doesNotContain("keeps its data", "stops the members");
        assertThat(CardView.unabridged(afterSteps(plan, 7)).toPlainText())
                .contains("Writes that only 10.0.1.2 has are missing from the cluster.");
    }

    @Test
    void a_risk_to_the_data_comes_first_under_risk_also_in_the_form_of_a_vote() {
        var plan = Scenes.replace()
                .withMoreRemarks(List.of(
                        Remark.of(Remark.Kind.FINAL_UPGRADE, "It is final."),
                        Remark.of(Remark.Kind.DATA_RISK, "It may corrupt.")));
        var card = Scenes.waiting(plan, Scenes.ONE);

        for (var lines : List.of(CardView.of(card, SMALL).summaryLines(), CardView.riskLines(card, SMALL))) {
            assertThat(lines.stream()
                            .map(Line::toPlainText)
                            .dropWhile(line -> !line.startsWith("Risk: "))
                            .limit(3))
                    .satisfiesExactly(
                            first -> assertThat(first).isEqualTo("Risk: It may corrupt."),
                            summary -> assertThat(summary).startsWith("\u2022 Step 3 "),
                            last -> assertThat(last).isEqualTo("\u2022 It is final."));
        }
        assertThat(CardView.unabridged(card).toPlainText())
                .containsOnlyOnce("It may corrupt.")
                .doesNotContain("keeps its data");
        assertThat(CardButtons.confirmationText(card, ButtonId.APPROVE))
                .contains("This plan can damage data. Read the 2 warnings on the card first.");
    }

    @Test
    void a_warning_is_shown_in_full_or_counted_as_missing() {
        for (var words = 10; words < 1_000; words += 10) {
            var warning = "risk ".repeat(words) + "end.";
            var card = Scenes.waiting(Scenes.replace().withMoreRemarks(List.of(Remark.warning(warning))), Scenes.ONE);
            var view = CardView.of(card, SMALL);
            var form = CardView.riskLines(card, SMALL);

            assertThat(view.toPlainText()).containsAnyOf(warning, "1 warning").doesNotContain("[cut]");
            assertThat(view.toPlainText().contains(warning) || !view.showsAll()).isTrue();
            assertThat(form.stream().map(Line::toPlainText))
                    .anyMatch(line -> line.contains(warning) || line.startsWith("1 warning is not shown"));
            assertThat(Line.countCharacters(view.summaryLines()) + Line.countCharacters(view.detailLines()))
                    .isLessThanOrEqualTo(SMALL.all());
            assertThat(Line.countCharacters(form)).isLessThanOrEqualTo(SMALL.all());
        }
    }

    @Test
    void an_aborted_recovery_names_its_loss_only_if_it_got_past_the_lone_start() {
        assertThat(afterSteps(Scenes.disaster(), 6).now().loss()).isEmpty();
        assertThat(CardView.unabridged(afterSteps(Scenes.disaster(), 7, new RunEvent.Closed(RunState.FAILED, "")))
                        .toPlainText())
                .contains("Writes that never reached 10.0.1.1 may be missing.");
    }

    /// Returns the card of a run whose record has this many verified steps, and then the `later` events.
    private static Card afterSteps(Plan plan, int count, RunEvent... later) {
        var card = Scenes.waiting(plan, Scenes.ONE);
        var events = new ArrayList<RunEvent>(List.of(
                new RunEvent.Proposed(card.request(), new Place("console:ops", "1"), List.of()),
                new RunEvent.Voted(Scenes.yes(plan, "bob"), Optional.empty()),
                new RunEvent.Permitted(List.of("bob"))));
        var evidence = new Evidence(card.updated(), "", Duration.ZERO);
        for (var step = 1; step <= count; step++) {
            events.add(new RunEvent.Verified(
                    Mark.forward(step), "", evidence, plan.fingerprint(), new Quorum(2, 2), false, Optional.empty()));
        }
        events.addAll(List.of(later));
        var entries = IntStream.range(0, events.size())
                .mapToObj(at -> new RunEntry(card.run(), at + 1L, card.updated(), events.get(at)));
        return Card.of(RunProgress.of(entries.toList()), card.via());
    }

    @Test
    void a_running_card_has_the_phase_a_bar_and_the_members() {
        var card = Scenes.running(Scenes.replace(), RunState.RUNNING, Mark.forward(8), 7, "");
        var seen = new Card(
                card.run(),
                card.request(),
                card.state(),
                card.mark(),
                7,
                card.votes(),
                "",
                card.updated(),
                card.evidenceAge(),
                card.via(),
                new Card.Now(Optional.of(new Quorum(2, 2)), false, "", ""));
        assertThat(CardView.unabridged(seen).toPlainText())
                .containsSubsequence(
                        "🟩🟩🟩🟩🟩⬜⬜⬜⬜⬜ Phase 3 of 4: Rejoin 10.0.1.2",
                        "🟢🟡🟢 2 of 2 members up, can lose 0; 1 learner",
                        "One more failure stops the cluster.",
                        "✅ Take out 10.0.1.2",
                        "7 Unmask ✅   8 Start (now)   9 Catch up");
    }

    @Test
    void a_remark_that_is_cut_at_the_top_is_repeated_in_full_or_counts_as_missing() {
        for (var words = 10; words < 1_000; words += 10) {
            var cause = "disk ".repeat(words) + "end.";
            var view = CardView.of(
                    Scenes.waiting(
                            Scenes.replace().withMoreRemarks(List.of(Remark.of(Remark.Kind.CAUSE, cause))), Scenes.ONE),
                    SMALL);
            assertThat(view.toPlainText().contains(cause)).as("%s words", words).isEqualTo(view.showsAll());
            assertThat(Line.countCharacters(view.summaryLines()) + Line.countCharacters(view.detailLines()))
                    .isLessThanOrEqualTo(SMALL.all());
        }
    }

    @Test
    void a_note_does_not_repeat_a_sentence_of_a_row_or_of_the_note_before_it() {
        var plan = Scenes.replace()
                .withMoreRemarks(List.of(
                        Remark.warning("The disk is slow."),
                        Remark.note("The disk is slow. It may take an hour."),
                        Remark.note("h1 has data. I move it aside."),
                        Remark.note("h2 has data. I move it aside.")));

        assertThat(CardView.unabridged(Scenes.waiting(plan, Scenes.ONE)).toPlainText())
                .containsOnlyOnce("The disk is slow.")
                .containsOnlyOnce("Note  ")
                .contains("  It may take an hour.", "  h1 has data. h2 has data. I move it aside.");
    }

    @Test
    void no_edit_takes_a_fact_away_however_close_the_plan_is_to_the_limit() {
        for (var plan : List.of(Scenes.replace(""), Scenes.disaster())) {
            var whole = CardView.of(KeptCards.listStates(plan).getFirst(), SMALL);
            var needed = Line.countCharacters(whole.summaryLines()) + Line.countCharacters(whole.detailLines());
            for (var slack : List.of(-300, -1, 0, 1, 30, 70, 130, 250, 500)) {
                // The note takes the place of a longer plan, so that no fact is shortened.
                var filler = "x".repeat(SMALL.all() - needed - slack - "Note: \n".length());
                var padded = plan.withMoreRemarks(List.of(Remark.note(filler)));
                KeptCards.assertKeepsItsFacts(padded, SMALL);
                assertThat(slack < 0
                                || CardView.of(KeptCards.listStates(padded).getFirst(), SMALL)
                                        .showsAll())
                        .isTrue();
            }
        }
        List.of(20, 35, 50, 120).forEach(steps -> KeptCards.assertKeepsItsFacts(Scenes.ofMany(steps)));
    }

    @Test
    void a_card_without_room_for_marks_has_the_outcomes_in_one_row() {
        var card = Scenes.running(Scenes.replace(), RunState.FAILED, Mark.forward(8), 7, "");
        var longMarks = new CardView.SizeLimits(
                3_000, 3_000, line -> line.length() + (line.toPlainText().contains("(not run)") ? 3_000 : 0));

        assertThat(CardView.of(card, longMarks).toPlainText()).contains("1-7 done; 8 failed; 9-14 not run");
    }

    @Test
    void a_denied_recovery_does_not_read_as_if_data_will_be_lost() {
        var plan = Scenes.disaster();
        var votes = List.of(Scenes.no(plan, "carol", "wait"));
        var view = CardView.of(Scenes.card(plan, Scenes.TWO, RunState.DENIED, Mark.forward(1), 0, votes, ""), SMALL);

        assertThat(view.toPlainText())
                .containsSubsequence("Nothing was changed.", "not carried out:", "will be lost", "Before", "Planned")
                .doesNotContain("Now", "may be missing");
        assertThat(view.details())
                .filteredOn(row -> row.label().endsWith("(not run)"))
                .hasSameSizeAs(PlanPhase.of(plan));
    }

    @Test
    void a_finished_recovery_says_on_top_what_is_lost_and_repeats_no_sentence() {
        var steps = Scenes.disaster().steps().size();
        var card = afterSteps(Scenes.disaster(), steps, new RunEvent.Closed(RunState.DONE, ""));

        assertThat(CardView.of(card, SMALL).toPlainText())
                .containsSubsequence(
                        "10.0.1.1 may be missing.", "Approved", "shown for approval:", "10.0.1.1 will be lost.")
                .containsOnlyOnce("That includes acknowledged writes.");
    }

    @Test
    void a_withdrawn_plan_is_not_called_denied() {
        var card = Scenes.card(
                Scenes.replace(),
                Scenes.ONE,
                RunState.DENIED,
                Mark.forward(1),
                0,
                List.of(),
                "alice withdrew the plan.");
        assertThat(List.of(
                        CardView.unabridged(card).toPlainText(),
                        CardHeadline.notificationText(card),
                        new Notice.CardShown(card).text()))
                .allSatisfy(text ->
                        assertThat(text).containsIgnoringCase("withdrawn").doesNotContainIgnoringCase("denied"));
    }

    @Test
    void a_single_step_is_not_counted_in_the_plural() {
        var card = Scenes.running(Scenes.ofMany(0), RunState.DONE, Mark.forward(1), 1, "");

        assertThat(CardView.unabridged(card).toPlainText())
                .contains("The step is done.")
                .doesNotContain("1 steps");
    }
}
