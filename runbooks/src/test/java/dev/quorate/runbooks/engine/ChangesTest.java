package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.changelog.ChangeSummary;
import dev.quorate.core.cluster.ChangeLogState;
import dev.quorate.core.cluster.ChangeLogState.Position;
import dev.quorate.core.cluster.ChangeLogState.Span;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.SnapshotScheduleState;
import dev.quorate.core.command.FreeTextParser;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.command.KnownNames;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.intake.ChangesReport;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.question.ChangesQuestion;
import dev.quorate.core.snapshot.SnapshotProvider;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ChangesTest {
    private static final Grammar GRAMMAR = new Grammar(List.of());
    private static final FreeTextParser PARSER =
            new FreeTextParser(GRAMMAR, new KnownNames(List.of(Scene.NAME), List.of(), () -> false));
    private static final ChangeSummary NOTHING = new ChangeSummary(List.of(), List.of(), List.of(), true);

    /// A log of the last six hours.
    private record Log(ChangeSummary summary) implements SnapshotProvider {
        @Override
        public Result obtain(ClusterName cluster, String word, Consumer<String> progress) {
            throw new AssertionError("a question replays nothing");
        }

        @Override
        public SnapshotScheduleState scheduleState(ClusterName cluster) {
            var base = new Snapshot(Scene.AT.minus(Duration.ofHours(6)), "base.db", 1, "5e".repeat(32), 40);
            var span = new Span(
                    Scene.CLUSTER,
                    new Position(40, base.at()),
                    new Position(Long.MAX_VALUE / 1_000_000_000, Scene.AT),
                    List.of(base),
                    true);
            return SnapshotScheduleState.UNKNOWN.with(
                    new ChangeLogState(true, List.of(span), List.of(), Map.of(), List.of(), Optional.empty()));
        }

        @Override
        public ChangeSummary summarizeChanges(ClusterName cluster, Instant from, Instant to) {
            return summary;
        }
    }

    private static ParsedCommand hear(String line) {
        return PARSER.interpret(FreeTextParser.parseCommand(GRAMMAR, line), line);
    }

    private static String answer(String line, ChangeSummary summary) {
        var question = (ChangesQuestion) ((ParsedCommand.ClusterQuestion) hear(line)).question();
        return ChangesReport.of(question, Scene.NAME, new Log(summary), Scene.AT)
                .text();
    }

    @ParameterizedTest
    @CsvSource({
        "changes,changed from 2026-11-22 01:11:40 UTC to 02:11:40",
        "changes in the last hour?,01:11:40 UTC to 02:11:40",
        "changes 30m on prod-eu,01:41:40 UTC to 02:11:40",
        "changes since 02:00 UTC,02:00:00 UTC to 02:11:40",
        "changes 02:00 02:10,02:00:00 UTC to 02:10:00",
        "changes 02:00-02:10,02:00:00 UTC to 02:10:00",
        "changes from 23:50 to 00:10,2026-11-21 23:50:00 UTC to 2026-11-22 00:10:00",
        "changes between 2026-11-22 02:00:00 UTC and 02:10,02:00:00 UTC to 02:10:00",
        "changes 03:00,is in the future",
        "changes 02:10 02:00,before the start",
        "changes 2d,does not cover all of that time"
    })
    void the_time_is_read_as_people_write_it(String line, String expected) {
        assertThat(answer(line, NOTHING)).contains(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"changes 02:00 CET", "changes 3pm", "changes 02:00+01:00", "changes 1234"})
    void another_zone_is_refused(String line) {
        assertThat(hear(line))
                .isInstanceOfSatisfying(
                        ParsedCommand.NotUnderstood.class,
                        no -> assertThat(no.refusal().text()).contains("only in UTC"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"changes look good", "changes merged", "change 30m", "changed"})
    void talk_that_begins_like_it_gets_no_reply(String line) {
        assertThat(PARSER.isMeantForBot(FreeTextParser.parseCommand(GRAMMAR, line), line))
                .isFalse();
    }

    @Test
    void the_answer_ends_with_the_revision_before_the_largest_deletion() {
        var at = Scene.AT.minusSeconds(600);
        var summary = new ChangeSummary(
                List.of(
                        new ChangeSummary.Prefix("/registry/pods/", 12, 4900),
                        new ChangeSummary.Prefix("/registry/leases/", 700, 30)),
                List.of(
                        new ChangeSummary.Slice(at.minusSeconds(300), 500, 790, 400, 30),
                        new ChangeSummary.Slice(at, 791, 1000, 312, 4900)),
                List.of(
                        new ChangeSummary.Deletion(720, 721, 30, at.minusSeconds(100), "/registry/leases/"),
                        new ChangeSummary.Deletion(800, 810, 4900, at.plusSeconds(5), "/registry/pods/")),
                true);

        Golden.matches("changes", answer("changes", summary) + "\n");
    }

    /// What does not fit would go into a file, which the whole room sees.
    @Test
    void the_longest_answer_fits_one_message() {
        var name = "/long".repeat(50);
        var summary = new ChangeSummary(
                Collections.nCopies(500, new ChangeSummary.Prefix(name, 9_999_999, 9_999_999)),
                Collections.nCopies(
                        12, new ChangeSummary.Slice(Scene.AT, 3_000_000_000L, 3_000_000_001L, 9_999_999, 9_999_999)),
                Collections.nCopies(
                        3, new ChangeSummary.Deletion(3_000_000_000L, 3_000_000_001L, 9_999_999, Scene.AT, name)),
                false);

        assertThat(answer("changes 7d", summary)).hasSizeLessThan(2600);
    }

    @Test
    void only_a_listed_asker_sees_it_and_no_member_is_needed() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            List.of(1, 2, 3).forEach(bot.cluster::kill);

            assertThat(bot.reply("alice", "changes")).isInstanceOfSatisfying(Notice.Reported.class, told -> {
                assertThat(told.audience()).isEqualTo(Notice.Audience.ASKER);
                assertThat(told.text()).contains("I keep no change log");
            });
            assertThat(bot.reply("eve", "changes").text()).contains("only to people who are listed");
        }
    }
}
