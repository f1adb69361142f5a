package dev.quorate.house;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `deploy/test all` runs every test and every story. Like that script, this reads the tags from the sources.
@Tag("house")
final class SuitesTest {
    /// The tags that keep a test out of the tests of its module.
    private static final Set<String> LEFT_OUT = Set.of("lab", "long");

    /// The first is part of `deploy/test full`, and the second measures.
    private static final Set<String> NOT_IN_PIECES = Set.of("smoke", "benchmarks");

    private static final Set<String> KINDS = Set.of("lab", "long", "slow", "programs", "house");
    /// `upgrade` needs an earlier release's package, `s3-server` is a server for tests, and `procedures` a command
    /// line for ProceduresLabTest.
    private static final Set<String> NO_STORIES = Set.of(
            "deploy/testbed/as-shipped",
            "deploy/testbed/upgrade",
            "deploy/testbed/s3-server",
            "deploy/testbed/procedures");

    private static final Pattern TAG = Pattern.compile("(?m)^ *@Tag\\(\"?([^\")]*)");
    private static final Pattern OWN_START = Pattern.compile("(?m)^ *(\\S*lab\"?|act) up |(quorate|program)\" serve ");
    private static final Pattern CLASS = Pattern.compile("(?m)^(\\w+ )*(class|record|@?interface|enum) ");

    private final List<List<String>> rows = Tree.text(Tree.root().resolve("deploy/testbed/test.d/suites.txt"))
            .lines()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .map(line -> List.of(line.split(" +", -1)))
            .toList();
    private final Set<String> suites = column(0, "about");
    private final List<Path> sources = Tree.sources().stream()
            .filter(file -> !file.endsWith("SuitesTest.java") && !file.endsWith("TestCommandTest.java"))
            .toList();

    @Test
    void every_test_belongs_to_its_module_or_to_a_suite() {
        assertThat(sources.stream()
                        .flatMap(file ->
                                faults(Tree.text(file)).stream().map(fault -> file.getFileName() + ": " + fault)))
                .isEmpty();
    }

    @Test
    void a_test_that_no_suite_would_run_is_found() {
        assertThat(faults("@Tag(\"lab\")\n@Tag(\"hosts\")\nclass A {}")).isEmpty();
        assertThat(faults("@Tag(\"lab\")\nclass A {\n@Tag(\"hosts\")\nvoid a() {}\n}"))
                .contains("needs the tag of a suite");
        assertThat(faults("class A {\n@Tag(\"chats\")\nvoid a() {}\n\n@Tag(\"long\")\nvoid b() {}\n}"))
                .contains("needs the tag of a suite");
        assertThat(faults("@Tag(\"host\")\nclass A {}")).containsExactly("unknown tag host");
        assertThat(faults("class A {\n@Test\nvoid a() { Sample.size(1, 9); }\n}"))
                .containsExactly("no suite plays its large sample");
    }

    @Test
    void every_story_belongs_to_a_suite() throws IOException {
        try (var files = Files.list(Tree.root().resolve("deploy/testbed"))) {
            assertThat(files.filter(Files::isRegularFile)
                            .filter(Files::isExecutable)
                            .map(file -> Tree.root().relativize(file).toString())
                            .filter(story -> !NO_STORIES.contains(story)))
                    .isNotEmpty()
                    .isSubsetOf(column(2, "story", "script"));
        }
    }

    /// Whoever boots a lab in another way goes without the check of acknowledged writes at its end.
    @Test
    void only_the_shared_file_boots_a_lab_or_starts_the_bot() throws IOException {
        var deploy = Tree.root().resolve("deploy");
        try (var testbed = Files.walk(deploy.resolve("testbed"));
                var bench = Files.walk(deploy.resolve("bench"))) {
            assertThat(Stream.concat(Stream.of(deploy.resolve("demo")), Stream.concat(testbed, bench))
                            .filter(Files::isRegularFile)
                            .filter(file -> OWN_START.matcher(Tree.text(file)).find()))
                    .containsExactly(deploy.resolve("testbed/story.bash"));
        }
    }

    @Test
    void every_row_is_one_that_the_script_reads() {
        assertThat(rows).allSatisfy(row -> {
            assertThat(suiteOf(row.get(0))).isIn(suites);
            assertThat(row.get(1))
                    .isIn(
                            "about", "paths", "options", "fetch", "story", "jobs", "script", "calls", "takes", "first",
                            "tests");
        });
        assertThat(column(2, "story", "script", "fetch"))
                .filteredOn(command -> command.contains("/"))
                .allSatisfy(script -> assertThat(Tree.root().resolve(script)).isExecutable());
    }

    @Test
    void every_suite_has_something_to_run() {
        var used = new HashSet<String>();
        column(0, "story", "script", "calls").forEach(name -> used.add(suiteOf(name)));
        sources.forEach(file -> used.addAll(tags(Tree.text(file))));

        assertThat(suites).isNotEmpty().isSubsetOf(used);
    }

