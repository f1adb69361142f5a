package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.OneEtcd;
import dev.quorate.core.approval.ApprovalPolicy;
import dev.quorate.core.approval.Origin;
import dev.quorate.core.approval.Request;
import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.port.Disk;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.snapshot.SnapshotProvider;
import dev.quorate.core.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What the schedule takes, proves, copies, keeps and tells, and what a restore gets from it.
@Tag("slow")
@Tag("programs")
final class ScheduledSnapshotsTest extends KeeperStories {
    @Test
    void a_snapshot_is_taken_restored_and_copied_and_a_restart_takes_none_before_its_time() {
        programs = OneEtcd.programs();
        restart("store");
        round.run();
        assertThat(newest().proof().orElseThrow().detail()).endsWith(", same hash as the member");
        assertThat(newest().keyCount().orElseThrow().keys()).isOne();
        assertThat(newest().is(Proof.Kind.RESTORED)).isTrue();
        assertThat(newest().copy()).contains(home + "/second/prod");

        restart("store");
        after(Duration.ofMinutes(359));
        assertThat(folder.snapshots()).hasSize(1);
        after(Duration.ofMinutes(1));
        assertThat(folder.snapshots()).hasSize(2);
        assertThat(room).isEmpty();
    }

    @Test
    void a_hash_that_differs_from_the_members_is_damage() throws Exception {
        round.run();
        var hash = newest().provenance().hash().orElseThrow();
        folder.writeMetadata(newest().withProvenance(Provenance.OF_A_PLAN.scheduled(
                Optional.of(new DataHash.Hashed(hash.revision(), hash.compactRevision(), hash.hash() + 1)))));
        programs = OneEtcd.programs();
        restart("store");

        round.run();

        assertThat(headlines())
                .singleElement()
                .asString()
                .contains("is damaged: the hash of the restored data differs");
    }

    @Test
    void without_programs_it_is_only_read_and_both_places_keep_the_newest() throws Exception {
        periods(4);

        assertThat(folder.snapshots()).hasSize(2).allMatch(one -> one.is(Proof.Kind.READ));
        assertThat(home.resolve("second/prod").toFile().list()).hasSize(4);
        assertThat(room).isEmpty();
    }

    @Test
    void a_bot_that_does_not_lead_does_nothing() {
        leads = false;
        periods(2);

        assertThat(folder.path()).doesNotExist();
        assertThat(room).isEmpty();
    }

    @Test
    void a_miss_is_told_once_also_across_a_restart_and_again_when_it_is_well() throws Exception {
        round.run();
        disk = Optional.of(new Disk.Space("/store", 512L << 20, 10L << 30));
        periods(1);
        assertThat(room).isEmpty();

        after(Duration.ofMinutes(15));
        restart("store");
        periods(2);
        assertThat(folder.snapshots()).hasSize(1);
        disk = Optional.empty();
        after(Duration.ofMinutes(5));

        assertThat(headlines())
                .satisfiesExactly(
                        missed ->
                                assertThat(missed).startsWith("A scheduled snapshot of prod was missed: only 512 MiB"),
                        well -> assertThat(well).startsWith("Snapshots of prod are on schedule again."));
    }

    @Test
    void a_flipped_bit_is_told_once_and_the_copy_takes_its_place() throws Exception {
        round.run();
        var spoiled = newest();
        Files.write(Path.of(spoiled.path()), new byte[] {1}, StandardOpenOption.WRITE);
        Files.setLastModifiedTime(
                Path.of(spoiled.path()), FileTime.from(Instant.now().plusSeconds(5)));
        after(Duration.ofMinutes(1));
        after(Duration.ofMinutes(1));
        assertThat(Findings.detect(ClusterState.of(
                                PROD,
                                clock.now(),
                                List.of(port.observe(etcd.url(), Await.DEADLINE)),
                                List.of(),
                                port.listSnapshots())
                        .withSchedule(snapshotScheduler.scheduleState(PROD))))
                .anyMatch(finding -> finding.code().id().equals("snapshot-damaged"));

        assertThat(obtain(spoiled.fileName())).isEqualTo(new SnapshotProvider.Ready(List.of(), Optional.empty()));
        assertThat(port.isIntact(spoiled)).isTrue();
        after(Duration.ofMinutes(1));

        assertThat(headlines())
                .satisfiesExactly(
                        damaged -> assertThat(damaged).endsWith("is damaged: it does not match its checksum."),
                        well -> assertThat(well).startsWith("The newest snapshot of prod is good"));
    }

