package dev.quorate.house;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that the files that pages name exist, that the index is whole, and that links work in the package.
@Tag("house")
final class PagesTest {
    private static final Pattern FILE = Pattern.compile("`([\\w/-]+/[\\w-]+\\.(?:java|sh))`");
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)[^)]*\\)");
    private static final Pattern IMAGE = Pattern.compile("<img\\b[^>]*\\bsrc=[\"']([^\"']+)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");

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
    void each_script_that_runs_on_a_host_is_named_on_the_page_of_hosts() throws IOException {
        var scripts = files(Tree.root().resolve("adapters/host-ssh/src/main/resources"))
                .map(file -> "`" + file.getFileName() + "`")
                .filter(name -> name.endsWith(".sh`"))
                .toList();

        assertThat(Tree.text(Tree.root().resolve("docs/reference/hosts.md"))).contains(scripts);
    }

    @Test
    void the_index_links_each_page_of_the_manual() throws IOException {
        var docs = Tree.root().resolve("docs");
        var index = docs.resolve("README.md");
        var linked = all(LINK, prose(index)).stream().map(docs::resolve).toList();

        assertThat(markdownIn(docs).filter(page -> !page.equals(index)))
                .allMatch(page -> linked.contains(page) || linked.contains(page.getParent()));
    }

    @Test
    void no_link_is_dead_in_the_package(@TempDir Path shipped) throws IOException, InterruptedException {
        var laying = new ProcessBuilder(
                        "bash",
                        "-ec",
                        "root=$1; source \"$root/deploy/packaging/package.d/layout.bash\"; lay_pages \"$2\"",
                        "bash",
                        Tree.root().toString(),
                        shipped.toString())
                .redirectErrorStream(true)
                .start();
        assertThat(laying.getInputStream()).isEmpty();
        assertThat(Await.exitCode("the end of the script", laying)).isZero();

        assertThat(pages())
                .allMatch(page -> Files.exists(shipped.resolve(Tree.root().relativize(page))));
        assertThat(shipped.resolve("quorate.service")).isRegularFile();
        assertThat(shipped.resolve("slack-manifest.yaml")).isRegularFile();
        assertThat(deadLinks(shipped)).isEmpty();
    }

    @Test
    void a_link_is_dead_without_its_file_or_heading_and_outside_the_folder(@TempDir Path temporary) throws IOException {
        var folder = Files.createDirectory(temporary.resolve("doc"));
        Files.writeString(temporary.resolve("outside.md"), "");
        Files.writeString(folder.resolve("b.md"), "## What's `--json`?\n```sh\n# comment\n```\n");
        Files.writeString(folder.resolve("a.md"), """
            # Top
            [x](#top) [x](b.md) [x](b.md#whats---json) [x](https://etcd.io/#faq)
            [x](#bottom) [x](b.md#comment) [x](../outside.md) ![x](gone.svg) <img width="5" src="gone.png">
            """);

        assertThat(deadLinks(folder))
                .containsExactly(
                        "a.md: #bottom",
                        "a.md: b.md#comment",
                        "a.md: ../outside.md",
                        "a.md: gone.svg",
                        "a.md: gone.png");
    }

    private static List<String> deadLinks(Path folder) throws IOException {
        return markdownIn(folder)
                .flatMap(page -> Stream.of(LINK, IMAGE)
                        .flatMap(kind -> all(kind, prose(page)).stream())
                        .filter(link -> !link.matches("https?://.*") && !leadsSomewhere(folder, page, link))
                        .map(link -> folder.relativize(page) + ": " + link))
                .toList();
    }

    private static boolean leadsSomewhere(Path folder, Path page, String link) {
        var parts = link.split("#", 2);
        var target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]).normalize();
        return target.startsWith(folder)
                && Files.exists(target)
                && (parts.length == 1 || anchors(target).contains(parts[1]));
    }

    /// Returns the anchors that GitHub makes of the page's headings.
    private static List<String> anchors(Path page) {
        return all(HEADING, prose(page)).stream()
                .map(heading -> heading.toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .replace(' ', '-'))
                .toList();
    }

    private static String prose(Path page) {
        return CODE_BLOCK.matcher(Tree.text(page)).replaceAll("");
    }

    private static List<String> all(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> found.group(1)).toList();
    }

    static List<Path> pages() throws IOException {
        try (var top = Files.list(Tree.root())) {
            return Stream.concat(
                            top.filter(PagesTest::isPage),
                            markdownIn(Tree.root().resolve("docs")))
                    .toList();
        }
    }

    private static Stream<Path> markdownIn(Path folder) throws IOException {
        return files(folder).filter(PagesTest::isPage);
    }

    private static boolean isPage(Path file) {
        return file.toString().endsWith(".md");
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
