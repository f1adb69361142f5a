package dev.quorate.core.layout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.finding.Report;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class NoticeLayoutTest {
    private static final String COMMAND = "rm -rf /var/lib/etcd2/member.quorate-20261122T021140Z";

    @Test
    void a_block_of_a_refusal_is_shown_whole_or_comes_as_a_file() {
        var work = Remedy.of(Collections.nCopies(30, new Cure.ByHand("Make room:", "down &&", COMMAND)));
        var refused = new Notice.Refused(new Refusal(RefusalCode.UNSPECIFIED, "No.", "Why.", work));

        for (var most = 500; most < 9_000; most += 37) {
            var layout = NoticeLayout.of(refused, new MessageSizeLimits(most, 400, 400));
            assertThat(Line.splitAtBlocks(layout.lines()))
                    .hasSizeLessThan(40)
                    .filteredOn(part -> part.getFirst().isInBlock())
                    .containsOnly(List.of(Line.inBlock("down &&"), Line.inBlock(COMMAND)));
            assertThat(layout.file().orElseThrow().text().lines())
                    .filteredOn(("  " + COMMAND)::equals)
                    .hasSize(30);
        }
    }

    @Test
    void a_closing_warning_stays_when_the_answer_is_cut() {
        var rows = new ArrayList<>(Collections.nCopies(100, Report.Row.quote("a line of the log of etcd")));
        rows.addAll(List.of(Report.Row.GAP, Report.Row.headline("Do not reboot it."), Report.Row.text("It votes.")));

        var layout = NoticeLayout.of(new Notice.Reported(Report.of(rows)), new MessageSizeLimits(2_000, 900, 900));

        assertThat(layout.lines().stream().map(Line::toPlainText))
                .endsWith("Do not reboot it.", "It votes.", "The whole answer is in the attached file.");
        assertThat(Line.countCharacters(layout.lines())).isLessThan(2_000);
    }

    @Test
    void a_command_is_never_cut_in_the_middle() {
        var line = Line.of("").andWithBackticks("To make room, type `" + COMMAND + "` on 10.0.1.2 and ask again.");

        assertThat(IntStream.range(7, line.length())
                        .mapToObj(most -> line.truncate(most).toPlainText()))
                .allMatch(text -> text.contains(COMMAND) || !text.contains("rm"))
                .anyMatch(text -> text.contains(COMMAND));
    }

    @Test
    void what_is_left_to_do_comes_as_a_file_where_a_message_cannot_hold_it() {
        var text = "failed: " + "A host is held down. ".repeat(60) + "Type `" + COMMAND + "`.";
        var end = new Notice.RunChanged(Scenes.RUN, "7f3a91c2", RunState.FAILED, text, Optional.empty());

        assertThat(NoticeLayout.of(end, new MessageSizeLimits(2_000, 900, 900))
                        .file()
                        .orElseThrow()
                        .text())
                .contains(COMMAND);
        assertThat(NoticeLayout.of(end, new MessageSizeLimits(8_000, 2_500, 900))
                        .file())
                .isEmpty();
    }

    @Test
    void the_times_of_an_answer_leave_its_columns_and_a_time_that_somebody_wrote_stays_text() {
        var seen = Instant.parse("2026-11-22T02:11:40Z");
        var answer =
                new Notice.Answered("asked because it died at 01:00:00 UTC\nseen 02:11:40 UTC\n  healthy  10.0.1.1");

        var messageLayout =
                NoticeLayout.of(new Notice.Timed(answer, List.of(seen)), new MessageSizeLimits(2_000, 900, 900));

        assertThat(messageLayout.lines())
                .containsExactly(
                        Line.of("asked because it died at 01:00:00 UTC"),
                        Line.of("seen ").andTime(seen));
        assertThat(messageLayout.columns()).containsExactly(Line.of("  healthy  10.0.1.1"));
    }

    @Test
    void an_answer_that_is_too_long_for_prose_keeps_all_its_lines() {
        var seen = Instant.parse("2026-11-22T02:11:40Z");
        var answer = new Notice.Answered(
                "a plan that expires 02:11:40 UTC\n".repeat(40).strip());

        var messageLayout =
                NoticeLayout.of(new Notice.Timed(answer, List.of(seen)), new MessageSizeLimits(2_000, 900, 900));

        assertThat(Line.countCharacters(messageLayout.lines())).isBetween(850, 900);
        assertThat(messageLayout.notificationLines()).hasSize(40);
    }

    @Test
    void the_card_of_a_plan_that_ended_without_a_vote_against_it_says_withdrawn() {
        assertThat(CardHeadline.describeState(
                        Scenes.card(Scenes.replace(), Scenes.ONE, RunState.DENIED, Mark.forward(1), 0, List.of(), "")))
                .isEqualTo("Withdrawn");
    }

    @Test
    void the_journal_of_a_restart_loop_has_each_kind_of_line_once() {
        var lines = new ArrayList<String>();
        for (var attempt = 1; attempt <= 9; attempt++) {
            lines.addAll(
                    List.of("Starting etcd2.service, attempt " + attempt, "Main process exited, status=1/FAILURE"));
        }

        assertThat(HostOutputLayout.excerpt(Scenes.about(8), lines, new MessageSizeLimits(8_000, 2_500, 5_200))
                        .columns())
                .extracting(Line::toPlainText)
                .containsExactly(
                        "| Main process exited, status=1/FAILURE (and more like it)",
                        "| Starting etcd2.service, attempt 9 (and more like it)");
    }

    private static final List<String> GOOD_JOIN = List.of(
            "2026-12-01 00:03:41.1 E | rafthttp: failed to find member 119158b77eeb824d in cluster f317d51bc56a836a",
            "published {Name:etcd2} to cluster f317d51bc56a836a",
            "serving insecure client requests on [::]:2379, this is strongly discouraged!",
            "{\"level\":\"warn\",\"msg\":\"simple token is not cryptographically signed\"}");

    @Test
    void the_journal_of_a_good_repair_does_not_alarm_and_its_file_is_whole() {
        var excerpt = HostOutputLayout.excerpt(Scenes.about(8), GOOD_JOIN, new MessageSizeLimits(8_000, 2_500, 5_200));

        assertThat(excerpt.lines().getFirst().toPlainText())
                .contains("Routine warnings")
                .doesNotContain("errors", "file");
        assertThat(excerpt.columns()).extracting(Line::toPlainText).containsExactly("| " + GOOD_JOIN.get(1));
        assertThat(excerpt.file().orElseThrow().text()).contains(GOOD_JOIN);
    }

    @Test
    void a_real_error_stands_out_among_routine_warnings() {
        var limits = new MessageSizeLimits(8_000, 2_500, 5_200);
        var fatal = "2026-12-01 00:03:42.1 C | etcdmain: failed to find member 7ac9 in cluster f317";
        var error = "2026-12-01 00:03:43.1 E | etcdserver: cannot commit tx: no space left on device";
        var lines = new ArrayList<>(GOOD_JOIN);
        lines.addAll(List.of(fatal, error));

        var excerpt = HostOutputLayout.excerpt(Scenes.about(8), lines, limits);

        assertThat(excerpt.lines().getFirst().toPlainText()).endsWith("Here are the errors:");
        assertThat(excerpt.columns()).extracting(Line::toPlainText).startsWith("| " + fatal, "| " + error);
        assertThat(HostOutputLayout.liveMessage(Scenes.about(8), lines, 6, limits)
                        .columns())
                .extracting(line -> line.toPlainText().endsWith("(routine)"))
                .containsExactly(true, false, true, true, false, false);
    }

    @Test
    void a_halt_of_many_lines_keeps_the_one_thing_to_do() {
        var text = "needs a person: why\nstate\nchoices\nadvice\nAsk me:\n`abort 7f3a91c2`";
        var halt =
                new Notice.RunChanged(Scenes.about(8).run(), "7f3a91c2", RunState.NEEDS_PERSON, text, Optional.empty());

        var layout = NoticeLayout.of(halt, new MessageSizeLimits(2_000, 900, 900));

        assertThat(layout.lines().getLast().toPlainText()).contains("abort 7f3a91c2");
        assertThat(layout.file()).isEmpty();
    }
}
