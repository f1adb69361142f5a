package dev.quorate.core.cluster.versions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The tables of docs/reference/versions.md. `-Dgolden.write=true` writes them there.
public final class VersionsPage {
    private static final Path PAGE = Path.of("../../docs/reference/versions.md");
    private static final String END = "<!-- end -->";

    private VersionsPage() {}

    public static void holds(String start, String table) throws IOException {
        var page = Files.readString(PAGE);
        var from = page.indexOf(start) + start.length();
        var to = page.indexOf(END, from);
        if (Boolean.getBoolean("golden.write")) {
            Files.writeString(PAGE, page.substring(0, from) + table + page.substring(to));
        }
        assertThat(Files.readString(PAGE)).contains(start + table + END);
    }
}
