package dev.quorate.deploy.scripts;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the scripts that people call first, `deploy/demo` and `deploy/test`, in a separate checkout. The lab, the
/// bot, Maven and apt are stubs that print how they were called, and every user is root.
final class FreshMachineTest {
    private static final String SERVES =
            "[ $1 = chat ] || { echo ' ready, ' >&2; exec tail -f /dev/null; }; echo Calling alice.";

    private static final String USERS_PATH = "/usr/local/bin:/usr/bin:/bin:/usr/local/games:/usr/games";

    private final Path scripts = Path.of(System.getProperty("basedir", "."));

    @TempDir
    Path temporary;

    @BeforeEach
    void a_checkout_with_a_build() throws IOException {
        Files.createDirectories(temporary.resolve("deploy/target/lib"));
        Files.createDirectories(temporary.resolve("bin"));
        Files.createDirectories(temporary.resolve("deploy/tools"));
        Files.createDirectories(temporary.resolve("deploy/testbed"));
        for (var name : new String[] {
            "demo", "test", "tools/prepare.bash", "tools/java.bash", "tools/download.bash", "tools/etcd-binary"
        }) {
            Files.copy(scripts.resolve(name), temporary.resolve("deploy").resolve(name));
        }
        Files.createFile(temporary.resolve("deploy/target/lib/deploy-0.1.0.jar"));
        program("deploy/lab", "echo lab \"$@\"; mkdir -p \"$QUORATE_LAB_STATE\"");
        program("deploy/quorate", SERVES);
        program("deploy/testbed/benchmarks", "exit 0");
        program("bin/shellcheck", "exit 0");
        program("bin/go", "exit 0");
        program("bin/jq", "exit 0");
        program("bin/rpmbuild", "exit 0");
        program("bin/tinyproxy", "exit 0");
        program("bin/gofmt", "exit 0");
        Files.createDirectories(temporary.resolve("deploy/bench/large.d/load"));
        program("bin/id", "echo 0");
        program("bin/mvn", "echo mvn \"$@\"");
        program("bin/apt-get", "exit 1");
        program("deploy/tools/backup-tool", "echo /bin/true");
        program("deploy/tools/prometheus-binary", "echo /bin/true");
    }

