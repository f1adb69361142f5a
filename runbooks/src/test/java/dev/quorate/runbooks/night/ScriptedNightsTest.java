package dev.quorate.runbooks.night;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.runbooks.night.Fault.Kind;
import dev.quorate.runbooks.night.Night.Moment;
import dev.quorate.runbooks.night.Night.Stop;
import dev.quorate.runbooks.night.Night.Task;
import dev.quorate.runbooks.night.Night.TimedFault;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Nights that once reached a dead end, written out so that no change of the generator loses them. The seed still
/// decides the order of the bot's threads.
@Tag("slow")
class ScriptedNightsTest {
    @Test
    void two_members_lose_their_disks_during_a_restore() {
        endsWell(
                new Night(
                        2921,
                        new Cluster(5, "3.5.36", false, true, false),
                        Optional.empty(),
                        new Task(Operation.RESTORE, 1),
                        List.of(
                                during(27, Kind.BOT_DISK_FULL.on(0)),
                                during(79, Kind.LOSE_DISK.on(4)),
                                during(98, Kind.WIPE.on(1))),
                        Optional.empty(),
                        "retry",
                        false),
                "I have not started etcd on 10.0.1.4.");
    }

    @Test
    void the_survivor_loses_its_disk_while_the_store_is_full() {
        endsWell(
                new Night(
                        3251,
                        new Cluster(3, "3.6.17", false, false, true),
                        Optional.empty(),
                        new Task(Operation.RECOVER, 3),
                        List.of(halted(Kind.BOT_DISK_FULL.on(0)), after(Kind.LOSE_DISK.on(3))),
                        Optional.of(new Stop(32, "resume")),
                        "retry",
                        true),
                "done: restore cluster");
    }

    @Test
    void a_removed_member_is_listed_again_during_its_removal() {
        endsWell(
                new Night(
                        700_618,
                        new Cluster(3, "3.5.36", false, false, true),
                        Optional.empty(),
                        new Task(Operation.REMOVE, 2),
                        List.of(during(54, Kind.WIPE.on(3)), during(54, Kind.WIPE.on(1))),
                        Optional.empty(),
                        "abort",
                        false),
                "The member that I removed is listed again");
    }

    @Test
    void the_survivor_dies_and_a_joining_host_loses_power() {
        endsWell(
                new Night(
                        5317,
                        new Cluster(3, "3.6.17", true, false, false),
                        Optional.empty(),
                        new Task(Operation.RECOVER, 1),
                        List.of(during(46, Kind.KILL.on(1)), during(46, Kind.POWER_OFF.on(2))),
                        Optional.empty(),
                        "retry",
                        true),
                "runs again, because its result no longer holds");
    }

    @Test
    void the_survivor_loses_its_disk_and_a_new_member_dies() {
        endsWell(
                new Night(
                        6434,
                        new Cluster(5, "3.6.17", true, false, false),
                        Optional.empty(),
                        new Task(Operation.RECOVER, 5),
                        List.of(halted(Kind.LOSE_DISK.on(5)), halted(Kind.KILL.on(1)), after(Kind.KILL.on(5))),
                        Optional.of(new Stop(70, "resume")),
                        "retry",
                        true),
                "done: replace member 10.0.1.5");
    }

    @Test
    void the_survivor_dies_and_two_hosts_reboot_while_a_recovery_is_stopped() {
        endsWell(
                new Night(
                        8112,
                        new Cluster(5, "3.5.36", false, true, false),
                        Optional.empty(),
                        new Task(Operation.RECOVER, 4),
                        List.of(halted(Kind.REBOOT.on(3)), halted(Kind.KILL.on(4)), halted(Kind.REBOOT.on(1))),
                        Optional.of(new Stop(51, "resume")),
                        "abort",
                        false),
                "runs again, because its result no longer holds");
    }

    @Test
    void a_partition_ends_by_itself_after_two_empty_members_have_founded_a_cluster() {
        var partition = Kind.PARTITION.on(1);
        var last = Kind.WIPE.on(2);
        var night = new Night(
                10888,
                new Cluster(3, "3.6.17", false, false, false),
                Optional.of(new Task(Operation.RECOVER, 3)),
                new Task(Operation.SNAPSHOT, 1),
                List.of(after(partition), after(Kind.WIPE.on(3)), after(last)),
                Optional.empty(),
                "abort",
                true);
        var stage = new MemoryStage(night) {
            @Override
            public boolean inject(Fault fault) {
                var hasLanded = super.inject(fault);
                if (fault.equals(last)) {
                    mend(partition);
                }
                return hasLanded;
            }
        };

        endsWell(night, stage, "etcd started there with an empty data directory");
    }

    @Test
    void a_snapshot_has_more_of_the_lost_data_than_the_old_disk_of_a_member() {
        var playbook = Kind.PLAYBOOK.on(0);
        endsWell(
                new Night(
                        69504,
                        new Cluster(3, "3.5.36", false, false, true),
                        Optional.empty(),
                        new Task(Operation.RESTORE, 1),
                        List.of(
                                during(51, Kind.REBOOT.on(2)),
                                during(52, Kind.STALE_DISK.on(3)),
                                after(Kind.STALE_DISK.on(2)),
                                new TimedFault(Moment.BEFORE, 0, playbook),
                                after(playbook)),
                        Optional.empty(),
                        "abort",
                        true),
                "I can restore newer data than 10.0.1.2 has.");
    }

    private static void endsWell(Night night, String words) {
        endsWell(night, new MemoryStage(night), words);
    }

    private static void endsWell(Night night, Stage stage, String words) {
        try (stage) {
            var verdict = Operator.play(night, stage);

            assertThat(verdict.violations()).as(verdict::toString).isEmpty();
            assertThat(verdict.toString()).contains(words);
        }
    }

    private static TimedFault during(int percent, Fault fault) {
        return new TimedFault(Moment.DURING, percent, fault);
    }

    private static TimedFault halted(Fault fault) {
        return new TimedFault(Moment.HALTED, 0, fault);
    }

    private static TimedFault after(Fault fault) {
        return new TimedFault(Moment.AFTER, 0, fault);
    }
}
