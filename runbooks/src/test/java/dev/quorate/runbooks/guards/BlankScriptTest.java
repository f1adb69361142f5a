package dev.quorate.runbooks.guards;

import static dev.quorate.runbooks.guards.ManualRepairTest.RECOVER;
import static dev.quorate.runbooks.guards.ManualRepairTest.REPLACE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.testing.Await;
import dev.quorate.runbooks.care.RestartMember;
import dev.quorate.runbooks.care.StopMember;
import dev.quorate.runbooks.recover.RecoverCluster;
import dev.quorate.runbooks.replace.ReplaceMember;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Pastes a script with blanks as a terminal prints it. Each host is a folder, and its programs only log their calls.
@Tag("programs")
@Tag("slow")
final class BlankScriptTest {

    /// A database is a file with its revision. The first call that adds a member fails, which ends the script.
    private static final String TOOL = """
        #!/bin/bash
        echo "${0##*/} $*" >>~/calls
        case $* in
          'snapshot status'*) sed -n 's/^[0-9]/"Revision" : &/p' "$3" ;;
          *'endpoint status'*) echo '"Revision" : 41' ;;
          *'timeout=2s endpoint health'*) grep -F "$(grep -o 'http[^ ]*' <<<"$*") " ~/answers; exit 1 ;;
          *'endpoint health'*) sed 's/$/ is healthy/' ~/healthy ;;
          *'member add'*) exit 1 ;;
        esac
        """;

    /// Runs the command here, and not in root's home.
    private static final String SSH = """
        #!/bin/bash
        sed "s#cd /root#cd#" | bash -s
        """;

    private static final String DOUBT = "On 10.0.1.2, etcd's settings do not show";

    @TempDir
    Path home;

    @BeforeEach
    void installTools() throws IOException {
        install("ssh", SSH);
        install("etcdctl", TOOL);
        install("etcdutl", TOOL);
        store(1, "41");
        Files.writeString(home.resolve("healthy"), "a\nb\n");
        store(2, "0");
        store(3, "0");
    }

    @Test
    void a_person_stops_what_the_script_cannot_and_the_old_data_is_kept() throws Exception {
        store(2, "40");

        assertThat(paste(replacement(), "other", "yes"))
                .containsSubsequence("On 10.0.1.2, stop etcd", "10.0.1.2 has 40", "STOPPED in step 5.", "alive");
        assertThat(home.resolve("calls")).content().contains("member remove");
        assertThat(home.resolve("2/member")).doesNotExist();
        assertThat(home.resolve("2/member.quorate-20261122T021140Z/snap/db")).hasContent("40");
    }

    @Test
    void a_member_with_newer_data_is_removed_only_if_the_loss_is_accepted() throws Exception {
        store(2, "42");

        assertThat(paste(replacement(), "other", "yes", "yes")).contains("revision 42", "No data was changed");
        assertThat(home.resolve("calls")).content().doesNotContain("member remove");
        assertThat(home.resolve("2/member/snap/db")).hasContent("42");

        assertThat(paste(replacement(), "other", "lose")).contains("STOPPED in step 5.");
    }

    @Test
    void a_recovery_changes_no_data_if_another_disk_is_newer_or_unreadable() throws Exception {
        store(3, "damaged");

        assertThat(paste(recovery(), "other", "yes", "yes", "yes", "stop"))
                .contains("10.0.1.2 has 0", "10.0.1.3 (revision unknown)", "No data was changed")
                .doesNotContain("force-new-cluster");
        try (var entries = Files.list(home.resolve("1"))) {
            assertThat(entries).hasSize(1);
        }
    }

    @Test
    void wrong_blanks_end_the_script_before_its_first_step() throws Exception {
        assertThat(paste(replacement(), "")).contains("Fill in RUNS_AS", "STOPPED before step 1.");

        wipe(2);
        Files.createDirectories(home.resolve("2/default.etcd/member"));
        assertThat(paste(replacement(), "other")).contains("DATA must be the directory", "STOPPED before step 1.");

        store(2, "0");
        Files.delete(home.resolve("1/member/wal"));
        assertThat(paste(replacement(), "other")).contains("--wal-dir", "STOPPED before step 1.");
        assertThat(home.resolve("calls")).doesNotExist();
    }

