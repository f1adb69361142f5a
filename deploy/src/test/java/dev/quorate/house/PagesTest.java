package dev.quorate.house;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Checks that the files that pages name and the pages that they link exist.
final class PagesTest {
    private static final Pattern FILE = Pattern.compile("`([\\w/-]+/[\\w-]+\\.(?:java|sh))`");
    private static final Pattern LINK = Pattern.compile("]\\(([^)#:]+)(?:#[^)]*)?\\)");

    @Test
    void each_file_of_the_code_that_a_page_names_is_there_once() throws IOException {
        var code = code();
        var named = 0;
        for (var page : pages()) {
            for (var file : all(FILE, Tree.text(page))) {
                assertThat(code.stream().filter(path -> path.endsWith("/" + file)))
                        .as("%s, named in %s", file, page)
                        .hasSize(1);
                named++;
            }
        }
        assertThat(named).isGreaterThan(30);
    }

    @Test
    void each_link_from_a_page_leads_to_a_file() throws IOException {
        for (var page : pages()) {
            assertThat(all(LINK, Tree.text(page)))
                    .as("links of %s", page)
                    .allMatch(link -> Files.exists(page.resolveSibling(link)));
        }
    }

    private static List<String> all(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> found.group(1)).toList();
    }

    static List<Path> pages() throws IOException {
        var pages = new ArrayList<Path>(List.of(
                Tree.root().resolve("README.md"),
                Tree.root().resolve("CONTRIBUTING.md"),
                Tree.root().resolve("CHANGELOG.md")));
        files(Tree.root().resolve("docs"))
                .filter(file -> file.toString().endsWith(".md"))
                .forEach(pages::add);
        return pages;
    }

    private static List<String> code() throws IOException {
        var code = new ArrayList<String>();
        for (var module : Tree.modules()) {
            files(module.resolve("src")).map(Path::toString).forEach(code::add);
        }
        files(Tree.root().resolve("deploy/tools")).map(Path::toString).forEach(code::add);
        return code;
    }

    private static Stream<Path> files(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            return files.toList().stream();
        }
    }
}
