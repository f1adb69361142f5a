package dev.quorate.house;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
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
import org.junit.jupiter.api.Test;

/// `deploy/test all` runs every test and every story. Like that script, this reads the tags from the sources.
final class SuitesTest {
    /// The tags that keep a test out of the tests of its module.
    private static final Set<String> LEFT_OUT = Set.of("lab", "long");

    private static final Set<String> KINDS = Set.of("lab", "long", "slow", "programs");
    /// The first is a server for tests, and the second a command line for ProceduresLabTest.
    private static final Set<String> NO_STORIES = Set.of("deploy/testbed/s3-server", "deploy/testbed/procedures");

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
            assertThat(row.get(0)).isIn(suites);
            assertThat(row.get(1)).isIn("about", "options", "fetch", "story", "jobs", "script");
        });
        assertThat(column(2, "story", "script", "fetch"))
                .filteredOn(command -> command.contains("/"))
                .allSatisfy(script -> assertThat(Tree.root().resolve(script)).isExecutable());
    }

    @Test
    void every_suite_has_something_to_run_and_a_row_in_contributing() {
        var used = new HashSet<>(column(0, "story", "script"));
        sources.forEach(file -> used.addAll(tags(Tree.text(file))));
        var contributing = Tree.text(Tree.root().resolve("CONTRIBUTING.md"));
        assertThat(suites)
                .isNotEmpty()
                .isSubsetOf(used)
                .allMatch(suite -> contributing.contains("| `" + suite + "` |"));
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
