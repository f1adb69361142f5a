package dev.quorate.deploy.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which pieces of the suites `deploy/test changed` runs.
@Tag("programs")
@Tag("slow")
final class ChangedSuitesTest {
    private StubbedCheckout checkout;

    @BeforeEach
    void a_repository_with_five_pieces(@TempDir Path folder) throws IOException, InterruptedException {
        checkout = StubbedCheckout.in(folder);
        checkout.write("deploy/testbed/test.d/suites.txt", """
            chats          about    one piece
            chats          paths    chat/*
            chats          takes    300
            crashes        about    three pieces
            crashes        paths    runner/* engine/*
            crashes        options  -Dseconds=12
            crashes/first  takes    300
            crashes/first  options  -Dfirst
            crashes/first  first    detect/*
            crashes/first  tests    KillTest
            crashes/rest   takes    300
            crashes/rest   tests    others
            crashes/hosts  takes    300
            crashes/hosts  fetch    deploy/lab fetch --crashes
            crashes/hosts  story    deploy/testbed/story
            store          about    one piece
            store          paths    store/*
            store          takes    300
            benchmarks     about    no piece
            """);
        checkout.write("deploy/src/test/java/KillTest.java", "@Tag(\"crashes\")");
        checkout.write("deploy/src/test/java/FreezeTest.java", "@Tag(\"crashes\")");
        checkout.program("deploy/testbed/story", "echo played");

        checkout.commit();
    }

    @Test
    void the_suite_with_most_changed_files_leads_and_each_gets_a_piece_before_one_gets_two()
            throws IOException, InterruptedException {
        checkout.write("runner/a/A.java", "");
        checkout.write("engine/B.java", "");
        checkout.commit();
        checkout.write("store/NotCommitted.java", "");

        assertThat(choice()).containsExactly("crashes/rest", "store", "crashes/hosts");
        assertThat(choice("HEAD")).startsWith("store");
    }

    @Test
    void one_changed_file_puts_a_piece_before_the_suites_with_many() throws IOException, InterruptedException {
        for (var file : List.of(
                "chat/A.java", "chat/B.java", "store/A.java", "store/B.java", "runner/A.java", "detect/A.java")) {
            checkout.write(file, "");
        }

        assertThat(choice("HEAD")).startsWith("crashes/first");
    }

    @Test
    void a_changed_test_calls_for_its_own_piece_and_a_page_for_none() throws IOException, InterruptedException {
        checkout.write("deploy/src/test/java/FreezeTest.java", "@Tag(\"crashes\") // changed");
        checkout.write("chat/README.md", "");

        assertThat(passes("changed", "--list").lines().filter(line -> !line.endsWith("in rotation")))
                .singleElement()
                .asString()
                .startsWith("crashes/rest");
    }

    @Test
    void the_rotation_reaches_every_piece_and_no_benchmark() throws IOException, InterruptedException {
        var leading = new ArrayList<String>();
        for (var commits = 0; commits < 5; commits++) {
            checkout.commit();
            leading.add(choice().getFirst());
        }

        assertThat(leading)
                .containsExactlyInAnyOrder("chats", "crashes/first", "crashes/rest", "crashes/hosts", "store");
    }

    @Test
    void a_piece_runs_only_its_own_tests_options_downloads_and_stories() throws IOException, InterruptedException {
        assertThat(passes("crashes/first"))
                .contains("-Dseconds=12 -Dfirst -Dtest=KillTest\n")
                .doesNotContain("played", "--crashes");
        assertThat(passes("crashes/rest")).contains("-Dseconds=12 -Dtest=FreezeTest\n");
        assertThat(passes("crashes/hosts")).contains("played", "--crashes").doesNotContain("-Dtest.groups");
        assertThat(passes("crashes")).contains("-Dseconds=12\n", "played", "--crashes");
    }

    @Test
    void a_piece_that_fails_is_not_repeated_and_fails_the_command() throws IOException, InterruptedException {
        checkout.write("runner/A.java", "");
        checkout.program("deploy/testbed/story", "echo lost a write; exit 1");

        var ended = checkout.run("test", "changed");

        assertThat(ended.code()).isEqualTo(1);
        assertThat(ended.said())
                .containsOnlyOnce("lost a write")
                .contains("crashes/first: tests: ok", "failed: crashes/hosts");
    }

    @Test
    void a_piece_that_might_not_end_in_time_is_named_and_a_shorter_one_still_runs()
            throws IOException, InterruptedException {
        checkout.write("deploy/testbed/test.d/suites.txt", """
            long   about  leads the choice
            long   takes  600
            long   first  detect/*
            long   story  deploy/testbed/story long
            short  about  follows
            short  takes  100
            short  story  deploy/testbed/story short
            """);
        checkout.program("deploy/testbed/story", "echo played $1");
        checkout.write("detect/A.java", "");

        assertThat(passes("changed", "--within=1700"))
                .contains("played short", "LEFT OUT: long, for lack of time. To run one: deploy/test long")
                .doesNotContain("played long");
        assertThat(passes("changed", "--within=2700"))
                .contains("played long", "played short")
                .doesNotContain("LEFT OUT");
        assertThat(passes("changed", "--within=-60"))
                .contains("LEFT OUT: long short,")
                .doesNotContain("played");
    }

    @Test
    void a_time_that_is_no_number_is_refused() throws IOException, InterruptedException {
        var ended = checkout.run("test", "changed", "--within=10m");

        assertThat(ended.code()).isEqualTo(2);
        assertThat(ended.said()).contains("--within takes a number of seconds, not '10m'.");
    }

    @Test
    void an_unknown_commit_is_refused() throws IOException, InterruptedException {
        var ended = checkout.run("test", "changed", "mian");

        assertThat(ended.code()).isEqualTo(2);
        assertThat(ended.said()).contains("'mian' is no commit.");
    }

    private List<String> choice(String... since) throws IOException, InterruptedException {
        var arguments = new ArrayList<>(List.of("changed", "--list"));
        arguments.addAll(List.of(since));
        return passes(arguments.toArray(String[]::new))
                .lines()
                .map(line -> line.split(" ", 2)[0])
                .toList();
    }

    private String passes(String... arguments) throws IOException, InterruptedException {
        var ended = checkout.run("test", arguments);
        assertThat(ended.code()).as(ended.said()).isZero();
        return ended.said();
    }
}
