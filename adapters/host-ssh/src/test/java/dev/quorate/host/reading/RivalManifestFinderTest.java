package dev.quorate.host.reading;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.Container.Rival;
import dev.quorate.host.ScriptResult;
import dev.quorate.host.script.HostScript;
import dev.quorate.host.script.ScriptArguments;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The scripts themselves, on a folder like kubelet's.
@Tag("programs")
final class RivalManifestFinderTest {
    private static final String POD = """
        metadata: {name: etcd, namespace: kube-system}
        spec:
          hostNetwork: true
          containers:
          - name: etcd
            command: [etcd, --data-dir=/var/lib/etcd, "--listen-peer-urls=https://10.0.1.2:2380"]
            volumeMounts: [{name: data, mountPath: /var/lib/etcd}]
          volumes: [{name: data, hostPath: {path: /var/lib/etcd}}]
        """;
    private static final String RENAMED = POD.replace("name: etcd", "name: events");

    @TempDir
    private Path above;

    private Path folder;

    @BeforeEach
    void a_folder_with_the_manifest() throws Exception {
        folder = Files.createDirectory(above.resolve("manifests"));
        write("etcd.yaml", POD);
    }

    @Test
    void a_copy_counts_under_any_name_in_any_form() throws Exception {
        write("a (1).yaml~", POD);
        write(
                "b.json",
                PodManifestParser.parseTree(POD).orElseThrow().toPrettyString().replace("  ", "\t"));
        Files.createSymbolicLink(folder.resolve("c"), Files.writeString(above.resolve("old"), POD));
        write("d", POD + "#".repeat(70_000));
        assertThat(rivals())
                .containsExactly(rival("a (1).yaml~", true), rival("b.json", true), rival("c", true), rival("d", true));
    }

    @Test
    void the_same_pod_or_data_or_port_is_enough() throws Exception {
        write("data", RENAMED.replace("2380", "2382"));
        write("pod", POD.replace("2380", "2382").replace("lib/etcd", "lib/old"));
        write("port", RENAMED.replace("10.0.1.2", "0.0.0.0").replace("lib/etcd", "lib/old"));
        assertThat(rivals()).containsExactly(rival("data", true), rival("pod", false), rival("port", false));
    }

    @Test
    void what_kubelet_overlooks_and_an_etcd_of_its_own_are_none() throws Exception {
        write(".etcd.yaml.swp", POD);
        Files.writeString(Files.createDirectory(folder.resolve("backup")).resolve("etcd.yaml"), POD);
        write("events.yaml", RENAMED.replace("2380", "2382").replace("lib/etcd", "lib/etcd-events"));
        write("kube-apiserver.yaml", "spec: {containers: [{name: api, command: [--etcd-servers=https://a:2379]}]}");
        assertThat(rivals()).isEmpty();
    }

    @Test
    void a_link_to_the_manifest_and_the_file_that_it_links_to_are_none() throws Exception {
        Files.createSymbolicLink(folder.resolve("link"), Path.of("etcd.yaml"));
        Files.createSymbolicLink(
                folder.resolve("etcd.yaml"), Files.move(folder.resolve("etcd.yaml"), folder.resolve("real.yaml")));
        assertThat(rivals()).isEmpty();
    }

    @Test
    void a_copy_is_moved_once_and_never_over_another_file() throws Exception {
        var copy = write("bob's copy", POD).toString();
        var aside = above.resolve("aside");
        for (var round = 0; round < 2; round++) {
            assertThat(ScriptResult.of(HostScript.MOVE_MANIFEST, copy, aside.toString())
                            .status())
                    .isZero();
        }
        assertThat(rivals()).isEmpty();
        write("bob's copy", "another");
        assertThat(ScriptResult.of(HostScript.MOVE_MANIFEST, copy, aside.toString())
                        .status())
                .isEqualTo(3);
        assertThat(aside).hasContent(POD);
    }

    @Test
    void nothing_but_a_rival_may_be_moved_and_only_beside_its_folder() {
        var copy = Container.MANIFEST + ".bak";
        var aside = Container.PARKED + ".bak.quorate-1";
        assertThat(ScriptArguments.isManifestMove(copy, aside)).isTrue();
        assertThat(ScriptArguments.isManifestMove(Container.MANIFEST, Container.PARKED + ".quorate-1"))
                .isFalse();
        assertThat(ScriptArguments.isManifestMove(copy, aside + "/../admin.conf"))
                .isFalse();
        assertThat(ScriptArguments.isManifestMove(Container.MANIFESTS + "/../a", Container.ASIDE + "/../a.quorate-1"))
                .isFalse();
    }

    private Path write(String name, String text) throws Exception {
        return Files.writeString(folder.resolve(name), text);
    }

    private static Rival rival(String name, boolean sameData) {
        return new Rival(Container.MANIFESTS + "/" + name, sameData);
    }

    private List<Rival> rivals() throws Exception {
        var text = LookingAtSettingsTest.function("say") + LookingAtSettingsTest.function("other_manifests")
                + "manifest=$0/etcd.yaml; other_manifests";
        var process = new ProcessBuilder("sh", "-c", text, folder.toString()).start();
        var out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isZero();
        var report = ScriptOutput.parse(out.replace(folder.toString(), Container.MANIFESTS));
        return new RivalManifestFinder(
                        report, PodManifestParser.parseEtcdPod(POD).orElseThrow())
                .findRivals();
    }
}