    @Test
    void the_data_of_an_etcd_that_still_runs_is_not_moved() throws Exception {
        store(2, "40");
        // etcd holds this lock for as long as it runs.
        var script = replacement()
                .replace("  bash /dev/fd/3", "  flock " + home.resolve("2/member/snap/db") + " bash /dev/fd/3")
                .replace("step 2 120", "step 2 0");

        assertThat(paste(script, "other", "yes")).contains("An etcd still uses", "STOPPED in step 2.");
        assertThat(home.resolve("2/member/snap/db")).exists();
    }

    @Test
    void a_second_paste_starts_no_lone_member_if_another_has_run_meanwhile() throws Exception {
        store(2, "40");
        assertThat(paste(recovery(), "other", "yes", "yes", "yes", "yes", "no"))
                .contains("STOPPED in step 6.", "removes all other members");
        store(2, "900");

        assertThat(paste(recovery(), "other", "yes"))
                .contains("etcd has run on 10.0.1.2", "STOPPED in step 6.")
                .doesNotContain("start etcd.");
    }

    @Test
    void a_paste_without_the_progress_does_not_overwrite_the_copy() throws Exception {
        assertThat(paste(recovery(), "other", "yes", "yes", "yes")).contains("STOPPED in step 5.");
        try (var progress = Files.newDirectoryStream(home, ".quorate-plan-*")) {
            for (var file : progress) {
                Files.delete(file);
            }
        }

        assertThat(paste(recovery(), "other", "yes")).contains("has run before", "STOPPED before step 1.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 | is healthy: successfully committed proposal                                  | serves again
        3 | is healthy: successfully committed proposal                                  | serves again
        1 | is unhealthy: Active Alarm(s): NOSPACE                                       | serves again
        1 | is unhealthy: failed to commit proposal: etcdserver: authentication failed   | serves again
        1 | is unhealthy: failed to commit proposal: etcdserver: user name is empty      | serves again
        1 | error reading server preface: remote error: tls: certificate required        | certificates do not fit
        1 | latest balancer error: all SubConns are in TransientFailure                  | certificates are wrong
        1 | latest balancer error: write: broken pipe                                    | certificates are wrong
        """)
    void a_recovery_stops_nothing_if_the_quorum_may_have_come_back(int host, String answer, String said)
            throws Exception {
        Files.writeString(home.resolve("answers"), "https://10.0.1." + host + ":2379 " + answer);
        var file = Files.createFile(home.resolve("pem"));
        var script = recovery().replace("--endpoints=http:", "--endpoints=https:");

        assertThat(paste(script, "other CACERT=" + file, "no")).contains(said, "STOPPED before step 1.");
    }

    @Test
    void a_directory_counts_as_the_members_only_if_its_unit_or_the_person_says_so() throws Exception {
        install("systemctl", "#!/bin/bash\ncase $* in *LoadState*) echo loaded ;; cat*) cat ~/$2 ;; esac\n");
        var kind = "unit SERVICE_1=one SERVICE_2=two";
        var setting = "Environment=ETCD_DATA_DIR=" + home;
        Files.writeString(home.resolve("one.service"), "ExecStart=/usr/bin/etcd --config-file /etc/etcd.yaml");
        Files.writeString(home.resolve("two.service"), setting + "/2\n" + setting + "/3\n");
        assertThat(pasteUpToFirstStep(kind)).contains(DOUBT);
        assertThat(home.resolve("calls")).doesNotExist();

        wipe(2);
        Files.writeString(home.resolve("two.service"), "");
        assertThat(pasteUpToFirstStep(kind)).contains(DOUBT);

        Files.writeString(home.resolve("two.service"), setting + "/2/");
        assertThat(pasteUpToFirstStep(kind)).doesNotContain(DOUBT);
        assertThat(home.resolve("calls")).content().contains("endpoint health");
    }

    @ParameterizedTest
    @CsvSource({"/other/2, true", "/data/3, true", "/data/2, false"})
    void a_containers_data_is_found_through_its_mounts(String inside, boolean asks) throws Exception {
        wipe(2);
        install("docker", """
            #!/bin/bash
            case $* in
              *AutoRemove*) echo false ;;
              *Destination*) printf '%s\\n' "/data $HOME" '/other /srv' ;;
              *Mounts*) echo ~ ;;
              *Args*two) echo "PATH=/bin --data-dir $(cat ~/inside)" ;;
              *-once) exit 1 ;;
            esac
            """);
        Files.writeString(home.resolve("inside"), inside);

        var shown = pasteUpToFirstStep("docker SERVICE_1=one SERVICE_2=two");

        assertThat(shown).contains(asks ? DOUBT : "in vain");
    }

    @Test
    void a_second_paste_continues_only_with_the_same_directories() throws Exception {
        store(2, "900");
        assertThat(paste(recovery(), "other", "no")).contains("STOPPED in step 1.");

        assertThat(paste(recovery().replace("  bash /dev/fd/3", "  DATA_2=~/3 bash /dev/fd/3"), "other", "yes"))
                .contains("began with DATA=" + home.resolve("2"), "STOPPED before step 1.");
    }

    @Test
    void the_end_names_what_rests_on_the_persons_word_alone() throws Exception {
        store(3, "41");
        Files.writeString(home.resolve("healthy"), "a\nb\nc\n");
        var script = ManualRepairTest.said(new StopMember(), "stop member 10.0.1.3", Scene.of(3))
                .replaceAll("(?m)^  await (has|lacks) .*", "");

        assertThat(paste(script, "other", "yes", "yes"))
                .containsSubsequence("All steps are done", "Not checked: what you did on 10.0.1.3 in step");
    }

    @Test
    void a_second_paste_stops_no_voter_if_another_has_failed_meanwhile() throws Exception {
        store(2, "41");
        store(3, "41");
        Files.writeString(home.resolve("healthy"), "a\nb\nc\n");
        var script = ManualRepairTest.said(new RestartMember(), "restart member 10.0.1.3", Scene.of(3))
                .replaceAll("(?m)^(  step \\d+) \\d+", "$1 0")
                .replaceAll("(?m)^  await lacks.*", "");
        assertThat(paste(script, "other", "no")).contains("On 10.0.1.3, stop etcd");
        Files.writeString(home.resolve("healthy"), "a\nc\n");

        assertThat(paste(script, "other", "yes")).contains("in vain").doesNotContain("stop etcd");
    }

    @Test
    void no_script_begins_beside_the_temporary_settings_of_an_earlier_one() throws Exception {
        install("docker", "#!/bin/bash\ncase $* in *AutoRemove*) echo false ;; *Mounts*) echo ~ ;; esac\n");

        assertThat(paste(replacement(), "docker SERVICE=etcd"))
                .contains("left temporary settings", "docker rm -f etcd-once", "STOPPED before step 1.");
    }

    private String pasteUpToFirstStep(String kind) throws IOException, InterruptedException {
        return paste(replacement().replace("step 1 ", "exit; step 1 ").replace("limit=30", "limit=0"), kind, "no");
    }

    private static String recovery() {
        return ManualRepairTest.said(new RecoverCluster(), RECOVER, ManualRepairTest.loneSurvivor());
    }

    private static String replacement() {
        return ManualRepairTest.said(new ReplaceMember(), REPLACE, Scene.of(3).silent(2));
    }

    private void store(int host, String revision) throws IOException {
        var member = home.resolve(host + "/member");
        Files.writeString(Files.createDirectories(member.resolve("snap")).resolve("db"), revision);
        Files.createDirectories(member.resolve("wal"));
    }

    private void wipe(int host) throws IOException {
        Files.move(home.resolve(host + "/member"), home.resolve("wiped" + host));
    }

    private void install(String name, String text) throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(home.resolve(name), text), PosixFilePermissions.fromString("rwx------"));
    }

    private String paste(String answer, String kind, String... typed) throws IOException, InterruptedException {
        var script = answer.substring(answer.indexOf("the same shell:\n") + "the same shell:\n".length());
        var blanks = "export RUNS_AS=" + kind + " DATA_1=~/1 DATA_2=~/2 DATA_3=~/3\n";
        var builder = new ProcessBuilder("bash", "-c", blanks + script + "\necho alive")
                .redirectInput(Files.writeString(home.resolve("typed"), "\n" + String.join("\n", typed) + "\n")
                        .toFile())
                .redirectErrorStream(true);
        builder.environment().put("HOME", home.toString());
        builder.environment().put("PATH", home + ":/usr/bin:/bin");
        var process = builder.start();
        assertThat(process.waitFor(Await.DEADLINE)).isTrue();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