    @Test
    void rot_that_leaves_no_trace_is_found_by_reading_again() throws Exception {
        round.run();
        var file = Path.of(newest().path());
        var written = Files.getLastModifiedTime(file);
        Files.setLastModifiedTime(Files.write(file, new byte[] {1}, StandardOpenOption.WRITE), written);

        periods(1);

        assertThat(headlines()).singleElement().asString().contains(file.getFileName() + "` of prod is damaged");
    }

    @Test
    void a_second_place_that_is_away_is_told_once_and_caught_up_with() throws Exception {
        Files.delete(home.resolve("second"));
        periods(3);
        Files.createDirectory(home.resolve("second"));
        after(Duration.ofMinutes(5));
        round.run();

        assertThat(folder.snapshots()).hasSize(2).allMatch(one -> one.copy().isPresent());
        assertThat(headlines())
                .satisfiesExactly(
                        away -> assertThat(away).startsWith("I cannot copy snapshots of prod"),
                        back -> assertThat(back).endsWith("again."));
    }

    @Test
    void a_wiped_cluster_with_its_old_id_and_a_higher_revision_does_not_push_out_its_data() throws Exception {
        round.run();
        var before = newest().fileName();
        etcd.wipe();
        etcd.ctl("put", "other", "1");
        etcd.ctl("put", "other", "2");

        periods(4);

        assertThat(folder.snapshots())
                .hasSize(3)
                .last()
                .extracting(Snapshot::fileName)
                .isEqualTo(before);
        assertThat(home.resolve("second/prod/" + before + ".age")).exists();
        assertThat(headlines())
                .singleElement()
                .asString()
                .endsWith("the write of revision 2 is no longer in the cluster.");
    }

    /// Returns the name of the last snapshot that has the keys. Three follow it.
    private String losesNearlyAllKeys() throws Exception {
        for (var key = 0; key < 19; key++) {
            etcd.ctl("put", "/app/" + key, "1");
        }
        round.run();
        var before = newest().fileName();
        etcd.ctl("del", "--prefix", "/app/");
        periods(3);
        return before;
    }

    @Test
    void without_programs_the_last_one_before_all_keys_were_deleted_stays_too() throws Exception {
        var before = losesNearlyAllKeys();

        assertThat(folder.snapshots()).extracting(Snapshot::fileName).contains(before);
        assertThat(headlines()).singleElement().asString().endsWith("the number of keys fell from 20 to 1.");
    }

    @Test
    void a_new_bot_fetches_the_newest_that_is_not_empty_and_any_that_is_named() throws Exception {
        etcd.ctl("put", "second", "2");
        round.run();
        var furthest = newest().fileName();
        etcd.wipe();
        periods(2);
        var names = folder.snapshots().stream().map(Snapshot::fileName).toList();

        restart("empty");
        assertThat(obtain("latest")).isEqualTo(new SnapshotProvider.Ready(List.of(), Optional.empty()));
        assertThat(port.listSnapshots()).extracting(Snapshot::fileName).containsExactly(furthest);

        assertThat(obtain(names.get(1))).isEqualTo(new SnapshotProvider.Ready(List.of(), Optional.empty()));
        assertThat(port.listSnapshots()).hasSize(2).allMatch(port::isIntact);
        assertThat(((SnapshotProvider.Failed) obtain("../store/" + furthest))
                        .refusal()
                        .instead())
                .contains(furthest);
    }

    @Test
    void a_new_bot_that_has_its_own_snapshots_knows_the_last_one_before_the_keys_were_deleted() throws Exception {
        var before = losesNearlyAllKeys();
        restart("new-store");
        periods(3);

        assertThat(catalog().bestToRestore().map(Snapshot::fileName)).contains(before);
        assertThat(obtain(before)).isEqualTo(new SnapshotProvider.Ready(List.of(), Optional.empty()));
        assertThat(folder.snapshots().getLast().provenance().held()).contains("the number of keys fell from 20 to 1");
        assertThat(room).hasSize(1);
    }

    @Test
    void steps_by_hand_also_say_that_the_second_place_was_not_seen() throws Exception {
        round.run();
        Files.move(home.resolve("second"), home.resolve("away"));

        var ready = (SnapshotProvider.Ready) obtain("latest");
        assertThat(ready.addTo(new Refusal(
                                RefusalCode.UNSPECIFIED, "I did not plan.", "I have no login.", "Type this."))
                        .why())
                .contains("may have a better snapshot");
    }

    @Test
    void a_copy_that_was_cut_or_changed_is_refused_and_nothing_of_it_is_kept() throws Exception {
        round.run();
        var copy = home.resolve("second/prod/" + newest().fileName() + ".age");
        var bytes = Files.readAllBytes(copy);
        restart("empty");

        for (var length : List.of(0, 100, bytes.length - 1)) {
            Files.write(copy, Arrays.copyOf(bytes, length));
            assertThat(obtain("latest")).isInstanceOf(SnapshotProvider.Failed.class);
        }
        bytes[bytes.length / 2] ^= 1;
        Files.write(copy, bytes);
        assertThat(obtain("latest")).isInstanceOf(SnapshotProvider.Failed.class);
        assertThat(folder.path()).isEmptyDirectory();
    }

