package dev.quorate.house;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks what actionlint does not know about GitHub's workflows, and which tags can become a release.
@Tag("house")
final class WorkflowsTest {
    private static final Path FOLDER = Tree.root().resolve(".github/workflows");
    private static final Pattern SCRIPT = Pattern.compile("(deploy|\\.ci)/[\\w/.-]+");

    @Test
    void each_script_that_a_workflow_runs_is_there() throws IOException {
        assertThat(valuesOf("run").stream().flatMap(run -> SCRIPT.matcher(run).results()))
                .map(MatchResult::group)
                .isNotEmpty()
                .allMatch(script -> Files.isExecutable(Tree.root().resolve(script)));
    }

    @Test
    void no_expression_becomes_the_text_of_a_command() throws IOException {
        assertThat(valuesOf("run")).noneMatch(run -> run.contains("${{"));
    }

    @Test
    void each_action_is_one_of_github_itself_and_pinned_to_a_commit() throws IOException {
        assertThat(valuesOf("uses")).allMatch(used -> used.matches("\\./.*|actions/[\\w-]+@[0-9a-f]{40}"));
    }

    @Test
    void only_the_job_that_waits_for_the_tests_may_write() throws IOException {
        var publish = read(FOLDER.resolve("release.yml")).at("/jobs/publish");

        assertThat(publish.path("needs")).map(JsonNode::asText).contains("test");
        assertThat(workflows()).allMatch(workflow -> workflow.has("permissions"));
        assertThat(workflows().stream().flatMap(workflow -> workflow.findValues("permissions").stream()))
                .filteredOn(permissions -> permissions.toString().contains("write"))
                .containsExactly(publish.get("permissions"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        v1.2.3     | 1.2.3     | 1.2.3      | 0 | ''
        v1.2.4     | 1.2.3     | 1.2.3      | 1 | pom.xml has the version 1.2.3
        v1.2.3     | 1.2.3     | Unreleased | 1 | CHANGELOG.md begins with
        v1.2.3-rc1 | 1.2.3-rc1 | 1.2.3-rc1  | 1 | not three numbers
        """)
    void a_tag_must_fit_the_pom_and_the_changelog(
            String tag, String version, String section, int code, String message, @TempDir Path checkout)
            throws IOException, InterruptedException {
        var deadlines = "bot-core/model/src/test/java/dev/quorate/core/testing/Await.java";
        var copy = new ProcessBuilder(
                        "cp", "-r", "--parents", "deploy/packaging", "deploy/tools", deadlines, checkout.toString())
                .directory(Tree.root().toFile());
        assertThat(Await.exitCode("the end of the copy", copy.start())).isZero();
        Files.writeString(checkout.resolve("pom.xml"), "<revision>" + version + "</revision>\n");
        Files.writeString(checkout.resolve("CHANGELOG.md"), "# Changelog\n## " + section + "\n## 1.2.3\n");

        var check = new ProcessBuilder("bash", checkout + "/deploy/packaging/release", "check", tag)
                .redirectErrorStream(true)
                .start();

        assertThat(Await.exitCode("the end of the script", check)).isEqualTo(code);
        assertThat(new String(check.getInputStream().readAllBytes(), UTF_8)).contains(message);
    }

    private static List<String> valuesOf(String key) throws IOException {
        return workflows().stream()
                .flatMap(workflow -> workflow.findValuesAsText(key).stream())
                .toList();
    }

    private static List<JsonNode> workflows() throws IOException {
        var workflows = new ArrayList<JsonNode>();
        try (var files = Files.newDirectoryStream(FOLDER)) {
            for (var file : files) {
                workflows.add(read(file));
            }
        }
        return workflows;
    }

    private static JsonNode read(Path file) throws IOException {
        return new YAMLMapper().readTree(file.toFile());
    }
}
