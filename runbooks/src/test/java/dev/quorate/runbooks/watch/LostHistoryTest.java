package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.DependentUnits;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.history.MarkText;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.rehearsal.SimulatedContents;
import dev.quorate.core.rehearsal.SimulatedMachines;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Lost data stays lost until somebody repairs it or accepts it, however much clients write.
@Tag("slow")
final class LostHistoryTest {
    private static final String LOST = "The cluster has lost data";
    private static final String HEALTHY = "prod is healthy";
    private static final Address FIRST = new Address("10.0.1.1");
    private static final String DATA = "/var/lib/etcd2";

    @AutoClose
    private final WatchingBot bot;

    private final SimulatedMachines machines;
    private final List<Integer> oldWrites = new ArrayList<>();

    LostHistoryTest() throws InterruptedException {
        bot = WatchingBot.withStaticList("prod");
        machines = new SimulatedMachines(bot.cluster(), bot.clock);
        oldWrites.addAll(write(30));
        bot.seconds(10);
    }

    private List<Integer> write(int keys) {
        return IntStream.range(0, keys)
                .mapToObj(_ -> machines.write())
                .flatMap(List::stream)
                .toList();
    }

    private void comeBackEmpty(int... members) {
        bot.clock.advance(Duration.ofSeconds(2));
        IntStream.of(members).forEach(machines::emptyDisk);
        IntStream.of(members).forEach(bot.cluster()::revive);
    }

    private void rollBack(int... members) {
        bot.clock.advance(Duration.ofSeconds(2));
        IntStream.of(members).forEach(machines::putOldDiskBack);
        IntStream.of(members).forEach(bot.cluster()::revive);
    }

    private String ask(String words) throws InterruptedException {
        return bot.reply("alice", words).text();
    }

    private Plan preview(String words) throws InterruptedException {
        var reply = bot.reply("alice", "preview " + words);
        assertThat(reply).as(reply.text()).isInstanceOf(Notice.PlanPreviewed.class);
        return ((Notice.PlanPreviewed) reply).card().request().plan();
    }

    private String newestSnapshot() {
        return bot.cluster().listSnapshots().getFirst().fileName();
    }

    private void assertOldWritesAreServed() {
        assertThat(IntStream.of(machines.served().getFirst())).containsAll(oldWrites);
        assertThat(machines.hostsIfAllServe()).hasSize(3);
    }

    @Test
    void clients_that_write_on_do_not_end_the_incident_but_a_restore_does() throws InterruptedException {
        bot.runs("save snapshot");
        comeBackEmpty(1, 2, 3);
        bot.seconds(20);
        write(120);
        machines.compact();
        bot.restarts();
        bot.seconds(120);

        assertThat(bot.calls()).singleElement().asString().contains(LOST);
        assertThat(bot.message().text()).doesNotContain("Resolved");
        assertThat(ask("health"))
                .startsWith("prod is up, but some of its data is missing")
                .contains("restore cluster from " + newestSnapshot())
                .doesNotContain("accept data loss");

        bot.runs("restore cluster from latest");
        bot.seconds(30);
        assertOldWritesAreServed();
        assertThat(bot.calls()).hasSize(1);
        assertThat(bot.message().text()).startsWith("Resolved. " + HEALTHY);
    }

    @ParameterizedTest(name = "compacted: {0}")
    @ValueSource(booleans = {false, true})
    void older_disks_show_although_the_bot_was_away_and_clients_have_passed_the_revision(boolean compacts)
            throws InterruptedException {
        machines.copyDisks();
        write(5);
        bot.seconds(10);
        bot.restartsAfter(() -> {
            rollBack(1, 2, 3);
            write(50);
            if (compacts) {
                machines.compact();
            }
        });
        bot.seconds(20);

        assertThat(bot.calls()).singleElement().asString().contains(LOST, "The keys do not match");
    }

    @Test
    void a_snapshot_that_the_cluster_has_outgrown_before_the_rollback_is_not_advised() throws InterruptedException {
        bot.runs("save snapshot");
        write(5);
        machines.copyDisks();
        write(5);
        bot.seconds(10);
        rollBack(1, 2, 3);
        write(50);

        assertThat(ask("diagnose"))
                .contains("I know of no snapshot with newer data", "\n  accept data loss")
                .doesNotContain("restore cluster from");
    }

