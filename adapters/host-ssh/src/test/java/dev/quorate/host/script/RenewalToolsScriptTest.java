package dev.quorate.host.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.SmallDisk;
import dev.quorate.core.testing.Await;
import dev.quorate.host.ScriptResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs change-certificates.sh with stand-ins for the tools that renew certificates. etcd's files are in `tls`.
@Tag("programs")
@Tag("slow")
final class RenewalToolsScriptTest {
    private static final String SUFFIX = "quorate-1";

    /// `fill FOLDER TEXT` makes a folder with etcd's files, and `version NUMBER TEXT` does what certbot does.
    private static final String TOOLS = """
        fill() { mkdir -p $1; for f in server.key server.crt ca.crt; do echo $2 >$1/$f; done; }
        relink() { for f in server.key server.crt cert.pem; do ln -sfn ../archive/$f$1 live/$f; done; }
        version() { mkdir -p archive live; for f in server.key server.crt cert.pem; do echo $2 >archive/$f$1; done; relink $1; }
        """;

    private static final String CERTBOT = "version 1 old; echo old >live/ca.crt; ";
    private static final String PROJECTED =
            "fill tls/..1 old; ln -s ..1 tls/..data; ln -s ..data/server.key ..data/server.crt ..data/ca.crt tls; ";

    private final Path root;
    private String folder = "tls";

    RenewalToolsScriptTest(@TempDir Path root) {
        this.root = root;
    }

    private ScriptResult sh(String text, String... arguments) throws IOException, InterruptedException {
        var words = Stream.concat(Stream.of("sh", "-c", text, "sh"), Stream.of(arguments));
        var process =
                new ProcessBuilder(words.toList()).directory(root.toFile()).start();
        process.getOutputStream().close();
        var out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        var err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        return new ScriptResult(Await.exitCode("the end of the script", process), out, err);
    }

    private List<String> shell(String commands) throws IOException, InterruptedException {
        return succeeded(sh(TOOLS + "set -e; " + commands)).lines().toList();
    }

    private static String succeeded(ScriptResult result) {
        assertThat(result.status()).as("%s", result).isZero();
        return result.out();
    }

    /// The script's fixed PATH gets the folder of the stand-ins.
    private ScriptResult run(String mode, String how) throws IOException, InterruptedException {
        var text = HostScript.CHANGE_CERTIFICATES.text().replace("\nPATH=", "\nPATH=" + root + "/bin:");
        var at = root.resolve(folder);
        return sh(
                text,
                mode,
                SUFFIX,
                how,
                "ETCD_TRUSTED_CA_FILE=" + at + "/ca.crt",
                at + "/server.key " + at + "/server.crt");
    }

    private ScriptResult renew(String command) throws IOException, InterruptedException {
        return run("command", TOOLS + "cd " + root + "; " + command);
    }

    private void assertServed(String text) throws IOException, InterruptedException {
        assertThat(shell("cd " + folder + "; cat server.key server.crt ca.crt")).containsExactly(text, text, "old");
    }

    private void assertStaged() throws IOException, InterruptedException {
        assertServed("old");
        assertThat(shell("cd " + folder + "; cat server.key.new server.crt.new"))
                .containsExactly("new", "new");
    }

