package dev.quorate.deploy.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.deploy.record.ExportVerifier;
import dev.quorate.deploy.record.PostmortemExport;
import dev.quorate.deploy.record.RunExport;
import dev.quorate.store.table.RecordVerification;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// JSON exports as commit 7a2a186a wrote them: the oldest run of its released store, and the incident of a rehearsal
/// with its plan. A further run is from version 0.5.0.
@Tag("programs")
final class ReleasedExportsTest {
    private static final String EXPORTS = "released-exports-7a2a186a";
    private static final String STORE = "released-store-7a2a186a";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({EXPORTS + ", run.json.gz", EXPORTS + ", incident.json.gz", "released-store-cc1c0d61, run.json.gz"})
    void it_still_verifies_and_a_change_is_still_found(String release, String name) throws IOException {
        var export = new String(ReleasedStore.bytes(release, name), StandardCharsets.UTF_8);

        assertThat(verify(export)).isInstanceOf(RecordVerification.Intact.class);
        assertThat(verify(export.replace("alice", "eve"))).isInstanceOf(RecordVerification.Broken.class);
    }

    @Test
    void the_same_run_is_exported_with_the_same_fields_and_events() throws Exception {
        var json = new ObjectMapper();
        var released = json.readTree(ReleasedStore.bytes(EXPORTS, "run.json.gz"));

        ReleasedStore.inSqlite(STORE, folder, audit -> {
            var now = json.readTree(
                    RunExport.toJson(audit, audit.runs().getLast()).toString());

            assertThat(now.fieldNames()).toIterable().containsExactlyElementsOf(released::fieldNames);
            assertThat(now.get("events")).isEqualTo(released.get("events"));
        });
    }

    @Test
    void a_released_incident_has_a_post_mortem() throws Exception {
        ReleasedStore.inSqlite(STORE, folder, audit -> {
            var export =
                    PostmortemExport.ofIncident(audit.incidents().all().getFirst(), PostmortemExport.Source.of(audit));

            assertThat(export.toMarkdown(UnaryOperator.identity()))
                    .containsSubsequence("## Cause", "etcd2.service on 10.0.1.2 is stopped.", "## Timeline");
        });
    }

    private RecordVerification verify(String export) throws IOException {
        return ExportVerifier.verify(Files.writeString(folder.resolve("export.json"), export), Optional.empty());
    }
}
