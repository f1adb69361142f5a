package dev.quorate.deploy.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What `deploy/test` runs, and that no failure gets past it.
@Tag("programs")
@Tag("slow")
final class TestCommandTest {
    private StubbedCheckout checkout;

    @BeforeEach
    void a_checkout_with_three_suites(@TempDir Path folder) throws IOException {
        checkout = StubbedCheckout.in(folder);
        checkout.write("deploy/testbed/test.d/suites.txt", """
            smoke    about    the least
            smoke    fetch    deploy/lab fetch
            stories  about    three stories
            stories  fetch    deploy/lab fetch --etcd 3.6.17
            stories  story    deploy/testbed/first --short
            stories  story    deploy/testbed/second
            stories  script   deploy/testbed/third
            random   about    many seeds
            random   options  -Dseeds=9
            random   takes    900 estimated
            """);
        checkout.write("deploy/src/test/java/SmokeTest.java", "@Tag(\"lab\") @Tag(\"smoke\")");
        checkout.write("runbooks/src/test/java/SeedsTest.java", "@Tag(\"random\")");
        checkout.program("deploy/testbed/first", "echo played first \"$@\"");
        checkout.program("deploy/testbed/second", "echo played second");
        checkout.program("deploy/testbed/third", "echo played third");
    }

    private String passes(String... arguments) throws IOException, InterruptedException {
        return endsWith(0, arguments);
    }

    private String endsWith(int code, String... arguments) throws IOException, InterruptedException {
        var ended = checkout.run("test", arguments);
        assertThat(ended.code()).as(ended.said()).isEqualTo(code);
        return ended.said();
    }

    @Test
    void without_words_it_builds_once_needs_no_root_and_ends_with_what_it_left_out()
            throws IOException, InterruptedException {
        checkout.program("bin/id", "echo 1000");

        assertThat(passes())
                .containsOnlyOnce("-DskipTests")
                .containsOnlyOnce("-Pprograms")
                .containsPattern("\nLEFT OUT: the linters, .*deploy/test rest\n1 passed, 0 failed\n$")
                .doesNotContain("-Plint", "-Phouse", "-Plab", "groups=slow", "lab fetch", "NOT RUN");
    }

    @Test
    void full_times_its_parts_builds_no_etcd_and_names_what_it_leaves_out() throws IOException, InterruptedException {
        assertThat(passes("full"))
                .containsOnlyOnce("-DskipTests")
                .containsSubsequence(
                        "-Plint",
                        "-Phouse",
                        "-Pprograms",
                        "groups=slow",
                        "groups=lab & smoke",
                        "LEFT OUT: the suites stories random.")
                .containsPattern("\\d+ s  ok +fast tests\n")
                .doesNotContain("--etcd", "played", "sample=large -Dseeds");
    }

    @Test
    void ci_runs_each_part_of_full_once_and_then_the_pieces() throws IOException, InterruptedException {
        checkout.copy("../.ci/run");

        var ended = checkout.run("../.ci/run");

        assertThat(ended.code()).as(ended.said()).isZero();
        var parts = List.of("-Plint", "-Phouse", "-Pprograms", "groups=slow", "groups=lab & smoke", "groups=random");
        assertThat(ended.said()).containsSubsequence(parts);
        parts.forEach(part -> assertThat(ended.said()).containsOnlyOnce(part));
    }

    @Test
    void ci_begins_no_piece_that_could_outlast_it() throws IOException, InterruptedException {
        checkout.copy("../.ci/run");
        // Bash counts on from this value, so the run seems to have begun an hour ago.
        checkout.program("late-ci", """
            exec bash -c 'SECONDS=3600; source "$0"' "$(dirname "$0")/.ci/run"
            """);

        var ended = checkout.run("../late-ci");

        assertThat(ended.code()).as(ended.said()).isZero();
        assertThat(ended.said())
                .contains("groups=lab & smoke", "LEFT OUT: random, for lack of time.")
                .doesNotContain("groups=random");
    }

