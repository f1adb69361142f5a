package dev.quorate.house;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks that `faults.md` names a test for each fault at each step where it must be injected. NamedTestsTest checks
/// that those tests exist.
@Tag("house")
final class FaultMatrixTest {
    /// How a heading begins, and the steps at which that fault strikes: a plan, an approval, an intention, a call, an
    /// outcome, a stream, a post to a chat.
    private static final Map<String, String> CELLS = Map.ofEntries(
            Map.entry("kill -9", "PAICOSX"),
            Map.entry("A sync or write that fails", "AIOSX"),
            Map.entry("A bot that stands still", "AICO"),
            Map.entry("etcd's leader", "PCO"),
            Map.entry("A member that is cut off", "PACO"),
            Map.entry("etcd slow", "PCO"),
            Map.entry("SSH", "PCOS"),
            Map.entry("A host reboots", "COS"),
            Map.entry("A unit does not come up", "CO"),
            Map.entry("A host's journal", "SX"),
            Map.entry("A chat", "AX"),
            Map.entry("What somebody said", "PA"),
            Map.entry("The wall clock", "PAOX"),
            Map.entry("A token", "ACX"),
            Map.entry("The rules", "AI"));

    static final Path PAGE = Tree.root().resolve("deploy/src/test/resources/faults.md");

    private static final Pattern CELL = Pattern.compile("- \\*\\*([A-Z])\\*\\*: .*`[A-Z][A-Za-z0-9]+Test`.*");

    @Test
    void each_fault_has_a_named_test_at_each_step_where_it_strikes() {
        var page = cellsByHeading();
        CELLS.forEach((heading, steps) -> assertThat(page.entrySet().stream()
                        .filter(fault -> fault.getKey().startsWith(heading))
                        .map(fault -> String.join("", fault.getValue())))
                .as(heading)
                .containsExactly(steps));
    }

    private static Map<String, List<String>> cellsByHeading() {
        var found = new LinkedHashMap<String, List<String>>();
        var heading = "";
        for (var line : Tree.text(PAGE).lines().toList()) {
            if (line.startsWith("## ")) {
                heading = line.substring(3);
            }
            var cell = CELL.matcher(line);
            if (cell.matches()) {
                found.computeIfAbsent(heading, _ -> new ArrayList<>()).add(cell.group(1));
            }
        }
        return found;
    }
}
