package dev.quorate.host.reading;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.ContainerRun;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.host.ContainerLogParser;
import dev.quorate.host.Fixtures;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ContainersTest {
    private static final String POD = """
        spec:
          containers:
          - name: sidecar
          - name: etcd
            image: registry.example:5000/etcd:3.6.4-0
            command: [etcd]
            args: [--data-dir=/data/]
            startupProbe: {failureThreshold: 24}
            livenessProbe: {}
            readinessProbe: {}
            volumeMounts: [{name: disk, mountPath: /data, subPath: one}, {name: memory, mountPath: /data/wal}]
          volumes: [{name: disk, hostPath: {path: /srv/}}, {name: memory, emptyDir: {}}]
        """;

    @Test
    void a_path_is_found_on_the_host_by_its_innermost_mount() {
        var pod = PodManifestParser.parseEtcdPod(POD.replace("\n", "\r\n")).orElseThrow();
        assertThat(pod.command()).containsExactly("etcd", "--data-dir=/data/");
        assertThat(pod.version()).isEqualTo(Version.parse("3.6.4"));
        assertThat(pod.onHost("/data/")).contains("/srv/one");
        assertThat(pod.onHost("/data/wal")).isEmpty();
        assertThat(pod.onHost("/database")).isEmpty();
    }

    @Test
    void a_learner_gets_no_probe_that_would_kill_it() {
        assertThat(PodManifestParser.parseEtcdPod(POD).orElseThrow().template())
                .contains("readinessProbe", "sidecar")
                .doesNotContain("startupProbe", "livenessProbe");
    }

    @ParameterizedTest
    @CsvSource({"3.5.1, etcdctl", "3.6.4, etcdutl"})
    void a_snapshot_is_restored_by_a_tool_that_the_image_has(String version, String tool) {
        var report = ScriptOutput.parse("manifest\0" + POD.replace("3.6.4", version) + "\0ctr\0yes\0"
                + Fixtures.text("look-running.out").replace("etcd2.service", "kubelet.service"));
        assertThat(new HostFactsParser(report, Optional.empty(), Optional.empty())
                        .parseFacts(Instant.EPOCH)
                        .tools())
                .first()
                .asString()
                .endsWith(version + "-0#" + tool);
    }

    @Test
    void a_manifest_that_was_cut_off_or_is_none_is_not_read() {
        assertThat(List.of(POD + "#".repeat(65_536), "spec: [", ""))
                .allMatch(text -> PodManifestParser.parseEtcdPod(text).isEmpty());
    }

    @Test
    void the_image_is_the_first_word_that_belongs_to_no_option() {
        var run = ContainerRun.of(List.of(
                        "docker run --rm -itd --name etcd -eA=1 --env A=2 -e B -v data:/d:Z --mount=type=bind,src=/w,dst=/wal image -e C=3"
                                .split(" ", -1)))
                .orElseThrow();
        assertThat(run.image()).isEqualTo("image");
        assertThat(run.detaches()).isTrue();
        assertThat(run.variables(Map.of("B", "outside"))).isEqualTo(Map.of("A", "2", "B", "outside"));
        assertThat(run.mounts()).isEqualTo(Map.of("/d", "data", "/wal", "/w"));
    }

    @Test
    void a_log_that_is_sent_again_gives_each_line_once() {
        var log = new ContainerLogParser();
        assertThat(
                        Stream.of(
                                        "0Z stderr F old",
                                        "1Z stderr F a",
                                        "2Z stderr F b",
                                        "1Z stderr F a",
                                        "2Z stderr F b",
                                        "2Z stdout F c")
                                .flatMap(line -> log
                                        .parseIfNew("2026-11-22T02:11:4" + line, Instant.parse("2026-11-22T02:11:41Z"))
                                        .stream()))
                .containsExactly("a", "b", "c");
    }
}
