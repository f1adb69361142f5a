package dev.quorate.core.detect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The page of symptoms has one row for each code, with a symptom, a cause and a cure.
class SymptomsPageTest {
    private static final Path PAGE = Path.of("../../docs/reference/symptoms.md");
    private static final Pattern ROW = Pattern.compile("(  )?- \\*\\*`([^`]*)`\\*\\*:? ?(.*)");
    private static final Pattern SENTENCES = Pattern.compile("[^\\s*].*?\\. [^\\s*].*\\. \\*[^\\s*].*\\*");

    /// `words` begins with the symptom, also if several rows share it.
    private record Row(String id, String heading, String words) {}

    @Test
    void the_page_lists_every_finding() throws IOException {
        assertThat(findFaults(Files.readAllLines(PAGE), DeclaredCodes.list()))
                .as("what to change in docs/reference/symptoms.md")
                .isEmpty();
    }

    @Test
    void no_two_findings_share_a_code() {
        assertThat(DeclaredCodes.list().stream().map(Code::id))
                .doesNotHaveDuplicates()
                .allMatch(id -> id.matches("[a-z]+(-[a-z]+)*"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                                                   | Add this row under "## Problems on a host": - **`a`**:
        - **`a`**: S. C. *Do.*;- **`a`**: S. C. *Do.*        | Keep only one row for `a`
        - **`a`**: S. C. *Do.*;- **`b`**: S. C. *Do.*        | Remove the row for `b`
        '## No cause found;- **`a`**: S. C. *Do.*'           | Move the row for `a`
        - **`a`**: S. *Do.*                                  | Complete the row
        - **`a`**: S. C.                                     | Complete the row
        - **`a`**: S. C. **                                  | Complete the row
        - S.;  - **`a`**: *Do.*                              | Complete the row
        """)
    void a_faulty_page_is_told_what_to_change(String lines, String advice) {
        var page = List.of((heading(Layer.HOST) + ";" + lines).split(";", -1));

        assertThat(findFaults(page, List.of(new Code("a", Layer.HOST, Severity.NOTE))))
                .singleElement()
                .asString()
                .startsWith(advice);
    }

    private static List<String> findFaults(List<String> page, List<Code> codes) {
        var rows = readRows(page);
        var faults = new ArrayList<String>();
        for (var code : codes) {
            var own = rows.stream().filter(row -> row.id().equals(code.id())).toList();
            var heading = heading(code.layer());
            var example = "- **`" + code.id() + "`**: The symptom. The cause. *The cure.*";
            if (own.isEmpty()) {
                faults.add("Add this row under \"" + heading + "\": " + example);
            } else if (own.size() > 1) {
                faults.add("Keep only one row for `" + code.id() + "`.");
            } else if (!own.getFirst().heading().equals(heading)) {
                faults.add("Move the row for `" + code.id() + "` under \"" + heading + "\".");
            } else if (!SENTENCES.matcher(own.getFirst().words()).matches()) {
                faults.add("Complete the row: " + example);
            }
        }
        rows.stream()
                .filter(row -> codes.stream().noneMatch(code -> code.id().equals(row.id())))
                .forEach(row -> faults.add("Remove the row for `" + row.id() + "`, which no finding has."));
        return faults;
    }

    /// Findings with the same symptom are listed below it, because the reader has to tell them apart.
    private static List<Row> readRows(List<String> page) {
        var rows = new ArrayList<Row>();
        var heading = "";
        var sharedSymptom = "";
        for (var line : page) {
            var row = ROW.matcher(line);
            if (!row.matches()) {
                heading = line.startsWith("## ") ? line : heading;
                sharedSymptom = line.startsWith("- ") ? line.substring(2) + " " : "";
                continue;
            }
            if (row.group(1) == null) {
                sharedSymptom = "";
            }
            rows.add(new Row(row.group(2), heading, sharedSymptom + row.group(3)));
        }
        return rows;
    }

    private static String heading(Layer layer) {
        return switch (layer) {
            case BOT -> "## Problems with Quorate itself";
            case HOST -> "## Problems on a host";
            case PROCESS -> "## Problems with etcd's process or its next start";
            case DATA -> "## Problems with a member's data";
            case CLUSTER -> "## Problems with the cluster as a whole";
            case LOAD -> "## Slow or overloaded members";
            case UNKNOWN -> "## No cause found";
        };
    }
}
