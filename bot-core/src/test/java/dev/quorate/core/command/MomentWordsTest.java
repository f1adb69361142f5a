package dev.quorate.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Runbook;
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
    @ValueSource(
            strings = {
                "03:02 CET",
                "03:02CET",
                "03:02+01:00",
                "2026-12-30 03:02 -0500",
                "3pm",
                "3 pm",
                "3:02 pm",
                "yesterday 03:02",
                "25:00"
            })
    void another_zone_is_refused_and_never_read_as_utc(String typed) {
        for (var line : List.of("restore cluster from " + typed, fillForm("restore cluster from", "snapshot", typed))) {
            assertThat(hear(line))
                    .isInstanceOfSatisfying(
                            ParsedCommand.NotUnderstood.class,
                            no -> assertThat(no.refusal().text()).contains("only in UTC"));
        }
    }
}
