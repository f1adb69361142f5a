package dev.quorate.core.cluster.versions;

import dev.quorate.core.settings.RenamedFlag;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Checks that docs/reference/versions.md has the program's tables. `-Dgolden.write=true` writes them there.
final class VersionsPageTest {

    @Test
    void the_page_has_every_row_of_the_table() throws IOException {
        VersionsPage.holds(
                "<!-- table of effects -->\n",
                Arrays.stream(VersionEffect.values())
                        .map(VersionEffect::moment)
                        .distinct()
                        .map(VersionsPageTest::section)
                        .collect(Collectors.joining()));
    }

    private static String section(VersionEffect.Moment moment) {
        var heading = switch (moment) {
            case ANY_TIME -> "At any time";
            case CHANGING_MEMBERS -> "When members change";
            case STARTING_ALONE -> "When one member starts alone, as in `recover cluster`";
            case RESTORING -> "When a snapshot is restored";
            case DEFRAGMENTING -> "When a member is defragmented";
            case FOUNDING -> "When a member starts without data";
            case UPGRADING -> "When you upgrade to the next minor version";
            case ARRIVING -> "When you upgrade from the previous minor version";
        };
        return "### " + heading + "\n\n"
                + Arrays.stream(VersionEffect.values())
                        .filter(row -> row.moment() == moment)
                        .map(row -> "- **" + row.versions() + "**: etcd " + row.effect() + " (" + link(row.source())
                                + "). " + capitalize(row.remedy()) + ".\n")
                        .collect(Collectors.joining())
                + "\n";
    }

    private static String capitalize(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    @Test
    void the_page_has_every_flag_that_is_gone() throws IOException {
        VersionsPage.holds(
                "<!-- table of flags -->\n",
                "| from | gone |\n|---|---|\n"
                        + Arrays.stream(DroppedFlags.values())
                                .map(row -> "| " + row.since() + " | `" + String.join("` `", row.flags()) + "` |\n")
                                .collect(Collectors.joining()));
    }

    @Test
    void the_page_has_every_successor() throws IOException {
        var byLosesPrefix = RenamedFlag.ALL.stream()
                .collect(Collectors.groupingBy(flag -> flag.name().equals("experimental-" + flag.successor())));
        var shortened = byLosesPrefix.getOrDefault(true, List.of()).stream()
                .map(flag -> "`--" + flag.name() + "`")
                .collect(Collectors.joining(" ", "| ", " | the same without `experimental-` |\n"));
        var renamed = byLosesPrefix.getOrDefault(false, List.of()).stream()
                .map(flag -> "| `--" + flag.name() + "` | " + (flag.isGate() ? "the feature gate `" : "`--")
                        + flag.successor() + "` |\n")
                .collect(Collectors.joining());
        VersionsPage.holds(
                "<!-- table of successors -->\n", "| gone | write instead |\n|---|---|\n" + shortened + renamed);
    }

    private static String link(String source) {
        if (source.startsWith("etcd-io/etcd#")) {
            return "[" + source.substring("etcd-io/".length()) + "](https://github.com/etcd-io/etcd/issues/"
                    + source.substring("etcd-io/etcd#".length()) + ")";
        }
        if (source.startsWith("github.com/")) {
            return "[the fixed code](https://" + source + ")";
        }
        return source.startsWith("etcd.io/") ? "[etcd.io](https://" + source + ")" : source;
    }
}
