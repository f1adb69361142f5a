package dev.quorate.core.detect.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostExam.DataPart;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.Ward;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.FindingText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DiskFillingTest {
    private static final long MIB = 1 << 20;

    private final Ward ward = new Ward();
    private List<Past.DiskReading> readings = List.of();

    @Test
    void a_large_log_is_named_with_the_setting_that_shrinks_it() {
        disk(1000, 190, 743, 0);

        var finding = only("disk-filling");
        assertThat(FindingText.report(List.of(finding)).text())
                .contains("81% full", "In use: write-ahead log 743 MiB, other files 66 MiB, database 1")
                .contains("after 100,000 writes (snapshot-count)", "Never delete files of the write-ahead log");
        assertThat(finding.commands()).containsExactly("restart members");
        assertThat(Findings.areHealthy(seen(), findings())).isTrue();
        assertThat(Findings.detect(seen())).noneMatch(finding::isLike);
    }

    @ParameterizedTest
    @CsvSource({
        "ETCD_MAX_WALS, 0, 'never deletes'",
        "ETCD_MAX_WALS, 50, 'keeps that many'",
        "ETCD_SNAPSHOT_COUNT, 100, 'low already'"
    })
    void the_advice_follows_the_settings(String variable, String value, String words) {
        ward.scene.host(1, host -> host.environment.put(variable, value));
        disk(5000, 3000, 1500, 0);

        assertThat(FindingText.report(List.of(only("wal-large"))).text()).contains(words);
    }

    /// The usual log on a small disk; a large log on a large disk; a large disk that is mostly full.
    @ParameterizedTest
    @CsvSource({"1000, 500, 384", "200000, 150000, 2000", "2000000, 200000, 384"})
    void a_disk_with_room_gets_no_finding(long size, long free, long wal) {
        disk(size, free, wal, 0);

        assertThat(findings()).isEmpty();
    }

    @Test
    void no_restart_is_advised_for_a_large_log_while_another_member_is_down() {
        disk(5000, 3000, 1500, 0);
        ward.silent(3, EndpointView.Silence.REFUSED);

        var finding = only("wal-large");
        assertThat(finding.commands()).isEmpty();
        assertThat(finding.cures()).singleElement().asString().contains("do not change snapshot-count until");
    }

    @Test
    void other_files_are_cleaned_up_and_data_that_was_set_aside_is_moved() {
        disk(10_000, 1500, 128, 0);
        assertThat(Ward.lines(only("disk-filling"))).singleElement().asString().startsWith("du -x -ah /data");

        disk(10_000, 1500, 128, 7000);
        assertThat(only("disk-filling").cures().getFirst().words())
                .contains("move the data that was set aside", "only if you are sure");

        ward.silent(3, EndpointView.Silence.REFUSED);
        var kept = findings().stream()
                .filter(finding -> finding.code().id().equals("disk-filling"))
                .findFirst();
        assertThat(kept.orElseThrow().cures().getFirst().words()).startsWith("Keep the data that was set aside");
    }

    @Test
    void files_that_were_not_measured_are_not_called_other_files() {
        var parts = Map.of(DataPart.DATABASE, MIB);
        ward.examined(
                1,
                exam -> exam.withDisks(List.of(new HostExam.FileSystem(
                        "/data", "/dev/vdb", 9000 * MIB, 900 * MIB, 0, 0, false, List.of(), 0, parts))));

        assertThat(FindingText.report(List.of(only("disk-filling"))).text())
                .doesNotContain("other files")
                .contains("space");
    }

    @ParameterizedTest
    @CsvSource({"/var/log/etcd.log, true", "/var/lib/mysql/redo.log, false", "/var/log/journal/a/system.journal, false"
    })
    void only_a_text_log_is_to_be_emptied(String path, boolean isEmptied) {
        var largest = List.of(new HostExam.SizedFile(path, 700 * MIB));
        var parts =
                Map.of(DataPart.DATABASE, MIB, DataPart.WAL, 0L, DataPart.RAFT_SNAPSHOTS, 0L, DataPart.SET_ASIDE, 0L);
        ward.examined(
                1,
                exam -> exam.withDisks(List.of(new HostExam.FileSystem(
                        "/var", "/dev/vdb", 1000 * MIB, 150 * MIB, 0, 0, false, largest, 0, parts))));

        assertThat(only("disk-filling").cures().getFirst().words().contains("truncate -s 0"))
                .isEqualTo(isEmptied);
    }

    @Test
    void inodes_run_out_too() {
        ward.examined(
                1,
                exam -> exam.withDisks(List.of(new HostExam.FileSystem(
                        "/data", "/dev/vdb", 9000 * MIB, 8000 * MIB, 1000, 50, false, List.of(), 0, Map.of()))));

        assertThat(Ward.lines(only("disk-filling"))).singleElement().asString().contains("--inodes");
    }

    @Test
    void steady_growth_is_forecast_and_a_single_copy_or_a_rotated_log_is_not() {
        disk(100_000, 60_000, 128, 0);
        hourly(84_000, 78_000, 72_000, 66_000, 60_000);
        assertThat(only("disk-filling").summary()).contains("will be full in 10 hours");

        hourly(84_000, 84_000, 84_000, 60_000, 60_000);
        assertThat(findings()).isEmpty();
        hourly(64_000, 62_000, 60_000, 66_000, 64_000, 62_000, 60_000);
        assertThat(findings()).isEmpty();
        hourly(78_000, 78_000, 78_000, 78_000, 72_000, 66_000, 60_000);
        assertThat(only("disk-filling").summary()).contains("will be full in 10 hours");
    }

    @Test
    void a_disk_that_hovers_at_the_threshold_stays_reported() {
        disk(10_000, 2200, 128, 0);
        assertThat(findings()).isEmpty();

        readings =
                List.of(new Past.DiskReading(Scene.AT.minusSeconds(3600), Scene.address(1), "/data", 1900 * MIB, 81));
        assertThat(only("disk-filling").summary()).contains("78% full");
    }

    private void hourly(long... freeMib) {
        readings = IntStream.range(0, freeMib.length)
                .mapToObj(at -> new Past.DiskReading(
                        Scene.AT.minus(Duration.ofHours(freeMib.length - 1L - at)),
                        Scene.address(1),
                        "/data",
                        freeMib[at] * MIB,
                        40))
                .toList();
    }

    private void disk(long size, long free, long wal, long aside) {
        var parts = Map.of(
                DataPart.DATABASE,
                MIB,
                DataPart.WAL,
                wal * MIB,
                DataPart.RAFT_SNAPSHOTS,
                0L,
                DataPart.SET_ASIDE,
                aside * MIB);
        ward.examined(
                1,
                exam -> exam.withDisks(List.of(new HostExam.FileSystem(
                        "/data", "/dev/vdb", size * MIB, free * MIB, 0, 0, false, List.of(), 0, parts))));
    }

    private ClusterState seen() {
        var seen = ward.seen();
        return seen.withExam(seen.exam().withPast(Past.NONE.withDisks(readings)));
    }

    private List<Finding> findings() {
        return Findings.detectWithSnapshots(seen()).stream()
                .filter(finding -> finding.isOn(Scene.address(1)))
                .toList();
    }

    private Finding only(String code) {
        assertThat(findings()).extracting(finding -> finding.code().id()).containsExactly(code);
        return findings().getFirst();
    }
}