    @ParameterizedTest
    @CsvSource({"mvn, -Plint", "shellcheck, --check-sourced", "actionlint, workflows", "mvn, -Phouse"})
    void an_early_failure_ends_ci_and_full_before_any_other_test(String program, String argument)
            throws IOException, InterruptedException {
        checkout.copy("../.ci/run");
        checkout.program(
                "bin/" + program, "case $* in *" + argument + "*) exit 1; esac\n" + StubbedCheckout.MAVEN_PASSES);

        assertThat(List.of(checkout.run("../.ci/run"), checkout.run("test", "full")))
                .allSatisfy(ended -> {
                    assertThat(ended.code()).as(ended.said()).isEqualTo(1);
                    assertThat(ended.said()).endsWith(" 1 failed\n").doesNotContain("-Pprograms", "-Dtest.groups");
                });
    }

    @Test
    void the_rotation_has_a_piece_that_lints_the_whole_tree_without_root() throws IOException, InterruptedException {
        checkout.copy("testbed/test.d/suites.txt");
        checkout.program("bin/id", "echo 1000");

        assertThat(passes("changed", "--list")).containsPattern("(?m)^linters .* in rotation$");
        assertThat(passes("linters")).contains("-Plint -fae clean verify");
    }

    @Test
    void the_last_line_counts_the_tests_and_only_a_failed_class_shows_its_log()
            throws IOException, InterruptedException {
        mavenReports("""
            echo 'an expected error' >dev.quorate.a.GoodTest-output.txt
            echo 'the cause' >dev.quorate.b.BadTest-output.txt
            echo '[INFO] Tests run: 7, Failures: 0, Errors: 0, Skipped: 0, Time elapsed: 1 s -- in dev.quorate.a.GoodTest'
            echo '[INFO] Tests run: 7, Failures: 0, Errors: 0, Skipped: 0'
            echo '[ERROR] Tests run: 5, Failures: 2, Errors: 1, Skipped: 0, Time elapsed: 1 s <<< FAILURE! -- in dev.quorate.b.BadTest'
            echo '[ERROR] Tests run: 5, Failures: 2, Errors: 1, Skipped: 0'
            """);

        assertThat(endsWith(1))
                .contains(" 7 tests, last in a.GoodTest\n", "the cause\n")
                .doesNotContain("an expected error")
                .endsWith("\n9 passed, 3 failed\n");
    }

    @Test
    void several_classes_share_one_start_of_maven_and_each_must_run() throws IOException, InterruptedException {
        checkout.write("bot-core/gate/src/test/java/OtherTest.java", "");
        checkout.write("bot-core/gate/src/test/java/SilentTest.java", "");
        checkout.program(
                "bin/mvn",
                "printf '[INFO] Tests run: 1, Time elapsed: 1 s -- in a.%s\\n' SeedsTest OtherTest\n"
                        + StubbedCheckout.MAVEN_PASSES);

        assertThat(passes("SeedsTest#one", "OtherTest"))
                .containsOnlyOnce("mvn ")
                .contains("-pl bot-core/gate,runbooks -am -Dtest=SeedsTest#one,OtherTest ");
        assertThat(passes("SeedsTest,SmokeTest"))
                .containsPattern("-Plab .*-Dtest=SmokeTest\n")
                .contains("-Dtest=SeedsTest ");
        assertThat(endsWith(1, "SeedsTest", "SilentTest#misspelled"))
                .contains("No test of SilentTest#misspelled has run.");
        assertThat(endsWith(2, "SeedsTest", "NoTest"))
                .contains("'NoTest' is neither")
                .doesNotContain("mvn");
    }

    @Test
    void a_slow_class_is_named_unless_it_has_its_tag_or_the_whole_run_was_slow()
            throws IOException, InterruptedException {
        checkout.write("deploy/src/test/java/a/ShortTest.java", "");
        checkout.write("deploy/src/test/java/a/LongTest.java", "");
        checkout.write("deploy/src/test/java/a/TaggedTest.java", "@Tag(\"slow\")");
        var report =
                "printf 'Tests run: 1, Time elapsed: %s s -- in dev.quorate.a.%sTest\\n' >a.txt 9.5 Short 21.5 Long ";

        mavenReports(report + "30 Tagged");
        assertThat(endsWith(1)).contains("lack @Tag(\"slow\"):\n    21 s  a.LongTest\n\n");
        mavenReports(report + "3,000 Tagged");
        assertThat(endsWith(1)).doesNotContain("lack @Tag");
    }

