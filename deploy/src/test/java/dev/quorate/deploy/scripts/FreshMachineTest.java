package dev.quorate.deploy.scripts;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the scripts that people call first do on a machine that has nothing yet.
@Tag("programs")
final class FreshMachineTest {
    private static final String USERS_PATH = "/usr/local/bin:/usr/bin:/bin:/usr/local/games:/usr/games";

    @TempDir
    Path temporary;

    private StubbedCheckout checkout;

    @BeforeEach
    void a_checkout_with_a_build() throws IOException {
        checkout = StubbedCheckout.in(temporary);
    }

    /// The hosts keep running after the user leaves the chat, and need their state folder even below /tmp.
    @Test
    void the_demo_removes_no_folder_of_a_lab_that_is_up() throws IOException, InterruptedException {
        assertThat(checkout.run("demo").code()).isZero();
        assertThat(temporary.resolve("lab")).exists();
    }

    @Test
    void the_demo_shows_the_end_of_the_log_of_a_bot_that_does_not_start() throws IOException, InterruptedException {
        checkout.program("deploy/quorate", "echo 'ERROR the port is taken' >&2; echo ' at a.b.C' >&2; exit 1");
        var ended = checkout.run("demo");
        assertThat(ended.code()).isEqualTo(1);
        assertThat(ended.said()).endsWith("ERROR the port is taken\n at a.b.C\n");
    }

    @Test
    void the_demo_shows_the_progress_and_the_errors_of_its_build() throws IOException, InterruptedException {
        Files.delete(temporary.resolve("deploy/target/lib/deploy-0.1.0.jar"));
        checkout.program("bin/mvn", """
            echo '[INFO] Building Quorate: bot-core 0.3.0       [2/15]'
            echo '[INFO] Copying 3 resources'
            echo '[INFO] Compiling 708 source files with javac'
            echo '[ERROR] A.java: cannot find symbol'
            exit 1
            """);
        var ended = checkout.run("demo");
        assertThat(ended.code()).isEqualTo(1);
        assertThat(ended.said())
                .containsSubsequence(
                        "s  [2/15] bot-core", "compiling 708 source files", "cannot find symbol", "the build failed")
                .doesNotContain("Copying");
    }

    @Test
    void etcd_is_fetched_without_root_where_apt_has_no_lists_of_packages_yet()
            throws IOException, InterruptedException {
        assertThat(fetchEtcdWithApt("""
            for word; do
              case $word in Dir::State::Lists=*) lists=${word#*=} ;; esac
            done
            [ -d "$lists/partial" ] || exit 100
            case $2 in
              update) touch "$lists/Packages"; echo 'E: a hook needs root'; exit 100 ;;
              download) [ -e "$lists/Packages" ] && touch etcd-server_3.4_amd64.deb ;;
            esac
            """))
                .isEqualTo(new ScriptResult(0, temporary + "/cache/quorate/etcd/usr/bin/etcd\n"));
    }

    @Test
    void no_lists_are_fetched_where_those_of_the_machine_serve() throws IOException, InterruptedException {
        assertThat(fetchEtcdWithApt("touch etcd-server_3.4_amd64.deb").code()).isZero();
        assertThat(temporary.resolve("cache/quorate").toFile().list()).containsExactly("etcd");
    }

    @Test
    void a_failed_download_names_its_cause_and_leaves_no_half_copy() throws IOException, InterruptedException {
        var ended = fetchEtcdWithApt("""
            [ $2 != update ] || { echo 'W: Failed to fetch InRelease'; exit; }
            echo 'E: Unable to locate package'; exit 100
            """);
        assertThat(ended.code()).isEqualTo(1);
        assertThat(ended.said()).containsSubsequence("Failed to fetch InRelease", "set QUORATE_ETCD");
        assertThat(temporary.resolve("cache/quorate").toFile().list()).containsExactly("apt");
    }

    private ScriptResult fetchEtcdWithApt(String apt) throws IOException, InterruptedException {
        checkout.copy("tools/etcd-binary");
        checkout.program("bin/id", "echo 1000");
        checkout.program("bin/etcd", "exit 1");
        checkout.program("bin/apt-get", apt);
        checkout.program("bin/dpkg-deb", "[ -e $2 ] && mkdir -p $3/usr/bin && ln -s /bin/true $3/usr/bin/etcd");
        return checkout.run("tools/etcd-binary");
    }

    @Test
    void the_test_command_downloads_a_missing_jdk_and_checks_it() throws IOException, InterruptedException {
        Files.writeString(temporary.resolve("deploy/tools/java.bash"), "have_java() { false; }\n", APPEND);
        checkout.program("bin/uname", "echo Linux x86_64");
        checkout.program("bin/curl", "until [ $1 = --output ]; do shift; done; echo damaged >\"$2\"");
        var ended = checkout.run("test");
        assertThat(ended.code()).isEqualTo(2);
        assertThat(ended.said()).containsSubsequence("openjdk-25", "does not have the checksum");
    }

    @Test
    void a_maven_before_3_10_is_replaced_by_a_download_that_is_checked() throws IOException, InterruptedException {
        Files.createFile(Files.createDirectories(temporary.resolve("lib")).resolve("maven-core-3.9.16.jar"));
        checkout.program("bin/curl", "until [ $1 = --output ]; do shift; done; echo damaged >\"$2\"");
        var ended = checkout.run("test");
        assertThat(ended.code()).isEqualTo(2);
        assertThat(ended.said()).containsSubsequence("apache-maven-3.10", "does not have the checksum");
    }

    /// After such an su, dpkg would refuse to install anything, and debootstrap, nft and mkfs would not be found.
    @Test
    void after_su_without_a_dash_root_s_programs_are_found_all_the_same() throws IOException, InterruptedException {
        checkout.program("bin/mvn", "echo \"looks in $PATH.\"");
        assertThat(checkout.runWithPath(USERS_PATH, temporary.resolve("deploy/test"))
                        .said())
                .contains(":/usr/sbin:/sbin.\n");
        checkout.program("bin/uname", "echo \"$PATH\"");
        assertThat(checkout.runWithPath(USERS_PATH, StubbedCheckout.SCRIPTS.resolve("lab"), "status")
                        .said())
                .contains(" runs ", ":/usr/sbin:/sbin.\n");
    }
}