    @Test
    void a_snapshot_from_after_the_loss_is_not_taken_for_the_better_one() throws InterruptedException {
        bot.runs("save snapshot");
        var good = bot.cluster().listSnapshots().getFirst().fileName();
        comeBackEmpty(1, 2, 3);
        write(120);
        bot.seconds(20);
        bot.runs("save snapshot");

        assertThat(ask("diagnose")).contains(LOST, "restore cluster from " + good);
        assertThat(ask("preview restore cluster from latest"))
                .containsSubsequence("could mean two things", good, newestSnapshot());
    }

    @Test
    void latest_skips_the_snapshot_of_a_cluster_that_has_just_been_emptied() throws InterruptedException {
        bot.runs("save snapshot");
        comeBackEmpty(1, 2, 3);
        write(10);
        bot.seconds(20);
        bot.runs("save snapshot");

        bot.runs("restore cluster from latest");

        assertOldWritesAreServed();
    }

    @Test
    void a_restore_of_the_emptied_cluster_leaves_the_loss_open() throws InterruptedException {
        bot.runs("save snapshot");
        var good = "restore cluster from " + newestSnapshot();
        comeBackEmpty(1, 2, 3);
        write(10);
        bot.seconds(20);
        bot.runs("save snapshot");
        var useless = "restore cluster from " + newestSnapshot();
        bot.seconds(5);

        assertThat(preview(useless).remarkTexts()).anyMatch(remark -> remark.contains("does not bring back the data"));
        bot.runs(useless);
        bot.restarts();
        bot.seconds(60);
        assertThat(bot.message().text()).doesNotContain("Resolved");
        assertThat(ask("diagnose")).contains("some of its data is missing", good);

        bot.runs(good);
        bot.seconds(30);
        assertOldWritesAreServed();
        assertThat(bot.message().text()).startsWith("Resolved. " + HEALTHY);
    }

    @ParameterizedTest(name = "{0} writes, compacted: {1}")
    @CsvSource({"10, false", "120, false", "120, true"})
    void a_recovery_from_an_emptied_member_leaves_the_loss_open(int writes, boolean compacts)
            throws InterruptedException {
        bot.runs("save snapshot");
        var good = "restore cluster from " + newestSnapshot();
        comeBackEmpty(1, 2, 3);
        write(writes);
        bot.seconds(20);
        if (compacts) {
            machines.compact();
        }
        IntStream.of(2, 3).forEach(machines::emptyDisk);

        bot.runs("recover cluster from 10.0.1.1");
        bot.seconds(60);

        assertThat(machines.hostsIfAllServe()).hasSize(3);
        assertThat(bot.message().text()).doesNotContain("Resolved");
        assertThat(ask("diagnose"))
                .contains("some of its data is missing", good)
                .doesNotContain("is a backup at revision");
    }

    @ParameterizedTest(name = "with a snapshot: {0}")
    @ValueSource(booleans = {false, true})
    void a_backup_of_the_lost_data_is_advised_although_clients_have_passed_its_revision(boolean hasSnapshot)
            throws InterruptedException {
        if (hasSnapshot) {
            bot.runs("save snapshot");
        }
        oldWrites.addAll(write(10));
        bot.seconds(10);
        var backup = "quorate-20261122T020000Z-copy";
        bot.cluster().kill(1);
        change(new Action.SetAside(FIRST, DATA, backup));
        comeBackEmpty(2, 3);
        bot.cluster().revive(1);
        write(120);
        bot.seconds(20);

        var recovery = "recover cluster from 10.0.1.1 backup member." + backup;
        assertThat(ask("diagnose")).containsSubsequence(LOST, recovery);

        bot.runs(recovery);
        assertOldWritesAreServed();
    }

