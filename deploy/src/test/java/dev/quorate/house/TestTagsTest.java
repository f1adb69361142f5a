package dev.quorate.house;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The tags that keep `mvn verify` working with only a JDK, and the house rules away from real servers.
@Tag("house")
final class TestTagsTest {

    /// The last three are the product's own.
    private static final Set<String> STARTERS =
            Set.of("ProcessBuilder", "EtcdBinary", "EmbeddedPostgres", "SshRouteFinder", "EtcdPrograms", "ExecPlugin");

    private static final Pattern LEFT_OUT = Pattern.compile("(?m)^@Tag\\(\"(programs|house|long|lab)\"\\)");
    private static final Pattern WORD = Pattern.compile("\\w+");

    @Test
    void a_test_that_starts_a_program_has_the_tag_programs() {
        var sources = Tree.sources().stream()
                .filter(file -> file.toString().contains("/src/test/java/"))
                .map(file -> Source.of(classNameOf(file), Tree.text(file)))
                .toList();

        assertThat(sources).isNotEmpty();
        assertThat(untaggedStarters(sources))
                .as("classes that need @Tag(\"programs\")")
                .isEmpty();
    }

    @Test
    void a_program_is_also_found_behind_fixtures() {
        assertThat(untaggedStarters(List.of(
                        Source.of("a.Server", "new ProcessBuilder()"),
                        Source.of("b.Bot", "import a.Server;"),
                        Source.of("b.BotTest", "new Bot()"),
                        Source.of("b.TaggedTest", "@Tag(\"programs\")\nnew Bot()"),
                        Source.of("b.CommentTest", "/// Needs no Bot."),
                        Source.of("c.OtherBotTest", "new Bot()"))))
                .containsExactly("b.BotTest");
    }

    @Test
    void every_house_rule_has_the_tag_house() {
        assertThat(Tree.javaFiles(Tree.root().resolve("deploy/src/test/java/dev/quorate/house")))
                .filteredOn(file -> file.toString().endsWith("Test.java"))
                .isNotEmpty()
                .allMatch(file -> Tree.text(file).contains("\n@Tag(\"house\")\n"));
    }

    private static List<String> untaggedStarters(List<Source> sources) {
        var others = new ArrayList<>(sources);
        var starters =
                new ArrayDeque<>(sources.stream().filter(Source::startsProgram).toList());
        others.removeIf(Source::startsProgram);
        var untagged = new ArrayList<String>();
        while (!starters.isEmpty()) {
            var starter = starters.remove();
            if (starter.simpleName().endsWith("Test")
                    && !LEFT_OUT.matcher(starter.code()).find()) {
                untagged.add(starter.name());
            }
            others.stream().filter(other -> other.uses(starter)).forEach(starters::add);
            others.removeIf(other -> other.uses(starter));
        }
        return untagged;
    }

    private static String classNameOf(Path file) {
        return file.toString().replaceAll(".*/src/test/java/|\\.java$", "").replace('/', '.');
    }

    private record Source(String packageName, String simpleName, String code, Set<String> words) {

        static Source of(String name, String text) {
            var code = text.replaceAll("///.*", "");
            var words = WORD.matcher(code).results().map(MatchResult::group).collect(Collectors.toSet());
            var dot = name.lastIndexOf('.');
            return new Source(name.substring(0, dot), name.substring(dot + 1), code, words);
        }

        String name() {
            return packageName + "." + simpleName;
        }

        boolean startsProgram() {
            return !Collections.disjoint(words, STARTERS);
        }

        boolean uses(Source other) {
            return words.contains(other.simpleName)
                    && (packageName.equals(other.packageName) || code.contains(other.name()));
        }
    }
}
