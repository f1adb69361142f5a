package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests faults of the bot and of real hosts in the middle of a run. The run succeeds, or it stops, says why, and
/// continues when the cause is gone.
@Tag("lab")
@Tag("crashes")
final class FaultsLabTest {
    /// The bot's own log stays below this size; its record's log is far larger.
    private static final long BYTES = 64 << 10;

    @TempDir
    private Path folder;

    /// A run that bob has approved, up to a moment of it.
    private interface Story {
        void goesOn(LabBot bot, RunRecord record) throws InterruptedException;
    }

    @BeforeEach
    void renew() throws InterruptedException {
        Lab.renew();
    }

    @Test
    void a_bot_whose_disk_takes_no_more_halts_and_goes_on_when_it_is_started_on_a_good_one() throws Exception {
        var aftermath = new MembershipAudit();
        at(KillPoint.FENCE_INTENDED, (bot, record) -> {
            bot.mayWriteUpTo(BYTES);
            Await.until(
                    "the failure",
                    () -> bot.log().stream().anyMatch(line -> line.contains("I write nothing until the disk works")));
            var before = record.entries().size();
            bot.restart();
            assertThat(record.end()).as("%s", record).isEqualTo(RunState.DONE);
            assertThat(record.entries().get(before).event()).isInstanceOf(RunEvent.Recovered.class);
        });
        aftermath.isOneRemovalAndOneAdd();
    }

    @Test
    void a_host_that_reboots_gets_its_drop_in_again_and_joins() throws Exception {
        var aftermath = new MembershipAudit();
        at(KillPoint.DROP_IN_ACTED, (_, record) -> {
            Lab.hurt(2, "reboot");
            assertThat(record.end()).as("%s", record).isEqualTo(RunState.DONE);
            assertThat(record.events(RunEvent.Rebooted.class)).hasSize(1);
        });
        aftermath.isOneRemovalAndOneAdd();
    }

    @Test
    void a_survivor_that_is_cut_off_stops_the_run_and_retry_goes_on_when_it_is_back() throws Exception {
        var aftermath = new MembershipAudit();
        at(KillPoint.REMOVE_ACTED, (bot, record) -> {
            Lab.hurt(3, "partition");
            // The run first waits five minutes for the member.
            assertThat(record.endAfter(Duration.ofMinutes(5))).as("%s", record).isEqualTo(RunState.NEEDS_PERSON);
            Lab.heal();
            Lab.awaitSurvivors();
            var retried = bot.says("carol", "retry");
            assertThat(retried.code()).as("%s", retried).isZero();
            assertThat(record.end()).as("%s", record).isEqualTo(RunState.DONE);
        });
        aftermath.isOneRemovalAndOneAdd();
    }

    /// Another process holds the peer port, so etcd exits and systemd restarts it every ten seconds.
    @Test
    void a_unit_that_does_not_come_up_is_put_before_a_person_and_retry_goes_on_when_it_does() throws Exception {
        var aftermath = new MembershipAudit();
        at(KillPoint.ADD_INTENDED, (bot, record) -> {
            Lab.on(
                    2,
                    "sudo systemd-run --quiet --unit=squatter /usr/bin/etcd --data-dir=/run/squatter"
                            + " --listen-peer-urls=http://10.0.1.2:2380 --listen-client-urls=http://127.0.0.1:4379"
                            + " --advertise-client-urls=http://127.0.0.1:4379");
            assertThat(record.endAfter(Duration.ofMinutes(2))).as("%s", record).isEqualTo(RunState.NEEDS_PERSON);
            assertThat(record.events(RunEvent.Heard.class).flatMap(heard -> heard.lines().stream()))
                    .anyMatch(line -> line.contains("address already in use"));
            Lab.on(2, "sudo systemctl stop squatter");
            Lab.on(2, "sudo systemctl restart etcd2");
            var retried = bot.says("carol", "retry");
            assertThat(retried.code()).as("%s", retried).isZero();
            assertThat(record.end()).as("%s", record).isEqualTo(RunState.DONE);
        });
        aftermath.isOneRemovalAndOneAdd();
    }

    private void at(KillPoint point, Story story) throws InterruptedException {
        try (var bot = LabBot.in(folder, Map.of())) {
            Lab.killSecond();
            var digest = bot.asked();
            try (var record = new RunRecord(bot.store());
                    var _ = bot.saying("bob", "approve " + digest)) {
                var plan = record.progress().request().plan();
                record.await(point.name(), event -> point.is(event, plan));
                story.goesOn(bot, record);
            }
        }
    }
}