    @Test
    void the_data_that_a_recovery_has_replaced_is_no_source_after_the_next_accident() throws InterruptedException {
        bot.cluster().kill(1);
        change(new Action.SetAside(FIRST, DATA, "bak"));
        comeBackEmpty(2, 3);
        bot.cluster().revive(1);
        write(120);
        bot.seconds(20);
        bot.site().hosts().before("CopyData", () -> bot.clock.advance(Duration.ofSeconds(2)));
        bot.runs("recover cluster from 10.0.1.1 backup member.bak");
        oldWrites.addAll(write(5));
        bot.seconds(20);
        assertThat(ask("health")).startsWith(HEALTHY);

        for (var member : List.of(1, 2)) {
            bot.cluster().kill(member);
            change(new Action.SetAside(new Address("10.0.1." + member), DATA, "damaged"));
        }

        assertThat(ask("diagnose")).endsWith("recover cluster from 10.0.1.3");
        bot.runs("recover cluster from 10.0.1.3");
        assertOldWritesAreServed();
    }

    @Test
    void a_cluster_that_no_plan_can_restore_is_offered_its_keys() throws InterruptedException {
        bot.runs("save snapshot");
        var snapshot = newestSnapshot();
        bot.site().hosts().viewsAs = LostHistoryTest::showInCompose;
        comeBackEmpty(1, 2, 3);
        bot.seconds(20);

        assertThat(ask("diagnose"))
                .containsSubsequence(LOST, "restore keys * from " + snapshot, "restore the whole cluster yourself");
    }

    private static HostView showInCompose(HostView view) {
        var facts = view.seen().orElseThrow();
        return new HostView.Reached(
                view.address(),
                view.evidence(),
                facts.withOwner(new HostView.Foreign("Docker Compose", Optional.empty()))
                        .withDependents(DependentUnits.NONE));
    }

    private void change(Action.OnHost action) {
        assertThat(bot.cluster().execute(action, Duration.ZERO)).isInstanceOf(CallOutcome.Done.class);
    }

    @Test
    void a_snapshot_from_before_disks_that_came_back_is_not_preferred_later() throws InterruptedException {
        bot.runs("save snapshot");
        machines.copyDisks();
        comeBackEmpty(1, 2, 3);
        bot.seconds(20);
        bot.runs("save snapshot");
        rollBack(1, 2, 3);
        bot.seconds(20);
        write(5);
        bot.runs("save snapshot");

        assertThat(preview("restore cluster from latest").title()).endsWith(newestSnapshot());
    }

    @Test
    void a_deletion_that_the_watch_reported_is_remembered_when_the_disks_die() throws InterruptedException {
        bot.runs("save snapshot");
        var good = newestSnapshot();
        bot.cluster().databases().deleteKeys(8);
        bot.seconds(300);
        machines.emptyDisk(3);
        bot.runs("replace member 10.0.1.3");
        IntStream.of(1, 2, 3).forEach(machines::emptyDisk);

        assertThat(ask("diagnose"))
                .containsSubsequence(
                        "restore cluster from " + newestSnapshot(),
                        "restore keys * from " + good,
                        "restore cluster from " + good);
        assertThat(ask("preview restore cluster from latest"))
                .containsSubsequence("could mean two things", good, newestSnapshot());
    }

    private void letAnEmptyPairOvertake() throws InterruptedException {
        machines.cutOff(3);
        bot.seconds(30);
        bot.restartsAfter(() -> {
            comeBackEmpty(1, 2);
            write(60);
        });
        bot.seconds(20);
    }

    @Test
    void a_member_that_is_cut_off_is_neither_removed_nor_brought_back_beside_an_empty_pair()
            throws InterruptedException {
        letAnEmptyPairOvertake();

        assertThat(bot.calls().getLast())
                .contains(LOST, "Stop etcd on 10.0.1.1 before you bring back 10.0.1.3")
                .doesNotContain("catch up by itself");
        assertThat(bot.reply("alice", "preview remove member 10.0.1.3")).isInstanceOf(Notice.Refused.class);

        IntStream.of(1, 2).forEach(bot.cluster()::kill);
        machines.reconnect(3);
        assertThat(ask("diagnose"))
                .contains("Do you want to keep the data of 10.0.1.3?", "recover cluster from 10.0.1.3");
        assertThat(preview("recover cluster from 10.0.1.1").remarkTexts())
                .anyMatch(remark -> remark.startsWith("WARNING: This plan gives up the data on 10.0.1.3"));

        bot.runs("recover cluster from 10.0.1.3");
        assertOldWritesAreServed();
        assertThat(ask("health")).startsWith(HEALTHY);
    }