    private void program(String name, String does) throws IOException {
        var file = Files.writeString(temporary.resolve(name), "#!/bin/sh\n" + does + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private ScriptResult run(String script) throws IOException, InterruptedException {
        return run(System.getenv("PATH"), "bash", temporary + "/deploy/" + script);
    }

    private ScriptResult test(String... scope) throws IOException, InterruptedException {
        program("deploy/tools/etcd-binary", "echo /bin/true");
        var line = Stream.concat(Stream.of("bash", temporary + "/deploy/test"), Stream.of(scope));
        return run(System.getenv("PATH"), line.toArray(String[]::new));
    }

    private ScriptResult run(String path, String... line) throws IOException, InterruptedException {
        var command = new ProcessBuilder(line);
        var environment = command.environment();
        environment.put("PATH", temporary.resolve("bin") + ":" + path);
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("XDG_CACHE_HOME", temporary.resolve("cache").toString());
        environment.put("QUORATE_LAB_STATE", temporary.resolve("lab").toString());
        environment.remove("QUORATE_ETCD");
        return ScriptResult.of(command);
    }

    /// The hosts keep running after the user leaves the chat, and need their state folder even below /tmp.
    @Test
    void the_demo_removes_no_folder_of_a_lab_that_is_up() throws IOException, InterruptedException {
        assertThat(run("demo").code()).isZero();
        assertThat(temporary.resolve("lab")).exists();
    }

    @Test
    void the_demo_shows_the_end_of_the_log_of_a_bot_that_does_not_start() throws IOException, InterruptedException {
        program("deploy/quorate", "echo 'ERROR the port is taken' >&2; echo ' at a.b.C' >&2; exit 1");
        var ended = run("demo");
        assertThat(ended.code()).isEqualTo(1);
        assertThat(ended.said()).endsWith("ERROR the port is taken\n at a.b.C\n");
    }

    @Test
    void the_test_command_names_the_tests_that_it_leaves_out() throws IOException, InterruptedException {
        var ended = test();
        assertThat(ended.code()).isZero();
        assertThat(ended.said())
                .contains("-Dtest.excludedGroups=patient ", "LEFT OUT", "deploy/test all")
                .doesNotContain("-Plong")
                .endsWith("\n8 passed, 0 failed\n");
    }

    @Test
    void all_leaves_out_nothing() throws IOException, InterruptedException {
        program("deploy/testbed/places", "exit 0");
        assertThat(test("all").said())
                .containsPattern("-Plab .* -Dtest.excludedGroups= ")
                .contains("-Plong", "deploy/testbed/diagnoses")
                .doesNotContain("LEFT OUT")
                .endsWith("\n11 passed, 0 failed\n");
    }

    @Test
    void a_story_that_fails_beside_others_fails_the_test_command() throws IOException, InterruptedException {
        program("deploy/demo", "exit 0");
        program("deploy/lab", "[ \"$3\" != bash ] || { shift 2; exec \"$@\"; }");
        program("deploy/testbed/proof", "echo lost; exit 1");
        program("deploy/testbed/diagnoses", "echo diagnosed");
        program("deploy/testbed/first-run", "echo installed");
        var ended = test();
        assertThat(ended.code()).isEqualTo(1);
        assertThat(ended.said())
                .contains("installed\nlost\nFAILED: deploy/testbed/proof --short\ndiagnosed\n")
                .endsWith("\n7 passed, 1 failed\n");
    }

    @Test
    void every_benchmark_is_run_and_one_that_fails_fails_the_test_command() throws IOException, InterruptedException {
        withBenchmarks();
        program("deploy/bench/new", "# Smallest run: 1\n# Smallest run: 2 --large\necho rotten; [ $# = 1 ]");
        var ended = test();
        assertThat(ended.code()).isEqualTo(1);
        assertThat(ended.said())
                .containsPattern("ok, \\d+ s: deploy/bench/new 1\n")
                .containsPattern("FAILED, \\d+ s: deploy/bench/new 2 --large\nrotten\n")
                .contains("failed: each benchmark works");
    }

    @Test
    void a_benchmark_without_a_smallest_run_fails_the_test_command() throws IOException, InterruptedException {
        withBenchmarks();
        program("deploy/bench/new", "exit 0");
        assertThat(test().said()).contains("deploy/bench/new is never tested", "failed: each benchmark works");
    }

    private void withBenchmarks() throws IOException {
        Files.createDirectories(temporary.resolve("deploy/testbed/real-clients.d"));
        for (var name : new String[] {"testbed/benchmarks", "testbed/real-clients.d/fetch.bash"}) {
            Files.copy(scripts.resolve(name), temporary.resolve("deploy").resolve(name), REPLACE_EXISTING);
        }
        Files.createDirectories(temporary.resolve("cache/quorate/kubernetes-1.34.3"));
        program("cache/quorate/kubernetes-1.34.3/kube-apiserver", "exit 0");
        program("deploy/lab", "[ \"$3\" != timeout ] || { shift 2; exec \"$@\"; }");
    }

    @Test
    void a_linter_that_fails_beside_the_build_fails_the_test_command() throws IOException, InterruptedException {
        program("bin/shellcheck", "echo SC2086; exit 1");
        var ended = test();
        assertThat(ended.code()).isEqualTo(1);
        assertThat(ended.said()).contains("SC2086\n", "failed: shell scripts\n");
    }

    @Test
    void nothing_is_tested_after_a_build_that_failed() throws IOException, InterruptedException {
        program("bin/mvn", "exit 1");
        var ended = test();
        assertThat(ended.code()).isEqualTo(1);
        assertThat(ended.said()).endsWith("\n0 passed, 1 failed\n");
    }

    @Test
    void the_test_command_ends_with_the_slowest_classes() throws IOException, InterruptedException {
        program("bin/mvn", """
            sleep 0.05 && mkdir -p deploy/target/surefire-reports && cd deploy/target/surefire-reports
            echo 'Tests run: 2, Failures: 0, Time elapsed: 9.512 s -- in dev.quorate.a.ShortTest' >a.txt
            echo 'Tests run: 1, Failures: 1, Time elapsed: 120.3 s <<< FAILURE! -- in dev.quorate.b.LongTest' >b.txt\
            """);
        assertThat(test("quick").said()).contains("classes:\n   120 s  b.LongTest\n     9 s  a.ShortTest\n");
    }

    @Test
    void etcd_is_fetched_also_where_apt_has_no_lists_of_packages_yet() throws IOException, InterruptedException {
        program("bin/etcd", "exit 1");
        program("bin/apt-get", """
            case $2 in
              update) touch "$XDG_CACHE_HOME/updated" ;;
              download) [ -e "$XDG_CACHE_HOME/updated" ] && touch etcd-server_3.4_amd64.deb ;;
            esac\
            """);
        program("bin/dpkg-deb", "mkdir -p \"$3/usr/bin\" && ln -s /bin/true \"$3/usr/bin/etcd\"");
        assertThat(run("tools/etcd-binary"))
                .isEqualTo(new ScriptResult(0, temporary + "/cache/quorate/etcd/usr/bin/etcd\n"));
    }

    /// After such an su, dpkg would refuse to install anything, and debootstrap, nft and mkfs would not be found.
    @Test
    void after_su_without_a_dash_root_s_programs_are_found_all_the_same() throws IOException, InterruptedException {
        program("deploy/tools/etcd-binary", "echo /bin/true");
        program("bin/mvn", "echo \"looks in $PATH.\"");
        assertThat(run(USERS_PATH, "bash", temporary + "/deploy/test").said()).contains(":/usr/sbin:/sbin.\n");
        program("bin/uname", "echo \"$PATH\"");
        assertThat(run(USERS_PATH, "bash", scripts + "/lab", "status").said())
                .contains(" runs ", ":/usr/sbin:/sbin.\n");
    }
}
