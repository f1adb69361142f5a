package dev.quorate.core.detect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Layer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// The page of symptoms is generated from the detectors. `-Dgolden.write=true` rewrites it.
class SymptomsPageTest {
    private static final Path PAGE = Path.of("../docs/reference/symptoms.md");

    private static final String INTRODUCTION = """
        # Symptoms and cures

        This page lists every problem that [`diagnose`](../operating/diagnosis.md) can recognize. To look one up, search the page for the error message that you see.

        Each problem has a code, which appears in the output of `--json`. Codes never change, so scripts can match them.
        In the commands, `X` stands for the address of a member. "The bot" is Quorate itself.
        """;

    @Test
    void the_page_lists_every_finding() throws IOException {
        var page = INTRODUCTION
                + Arrays.stream(Layer.values()).map(SymptomsPageTest::section).collect(Collectors.joining());
        if (Boolean.getBoolean("golden.write")) {
            Files.writeString(PAGE, page);
        }
        assertThat(Files.readString(PAGE)).isEqualTo(page);
    }

    @Test
    void no_two_findings_share_a_code() {
        assertThat(Findings.codes().stream().map(Code::id))
                .doesNotHaveDuplicates()
                .allMatch(id -> id.matches("[a-z]+(-[a-z]+)*"));
    }

    private static String section(Layer layer) {
        return "\n## " + heading(layer) + "\n\n| Code | Symptom | Cause | What to do |\n|---|---|---|---|\n"
                + Findings.codes().stream()
                        .filter(code -> code.layer() == layer)
                        .map(code -> "| `" + code.id() + "` | " + code.symptom() + " | " + code.cause() + " | "
                                + code.cure() + " |\n")
                        .collect(Collectors.joining());
    }

    private static String heading(Layer layer) {
        return switch (layer) {
            case BOT -> "Problems with Quorate itself";
            case HOST -> "Problems on a host";
            case PROCESS -> "Problems with etcd's process or its next start";
            case DATA -> "Problems with a member's data";
            case CLUSTER -> "Problems with the cluster as a whole";
            case LOAD -> "Slow or overloaded members";
            case UNKNOWN -> "No cause found";
        };
    }
}