    @Test
    void only_a_piece_that_passes_has_its_time_recorded() throws IOException, InterruptedException {
        var table = checkout.root().resolve("deploy/testbed/test.d/suites.txt");
        checkout.program("bin/mvn", "echo '[INFO] BUILD FAILURE'");
        endsWith(1, "random", "--record");
        assertThat(table).content().contains("takes    900 estimated\n");

        checkout.program("bin/mvn", StubbedCheckout.MAVEN_PASSES);
        passes("random", "--record");
        assertThat(table).content().containsPattern("random   takes    \\d+\n").doesNotContain("900");
    }

    /// The reports must be newer than the start of the run.
    private void mavenReports(String commands) throws IOException {
        checkout.program(
                "bin/mvn",
                "sleep 0.05 && mkdir -p deploy/target/surefire-reports && cd deploy/target/surefire-reports\n"
                        + commands);
    }

    @Test
    void all_runs_every_suite_once() throws IOException, InterruptedException {
        assertThat(passes("all"))
                .containsOnlyOnce("-Dtest.groups=lab & smoke")
                .containsOnlyOnce("played first --short")
                .containsOnlyOnce("played second")
                .containsOnlyOnce("played third")
                .containsPattern("-pl runbooks -am -Dtest.groups=random .*-Dtest.sample=large -Dseeds=9")
                .doesNotContain("LEFT OUT");
    }

    @Test
    void a_suite_builds_only_after_an_edit_and_fetches_only_its_own() throws IOException, InterruptedException {
        passes();
        assertThat(passes("random")).doesNotContain("-DskipTests", "lab fetch");
        checkout.write("runbooks/src/test/java/NewTest.java", "");
        assertThat(passes("random")).contains("-DskipTests");
    }

    @Test
    void one_story_or_class_runs_alone() throws IOException, InterruptedException {
        assertThat(passes("stories", "second"))
                .contains("played second")
                .doesNotContain("played first", "played third");
        assertThat(passes("stories", "first", "--other")).contains("played first --other\n");
        assertThat(passes("SeedsTest#one", "-Dseeds=1"))
                .containsPattern("-pl runbooks -am -Dtest=SeedsTest#one .* -Dseeds=1\n");
    }

    @Test
    void an_unknown_name_is_refused_before_any_build() throws IOException, InterruptedException {
        assertThat(endsWith(2, "storys"))
                .contains("neither a suite nor a test class", "three stories")
                .doesNotContain("mvn");
        assertThat(endsWith(2, "stories", "SeedsTest"))
                .contains("has no test class or story")
                .doesNotContain("mvn");
    }

    @Test
    void an_edit_removes_the_stale_classes_and_their_users_and_no_others() throws IOException, InterruptedException {
        checkout.write("runbooks/src/main/java/a/Edited.java", "");
        checkout.write("runbooks/src/main/java/a/Other.java", "");
        checkout.write("deploy/src/test/java/b/User.java", "");
        var edited = checkout.write("runbooks/target/classes/a/Edited.class", "a/Edited");
        var deleted = checkout.write("runbooks/target/classes/a/Deleted.class", "a/Deleted");
        var other = checkout.write("runbooks/target/classes/a/Other.class", "a/Other");
        var user = checkout.write("deploy/target/test-classes/b/User.class", "b/User");
        var inner = checkout.write("deploy/target/test-classes/b/User$1.class", "b/User$1 a/Edited");
        Files.setLastModifiedTime(edited, FileTime.fromMillis(0));

        passes("SeedsTest");

        assertThat(new Path[] {edited, deleted, other, user, inner})
                .filteredOn(file -> Files.exists(file))
                .containsExactly(other);
    }

    @Test
    void a_module_that_fails_hides_nothing_and_fails_the_command_though_maven_exits_0()
            throws IOException, InterruptedException {
        checkout.program(
                "bin/mvn",
                "case $* in *--fail-never*-Pprograms*) echo '[INFO] Tests run: 1'; echo '[INFO] BUILD FAILURE';"
                        + " exit 0; esac\n"
                        + StubbedCheckout.MAVEN_PASSES);
        assertThat(endsWith(1, "full")).contains("failed: fast tests\n", "smoke: tests on real hosts: ok");
    }

