package dev.quorate.core.detect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostExam.SizedFile;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// What a restore by hand leaves on a host.
class HalfDoneRestoreTest {
    private static final String RESTORED = "/var/lib/etcd2/member/wal/0000000000000000-0000000000000000.wal";
    private static final String OLD = "/wal/etcd/0000000000000001-0000000000000040.wal";

    private static BrokenHost withWalDir(BrokenHost host, String... logs) {
        var files = Stream.of(logs).map(path -> new SizedFile(path, 64_000_000)).toList();
        return host.logs(
                        BrokenHost.STARTING,
                        BrokenHost.fatal("failed to open WAL", "wal: file not found"),
                        BrokenHost.EXITED)
                .where(one -> one.environment.put("ETCD_WAL_DIR", "/wal/etcd"))
                .examined(exam -> HostExam.ofLog(exam.log()).withFiles(files));
    }

    @Test
    void a_restore_without_wal_dir_is_named_with_both_logs() {
        var finding = withWalDir(BrokenHost.ofThree(), OLD, RESTORED)
                .where(one -> one.dataOwner = Optional.of("root"))
                .finding("restore-left-old-wal");

        assertThat(BrokenHost.evidence(finding).getFirst()).contains("/var/lib/etcd2/member/wal", "/wal/etcd");
        assertThat(finding.commands()).containsExactly("replace member 10.0.1.2");
    }

    @Test
    void the_same_line_without_a_second_log_is_damage() {
        var _ = withWalDir(BrokenHost.ofThree(), OLD).finding("wal-damaged");
    }

    @Test
    void a_log_that_was_not_moved_to_a_new_wal_dir_is_no_lost_data() {
        var finding = withWalDir(BrokenHost.ofThree(), RESTORED)
                .where(one -> one.wal = Optional.empty())
                .finding("wal-not-in-wal-dir");

        assertThat(BrokenHost.commands(finding))
                .endsWith("mv -T /var/lib/etcd2/member/wal /wal/etcd", "start member 10.0.1.2");
    }

    @Test
    void without_a_quorum_it_leads_to_a_restore_from_the_file_that_is_handed_over() {
        var seen = withWalDir(new BrokenHost(Scene.of(1), 1), OLD, RESTORED).seen();
        var folder = new SnapshotScheduleState(
                Optional.empty(), Map.of(), 0, ChangeLogState.OFF, Optional.of("/store/prod"), Optional.empty());

        assertThat(Findings.detect(seen.withSchedule(folder)).getFirst().cures())
                .singleElement()
                .satisfies(cure ->
                        assertThat(cure.words()).contains("/store/prod/").doesNotContain("etcdutl"));
        assertThat(Findings.detect(seen.withSchedule(folder.withHandedOver(Optional.of("backup.db"))))
                        .getFirst()
                        .commands())
                .containsExactly("restore cluster from backup.db");
    }

    @Test
    void a_directory_of_roots_without_a_log_is_lost_data_and_no_mere_matter_of_its_owner() {
        var finding = BrokenHost.ofThree()
                .where(one -> {
                    one.wiped();
                    one.dataOwner = Optional.of("root");
                })
                .finding("data-wiped");

        assertThat(finding.commands()).containsExactly("replace member 10.0.1.2");
    }
}
