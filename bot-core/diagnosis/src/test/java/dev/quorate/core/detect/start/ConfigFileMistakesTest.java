package dev.quorate.core.detect.start;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.detect.BlockingFindings;
import dev.quorate.core.detect.BrokenHost;
import dev.quorate.core.detect.Ward;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.settings.RenamedFlag;
import dev.quorate.core.settings.SettingNames;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// What etcd refuses or ignores only in a configuration file. `AdvisedEditsTest` shows the same on real etcd.
final class ConfigFileMistakesTest {
    private static final String RETENTION = "auto-compaction-retention";
    private static final String MODE = "auto-compaction-mode";
    private static final String MODE_LINE = "`auto-compaction-mode: \"periodic\"` to /etc/etcd.yml";

    @Test
    void a_retention_without_a_mode_blocks_a_restart_before_3_6() {
        assertThat(findBlocker("3.5.16", Map.of(RETENTION, "1h"))
                        .map(ConfigFileMistakesTest::cures)
                        .orElseThrow())
                .contains(MODE_LINE);

        assertThat(findBlocker("3.6.17", Map.of(RETENTION, "1h"))).isEmpty();
        assertThat(findBlocker("3.5.16", Map.of(RETENTION, "1h", MODE, "periodic")))
                .isEmpty();
        assertThat(findBlocker("3.5.16", Map.of(RETENTION, "8"))).isEmpty();
        assertThat(findBlocker("3.5.16", Map.of(RETENTION, "0s"))).isEmpty();
    }

    @Test
    void a_retention_that_does_nothing_counts_as_off() {
        var ward = new Ward().database(1000 << 20, 990 << 20).everywhere(Metric.REVISION, 900_000);
        for (var number = 1; number <= 3; number++) {
            ward.scene.host(number, withFile("3.5.16", Map.of(RETENTION, "8")));
        }
        assertThat(cures(ward.only("never-compacted cluster")))
                .contains("`auto-compaction-retention: \"1h\"`", MODE_LINE);

        ward.scene.host(1, withFile("3.5.16", Map.of(RETENTION, "8", MODE, "periodic")));
        assertThat(ward.found()).isEmpty();
    }

    @Test
    void a_member_that_exits_for_lack_of_a_mode_gets_that_line() {
        var finding = BrokenHost.failingWith("2026-11-22 02:11:31.587145 C | etcdmain: unsupported compaction mode ")
                .where(withFile("3.4.23", Map.of(RETENTION, "1h")))
                .finding("bad-setting");

        assertThat(cures(finding)).contains(MODE_LINE);
    }

    @Test
    void an_unquoted_number_gets_its_line_with_quotes() {
        assertThat(correctNumber(RETENTION, "1")).contains("set `auto-compaction-retention: \"1\"`", MODE_LINE);
        assertThat(correctNumber("initial-cluster-token", "424242"))
                .contains("set `initial-cluster-token: \"VALUE\"`")
                .doesNotContain("424242");
    }

    @Test
    void a_successor_that_belongs_into_a_block_is_named_with_it() {
        var old = "experimental-peer-skip-client-san-verification";
        var unit = Scene.of(3)
                .host(1, withFile("3.6.17", Map.of(old, "true")))
                .state()
                .unit(Scene.address(1));

        assertThat(RenamedFlag.of(old).orElseThrow().adviseReplacement(unit.orElseThrow()))
                .isEqualTo("replace " + old + " with skip-client-san-verification under peer-transport-security");
    }

    private static String correctNumber(String key, String number) {
        var line = "2026-11-22 02:11:31.566004 E | etcdmain: error verifying flags, error unmarshaling JSON: while"
                + " decoding JSON: json: cannot unmarshal number into Go struct field configYAML." + key
                + " of type string. See 'etcd --help'.";
        return cures(BrokenHost.failingWith(new Redactor().redactLine(line))
                .where(withFile("3.4.23", Map.of(key, number)))
                .finding("bad-setting"));
    }

    private static Optional<Finding> findBlocker(String installed, Map<String, String> keys) {
        var ward = new Ward();
        ward.scene.host(2, withFile(installed, keys));
        return BlockingFindings.findRestartBlocker(Scene.address(2), ward.seen());
    }

    private static Consumer<SceneHost> withFile(String installed, Map<String, String> keys) {
        return host -> {
            var settings = new TreeMap<>(keys);
            host.environment.forEach((variable, value) -> settings.put(SettingNames.toFlag(variable), value));
            host.installed = Version.parse(installed);
            host.configFile = Optional.of(new HostView.ConfigFile("/etc/etcd.yml", "", settings));
        };
    }

    private static String cures(Finding finding) {
        return finding.cures().stream().map(Cure::words).collect(Collectors.joining(" "));
    }
}