    @Test
    void the_only_member_with_all_keys_is_not_given_up_for_a_majority() throws InterruptedException {
        letAnEmptyPairOvertake();
        machines.reconnect(3);
        write(3);

        bot.seconds(20);
        assertThat(bot.calls().getLast()).contains("10.0.1.3 holds different data");
        assertThat(ask("diagnose"))
                .contains("10.0.1.3 has 30 keys that the other side lacks", "Do you want to keep the data of 10.0.1.3?")
                .doesNotContain("replace member");
        assertThat(preview("replace member 10.0.1.3").remarks().has(Remark.Kind.LOSES_WRITES, "10.0.1.3"))
                .isTrue();
        assertThat(bot.reply("alice", "preview accept data loss")).isInstanceOf(Notice.Refused.class);

        bot.runs("recover cluster from 10.0.1.3");
        assertOldWritesAreServed();
        assertThat(ask("health")).startsWith(HEALTHY);
    }

    @ParameterizedTest(name = "the disk lacks the last {0} writes")
    @ValueSource(ints = {1, 40})
    void an_old_disk_that_returns_after_all_were_lost_is_suggested_before_the_new_data(int lacking)
            throws InterruptedException {
        machines.copyDisks();
        write(lacking);
        bot.runs("save snapshot");
        bot.seconds(10);
        comeBackEmpty(1, 2, 3);
        write(60);
        bot.seconds(20);
        // A leader that knows how far the member was would make it panic.
        IntStream.of(1, 2).forEach(bot.cluster()::kill);
        rollBack(3);
        bot.cluster().revive(1);
        write(3);
        bot.seconds(20);

        assertThat(ask("diagnose")).contains("Do you want to keep the data of 10.0.1.3?");
        assertThat(preview("recover cluster from 10.0.1.3").remarkTexts())
                .anyMatch(remark -> remark.contains("may lose fewer writes"))
                .anyMatch(remark -> remark.contains("gives up the data on 10.0.1.1"))
                .anyMatch(remark -> remark.contains("gives up the data on 10.0.1.2"));
        bot.runs("recover cluster from 10.0.1.3");
        assertOldWritesAreServed();
    }

    @Test
    void accepting_a_loss_ends_its_incident_and_not_the_next_one() throws InterruptedException {
        assertThat(ask("accept data loss")).contains("I know of no lost data and no mass deletion.");
        bot.runs("save snapshot");
        comeBackEmpty(1, 2, 3);
        write(50);
        bot.seconds(20);
        assertThat(preview("accept data loss").remarkTexts())
                .anyMatch(remark -> remark.contains("(revision 31) has data that the cluster lacks"));
        var before = bot.cluster().acts();

        bot.runs("accept data loss");
        bot.restarts();
        bot.seconds(30);
        assertThat(bot.cluster().acts()).isEqualTo(before);
        assertThat(bot.message().text()).startsWith("Resolved. " + HEALTHY);

        comeBackEmpty(1, 2, 3);
        write(90);
        bot.seconds(20);
        assertThat(bot.calls()).hasSize(2).allMatch(call -> call.contains(LOST));
    }

    @Test
    void an_approval_does_not_cover_a_loss_that_came_after_the_card() throws InterruptedException {
        comeBackEmpty(1, 2, 3);
        write(50);
        machines.copyDisks();
        bot.seconds(20);
        var noticed = preview("accept data loss").acceptedLoss();
        write(5);
        bot.seconds(10);
        rollBack(1, 2, 3);
        write(20);
        bot.seconds(20);

        assertThat(bot.calls()).hasSize(2).last().asString().contains("The cluster lost data again.");
        assertThat(preview("accept data loss").acceptedLoss()).isNotEqualTo(noticed);
    }

    @Test
    void a_restore_by_hand_that_has_every_write_is_no_loss() throws InterruptedException {
        bot.runs("save snapshot");
        machines.restoreByHand();
        write(5);
        bot.seconds(20);
        bot.restarts();

        assertThat(bot.calls()).isEmpty();
        assertThat(ask("diagnose"))
                .startsWith(HEALTHY)
                .contains("The cluster has had a new id since", "restart every client that watches or caches keys");
        bot.runs("restart members");
    }

