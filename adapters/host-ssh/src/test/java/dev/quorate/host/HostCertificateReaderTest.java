package dev.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.cluster.hosts.HostCertificates;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.TlsFiles;
import dev.quorate.core.cluster.hosts.TlsFiles.Use;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.testing.Await;
import dev.quorate.host.script.ScriptCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs read-certificates.sh on files of this machine. The stories of `real-clients` cover its calls to etcd.
@Tag("programs")
final class HostCertificateReaderTest {
    private final Path folder;
    private final List<String> printed = new ArrayList<>();

    HostCertificateReaderTest(@TempDir Path folder) throws IOException, InterruptedException {
        this.folder = folder;
        shell("openssl req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 -subj /CN=old -keyout etcd.key"
                + " -out ca.pem && cat etcd.key ca.pem | sed 's/$/\\r"
                + "/' >etcd.pem");
    }

    private void shell(String line) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("sh", "-c", line)
                        .directory(folder.toFile())
                        .start()
                        .waitFor())
                .isZero();
    }

    private Optional<String> run(ScriptCommand command) {
        try {
            // ScriptResult takes the first NUL for the readiness of an action.
            printed.add("\0" + ScriptResult.of(command, Await.DEADLINE).out());
            return Optional.of(printed.getLast());
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private Optional<HostCertificates> visit(Function<ScriptCommand, Optional<String>> script) {
        var settings = Map.of(
                "ETCD_CERT_FILE",
                folder + "/etcd.pem",
                "ETCD_KEY_FILE",
                folder + "/etcd.key",
                "ETCD_TRUSTED_CA_FILE",
                folder + "/ca.pem");
        var unit = new HostView.UnitFacts(
                "etcd.service",
                "",
                "",
                "loaded",
                "active",
                "running",
                "no",
                0,
                false,
                List.of(),
                List.of(),
                new TreeMap<>(settings),
                List.of(),
                List.of("/usr/bin/etcd"),
                1,
                "enabled",
                Optional.empty(),
                List.of(),
                Optional.empty());
        Function<Probe, Probe.Result> trial =
                probe -> probe instanceof Probe.KeyPair pair && pair.key().endsWith(".new")
                        ? new Probe.Result.Unmet("another key")
                        : new Probe.Result.Met();
        return new HostCertificateReader(
                        new Address("10.0.1.1"),
                        new TlsFiles(unit),
                        script,
                        probes -> probes.stream().collect(Collectors.toMap(probe -> probe, trial)))
                .readCertificates(List.of(), false);
    }

    @Test
    void no_key_leaves_the_host_and_a_copy_is_no_new_file() throws Exception {
        shell("cp etcd.pem etcd.pem.new; cp etcd.key ca-key.pem");
        var found = visit(this::run).orElseThrow();
        assertThat(found.findPair(Use.SERVER).orElseThrow().current().chain().map(CertificateChain::subject))
                .contains("CN=old");
        assertThat(found.authorityKey()).contains(folder + "/ca-key.pem");
        assertThat(found.hasStagedFiles() || found.isBusy()).isFalse();
        assertThat(printed).noneMatch(out -> out.contains("PRIVATE"));
    }

    @Test
    void a_new_key_without_its_certificate_is_tried_against_the_old_one() throws Exception {
        shell("echo other >etcd.key.new");
        var pair = visit(this::run).orElseThrow().findPair(Use.SERVER).orElseThrow();
        assertThat(pair.current().keyFault()).isEmpty();
        assertThat(pair.stagedOrCurrent().keyFault()).contains("another key");
    }

    @Test
    void a_renewal_that_is_still_at_work_is_seen() throws Exception {
        var renewal = new ProcessBuilder("flock", folder.toString(), "sh", "-c", "echo; cat").start();
        assertThat(renewal.getInputStream().read()).isPositive();
        assertThat(visit(this::run).orElseThrow().isBusy()).isTrue();
        renewal.getOutputStream().close();
        assertThat(renewal.waitFor()).isZero();
    }

    @Test
    void an_answer_that_was_cut_short_counts_for_nothing() {
        assertThat(visit(command -> run(command).map(out -> out.substring(0, out.length() - 2))))
                .isEmpty();
    }
}