    @Test
    void the_pieces_cover_every_suite_that_ci_chooses_from() {
        var pieces = column(0, "takes");
        var tagged =
                sources.stream().flatMap(file -> tags(Tree.text(file)).stream()).collect(Collectors.toSet());

        assertThat(column(0, "story", "script", "tests"))
                .filteredOn(name -> !name.equals("benchmarks"))
                .isSubsetOf(pieces);
        assertThat(suites).filteredOn(suite -> !NOT_IN_PIECES.contains(suite)).isSubsetOf(column(0, "paths", "calls"));
        assertThat(suites)
                .filteredOn(
                        suite -> tagged.contains(suite) && !NOT_IN_PIECES.contains(suite) && !pieces.contains(suite))
                .allSatisfy(
                        suite -> assertThat(arguments(suite, "tests")).as(suite).containsOnlyOnce("others"));
    }

    @Test
    void every_class_of_a_piece_has_the_tag_of_its_suite() {
        var tagsByFile = sources.stream().collect(Collectors.toMap(file -> file, file -> tags(Tree.text(file))));
        for (var suite : suites) {
            var tagged = sources.stream()
                    .filter(file -> tagsByFile.get(file).contains(suite))
                    .map(file -> file.getFileName().toString().replace(".java", ""))
                    .toList();

            assertThat(arguments(suite, "tests"))
                    .filteredOn(name -> !name.equals("others"))
                    .isSubsetOf(tagged);
        }
    }

    @Test
    void every_pattern_of_paths_matches_a_file() throws IOException {
        var files = new ArrayList<String>();
        for (var module : Tree.modules()) {
            try (var all = Files.walk(module)) {
                all.map(file -> Tree.root().relativize(file).toString())
                        .filter(file -> !file.contains("/target/"))
                        .forEach(files::add);
            }
        }

        assertThat(suites.stream().flatMap(suite -> arguments(suite, "paths").stream()))
                .filteredOn(pattern -> files.stream()
                        .noneMatch(Pattern.compile(pattern.replace("*", ".*")).asMatchPredicate()))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"maintenance, space", "clients keys, real-clients", "keys, deleted-keys"})
    void the_pieces_of_a_script_name_all_its_stories(String names, String script)
            throws IOException, InterruptedException {
        var file = Tree.root().resolve("deploy/testbed/" + script).toString();
        var listing = new ProcessBuilder(
                        "bash", "-c", "eval $(grep ^all_stories= \"$0\"); echo ${all_stories[*]}", file)
                .start();
        var stories = new String(listing.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .strip()
                .split(" ", -1);

        assertThat(Await.exitCode("the list of stories", listing)).isZero();
        assertThat(Stream.of(names.split(" ", -1)).flatMap(suite -> arguments(suite, "story", "script").stream()))
                .containsOnlyOnce(stories);
    }

    private static String suiteOf(String name) {
        return name.split("/", -1)[0];
    }

    /// Returns the arguments of these kinds of rows, of a suite and its pieces.
    private List<String> arguments(String suite, String... kinds) {
        return rows.stream()
                .filter(row ->
                        suiteOf(row.get(0)).equals(suite) && List.of(kinds).contains(row.get(1)))
                .flatMap(row -> row.stream().skip(2))
                .toList();
    }

    /// The formatter puts an empty line between methods, and none between the annotations of one.
    private List<String> faults(String source) {
        var ofClass = tags(CLASS.split(source, 2)[0]);
        var all = tags(source);
        var faults = new ArrayList<String>();
        all.stream()
                .filter(tag -> !KINDS.contains(tag) && !suites.contains(tag))
                .forEach(tag -> faults.add("unknown tag " + tag));
        if (all.contains("lab") && !ofClass.contains("lab")) {
            faults.add("the tag lab belongs on the class");
        }
        if (Collections.disjoint(ofClass, suites)) {
            if (isLost(ofClass) || List.of(source.split("\n\n", -1)).stream().anyMatch(part -> isLost(tags(part)))) {
                faults.add("needs the tag of a suite");
            }
            if (Collections.disjoint(all, suites) && playsSample(source)) {
                faults.add("no suite plays its large sample");
            }
        }
        return faults;
    }

    private static boolean playsSample(String source) {
        return (source.contains(" Sample.size(") || source.contains(" Sample.of("))
                && !source.contains("abstract class");
    }

    private boolean isLost(Set<String> tags) {
        return !Collections.disjoint(tags, LEFT_OUT) && Collections.disjoint(tags, suites);
    }

    private static Set<String> tags(String source) {
        return TAG.matcher(source).results().map(tag -> tag.group(1)).collect(Collectors.toSet());
    }

    private Set<String> column(int number, String... kinds) {
        return rows.stream()
                .filter(row -> List.of(kinds).contains(row.get(1)))
                .map(row -> row.get(number))
                .collect(Collectors.toSet());
    }
}
