package dev.quorate.deploy.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.json.StoredJson;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.store.SqliteAuditRecord;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RecordTest {
    private static final RunList.Filter ALL = new RunList.Filter(Instant.EPOCH, Optional.empty(), Integer.MAX_VALUE);

    @TempDir
    Path temporary;

    private SqliteAuditRecord journal;

    @BeforeEach
    void a_record() {
        journal = SqliteAuditRecord.open(temporary.resolve("quorate.db"));
    }

    @AfterEach
    void close() {
        journal.close();
    }

    /// A second run, two days later, that nobody has decided on.
    private RunId waiting() {
        var run = new RunId("20261124-021142-0000aaaa");
        var posted = RecordedRun.ASKED.plusSeconds(172_800);
        journal.append(
                run,
                0,
                posted,
                new RunEvent.Proposed(
                        RecordedRun.request(RecordedRun.plan("10.0.1.3"), posted),
                        new Place("console:ops", "t2"),
                        List.of()));
        return run;
    }

    @Test
    void the_story_of_a_run_is_its_plan_and_one_line_for_each_event() {
        RecordedRun.writeTo(journal);
        var brief = StoredJson.digestOfNew(RecordedRun.PLAN).brief();
        var story = RunHistory.of(journal.entries(RecordedRun.RUN)).toLines();
        assertThat(story.subList(0, 2))
                .containsExactly(
                        "run 20261122-021142-7f3a91c2 - replace member 10.0.1.2 in prod-eu - done",
                        "plan " + StoredJson.digestOfNew(RecordedRun.PLAN).hex());
        assertThat(String.join("\n", story.subList(story.indexOf("") + 1, story.size()))
                        .replace(brief, "DIGEST"))
                .isEqualTo(ExpectedOutput.SHOW);
    }

    @Test
    void a_title_that_names_the_cluster_is_not_followed_by_it_again() {
        var plan = RecordedRun.PLAN;
        var named = new Plan(
                "restore keys /app in prod-eu",
                plan.ask(),
                plan.clusterId(),
                plan.versions(),
                plan.observedAt(),
                plan.fingerprint(),
                plan.start(),
                plan.focus(),
                plan.remarks(),
                plan.steps());

        assertThat(EventText.nameClusterUnlessInTitle(named)).isEmpty();
        assertThat(EventText.nameClusterUnlessInTitle(plan)).isEqualTo(" in prod-eu");
    }

    @Test
    void the_story_names_every_room_that_the_run_was_shown_in() {
        var run = new RunId("20261124-021142-0000bbbb");
        journal.append(
                run,
                0,
                RecordedRun.ASKED,
                new RunEvent.Proposed(
                        RecordedRun.request(RecordedRun.PLAN, RecordedRun.ASKED),
                        new Place("slack:C024BE91L", "top:1712345678.000100:U024BE7LH"),
                        List.of(new Place("discord:1098765432109876543", ""), new Place("console:ops", ""))));
        assertThat(RunHistory.of(journal.entries(run)).toLines())
                .last()
                .asString()
                .endsWith(", in slack:C024BE91L, shown in discord:1098765432109876543, console:ops too");
    }

    @Test
    void the_story_as_json_has_the_fields_of_every_line() {
        RecordedRun.writeTo(journal);
        var lines = RunHistory.of(journal.entries(RecordedRun.RUN)).toJson();
        assertThat(lines)
                .allSatisfy(line -> assertThat(line.fieldNames())
                        .toIterable()
                        .startsWith("at", "kind", "room", "thread", "plan", "run", "step", "state", "text"));
        assertThat(lines.stream().map(line -> line.get("kind").asText()))
                .containsExactly(
                        "plan", "vote", "vote", "run", "step", "journal", "journal", "step", "step", "step", "step",
                        "step", "step", "step", "run");
        assertThat(lines)
                .allSatisfy(line -> assertThat(line.get("plan").asText())
                        .isEqualTo(StoredJson.digestOfNew(RecordedRun.PLAN).brief()));
        assertThat(lines.getFirst().get("digest").asText())
                .isEqualTo(StoredJson.digestOfNew(RecordedRun.PLAN).hex());
        assertThat(lines.getFirst().get("step").isNull()).isTrue();
        assertThat(lines.getLast().get("state").asText()).isEqualTo("done");
        assertThat(lines.get(7).get("step").asInt()).isEqualTo(1);
    }

    @Test
    void the_list_shows_the_newest_run_first() {
        RecordedRun.writeTo(journal);
        waiting();
        assertThat(String.join("\n", RunList.of(journal, ALL).toLines())).isEqualTo(ExpectedOutput.LIST);
        assertThat(RunList.of(journal, ALL).toJson().getFirst().toString())
                .startsWith(
                        "{\"at\":\"2026-11-24T02:11:42.120Z\",\"kind\":\"run\",\"room\":\"console:ops\",\"thread\":\"t2\"")
                .contains("\"state\":\"waiting\"", "\"person\":\"alice\"", "\"cluster\":\"prod-eu\"");
    }

    @Test
    void the_list_is_narrowed_by_time_cluster_and_number() {
        RecordedRun.writeTo(journal);
        var newer = waiting().value();
        var later = RecordedRun.ASKED.plusSeconds(1);
        assertThat(listed(Instant.EPOCH, "PROD-EU", 9)).containsExactly(newer, RecordedRun.RUN.value());
        assertThat(listed(later, "prod-eu", 9)).containsExactly(newer);
        assertThat(listed(Instant.EPOCH, "prod-eu", 1)).containsExactly(newer);
        assertThat(RunList.of(journal, new RunList.Filter(Instant.EPOCH, Optional.of("prod"), 9))
                        .toLines())
                .containsExactly("no run matches --since and --cluster");
    }

    private List<String> listed(Instant since, String cluster, int limit) {
        return RunList.of(journal, new RunList.Filter(since, Optional.of(cluster), limit)).toJson().stream()
                .map(row -> row.get("run").asText())
                .toList();
    }

    /// Such a run was written by a newer version, or is damaged.
    @Test
    void a_run_that_cannot_be_read_is_a_row_of_its_own_and_hides_no_other() throws Exception {
        RecordedRun.writeTo(journal);
        waiting();
        spoil(RecordedRun.RUN);
        assertThat(RunList.of(journal, ALL).toLines())
                .hasSize(3)
                .anySatisfy(line -> assertThat(line).contains("20261124-021142-0000aaaa  prod-eu  waiting"))
                .last()
                .asString()
                .contains(RecordedRun.RUN + "           unreadable", "event 14 of run " + RecordedRun.RUN);
        assertThat(RunList.of(journal, ALL).toJson().getLast().get("state").asText())
                .isEqualTo("unreadable");
    }

    @Test
    void a_run_is_found_by_its_digest_though_another_cannot_be_read() throws Exception {
        RecordedRun.writeTo(journal);
        var other = waiting();
        spoil(RecordedRun.RUN);
        var digest = StoredJson.digestOfNew(RecordedRun.plan("10.0.1.3"));
        assertThat(RunMatch.find(journal, digest.brief().toUpperCase(Locale.ROOT)))
                .isEqualTo(new RunMatch.OneRun(other));
        assertThat(RunMatch.find(
                        journal, StoredJson.digestOfNew(RecordedRun.PLAN).brief()))
                .isEqualTo(new RunMatch.OneRun(RecordedRun.RUN));
    }

    private void spoil(RunId run) throws SQLException {
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + temporary.resolve("quorate.db"));
                var statement = connection.createStatement()) {
            statement.execute("drop trigger run_event_stays");
            statement.execute("update run_event set body = replace(body, '\"closed\"', '\"danced\"') where run_id = '"
                    + run + "'");
        }
    }

    @Test
    void an_empty_record_says_so() {
        assertThat(RunList.of(journal, ALL).toLines()).containsExactly("no runs on record yet");
    }

    @Test
    void a_run_is_found_by_its_id_and_by_the_digest_that_people_typed() {
        RecordedRun.writeTo(journal);
        var other = waiting();
        var digest = StoredJson.digestOfNew(RecordedRun.PLAN);
        assertThat(List.of("20261122-021142-7f3a91c2", digest.brief(), digest.hex()))
                .allSatisfy(word ->
                        assertThat(RunMatch.find(journal, word)).isEqualTo(new RunMatch.OneRun(RecordedRun.RUN)));
        assertThat(RunMatch.find(journal, other.value())).isEqualTo(new RunMatch.OneRun(other));
    }

    @Test
    void a_word_that_names_no_run_or_is_too_short_gets_an_answer_that_helps() {
        RecordedRun.writeTo(journal);
        assertThat(RunMatch.find(journal, "ffffffffff"))
                .isEqualTo(new RunMatch.None("no run is called ffffffffff; `quorate record list` shows them all"));
        assertThat(RunMatch.find(journal, "7f"))
                .isEqualTo(new RunMatch.None(
                        "7f is too short; write the run's id or at least 4 characters of its plan's id"));
    }

    @Test
    void one_plan_asked_for_twice_is_two_runs_and_the_word_for_both_is_refused() {
        RecordedRun.writeTo(journal);
        var again = new RunId("20261122-031142-7f3a91c2");
        journal.append(
                again,
                0,
                RecordedRun.ASKED.plusSeconds(3600),
                new RunEvent.Proposed(
                        RecordedRun.request(RecordedRun.PLAN, RecordedRun.ASKED),
                        new Place("console:ops", "t3"),
                        List.of()));
        var word = StoredJson.digestOfNew(RecordedRun.PLAN).brief();
        assertThat(RunMatch.find(journal, word))
                .isEqualTo(new RunMatch.None(
                        word + " matches 2 runs: " + again + ", " + RecordedRun.RUN + "; write one of these"));
    }
}