    @Test
    void a_restore_by_hand_ends_a_loss_and_the_writes_in_between_are_named() throws InterruptedException {
        var backup = new SimulatedContents(bot.cluster()).served().orElseThrow();
        comeBackEmpty(1, 2, 3);
        write(4);
        bot.seconds(20);
        machines.restoreByHand(backup, "by-hand");
        bot.seconds(30);

        assertThat(bot.calls()).singleElement().asString().contains(LOST);
        assertThat(bot.message().text()).startsWith("Resolved. " + HEALTHY);
        assertThat(ask("diagnose")).contains("It lacks what clients wrote between");
    }

    @Test
    void data_that_comes_back_in_part_is_not_given_up_for_an_older_snapshot() throws InterruptedException {
        bot.runs("save snapshot");
        write(10);
        var backup = new SimulatedContents(bot.cluster()).served().orElseThrow();
        write(1);
        bot.seconds(10);
        comeBackEmpty(1, 2, 3);
        write(4);
        bot.seconds(20);
        machines.restoreByHand(backup, "by-hand");
        bot.seconds(30);

        assertThat(ask("diagnose"))
                .contains("accept data loss")
                .doesNotContain("lost data again", "restore cluster from");
    }

    @Test
    void the_snapshot_of_an_emptied_cluster_that_has_overtaken_does_not_outlive_the_return_of_the_data()
            throws InterruptedException {
        bot.runs("save snapshot");
        var good = newestSnapshot();
        var backup = new SimulatedContents(bot.cluster()).served().orElseThrow();
        comeBackEmpty(1, 2, 3);
        write(120);
        bot.seconds(20);
        bot.runs("save snapshot");
        bot.seconds(5);
        machines.restoreByHand(backup, "by-hand");
        bot.seconds(30);

        assertThat(ask("health")).startsWith(HEALTHY);
        assertThat(preview("restore cluster from latest").title()).endsWith(good);
    }

    @Test
    void old_disks_that_return_after_days_lose_the_writes_since() throws InterruptedException {
        machines.copyDisks();
        comeBackEmpty(1, 2, 3);
        write(50);
        bot.seconds(20);
        bot.restartsAfter(() -> bot.clock.advance(Duration.ofDays(2)));
        bot.seconds(20);
        rollBack(1, 2, 3);
        bot.seconds(30);

        assertThat(ask("health")).contains(LOST);
    }

    @Test
    void a_restore_by_hand_that_lacks_writes_is_accepted_with_one_command() throws InterruptedException {
        bot.runs("save snapshot");
        var backup = new SimulatedContents(bot.cluster()).served().orElseThrow();
        write(5);
        bot.seconds(10);
        machines.restoreByHand(backup, "by-hand");
        write(5);
        bot.seconds(20);
        assertThat(bot.calls()).singleElement().asString().contains("The cluster has a new id", "accept data loss");
        assertThat(bot.reply("alice", "preview save snapshot")).isInstanceOf(Notice.Refused.class);

        bot.runs("accept data loss");
        bot.seconds(30);
        assertThat(bot.message().text()).startsWith("Resolved. " + HEALTHY);
        bot.runs("save snapshot");
    }

    @Test
    void the_right_disks_end_a_break_if_nobody_wrote_meanwhile() throws InterruptedException {
        machines.copyDisks();
        comeBackEmpty(1, 2, 3);
        bot.seconds(20);
        rollBack(1, 2, 3);
        bot.seconds(30);

        assertThat(bot.calls()).singleElement().asString().contains(LOST);
        assertThat(bot.message().text()).startsWith("Resolved. " + HEALTHY);
    }

    @Test
    void a_break_that_the_store_did_not_take_is_found_again_after_a_restart() throws InterruptedException {
        bot.disk.breakDown();
        comeBackEmpty(1, 2, 3);
        write(50);
        bot.seconds(30);
        bot.restartsAfter(bot.disk::repair);

        assertThat(ask("health")).contains(LOST);
    }

