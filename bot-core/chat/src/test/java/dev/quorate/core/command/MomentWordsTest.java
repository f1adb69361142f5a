package dev.quorate.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.snapshots.RestorePoint;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Runbook;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MomentWordsTest {
    private record Restore(String name, Phrase phrase, String summary) implements Runbook {
        @Override
        public Planned plan(Ask ask, ClusterState seen) {
            throw new UnsupportedOperationException();
        }
    }

    private static final Grammar GRAMMAR = new Grammar(List.of(
            new Restore("restore", Phrase.of("restore cluster from SNAPSHOT:SNAPSHOT [lost Y,Z:MEMBERS]"), "restore")));
    private static final FreeTextParser PARSER =
            new FreeTextParser(GRAMMAR, new KnownNames(List.of(new ClusterName("prod")), List.of(), () -> false));

    private static ParsedCommand hear(String line) {
        return PARSER.interpret(FreeTextParser.parseCommand(GRAMMAR, line), line);
    }

    private static String fillForm(String head, String field, String value) {
        return GRAMMAR.listCommandForms().stream()
                .filter(form -> form.leadingWords().equals(head))
                .findFirst()
                .orElseThrow()
                .toCommandText(Map.of(field, value));
    }

    @ParameterizedTest
    @CsvSource({
        "revision 1234,1234",
        "Rev 1234,1234",
        "03:02,03:02",
        "03:02 UTC,03:02",
        "03:02:11.5+00:00,03:02:11.5",
        "2026-12-30 03:02:11 UTC,2026-12-30T03:02:11",
        "2026-12-30T03:02:11Z,2026-12-30T03:02:11Z",
        "etcd-03:02.db,etcd-03:02.db"
    })
    void a_moment_of_several_words_is_the_source_of_a_restore(String typed, String word) {
        var plain = "restore cluster from " + typed;
        for (var line : List.of(
                plain,
                "preview " + plain + " lost 10.0.1.2,10.0.1.3 on prod because of 04:00 CET",
                fillForm("restore cluster from", "snapshot", typed))) {
            assertThat(hear(line))
                    .isInstanceOfSatisfying(
                            ParsedCommand.PlanRequest.class,
                            request -> assertThat(request.slots()).containsEntry("SNAPSHOT", new Ask.ForName(word)));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "30 minutes ago,2027-01-04T02:30:00Z",
        "30min ago,2027-01-04T02:30:00Z",
        "1 hour 15 minutes ago,2027-01-04T01:45:00Z",
        "half an hour ago,2027-01-04T02:30:00Z",
        "about two days ago,2027-01-02T03:00:00Z",
        "yesterday 14:00,2027-01-03T14:00:00Z",
        "Yesterday at 2pm,2027-01-03T14:00:00Z",
        "14:00 yesterday,2027-01-03T14:00:00Z",
        "yesterday 14:00 PST,2027-01-02T22:00:00Z",
        "today 00:30 CET,2027-01-03T23:30:00Z",
        "03:02 CET,2027-01-04T02:02:00Z",
        "03:02cest,2027-01-04T01:02:00Z",
        "03:02 +02:00,2027-01-04T01:02:00Z",
        "08:02+05:30,2027-01-04T02:32:00Z",
        "03:02 UTC+1,2027-01-04T02:02:00Z",
        "12:05 a.m.,2027-01-04T00:05:00Z",
        "2026-12-30T03:02:11+02:00,2026-12-30T01:02:11Z",
        "2026-12-30 03:02 -0500,2026-12-30T08:02:00Z",
        "2026-12-30 03:02:11 +0100 CET,2026-12-30T02:02:11Z"
    })
    void a_time_is_read_as_people_type_it(String typed, Instant meant) {
        var plain = "restore cluster from " + typed;
        for (var line :
                List.of(plain, plain + " lost 10.0.1.2 on prod", fillForm("restore cluster from", "snapshot", typed))) {
            var word = (Ask.ForName)
                    ((ParsedCommand.PlanRequest) hear(line)).slots().get("SNAPSHOT");

            assertThat(RestorePoint.parse(word.name(), Instant.parse("2027-01-04T03:00:00Z")))
                    .contains(new RestorePoint.AtTime(meant));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "03:02 IST",
                "03:02 Berlin",
                "13 pm",
                "25:00",
                "30 minutes",
                "2 nights ago",
                "1M ago",
                "yesterday",
                "last night",
                "3 Jan 14:00"
            })
    void a_time_that_may_be_misread_is_refused_and_never_becomes_a_revision(String typed) {
        for (var line : List.of("restore cluster from " + typed, fillForm("restore cluster from", "snapshot", typed))) {
            assertThat(hear(line))
                    .isInstanceOfSatisfying(
                            ParsedCommand.NotUnderstood.class,
                            no -> assertThat(no.refusal().text()).contains("do not understand that time"));
        }
    }
}