    @Test
    void a_new_bot_whose_latest_copy_is_damaged_names_the_older_ones() throws Exception {
        periods(2);
        var older = folder.snapshots().getLast().fileName();
        Files.write(home.resolve("second/prod/" + newest().fileName() + ".age"), new byte[1 << 20]);
        restart("empty");

        assertThat(((SnapshotProvider.Failed) obtain("latest")).refusal().instead())
                .contains(older);
        assertThat(obtain("latest")).isEqualTo(new SnapshotProvider.Ready(List.of(), Optional.empty()));
        assertThat(newest().fileName()).isEqualTo(older);
    }

    @Test
    void a_file_of_etcdctl_becomes_a_snapshot_when_it_is_named() throws Exception {
        var file = Files.createDirectories(folder.path()).resolve("nightly.db");
        etcd.ctl("snapshot", "save", file.toString());
        Files.write(folder.path().resolve("cut.db"), Arrays.copyOf(Files.readAllBytes(file), 8192));

        assertThat(obtain("nightly.db")).isEqualTo(new SnapshotProvider.Ready(List.of(), Optional.empty()));
        assertThat(((SnapshotProvider.Failed) obtain("cut.db")).refusal().why()).contains("its own checksum");
        assertThat(port.listSnapshots()).singleElement().matches(one -> one.revision() == 2 && port.isIntact(one));
    }

    @Test
    void a_file_of_etcdctl_with_a_time_of_day_in_its_name_is_not_called_missing() throws Exception {
        var file = Files.createDirectories(folder.path()).resolve("etcd-2026-12-26_03:00:00.db");
        etcd.ctl("snapshot", "save", file.toString());

        assertThat(obtain(file.getFileName().toString()))
                .isInstanceOfSatisfying(
                        SnapshotProvider.Failed.class,
                        failed -> assertThat(failed.refusal().why()).contains("Rename " + file));
    }

    @Test
    void a_snapshot_from_the_future_does_not_stop_the_schedule() {
        clock.set(Duration.ofDays(365));
        round.run();
        clock.set(Duration.ofDays(-365));
        periods(1);
        assertThat(catalog().latest().map(Snapshot::at)).contains(clock.now());

        periods(2);

        assertThat(folder.snapshots()).hasSize(2).noneMatch(one -> one.isDatedAfter(clock.now()));
        assertThat(room).isEmpty();
    }

    @Test
    void a_run_comes_first_and_a_plan_that_waits_keeps_its_snapshot() {
        round.run();
        var named = newest();
        var plan = restoreFrom(named);
        var place = new Place("console:ops", "");
        var request = Request.of(plan, ApprovalPolicy.defaults().ruleFor(plan), clock.now(), Origin.UNKNOWN);
        var waiting = RunProgress.of(List.of(
                new RunEntry(new RunId("run"), 1, clock.now(), new RunEvent.Proposed(request, place, List.of()))));
        open.add(waiting);
        periods(3);
        assertThat(folder.snapshots()).hasSize(3).contains(named);

        open.set(
                0,
                waiting.withEntry(new RunEntry(waiting.run(), 2, clock.now(), new RunEvent.Permitted(List.of("bob")))));
        var last = newest();
        periods(1);
        assertThat(newest()).isEqualTo(last);

        open.clear();
        after(Duration.ofMinutes(5));
        assertThat(folder.snapshots()).hasSize(2).doesNotContain(named).first().isNotEqualTo(last);
        assertThat(room).isEmpty();
    }

    private Plan restoreFrom(Snapshot snapshot) {
        var send = new Step(
                "Send the snapshot",
                Risk.DISASTER,
                "10.0.1.1",
                new Check.Anything(),
                new Action.SendSnapshot(
                        new Address("10.0.1.1"), snapshot.path(), snapshot.sha256(), "/var/lib/etcd", "snapshot.db"),
                new Check.Anything(),
                new Undo.NotNeeded(),
                1);
        return new Plan(
                "restore",
                new Ask("restore-cluster", PROD, Map.of(), Optional.empty(), "alice"),
                new ClusterId(1),
                "3.4.23",
                clock.now(),
                Fingerprint.of(ClusterState.of(PROD, clock.now(), List.of(), List.of(), List.of())),
                new Arithmetic(List.of()),
                List.of(),
                Remarks.NONE,
                List.of(send));
    }
}