    @Test
    void a_database_that_does_not_answer_ends_no_incident() throws InterruptedException {
        comeBackEmpty(1, 2, 3);
        write(50);
        bot.seconds(20);
        bot.disk.refusesReads = true;
        bot.seconds(120);

        assertThat(bot.message().text()).contains(LOST).doesNotContain("Resolved");
    }

    @Test
    void the_mark_does_not_move_while_the_evidence_cannot_be_read() throws InterruptedException {
        machines.copyDisks();
        write(5);
        bot.seconds(10);
        bot.site().etcd().keysTimeOut = true;
        rollBack(1, 2, 3);
        write(50);
        bot.seconds(120);
        assertThat(bot.calls()).isEmpty();

        bot.site().etcd().keysTimeOut = false;
        bot.seconds(20);
        assertThat(bot.calls()).singleElement().asString().contains(LOST);
    }

    @Test
    void a_lower_revision_shows_even_where_the_keys_can_never_be_read() throws InterruptedException {
        bot.site().etcd().keysTimeOut = true;
        bot.runs("save snapshot");
        bot.runs("restore cluster from latest");
        write(5);
        machines.copyDisks();
        write(5);
        bot.seconds(20);
        bot.restartsAfter(() -> rollBack(1, 2, 3));

        assertThat(ask("health")).contains(LOST);
    }

    @Test
    void the_old_mark_of_a_standby_does_not_reopen_a_loss_that_was_accepted() throws InterruptedException {
        var name = new ClusterName("prod");
        var files = bot.journal.toStore().revisions();
        var mark = files.mark(name).orElseThrow();
        var sighting = files.last(name).orElseThrow();
        comeBackEmpty(1, 2, 3);
        write(5);
        bot.seconds(20);
        bot.runs("accept data loss");
        bot.restartsAfter(() -> {
            files.saveMark(name, mark);
            files.save(name, sighting);
        });

        assertThat(ask("health")).startsWith(HEALTHY);
    }

    @Test
    void a_damaged_mark_is_made_anew() throws InterruptedException {
        var name = new ClusterName("prod");
        var files = bot.journal.toStore().revisions();
        bot.restartsAfter(() -> files.saveMark(name, "after /\nseen 7"));

        assertThat(ask("health")).startsWith(HEALTHY);
        assertThat(new MarkText(files.mark(name).orElseThrow())
                        .toMark()
                        .evidence()
                        .keys())
                .isNotEmpty();
    }

    @Test
    void evidence_that_is_gone_is_no_alarm_but_a_warning_before_an_unread_member_is_removed()
            throws InterruptedException {
        bot.cluster().powerOff(3);
        bot.seconds(30);
        assertThat(preview("remove member 10.0.1.3").remarks().has(Remark.Kind.DATA_RISK))
                .isFalse();

        bot.site().etcd().keysAreGone = true;
        bot.restarts();
        bot.seconds(30);

        assertThat(bot.calls()).singleElement().asString().doesNotContain(LOST);
        assertThat(preview("remove member 10.0.1.3").remarkTexts())
                .anyMatch(remark -> remark.contains("I cannot confirm that the cluster still has the data"));
    }

    @Test
    void ordinary_life_is_no_break() throws InterruptedException {
        bot.restartsAfter(() -> {
            IntStream.of(1, 2, 3).forEach(bot.cluster()::kill);
            bot.clock.advance(Duration.ofDays(7));
            IntStream.of(1, 2, 3).forEach(bot.cluster()::revive);
            write(200);
            machines.compact();
        });
        for (var plan : List.of("restart members", "save snapshot", "restore cluster from latest")) {
            write(3);
            bot.seconds(20);
            bot.runs(plan);
            machines.compact();
        }
        bot.seconds(60);

        assertThat(bot.told()).isEmpty();
        assertThat(ask("health")).startsWith(HEALTHY);
    }

    @Test
    void a_cluster_to_which_nobody_writes_is_not_asked_for_keys() throws InterruptedException {
        var readings = bot.site().etcd().keyReadings;
        readings.set(0);
        bot.passes(Duration.ofMinutes(30));
        assertThat(readings).hasValue(0);

        write(1);
        bot.passes(Duration.ofMinutes(5));
        assertThat(readings).as("one write costs one reading, of the leader").hasValue(1);
    }
}