    /// Installs twice, as a retry would, and then takes everything back.
    private void assertInstallAndUndo() throws IOException, InterruptedException {
        assertStaged();
        for (var tries = 0; tries < 2; tries++) {
            succeeded(run("install", ""));
            assertServed("new");
            assertThat(shell("cat " + folder + "/server.key." + SUFFIX)).containsExactly("old");
        }
        succeeded(run("restore", ""));
        assertStaged();
        succeeded(run("discard", ""));
        assertServed("old");
        assertThat(shell("find . -name '*quorate*' -o -name 'server.*.new'")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ln -s live tls|version 2 new",
                "ln -s live tls; version 2 new; relink 1|relink 2",
                "mkdir tls; ln -s $PWD/live/server.key $PWD/live/server.crt $PWD/live/ca.crt tls|version 2 new"
            })
    void links_into_an_archive_are_moved_and_its_files_are_not_overwritten(String layoutAndCommand) throws Exception {
        var parts = layoutAndCommand.split("\\|", 2);
        shell(CERTBOT + parts[0]);
        var versions = "readlink live/server.key live/server.crt live/cert.pem | grep -o '.$' | sort -u";
        succeeded(renew(parts[1]));
        assertStaged();
        assertThat(shell(versions)).containsExactly("1");

        succeeded(run("install", ""));
        assertThat(shell(versions)).containsExactly("2");
        assertThat(shell("cat archive/*1")).containsOnly("old");

        succeeded(run("restore", ""));
        assertThat(shell(versions)).containsExactly("1");
        assertInstallAndUndo();
        assertThat(shell(versions)).containsExactly("1");
        assertThat(shell("cat archive/*2")).containsOnly("new");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "fill tls old|fill next new; mv tls before; mv next tls",
                "fill tls old|rm -r tls; fill tls new",
                "fill tls old|cp -a tls next; fill next new; mv tls before; mv next tls",
                "fill tls old|mv tls before; fill v2 new; ln -s v2 tls",
                "fill tls old|fill v2 new; ln -sf ../v2/server.key ../v2/server.crt ../v2/ca.crt tls",
                "fill v1 old; ln -s v1 tls|fill v2 new; ln -sfn v2 tls",
                "fill v1 old; ln -s v1 tls|rm tls; fill tls new",
                "fill v1/x old; ln -s v1 now; ln -s now/x tls|fill v2/x new; ln -sfn v2 now",
                "fill etc/x old; ln -s etc/x tls|mv etc before; fill etc/x new",
                PROJECTED + "true|fill tls/..2 new; ln -sfn ..2 tls/..data",
                PROJECTED + "true|fill tls/..2 new; ln -sfn ..2 tls/..data; rm -r tls/..1",
                CERTBOT + "ln -s live tls|rm tls/server.*; fill tls new",
                CERTBOT + "ln -s live tls|version 2 new; rm archive/*1"
            })
    void a_command_that_swaps_a_folder_or_link_is_noticed_and_etcd_can_read_the_result(String layoutAndCommand)
            throws Exception {
        var parts = layoutAndCommand.split("\\|", 2);
        assertReadableAfterSwap(parts[0], parts[1]);
    }

    /// Another user's link must lead to a file of that user, and a missing file has no owner.
    @Test
    void only_a_link_of_root_may_lead_to_a_new_folder_without_the_ca() throws Exception {
        var layout = "fill v1 old; ln -s v1 tls";
        var command = "fill v2 new; rm v2/ca.crt; ln -sfn v2 tls";
        if (SmallDisk.isRoot()) {
            assertReadableAfterSwap(layout, command);
        } else {
            shell(layout);
            assertThat(renew(command).status()).isEqualTo(3);
            assertServed("old");
        }
    }

    private void assertReadableAfterSwap(String layout, String command) throws IOException, InterruptedException {
        shell("umask 027; " + layout);
        var access = "stat -L -c %a tls tls/server.key tls/server.crt tls/ca.crt";
        succeeded(renew(command));
        assertThat(shell(access)).containsExactly("750", "640", "640", "640");
        succeeded(run("install", ""));
        assertThat(shell(access)).containsExactly("750", "640", "640", "640");
        succeeded(run("restore", ""));
        assertInstallAndUndo();
    }

    @ParameterizedTest
    @ValueSource(strings = {"mv tls before", "mv tls before; mkdir tls; false", "mv tls before; fill tls new; false"})
    void a_folder_comes_back_whole_after_half_a_swap(String command) throws Exception {
        shell("fill tls old; touch tls/client.crt");
        assertThat(renew(command).status()).isEqualTo(3);
        assertServed("old");
        assertThat(shell("ls tls")).containsExactly("ca.crt", "client.crt", "server.crt", "server.key");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rm -r v1", "mv v1 before; fill v1 half", "fill v2 half; ln -sfn v2 tls", "rm tls"})
    void a_swap_that_was_cut_off_can_be_tried_again(String command) throws Exception {
        shell("fill v1 old; ln -s v1 tls");
        // The command's parent is `timeout`, whose parent is the script.
        assertThat(renew(command + "; kill -9 $(cut -d ' ' -f 4 /proc/$PPID/stat)")
                        .status())
                .isEqualTo(137);
        succeeded(renew("fill v3 new; ln -sfn v3 tls"));
        assertInstallAndUndo();
    }

    /// Without root, the files stay those of the user who runs the test.
    @Test
    void links_of_the_user_who_owns_the_files_are_followed() throws Exception {
        shell(CERTBOT + "ln -s live tls; [ $(id -u) != 0 ] || chown -hR 4711 archive live tls");
        var owner = shell("stat -L -c %u tls/server.key");
        succeeded(renew("version 2 new"));
        assertThat(shell("stat -c %u live/server.key archive/server.key2")).containsOnly(owner.getFirst());
        assertInstallAndUndo();
    }

    /// The file is root's, and the link is not.
    @Test
    void a_link_to_a_file_of_another_user_is_reported_and_not_followed() throws Exception {
        shell("""
            fill tls old
            if [ $(id -u) = 0 ]; then fill roots old; ln -sf ../roots/ca.crt tls; chown -h 4711 tls/ca.crt
            else ln -sf /etc/passwd tls/ca.crt
            fi
            """);
        var link = root.toRealPath() + "/tls/ca.crt";
        assertThat(ScriptResult.of(HostScript.READ_CERTIFICATES, "links", link, "", "")
                        .out())
                .contains("foreign\0" + link);
        var result = renew("touch ran");
        assertThat(result.status()).isEqualTo(3);
        assertThat(result.err()).contains(link + " is a link to a file of another user");
        assertThat(root.resolve("ran")).doesNotExist();
    }

    /// `quirk` runs before the stand-in writes to the folder `$to`.
    private String renewWithKubeadm(String quirk) throws IOException, InterruptedException {
        folder = "pki/etcd";
        shell("fill pki/etcd old; mkdir bin");
        Files.writeString(root.resolve("bin/kubeadm"), """
            #!/bin/sh
            to=$(echo "$*" | sed 's/.*--cert-dir //; s/ .*//')
            %s
            echo new | tee $to/etcd/server.key >$to/etcd/server.crt
            """.formatted(quirk));
        shell("chmod +x bin/kubeadm");
        var said = succeeded(run("kubeadm", root + "/pki"));
        assertInstallAndUndo();
        return said;
    }

    @Test
    void kubeadm_may_ignore_the_folder_that_it_is_given() throws Exception {
        assertThat(renewWithKubeadm("to=" + root + "/pki")).doesNotContain("default");
    }

    @Test
    void kubeadm_may_know_the_command_only_under_alpha() throws Exception {
        renewWithKubeadm("[ $1 = alpha ] || { echo 'unknown command \"certs\" for \"kubeadm\"' >&2; exit 1; }");
    }

    /// 124 is the status with which `timeout` reports a hang.
    @Test
    void kubeadm_goes_without_an_api_server_that_hangs() throws Exception {
        assertThat(renewWithKubeadm("case $* in *' --kubeconfig /'*) ;; *) exit 124 ;; esac"))
                .contains("default key type and validity");
    }
}
