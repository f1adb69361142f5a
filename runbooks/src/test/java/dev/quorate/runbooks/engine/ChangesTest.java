package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.changelog.ChangeEntry;
import dev.quorate.core.changelog.ChangeQuery;
import dev.quorate.core.changelog.ChangeSummary;
import dev.quorate.core.changelog.Interval;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.ChangeLogState.Position;
import dev.quorate.core.cluster.snapshots.ChangeLogState.Span;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState;
import dev.quorate.core.command.CommandButton;
import dev.quorate.core.command.FreeTextParser;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.command.KnownNames;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.finding.Report;
import dev.quorate.core.intake.ChangesReport;
import dev.quorate.core.keyvalue.ChangeKind;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.question.ChangesQuestion;
import dev.quorate.core.snapshot.SnapshotProvider;
import dev.quorate.runbooks.Runbooks;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ChangesTest {
    private static final Grammar GRAMMAR = new Grammar(Runbooks.all());
    private static final FreeTextParser PARSER =
            new FreeTextParser(GRAMMAR, new KnownNames(List.of(Scene.NAME), List.of(), () -> false));
    private static final ChangeSummary NOTHING = new ChangeSummary(List.of(), List.of(), entries(List.of(), 0), true);

    /// A log of the last six hours.
    private record Log(ChangeSummary summary) implements SnapshotProvider {
        @Override
        public Result obtain(ClusterName cluster, String word, Consumer<String> progress) {
            throw new AssertionError("a question replays nothing");
        }

        @Override
        public SnapshotScheduleState scheduleState(ClusterName cluster) {
            var base = Snapshot.of(Scene.AT.minus(Duration.ofHours(6)), "base.db", 1, "5e".repeat(32), 40);
            var span = new Span(
                    Scene.CLUSTER,
                    new Position(40, base.at()),
                    new Position(Long.MAX_VALUE / 1_000_000_000, Scene.AT),
                    List.of(base),
                    true);
            return SnapshotScheduleState.UNKNOWN.withChangeLog(
                    new ChangeLogState(true, List.of(span), List.of(), Map.of(), List.of(), Optional.empty()));
        }

        @Override
        public ChangeSummary summarizeChanges(ClusterName cluster, ChangeQuery query, Instant from, Instant to) {
            return summary;
        }
    }

    /// No log, and a history that is compacted up to revision 400.
    private record History(ChangeSummary summary) implements SnapshotProvider {
        @Override
        public Result obtain(ClusterName cluster, String word, Consumer<String> progress) {
            throw new AssertionError("a question replays nothing");
        }

        @Override
        public ChangeSummary.OfHistory summarizeHistory(ClusterName cluster, ChangeQuery query, Interval part) {
            return new ChangeSummary.OfHistory(summary, 400, 1000);
        }
    }

    /// Neither this log nor the history after revision 400 has a change.
    private record QuietSources(ChangeLogState log) implements SnapshotProvider {
        @Override
        public Result obtain(ClusterName cluster, String word, Consumer<String> progress) {
            throw new AssertionError("a question replays nothing");
        }

        @Override
        public SnapshotScheduleState scheduleState(ClusterName cluster) {
            return SnapshotScheduleState.UNKNOWN.withChangeLog(log);
        }

        @Override
        public ChangeSummary summarizeChanges(ClusterName cluster, ChangeQuery query, Instant from, Instant to) {
            return NOTHING;
        }

        @Override
        public ChangeSummary.OfHistory summarizeHistory(ClusterName cluster, ChangeQuery query, Interval part) {
            return new ChangeSummary.OfHistory(NOTHING, 400, 1000);
        }
    }

    private static ChangesQuestion toQuestion(String line) {
        return (ChangesQuestion) ((ParsedCommand.ClusterQuestion) hear(line)).question();
    }

    private static ChangeEntry deletion(long before, long count, Instant at, String prefix) {
        return entry(before, Map.of(ChangeKind.DELETED, count), at, prefix, ChangeEntry.Undo.READY);
    }

    private static ChangeEntry entry(
            long before, Map<ChangeKind, Long> counts, Instant at, String prefix, ChangeEntry.Undo undo) {
        var count = counts.values().stream().mapToLong(Long::longValue).sum();
        var names = LongStream.range(0, Math.min(3, count))
                .mapToObj(n -> new KeyPattern(prefix + n, false))
                .toList();
        var keys = count == 1 ? names.getFirst() : new KeyPattern(prefix, true);
        return new ChangeEntry(
                new ChangeEntry.Span(before, before + Math.min(count, 9), at, at, count < 9),
                counts,
                keys,
                names,
                0,
                undo,
                false,
                Optional.of(new ChangeEntry.Age(Duration.ofHours(5), false)).filter(_ -> count == 1),
                Optional.empty());
    }

    private static ChangeSummary.Entries entries(List<ChangeEntry> ranked, long count) {
        return new ChangeSummary.Entries(ranked, count, Optional.empty(), List.of());
    }

    private static ParsedCommand hear(String line) {
        return PARSER.interpret(FreeTextParser.parseCommand(GRAMMAR, line), line);
    }

    private static String answer(String line, ChangeSummary summary) {
        return new ChangesReport(toQuestion(line), Scene.NAME, "", new Log(summary), Map.of())
                .read(Scene.AT)
                .text();
    }

    @ParameterizedTest
    @CsvSource({
        "changes /a/,in the last day",
        "changes /a/ 30m on prod-eu,in the last 30 minutes",
        "changes /a/ 02:00 to 02:10,02:00:00 UTC to 02:10:00",
        "changes last_hour,in the last hour",
        "changes please,in the last hour",
        "changes,in the last hour",
        "changes in the last hour?,in the last hour",
        "changes 30m on prod-eu,in the last 30 minutes",
        "changes 03:00 CET,02:00:00 UTC to 02:11:40",
        "changes /a/ 03:00+01:00,02:00:00 UTC to 02:11:40",
        "changes /a/ 03:00-03:10 CET only deleted,02:00:00 UTC to 02:10:00",
        "changes 2026-11-21T21:00:00-05:00,02:00:00 UTC to 02:11:40",
        "changes /a/ 9pm EST,02:00:00 UTC to 02:11:40",
        "changes yesterday 14:00 to 14:10,2026-11-21 14:00:00 UTC to 14:10:00",
        "changes yesterday,2026-11-21 00:00:00 UTC to 2026-11-22 00:00:00",
        "changes an hour ago,01:11:40 UTC to 02:11:40",
        "changes /a/ from 30 minutes ago to 10 minutes ago,01:41:40 UTC to 02:01:40",
        "changes since 02:00 UTC,02:00:00 UTC to 02:11:40",
        "changes 02:00 02:10,02:00:00 UTC to 02:10:00",
        "changes 02:00-02:10,02:00:00 UTC to 02:10:00",
        "changes from 23:50 to 00:10,2026-11-21 23:50:00 UTC to 2026-11-22 00:10:00",
        "changes between 2026-11-22 02:00:00 UTC and 02:10,02:00:00 UTC to 02:10:00",
        "changes 03:00,is in the future",
        "changes 02:10 02:00,before the start",
        "changes 2d,I cannot see what changed before 2026-11-21 20:11:40 UTC"
    })
    void the_time_is_read_as_people_write_it(String line, String expected) {
        assertThat(answer(line, NOTHING)).contains(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"changes 02:00 IST", "changes 13pm", "changes 1234", "changes /a/ 2 nights ago"})
    void a_time_that_may_be_misread_is_refused(String line) {
        assertThat(hear(line))
                .isInstanceOfSatisfying(
                        ParsedCommand.NotUnderstood.class,
                        no -> assertThat(no.refusal().text()).contains("do not understand that time"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"changes look good", "changes merged", "change 30m", "changed"})
    void talk_that_begins_like_it_gets_no_reply(String line) {
        assertThat(PARSER.isMeantForBot(FreeTextParser.parseCommand(GRAMMAR, line), line))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "changes /Shop/a,b/ | /Shop/a\\x2cb/",
                "changes nodes/10.0.1.1:2379 30m | nodes/10.0.1.1:2379",
                "changes config/? | config/",
                "changes app: on prod-eu | app:",
                "changes under /a/ since 02:00 | /a/",
                "changes /a/ please | /a/",
                "changes `a b` | a\\x20b",
                "changes 2024/ | 2024/",
                "changes approve | approve",
                "changes * | *"
            })
    void a_key_is_read_as_it_is_typed(String line, String word) {
        assertThat(toQuestion(line).keys()).map(KeyPattern::word).contains(word);
    }

    @Test
    void a_form_takes_a_prefix_and_a_time() {
        var form = GRAMMAR.listCommandForms().stream()
                .filter(one -> one.leadingWords().equals("changes"))
                .findFirst()
                .orElseThrow();

        assertThat(toQuestion(form.toCommandText(Map.of("keys", "/my_app/a b/", "period", "02:00 to 02:10")))
                        .arguments())
                .isEqualTo("/my_app/a\\x20b/ 02:00 02:10");
    }

    @Test
    void a_command_with_a_key_is_a_button_unless_the_key_reads_like_a_decision() {
        assertThat(CommandButton.of("restore keys /a/b=c+d* from 12 on prod-eu"))
                .isPresent();
        assertThat(CommandButton.of("restore keys approve from 12")).isEmpty();
        assertThat(CommandButton.of("changes abort")).isEmpty();
    }

    @Test
    void objects_that_one_kubectl_command_has_deleted_are_offered_together_first() {
        var at = Scene.AT.minusSeconds(600);
        var deletions = List.of(
                deletion(316, 2, at.plusSeconds(3), "/registry/pods/default/web-"),
                deletion(290, 25, at.plusSeconds(1), "/registry/configmaps/default/"),
                deletion(285, 1, at, "/registry/deployments/default/web"),
                deletion(280, 1, at, "/registry/pods/other/job-"),
                deletion(100, 1, at.minusSeconds(300), "/registry/pods/default/old-"));

        assertThat(answer("changes /registry/", new ChangeSummary(List.of(), List.of(), entries(deletions, 5), true))
                        .lines()
                        .map(String::strip)
                        .filter(line -> line.startsWith("revert keys")))
                .hasSize(6)
                .startsWith("revert keys /registry/namespaces/default from 285 to 318 only deleted");
    }

    @Test
    void a_deleted_namespace_comes_before_the_writes_of_its_new_installation() {
        var at = Scene.AT.minusSeconds(600);
        var binding = entry(
                900,
                Map.of(ChangeKind.OVERWRITTEN, 1L),
                at.plusSeconds(60),
                "/registry/a/shop0/",
                ChangeEntry.Undo.READY);
        var ranked = List.of(binding, deletion(800, 1, at, "/registry/namespaces/shop"));

        assertThat(answer("changes /registry/", new ChangeSummary(List.of(), List.of(), entries(ranked, 2), true)))
                .containsSubsequence("from 800 to", "from 900 to");
    }

    @Test
    void a_gap_after_a_rollback_is_not_taken_for_a_part_of_the_history() {
        var end = new Position(500, Scene.AT.minusSeconds(600));
        var base = Snapshot.of(Scene.AT.minus(Duration.ofDays(2)), "base.db", 1, "5e".repeat(32), 40);
        var spans = List.of(new Span(Scene.CLUSTER, new Position(40, base.at()), end, List.of(base), false));
        var rollback = new ChangeLogState.Interruption(ChangeLogState.Cause.BREAK, end, Scene.AT, false);

        for (var breaks : List.of(List.of(rollback), List.<ChangeLogState.Interruption>of())) {
            var log = new ChangeLogState(true, spans, breaks, Map.of(), List.of(), Optional.empty());
            var report = new ChangesReport(toQuestion("changes /a/"), Scene.NAME, "", new QuietSources(log), Map.of());

            assertThat(report.read(Scene.AT).text())
                    .startsWith(breaks.isEmpty() ? "I found no change" : "I cannot see all that happened");
        }
    }

    @Test
    void each_entry_has_its_own_command() {
        var at = Scene.AT.minusSeconds(600);
        var summary = new ChangeSummary(
                List.of(
                        new ChangeSummary.Prefix("/registry/pods/", 12, 4901, 0),
                        new ChangeSummary.Prefix("/registry/events/", 700, 0, 30)),
                List.of(
                        new ChangeSummary.Slice(at.minusSeconds(300), 500, 790, 400, 1),
                        new ChangeSummary.Slice(at, 791, 1000, 312, 4900)),
                entries(
                        List.of(
                                deletion(720, 1, at.minusSeconds(100), "/registry/pods/web/web-"),
                                deletion(800, 4900, at.plusSeconds(5), "/registry/pods/shop/")),
                        2),
                true);
        var writes = List.of(
                entry(
                        900,
                        Map.of(ChangeKind.OVERWRITTEN, 1L),
                        at.plusSeconds(500),
                        "/app/config/db",
                        ChangeEntry.Undo.READY),
                entry(
                        800,
                        Map.of(ChangeKind.DELETED, 2L, ChangeKind.CREATED, 1L),
                        at,
                        "/app/routes/",
                        ChangeEntry.Undo.PARTLY_CHANGED),
                entry(
                        700,
                        Map.of(ChangeKind.DELETED, 1L),
                        at.minusSeconds(60),
                        "/app/config/pool",
                        ChangeEntry.Undo.CHANGED),
                entry(600, Map.of(ChangeKind.CREATED, 2L), at.minusSeconds(9000), "/app/tmp/", ChangeEntry.Undo.DONE));
        var question = toQuestion("changes /registry/pods/");
        var inHistory =
                new ChangesReport(question, Scene.NAME, " on prod-eu", new History(summary), Map.of()).read(Scene.AT);
        var compacted = new ChangesReport(question, Scene.NAME, "", new History(NOTHING), Map.of()).read(Scene.AT);

        Golden.matches(
                "changes",
                String.join(
                                "\n\n",
                                answer("changes", summary),
                                answer("changes /registry/pods/", summary),
                                answer(
                                        "changes /app/",
                                        new ChangeSummary(List.of(), List.of(), entries(writes, 4), true)),
                                answer("changes /registry/pods/", NOTHING),
                                inHistory.text(),
                                compacted.text())
                        + "\n");
        assertThat(inHistory.buttons())
                .containsExactly(
                        "revert keys /registry/pods/shop/ from 800 to 809 only deleted",
                        "revert keys /registry/pods/web/web-0 from 720 to 721");
    }

    /// What does not fit would go into a file, which the whole room sees.
    @ParameterizedTest
    @CsvSource({"changes 7d,/long,80", "changes 7d,/a,1", "changes /a/ 7d,/a,1", "changes /a/ 7d,\u00e4,400"})
    void the_longest_answer_fits_one_message(String line, String part, int parts) {
        var name = part.repeat(parts);
        var summary = new ChangeSummary(
                Collections.nCopies(500, new ChangeSummary.Prefix("/long".repeat(50), 9_999_999, 9_999_999, 9_999_999)),
                Collections.nCopies(
                        12, new ChangeSummary.Slice(Scene.AT, 3_000_000_000L, 3_000_000_001L, 9_999_999, 9_999_999)),
                entries(Collections.nCopies(10, deletion(3_000_000_000L, 9_999_999, Scene.AT, name)), 9_999_999),
                false);

        var report = new ChangesReport(toQuestion(line), Scene.NAME, "", new Log(summary), Map.of()).read(Scene.AT);

        assertThat(report.text()).hasSizeLessThan(2300).contains("revert keys ", "To see the other");
        assertThat(report.rows()).extracting(Report.Row::text).allMatch(text -> text.length() < 650);
    }

    @Test
    void only_a_listed_asker_sees_it_and_no_member_is_needed() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            List.of(1, 2, 3).forEach(bot.cluster::kill);

            assertThat(bot.reply("alice", "changes")).isInstanceOfSatisfying(Notice.Reported.class, told -> {
                assertThat(told.audience()).isEqualTo(Notice.Audience.CONFIDENTIAL);
                assertThat(told.text()).contains("I keep no change log");
            });
            assertThat(bot.reply("eve", "our keys are gone").text()).contains("only to people who are listed");
            assertThat(bot.reply("eve", "changes").text()).contains("only to people who are listed");
        }
    }
}
