package dev.quorate.house;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A green run means that every test ran and that each could have failed.
@Tag("house")
final class TestRulesTest {
    private static final Pattern SKIPS = Pattern.compile(
            "@(Disabled|Enabled(If|On|For)|Ignore)\\w*|\\bAssumptions\\b|\\bassum(e|ing)(That|True|False)\\b");
    private static final Pattern SLEEPS = Pattern.compile("\\b(Thread|TimeUnit\\.\\w+)\\.sleep\\(");
    private static final Pattern DEADLINES = Pattern.compile("\\b\\d+,"
            + " (TimeUnit\\.)?(SECONDS|MINUTES)\\)|\\.(join|waitFor|setSoTimeout)\\((\\d|Duration\\.of)|nanoTime\\(\\)"
            + " \\+|@Timeout");
    private static final Pattern MOCKS = Pattern.compile("^import (static )?(org\\.mockito|org\\.easymock|io\\.mockk)");

    @Test
    void no_test_is_skipped() {
        assertThat(linesOfTestsWith(SKIPS)).isEmpty();
    }

    @Test
    void no_test_sleeps() {
        assertThat(linesOfTestsWith(SLEEPS))
                .as("a test waits for a sign with a deadline, or turns a SettableClock")
                .isEmpty();
    }

    @Test
    void no_test_has_a_deadline_of_its_own() {
        assertThat(linesOfTestsWith(DEADLINES))
                .as("a test waits with Await, and gives a name to a short wait that is meant to expire")
                .isEmpty();
    }

    @Test
    void no_test_mocks() {
        assertThat(linesOfTestsWith(MOCKS)).isEmpty();
    }

    private static List<String> linesOfTestsWith(Pattern unwanted) {
        List<Path> tests = Tree.sources().stream().filter(TestRulesTest::isTest).toList();
        assertThat(tests).as("tests found below %s", Tree.root()).isNotEmpty();
        return tests.stream()
                .flatMap(file -> Tree.text(file)
                        .lines()
                        .filter(line -> unwanted.matcher(line).find())
                        .map(line -> Tree.root().relativize(file) + ": " + line.strip()))
                .toList();
    }

    /// Excludes `lab`, whose tests run on real hosts and have to wait for machines.
    private static boolean isTest(Path file) {
        String path = Tree.root().relativize(file).toString();
        return path.contains("src/test/") && !path.contains("/lab/") && !file.endsWith("TestRulesTest.java");
    }
}
