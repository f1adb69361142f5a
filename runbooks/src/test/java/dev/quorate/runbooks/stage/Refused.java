package dev.quorate.runbooks.stage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.plan.Runbook;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One refusal case: its name in the table, the ask with its scene, and words that the answer must contain.
public record Refused(String name, RunbookCall asking, String key) {
    public static Refused no(String name, Runbook runbook, String line, Scene scene, String key) {
        return new Refused(name, new RunbookCall(runbook, line, scene), key);
    }

    /// Checks the three sentences (what was not done, why, what to do), and that they hold no programming terms.
    public void isRefusedInThreeSentences() {
        var refusal = asking.refusal();
        assertThat(refusal.text()).contains(key);
        assertThat(Stream.of(refusal.what(), refusal.why(), refusal.instead()))
                .allSatisfy(sentence -> assertThat(sentence)
                        .matches("(?s)[A-Z0-9a-z/`].*[.?)`]")
                        .doesNotContain("null", "Optional", "Exception", ".."));
    }

    /// The whole table as a person reads it.
    public static String table(Stream<Refused> cases) {
        return cases.map(Refused::row).collect(Collectors.joining("\n\n"));
    }

    private String row() {
        var refusal = asking.refusal();
        return name + " (" + asking.line() + ")\n    " + refusal.what() + "\n    " + refusal.why() + "\n    "
                + refusal.instead();
    }

    @Override
    public String toString() {
        return name;
    }
}
