package dev.quorate.core.detect;

import static dev.quorate.core.detect.BrokenHost.EXITED;
import static dev.quorate.core.detect.BrokenHost.STARTING;
import static dev.quorate.core.detect.BrokenHost.commands;
import static dev.quorate.core.detect.BrokenHost.evidence;
import static dev.quorate.core.detect.BrokenHost.fatal;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.logs.LogLine.Source;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.remedy.Remedy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The lines are as etcd 3.3 to 3.7 log them.
final class DataCausesTest {
    private static final String FREEPAGES =
            "panic: freepages: failed to get all reachable pages (page 2: multiple references)";

    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '^', textBlock = """
        database-damaged ~ panic: freepages: failed to get all reachable pages (key[0]=(hex)616c on leaf page(59))
        database-damaged ~ panic: assertion failed: Page expected to be: 4, but self identifies as 12297829382473034410
        database-damaged ~ panic: invalid freelist page: 0, page type is unknown<00>
        database-damaged ~ {"level":"panic","msg":"failed to open database","path":"/var/lib/etcd2/member/snap/db","error":"invalid database"}
        database-damaged ~ go.etcd.io/bbolt.(*freelist).read(0xc000, 0x7f5c)
        database-missing ~ {"level":"panic","msg":"failed to recover v3 backend from snapshot","error":"failed to find database snapshot file (snap: snapshot file doesn't exist)"}
        database-missing ~ 2026-11-22 02:11:31.1 C | etcdmain: database file (/var/lib/etcd2/member/snap/db) of the backend is missing
        wal-damaged ~ 2026-11-22 02:11:31.1 C | etcdserver: read wal error (walpb: crc mismatch) and cannot be repaired
        wal-damaged ~ {"level":"fatal","msg":"discovery failed","error":"wal: max entry size limit exceeded, recBytes: 634"}
        wal-damaged ~ {"level":"fatal","msg":"failed to open WAL","error":"wal: file not found"}
        data-inconsistent ~ {"level":"fatal","msg":"discovery failed","error":"8e9e05c52164694d found data inconsistency with peers"}
        data-wiped ~ panic: tocommit(812) is out of range [lastIndex(3)]. Was the raft log corrupted, truncated, or lost?
        data-rolled-back ~ panic: tocommit(812) is out of range [lastIndex(640)]. Was the raft log corrupted, truncated, or lost?
        """)
    void with_a_quorum_a_member_with_bad_data_is_replaced(String code, String line) {
        var finding = BrokenHost.failingWith(line).finding(code);
        assertThat(finding.evidence()).isNotEmpty();
        assertThat(commands(finding)).containsExactly("replace member 10.0.1.2");
    }

    /// etcd 3.4 creates an empty database before it panics over the missing one.
    @Test
    void an_empty_database_beside_the_old_log_is_a_missing_database() {
        var host = BrokenHost.failingWith("panic: failed to find database snapshot file")
                .where(one -> one.holds(1, 0, Shared.UNKNOWN));
        assertThat(commands(host.finding("database-missing"))).containsExactly("replace member 10.0.1.2");
    }

    @Test
    void the_empty_data_of_another_cluster_is_named_as_foreign() {
        var host = BrokenHost.ofThree().where(one -> {
            one.end = Optional.of(new LogEnd(1, 2, 2, 1, false));
            one.wal = Optional.of(new WalIdentity(new MemberId(7), new ClusterId(0xabc)));
        });
        assertThat(commands(host.finding("cluster-id-mismatch"))).endsWith("replace member 10.0.1.2");
    }

    @Test
    void a_wiped_disk_is_named_with_etcds_own_line() {
        var finding = BrokenHost.failingWith(fatal("discovery failed", "member 8e9e has already been bootstrapped"))
                .where(SceneHost::wiped)
                .finding("data-wiped");
        assertThat(evidence(finding))
                .containsExactly(
                        "/var/lib/etcd2 holds no write-ahead log.",
                        "discovery failed: member 8e9e has already been bootstrapped");
        assertThat(commands(finding)).containsExactly("replace member 10.0.1.2");
    }

    @Test
    void without_a_member_list_a_host_on_which_etcd_has_logged_nothing_is_not_said_to_have_lost_data() {
        var host = new BrokenHost(Scene.of(2).silent(1), 2).where(one -> {
            one.wiped();
            one.entries.clear();
        });

        assertThat(host.finding("data-wiped").summary()).contains("may never have started");
        assertThat(Findings.detect(host.seen()))
                .noneMatch(finding -> finding.summary().contains("is gone"));
        assertThat(host.logs("ready to serve client requests")
                        .finding("data-wiped")
                        .summary())
                .contains("is gone");
    }

    @Test
    void an_empty_directory_proves_nothing_where_a_script_names_another() {
        var flags = new TreeSet<>(List.of("--data-dir"));
        var host = BrokenHost.ofThree()
                .where(SceneHost::wiped)
                .where(one -> one.symptoms = Symptoms.NONE.withScriptFlags(flags));
        assertThat(host.findings()).isEmpty();
    }

    @Test
    void nobody_is_told_to_stop_an_etcd_that_still_has_its_deleted_files_open() {
        var seen = Scene.of(3)
                .silent(1)
                .silent(3)
                .reading(2, EndpointView.NotCurrent.of("no leader"))
                .host(2, SceneHost::wiped)
                .state();
        assertThat(Findings.detect(seen)).flatMap(BrokenHost::commands).doesNotContain("stop member 10.0.1.2");
    }

    @Test
    void a_member_that_is_ahead_of_the_quorum_is_not_replaced_however_damaged() {
        var host = BrokenHost.failingWith(FREEPAGES).where(one -> one.holds(900, 950, Shared.UNKNOWN));
        assertThat(host.findings())
                .flatMap(BrokenHost::commands)
                .contains("stop member 10.0.1.2")
                .noneMatch(line -> line.contains("replace"));
    }

    @Test
    void a_lone_member_gets_the_newest_snapshot_with_its_age() {
        var scene =
                Scene.of(1).snapshot(Snapshot.of(Scene.AT.minus(Duration.ofHours(5)), "/backups/a.db", 1, "00", 30));
        var host = new BrokenHost(scene, 1).logs(STARTING, FREEPAGES, EXITED);
        assertThat(host.finding("database-damaged").meaning()).endsWith("My newest snapshot is 5 h old.");
        assertThat(host.advice()).containsExactly("restore cluster from a.db");
    }

    @Test
    void a_whole_database_beside_a_damaged_log_is_advised_before_an_older_snapshot() {
        var scene = Scene.of(1).snapshot(Snapshot.of(Scene.AT, "/backups/a.db", 1, "00", 30));
        assertThat(new BrokenHost(scene, 1).where(host -> host.damaged = true).advice())
                .containsExactly("recover cluster from 10.0.1.1", "restore cluster from a.db");
    }

    @Test
    void a_database_that_is_older_than_its_log_is_saved_unless_etcd_has_just_made_it() {
        var host =
                new BrokenHost(Scene.of(1), 1).logs(STARTING, "panic: failed to find database snapshot file", EXITED);
        var copy = "cp -n /var/lib/etcd2/member/snap/db /var/lib/etcd2/db.salvaged";

        assertThat(host.where(one -> one.holds(900, 950, Shared.UNKNOWN)).advice())
                .contains(copy);
        assertThat(host.where(one -> one.holds(1, 0, Shared.UNKNOWN)).advice()).doesNotContain(copy);
    }

    @Test
    void intact_data_is_recovered_from_although_a_damaged_copy_goes_further() {
        var scene =
                Scene.of(3).silent(1).silent(2).silent(3).snapshot(Snapshot.of(Scene.AT, "/backups/a.db", 1, "00", 30));
        scene.host(1, host -> {
                    host.crashLoops();
                    host.damaged = true;
                    host.database = Optional.of(DatabaseEnd.of(90, 99));
                })
                .host(2, SceneHost::crashLoops)
                .host(2, SceneHost::wiped)
                .host(3, SceneHost::crashLoops)
                .host(3, host -> host.holds(80, 89, Shared.UNKNOWN));

        assertThat(Remedy.of(Findings.detect(scene.state()).getFirst().cures()).text())
                .containsSubsequence(
                        "The damaged data on 10.0.1.1 may be newer",
                        "keeps that data as a backup",
                        "`recover cluster from 10.0.1.3`")
                .doesNotContain("restore");
    }

    @Test
    void no_restore_is_advised_while_another_member_may_have_the_data() {
        var scene = Scene.of(3).silent(1).silent(3).snapshot(Snapshot.of(Scene.AT, "/backups/a.db", 1, "00", 30));
        var host = new BrokenHost(scene, 2).logs(STARTING, FREEPAGES, EXITED);
        assertThat(host.finding("database-damaged").meaning())
                .contains("Keep etcd stopped on this host (`stop member 10.0.1.2`)", "runs with such data")
                .doesNotContain("members without data");
        assertThat(host.advice()).noneMatch(line -> line.matches("(restore|recover|replace) .*"));
    }

    @Test
    void a_panic_says_nothing_about_files_that_were_put_there_after_it() {
        var host = BrokenHost.ofThree().logs(Source.ETCD, Duration.ofHours(2), STARTING, FREEPAGES, EXITED);
        assertThat(host.findings()).isEmpty();
    }

    @Test
    void a_removed_member_is_set_aside_and_added_anew() {
        var host = BrokenHost.failingWith("the member has been permanently removed from the cluster");
        host.scene.gone(2);
        assertThat(commands(host.finding("data-of-removed-member")))
                .containsExactly(
                        "stop member 10.0.1.2",
                        "mv -nT /var/lib/etcd2/member /var/lib/etcd2/member.removed",
                        "add member node2 at 10.0.1.2");
        host.ended("inactive", "success").where(one -> one.enablement = "disabled");
        assertThat(host.findings()).extracting(finding -> finding.code().id()).doesNotContain("data-of-removed-member");
    }

    @Test
    void data_of_another_cluster_names_both_ids() {
        var host = BrokenHost.ofThree()
                .where(one -> one.wal = Optional.of(new WalIdentity(Scene.id(2), new ClusterId(0xabc))));
        assertThat(evidence(host.finding("cluster-id-mismatch")).getFirst()).contains("abc", Scene.CLUSTER.toString());
    }

    @Test
    void a_member_that_never_started_has_lost_nothing() {
        var host = BrokenHost.failingWith(
                        fatal("discovery failed", "error validating peerURLs {}: member count is unequal"))
                .where(SceneHost::wiped);
        host.scene.unstarted(2);
        assertThat(host.findings())
                .extracting(finding -> finding.code().id())
                .contains("wrong-initial-cluster")
                .doesNotContain("data-wiped");
    }
}