    @Test
    void failures_that_maven_was_told_to_ignore_still_fail_the_command() throws IOException, InterruptedException {
        checkout.program(
                "bin/mvn",
                "echo '[ERROR] Tests run: 5, Failures: 2, Errors: 0, Skipped: 0'\n" + StubbedCheckout.MAVEN_PASSES);

        assertThat(endsWith(1, "-Dmaven.test.failure.ignore=true"))
                .endsWith("failed: fast tests\n4 passed, 2 failed\n");
    }

    @Test
    void a_choice_that_matches_no_test_fails() throws IOException, InterruptedException {
        checkout.program("bin/mvn", "echo '[INFO] Tests run: 0'; echo '[INFO] BUILD SUCCESS'");
        assertThat(endsWith(1, "SeedsTest#misspelled")).contains("No test has run.");
    }

    @Test
    void a_story_that_fails_beside_others_fails_the_command() throws IOException, InterruptedException {
        checkout.program("deploy/testbed/first", "echo lost; exit 1");
        assertThat(endsWith(1, "stories"))
                .contains("lost\n", "played second", "played third")
                .endsWith("failed: stories: deploy/testbed/first --short\n2 passed, 1 failed\n");
    }

    @Test
    void a_download_that_fails_fails_its_suite() throws IOException, InterruptedException {
        checkout.program("deploy/lab", "exit 1");
        assertThat(endsWith(1, "stories"))
                .contains("failed: stories: downloads")
                .doesNotContain("played");
    }

    @Test
    void without_root_the_hosts_are_named_as_not_run_which_fails_in_ci() throws IOException, InterruptedException {
        checkout.program("bin/id", "echo 1000");
        assertThat(endsWith(1, "full")).contains("NOT RUN  smoke: real hosts", "slow tests: ok");
    }

    @Test
    void a_linter_that_fails_fails_the_command() throws IOException, InterruptedException {
        checkout.program("bin/shellcheck", "echo SC2086; exit 1");
        assertThat(endsWith(1, "rest")).contains("SC2086\n").containsPattern("failed: .*ShellCheck\n");
    }

    @Test
    void nothing_is_tested_after_a_build_that_failed() throws IOException, InterruptedException {
        checkout.program("bin/mvn", "exit 1");
        assertThat(endsWith(1, "all")).endsWith("\n0 passed, 1 failed\n");
    }

    @Test
    void it_lists_the_slowest_classes() throws IOException, InterruptedException {
        mavenReports("""
            echo 'Tests run: 2, Failures: 0, Time elapsed: 9.512 s -- in dev.quorate.a.ShortTest' >a.txt
            echo 'Tests run: 1, Failures: 1, Time elapsed: 120.3 s <<< FAILURE! -- in dev.quorate.b.LongTest' >b.txt\
            """);
        assertThat(endsWith(1, "slow")).contains("classes:\n   120 s  b.LongTest\n     9 s  a.ShortTest\n");
    }

    @Test
    void every_benchmark_is_run_and_one_that_fails_fails_the_suite() throws IOException, InterruptedException {
        withBenchmarks();
        checkout.program("deploy/bench/new", "# Smallest run: 1\n# Smallest run: 2 --large\necho rotten; [ $# = 1 ]");
        assertThat(endsWith(1, "benchmarks"))
                .containsPattern("ok, \\d+ s: deploy/bench/new 1\n")
                .containsPattern("FAILED, \\d+ s: deploy/bench/new 2 --large\nrotten\n");
    }

    @Test
    void a_benchmark_without_a_smallest_run_fails_the_suite() throws IOException, InterruptedException {
        withBenchmarks();
        checkout.program("deploy/bench/new", "exit 0");
        assertThat(endsWith(1, "benchmarks")).contains("deploy/bench/new is never tested");
    }

    private void withBenchmarks() throws IOException {
        checkout.copy("testbed/benchmarks", "testbed/real-clients.d/fetch.bash", "testbed/test.d/suites.txt");
        checkout.write("deploy/bench/large.d/load/go.mod", "");
        checkout.program("bin/go", "exit 0");
        checkout.program("bin/gofmt", "exit 0");
        checkout.program("cache/quorate/kubernetes-1.34.3/kube-apiserver", "exit 0");
    }
}
