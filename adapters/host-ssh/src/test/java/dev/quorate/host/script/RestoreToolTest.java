package dev.quorate.host.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.EtcdBinary;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The trial of a restore's tool in try.sh, which runs it as restore-data.sh does.
@Tag("programs")
final class RestoreToolTest {
    /// Stands in for the `ctr` of containerd 1.6, and starts the host's etcdctl as the image's.
    private static final String OLD_CTR = """
        ctr() {
          case "$*" in
            'run --help') echo '   --uidmap value   run inside a user namespace' ;;
            *' --user'*) echo 'flag provided but not defined: -user'; return 1 ;;
            *' etcdctl '*) until [ "$1" = etcdctl ]; do shift; done; shift; ETCDCTL_API=3 "$ETCDCTL" "$@" ;;
            *) echo 'ctr: executable file not found in $PATH'; return 1 ;;
          esac
        }
        """;

    @TempDir
    private Path data;

    @Test
    void a_tool_that_restores_passes() throws Exception {
        assertThat(tried(EtcdBinary.etcdctl().toString())).isEqualTo("1 0");
    }

    @Test
    void a_tool_that_runs_and_restores_nothing_fails() throws Exception {
        var tool = Files.writeString(data.resolve("etcdctl"), "#!/bin/sh\necho 'COMMANDS: save'\n");
        assertThat(tool.toFile().setExecutable(true)).isTrue();
        assertThat(tried(tool.toString())).isEqualTo("1 3 " + tool + " has no command that restores a snapshot");
    }

    @Test
    void the_ctr_of_containerd_1_6_is_given_no_user() throws Exception {
        assertThat(tried("ctr:etcd:3.5.1#etcdctl")).isEqualTo("1 0");
    }

    @Test
    void an_image_that_lacks_the_tool_fails_with_the_words_of_ctr() throws Exception {
        assertThat(tried("ctr:etcd:3.6.4#etcdutl")).startsWith("1 3 ").endsWith("executable file not found in $PATH");
    }

    private String tried(String program) throws Exception {
        // The directory's keeper has no process where root runs the test, and is played so elsewhere.
        var text = OLD_CTR + HostScript.TRY.text().replace("has_process() {", "has_process() { return 1;");
        var shell = new ProcessBuilder("sh", "-c", text, "try", "restore_tool", data.toString(), program, "etcd");
        shell.environment().put("ETCDCTL", EtcdBinary.etcdctl().toString());
        var process = shell.redirectErrorStream(true).start();
        var out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(out).isZero();
        return out.replace("begun\n", "").strip();
    }
}
