package dev.quorate.house;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Comments, messages and pages give the fact itself. A reader cannot look up a code or a page that is not here.
@Tag("house")
final class CitationsTest {
    private static final Pattern ELSEWHERE =
            Pattern.compile("\\b[GN]\\d{1,2}\\b|\\b(etcd-operations|guarantees\\.md|lab-facts|chat-facts)\\b"
                    + "|\\b(threats?|invariants?|issue) #?\\d");

    /// A value that is nothing but such a code is data, not a citation: `"G7"`.
    private static final Pattern VALUE = Pattern.compile("\"[A-Z]\\d{1,2}\"");

    @Test
    void nothing_cites_a_code_or_a_page_that_a_reader_does_not_have() throws IOException {
        assertThat(Stream.concat(Tree.sources().stream(), PagesTest.pages().stream())
                        .filter(file -> !file.endsWith("CitationsTest.java"))
                        .flatMap(file -> citations(Tree.text(file)).stream()
                                .map(line -> Tree.root().relativize(file) + ": " + line)))
                .isEmpty();
    }

    @Test
    void a_citation_is_found_and_a_value_is_none() {
        assertThat(citations("""
            /// Throws the others out (N09).
            return why + " (guard G4)";
            /// The first look, see lab-facts 2.
            LEADER("G7"),
            /// Takes 3 of 5, whatever the URL.
            """))
                .isEqualTo(List.of(
                        "/// Throws the others out (N09).",
                        "return why + \" (guard G4)\";",
                        "/// The first look, see lab-facts 2."));
    }

    private static List<String> citations(String text) {
        return text.lines()
                .filter(line ->
                        ELSEWHERE.matcher(VALUE.matcher(line).replaceAll("")).find())
                .map(String::strip)
                .toList();
    }
}
