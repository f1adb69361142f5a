package dev.quorate.core.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.settings.RenamedFlag;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Checks that docs/reference/versions.md has the program's tables. `-Dgolden.write=true` writes them there.
final class VersionsPageTest {
    private static final Path PAGE = Path.of("../docs/reference/versions.md");
    private static final String END = "<!-- end -->";

    @Test
    void the_page_has_every_row_of_the_table() throws IOException {
        holds(
                "<!-- table of effects -->\n",
                "| when | etcd | it | what to do | source |\n|---|---|---|---|---|\n"
                        + Arrays.stream(VersionEffect.values())
                                .map(row -> "| " + row.moment().words() + " | " + row.versions() + " | " + row.effect()
                                        + " | " + row.remedy() + " | " + link(row.source()) + " |\n")
                                .collect(Collectors.joining()));
    }

    @Test
    void the_page_has_every_flag_that_is_gone() throws IOException {
        holds(
                "<!-- table of flags -->\n",
                "| from | gone |\n|---|---|\n"
                        + Arrays.stream(DroppedFlags.values())
                                .map(row -> "| " + row.since() + " | `" + String.join("` `", row.flags()) + "` |\n")
                                .collect(Collectors.joining()));
    }

    @Test
    void the_page_has_every_successor() throws IOException {
        holds(
                "<!-- table of successors -->\n",
                "| gone | write instead |\n|---|---|\n"
                        + RenamedFlag.ALL.stream()
                                .map(flag -> "| `--" + flag.name() + "` | "
                                        + (flag.isGate() ? "the feature gate `" : "`--") + flag.successor() + "` |\n")
                                .collect(Collectors.joining()));
    }

    private static void holds(String start, String table) throws IOException {
        var page = Files.readString(PAGE);
        var from = page.indexOf(start) + start.length();
        var to = page.indexOf(END, from);
        if (Boolean.getBoolean("golden.write")) {
            Files.writeString(PAGE, page.substring(0, from) + table + page.substring(to));
        }
        assertThat(Files.readString(PAGE)).contains(start + table + END);
    }

    private static String link(String source) {
        if (source.startsWith("etcd-io/etcd#")) {
            return "[" + source.substring("etcd-io/".length()) + "](https://github.com/etcd-io/etcd/issues/"
                    + source.substring("etcd-io/etcd#".length()) + ")";
        }
        return source.startsWith("etcd.io/") ? "[etcd.io](https://" + source + ")" : source;
    }
}
