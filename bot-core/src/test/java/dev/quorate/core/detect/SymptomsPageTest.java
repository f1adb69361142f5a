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

        These are the causes that [`diagnose`](../operating/diagnosis.md) knows. A code never changes, so scripts may match it in `--json`. `X` stands for the member.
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
        return "\n## " + heading(layer) + "\n\n| code | what you see | cause | cure |\n|---|---|---|---|\n"
                + Findings.codes().stream()
                        .filter(code -> code.layer() == layer)
                        .map(code -> "| `" + code.id() + "` | " + code.symptom() + " | " + code.cause() + " | "
                                + code.cure() + " |\n")
                        .collect(Collectors.joining());
    }

    private static String heading(Layer layer) {
        return switch (layer) {
            case BOT -> "Quorate's own trouble";
            case HOST -> "A host";
            case PROCESS -> "etcd is only stopped";
            case DATA -> "A member's data";
            case CLUSTER -> "The cluster";
            case LOAD -> "Up, but slow";
            case UNKNOWN -> "No cause found";
        };
    }
}
