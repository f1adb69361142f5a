package dev.quorate.house;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The pages name tests as proof; each of them is there.
@Tag("house")
final class NamedTestsTest {
    private static final Pattern TEST = Pattern.compile("`(?:[a-z.]+\\.)?([A-Z][A-Za-z0-9]+Test)`");

    @Test
    void every_test_that_a_page_names_exists() throws IOException {
        var named = new TreeSet<String>();
        try (var docs = Files.walk(Tree.root().resolve("docs"))) {
            var pages = docs.filter(file -> file.toString().endsWith(".md"));
            for (var page :
                    Stream.concat(Stream.of(FaultMatrixTest.PAGE), pages).toList()) {
                TEST.matcher(Files.readString(page)).results().forEach(found -> named.add(found.group(1)));
            }
        }
        assertThat(named).hasSizeGreaterThan(30);
        assertThat(named).isSubsetOf(tests());
    }

    private static Set<String> tests() throws IOException {
        try (var files = Files.walk(Tree.root())) {
            return files.filter(file -> file.toString().contains("src/test/java"))
                    .map(Path::getFileName)
                    .map(Path::toString)
                    .filter(name -> name.endsWith("Test.java"))
                    .map(name -> name.replace(".java", ""))
                    .collect(Collectors.toSet());
        }
    }
}
