package dev.quorate.core.detect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Layer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// The page of symptoms is generated from the detectors. `-Dgolden.write=true` rewrites it.
class SymptomsPageTest {
    private static final Path PAGE = Path.of("../docs/reference/symptoms.md");

    private static final String INTRODUCTION = """
        # Symptoms and cures

        This page lists every problem that [`diagnose`](../operating/diagnosis.md) can recognize. To look one up, search the page for the error message that you see.

        Each entry gives the code, the symptom, the cause and, in italics, the cure. Codes appear in `--json`, and never change. `X` stands for a member's address.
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
        var bySymptom = Findings.codes().stream()
                .filter(code -> code.layer() == layer)
                .collect(Collectors.groupingBy(Code::symptom, LinkedHashMap::new, Collectors.toList()));
        return "\n## " + heading(layer) + "\n\n"
                + bySymptom.values().stream().map(SymptomsPageTest::entry).collect(Collectors.joining());
    }

    /// Findings with the same symptom are listed below it, because the reader has to tell them apart.
    private static String entry(List<Code> codes) {
        var first = codes.getFirst();
        var symptom = first.symptom().endsWith(".") ? first.symptom() : first.symptom() + ".";
        if (codes.size() == 1) {
            return item(first, symptom + " ");
        }
        return "- " + symptom + "\n"
                + codes.stream().map(code -> "  " + item(code, "")).collect(Collectors.joining());
    }

    private static String item(Code code, String opening) {
        return "- **`" + code.id() + "`**: " + opening + code.cause() + " *" + code.cure() + "*\n";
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
