package dev.quorate.chat.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.contract.Reports;
import dev.quorate.core.finding.Report;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.run.HaltCode;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// `--json` is a contract with scripts: each kind of notice, letter by letter.
final class NoticeJsonTest {
    private static final String HALT = "needs a person: step 1 failed: 10.0.1.2 does not answer over SSH.\n"
            + "`abort` will start etcd on 10.0.1.2 again.\nWhen you have fixed the cause, say `retry`.";
    private static final String NOT_DONE =
            "??  step 2 of 3: it did not happen: member 1609b5a3a078c227 is still in the list";
    private static final List<String> EVERY_LINE =
            List.of("at", "kind", "room", "thread", "plan", "run", "step", "state", "text");

    @TestFactory
    Stream<DynamicTest> each_kind_of_notice_is_written_as_its_golden_file_says() {
        return samples().entrySet().stream()
                .map(sample -> DynamicTest.dynamicTest(
                        sample.getKey(),
                        () -> assertThat(json(sample.getValue())).isEqualTo(golden(sample.getKey()))));
    }

    @Test
    void the_shell_lines_of_a_refusal_are_an_indented_block() {
        var work = Remedy.of(List.of(new Cure.ByHand("Restart it:", "down &&", "up")));
        var line = new NoticeJson(Samples.AT, new Place("console:ops", "1"), Optional.empty())
                .render(new Notice.Refused(new Refusal(RefusalCode.UNSPECIFIED, "No.", "Why.", work)), true)
                .getFirst();

        assertThat(line.path("instead").asText()).isEqualTo("Restart it:\n  down &&\n  up");
        assertThat(line.path("text").asText()).isEqualTo("No. Why. Restart it:\n  down &&\n  up");
    }

    @Test
    void every_line_has_the_same_fields_first() {
        samples().values().stream().flatMap(notice -> of(notice).stream()).forEach(line -> {
            Iterator<String> names = line.fieldNames();
            EVERY_LINE.forEach(name -> assertThat(names.next()).isEqualTo(name));
        });
    }

    @Test
    void every_kind_of_notice_has_a_golden_file() {
        assertThat(Stream.of(Notice.class.getPermittedSubclasses())
                        .filter(kind -> samples().values().stream().noneMatch(kind::isInstance))
                        .map(Class::getSimpleName))
                .as("those that are written as another kind")
                .containsExactlyInAnyOrder(
                        "Offered", "AlreadyAsked", "Timed", "Abridged", "QuorumShown", "PlanAttached");
    }

    private static Map<String, Notice> samples() {
        return new TreeMap<>(Map.<String, Notice>ofEntries(
                Map.entry("plan", Samples.card(RunState.WAITING, "bob")),
                Map.entry("card", Samples.card(RunState.RUNNING, "bob", "carol")),
                Map.entry("refusal", Samples.refused()),
                Map.entry(
                        "vote",
                        new Notice.VoteCast(
                                Samples.RUN,
                                Samples.PLAN,
                                "bob",
                                true,
                                "bob approved " + Samples.PLAN,
                                Notice.Audience.ROOM,
                                RefusalCode.UNSPECIFIED)),
                Map.entry(
                        "run",
                        new Notice.RunChanged(
                                Samples.RUN,
                                Samples.PLAN,
                                RunState.NEEDS_PERSON,
                                HALT,
                                Optional.of(HaltCode.PRECONDITION_FAILED))),
                Map.entry(
                        "step",
                        new Notice.StepChanged(
                                Samples.RUN, Samples.PLAN, Mark.forward(2), Notice.StepState.NOT_DONE, NOT_DONE)),
                Map.entry("spill", Samples.spill("raft: stopped")),
                Map.entry("journal", Samples.journal("raft: stopped", "bell \u0007 rings")),
                Map.entry("health", Samples.health(false)),
                Map.entry("diagnosis", new Notice.Reported(Reports.quoting("no space left on device"))),
                Map.entry("answer", new Notice.Answered("10.0.1.1 leads\nten \u202eseven")),
                Map.entry("preview", Samples.previewed()),
                Map.entry(
                        "incident",
                        new Notice.Incident(
                                "prod/members/1",
                                "prod",
                                Notice.Incident.Stage.BEGUN,
                                Report.of(List.of(Report.Row.headline("prod is degraded."))),
                                List.of("alice"),
                                Optional.empty())),
                Map.entry(
                        "error",
                        new Notice.Broken(
                                "",
                                "My own database (not etcd's) failed while I answered this: database or disk is full."
                                        + " Check its disk. Then ask `status` to see whether this was recorded."))));
    }

    private static List<ObjectNode> of(Notice notice) {
        var first = notice instanceof Notice.CardShown(var card) && card.state() == RunState.WAITING;
        return new NoticeJson(Samples.AT, new Place("console:ops", "20261122-021140-1"), Optional.empty())
                .render(notice, first);
    }

    private static String json(Notice notice) throws IOException {
        var lines = of(notice);
        lines.forEach(NoticeJsonTest::hideWhatTheCoreSpecs);
        var writer = ConsoleProtocol.JSON.writer(SerializationFeature.INDENT_OUTPUT);
        return writer.writeValueAsString(lines.size() == 1 ? lines.getFirst() : lines) + "\n";
    }

    /// The digest and the wording of a card have golden files of their own, in the core.
    private static void hideWhatTheCoreSpecs(ObjectNode line) {
        if (line.hasNonNull("plan")) {
            line.put("plan", line.path("plan").asText().replace(Samples.PLAN, "DIGEST"));
            line.put("text", line.path("text").asText().replace(Samples.PLAN, "DIGEST"));
        }
        if (line.has("digest")) {
            assertThat(line.path("digest").asText()).hasSize(64).startsWith(Samples.PLAN);
            line.put("digest", "DIGEST");
            line.put("text", "CARD");
        }
    }

    private static String golden(String name) {
        try (var file = NoticeJsonTest.class.getResourceAsStream("/golden/" + name + ".json")) {
            assertThat(file).as("golden/%s.json", name).isNotNull();
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void a_script_that_asks_twice_gets_the_plan_that_waits() throws IOException {
        Notice shown = Samples.card(RunState.WAITING, "bob");
        assertThat(json(new Notice.AlreadyAsked(((Notice.CardShown) shown).card())))
                .isEqualTo(golden("plan"));
    }
}
