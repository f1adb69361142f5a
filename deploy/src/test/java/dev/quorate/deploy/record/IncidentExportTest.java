package dev.quorate.deploy.record;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.incident.Urgency;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.store.SqliteAuditRecord;
import dev.quorate.store.table.RecordVerification;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An incident in `quorate record`: listed, shown, exported with its plans, and verified.
final class IncidentExportTest {
    private static final RunList.Filter ALL = new RunList.Filter(Instant.EPOCH, Optional.empty(), Integer.MAX_VALUE);
    private static final Instant BEGAN = RecordedRun.ASKED.minusSeconds(600);
    private static final IncidentId ID = new IncidentId("incident-20261122-020142-4c1d9e07");
    private static final String EVIL = "<script>alert(1)</script> `[x](http://e)";

    @AutoClose
    private final SqliteAuditRecord journal;

    private final Path file;
    private final AuditCheckpoint endOfRun;

    IncidentExportTest(@TempDir Path folder) {
        file = folder.resolve("export.json");
        journal = SqliteAuditRecord.open(folder.resolve("quorate.db"));
        RecordedRun.writeTo(journal);
        endOfRun = journal.lastCheckpoint();
        var ended = RecordedRun.ASKED.plusSeconds(3600);
        Incident.of(ID, BEGAN, new IncidentEvent.Opened("prod-eu", "members", List.of("console:ops"), BEGAN))
                .append(
                        BEGAN,
                        new IncidentEvent.Diagnosed(
                                "prod-eu is degraded.", "Its disk is full.", "Free it.", "a\n" + EVIL))
                .append(BEGAN, new IncidentEvent.Called("m1", Urgency.CRITICAL, List.of("alice", "bob")))
                .append(BEGAN.plusSeconds(300), new IncidentEvent.Reminded("m2", List.of("alice", "bob")))
                .append(BEGAN.plusSeconds(310), new IncidentEvent.Acknowledged("carol", "unix:carol", EVIL))
                .append(BEGAN.plusSeconds(400), new IncidentEvent.Continued())
                .append(RecordedRun.ASKED, new IncidentEvent.PlanAsked(RecordedRun.RUN, "7f3a91c2", "replace", "alice"))
                .append(ended, new IncidentEvent.Closed(ended, "prod-eu is healthy."))
                .entries()
                .forEach(journal.incidents()::append);
    }

    @Test
    void the_post_mortem_tells_the_whole_incident_in_order_and_then_its_plan() {
        var story = List.of(
                "Incident 4c1d9e07 on prod-eu",
                "carol acknowledged the incident at 02:06:52 UTC",
                "Its disk is full.",
                "Timeline",
                "Quorate called alice and bob (critical).",
                "Quorate called alice and bob again.",
                "carol acknowledged the incident",
                "Quorate was restarted",
                "alice asked for plan",
                "bob approved plan",
                "The incident ended. prod-eu is healthy.",
                "Appendix: plan",
                RecordedRun.RUN.value(),
                "Phases");
        var export = PostmortemExport.ofIncident(ID, PostmortemExport.Source.of(journal));

        var html = String.join("\n", export.toHtml(UnaryOperator.identity()));
        assertThat(html).containsSubsequence(story).doesNotContain("<script", RecordedRun.PASSWORD);
        var markdown = export.toMarkdown(UnaryOperator.identity());
        assertThat(String.join("\n", markdown)).containsSubsequence(story).doesNotContain(RecordedRun.PASSWORD);
        assertThat(markdown)
                .filteredOn(line -> line.contains("<script"))
                .hasSize(2)
                .allMatch(line -> line.startsWith("    ") || line.contains("\\<script>alert(1)\\</script>"));
    }

    @Test
    void the_export_of_a_plan_is_the_post_mortem_of_its_incident() {
        var source = PostmortemExport.Source.of(journal);

        assertThat(PostmortemExport.ofRun(journal.entries(RecordedRun.RUN), source))
                .isEqualTo(PostmortemExport.ofIncident(ID, source));
    }

    @Test
    void an_incident_is_found_and_listed_apart_from_the_runs() {
        assertThat(List.of("4C1D", "4c1d9e07", ID.value()))
                .allMatch(word -> RunMatch.find(journal, word).equals(new RunMatch.OneIncident(ID)));
        assertThat(RunList.of(journal, ALL).toJson()).hasSize(1);
        assertThat(new IncidentList(journal.incidents(), ALL).toLines())
                .last()
                .asString()
                .containsSubsequence(
                        "2026-11-22 02:01:42Z", ID.value(), "prod-eu", "over", "carol", "Its disk is full.");
        assertThat(List.of(
                        new RunList.Filter(RecordedRun.ASKED, Optional.empty(), 9),
                        new RunList.Filter(Instant.EPOCH, Optional.of("staging"), 9)))
                .allMatch(filter ->
                        new IncidentList(journal.incidents(), filter).toLines().isEmpty());
    }

    @Test
    void the_json_export_verifies_also_against_the_checkpoint_of_its_plan() throws IOException {
        assertThat(verified(json(), Optional.empty()))
                .isEqualTo(new RecordVerification.Intact(journal.lastCheckpoint()));
        assertThat(verified(json(), Optional.of(endOfRun))).isInstanceOf(RecordVerification.Intact.class);
        assertThat(verified(json(), Optional.of(new AuditCheckpoint(endOfRun.position(), "0".repeat(64), ""))))
                .isInstanceOf(RecordVerification.Broken.class);
    }

    @Test
    void another_owner_another_approver_and_a_missing_plan_are_noticed() throws IOException {
        var withoutPlan = (ObjectNode) new ObjectMapper().readTree(json());
        var plans = withoutPlan.remove("plans").toString();
        var otherApprover =
                withoutPlan.deepCopy().set("plans", new ObjectMapper().readTree(plans.replace("bob", "eve")));
        for (var changed : List.of(json().replace("carol", "eve"), otherApprover.toString(), withoutPlan.toString())) {
            assertThat(verified(changed, Optional.empty())).isInstanceOf(RecordVerification.Broken.class);
        }
    }

    private String json() {
        return String.join("\n", IncidentExport.toJson(journal, ID));
    }

    private RecordVerification verified(String text, Optional<AuditCheckpoint> witness) throws IOException {
        return ExportVerifier.verify(Files.writeString(file, text), witness);
    }
}
