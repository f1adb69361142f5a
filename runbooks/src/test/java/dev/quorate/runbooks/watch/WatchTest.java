package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.runbooks.stage.Golden;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class WatchTest {

    private final WatchingBot bot;

    WatchTest() throws InterruptedException {
        bot = new WatchingBot(true, "prod");
    }

    @AfterEach
    void close() {
        bot.close();
    }

    @Test
    void a_dead_member_is_told_once_with_cause_cure_and_whom_it_calls() throws InterruptedException {
        bot.cluster().wipeMemberData(2);
        bot.seconds(20);

        var message = bot.message();
        Golden.matches("watch-wiped", message.text() + "\n");
        assertThat(message.calls()).containsExactly("alice", "bob");
        assertThat(message.report().buttons())
                .satisfiesExactly(
                        cure -> assertThat(cure).startsWith("replace member 10.0.1.2"),
                        ack -> assertThat(ack).startsWith("ack "));

        var _ = bot.reply("alice", "ack");
        bot.passes(Duration.ofHours(1));
        assertThat(bot.messages()).hasSize(1);
        assertThat(bot.cluster().acts()).isEmpty();
    }

    @Test
    void a_mass_deletion_is_told_and_still_known_when_the_history_is_compacted() throws InterruptedException {
        bot.cluster().databases().deleteKeys(3);
        bot.passes(Duration.ofMinutes(5));
        assertThat(bot.message().text()).contains("37 of 40 keys were deleted", "restore keys * from 41");

        var _ = bot.cluster().call(new EtcdCall.Compact(42), Scene.client(1), Duration.ofSeconds(1));
        assertThat(bot.reply("alice", "diagnose").text()).contains("37 of 40 keys", "no longer has them");

        bot.clock.advance(Duration.ofHours(25));
        bot.cluster().write();
        assertThat(bot.reply("alice", "health").text()).contains("needs attention");

        bot.runs("accept data loss");
        bot.passes(Duration.ofMinutes(1));
        assertThat(bot.reply("alice", "health").text()).contains("is healthy");
    }

    @Test
    void hosts_are_visited_only_when_something_has_changed() throws InterruptedException {
        bot.passes(Duration.ofHours(1));
        assertThat(bot.site().hosts().visits()).isZero();

        bot.cluster().kill(2);
        bot.seconds(20);
        var visits = bot.site().hosts().visits();
        assertThat(visits).isPositive();

        bot.passes(Duration.ofHours(1));
        assertThat(bot.site().hosts().visits()).isEqualTo(visits);
    }

    @Test
    void a_muted_member_gets_its_warning_last_unless_a_reboot_is_the_reason() throws InterruptedException {
        bot.cluster().kill(2);
        bot.seconds(20);

        assertThat(bot.reply("alice", "quiet member 10.0.1.3 1h").text())
                .startsWith("alice has muted")
                .contains("Do not reboot");
        assertThat(bot.reply("alice", "quiet member 10.0.1.1 1h because we reboot it")
                        .text())
                .startsWith("Do not reboot");
    }

    @Test
    void an_end_is_no_all_clear_while_something_without_a_notice_is_wrong() throws InterruptedException {
        bot.cluster().kill(2);
        bot.seconds(20);
        var _ = bot.reply("alice", "quiet 1h");
        bot.cluster().databases().deleteKeys(3);
        bot.passes(Duration.ofMinutes(5));
        bot.cluster().revive(2);
        bot.seconds(60);

        assertThat(bot.message().text()).startsWith("This problem is over. prod is up");
    }

    @Test
    void the_same_message_says_that_it_is_over_and_not_before_the_repair_has_ended() throws InterruptedException {
        bot.cluster().wipeMemberData(2);
        bot.seconds(20);
        // The two members that are left after the removal are both healthy.
        bot.site().hosts().before("Add", () -> bot.seconds(60));
        bot.runs(bot.message().report().buttons().getFirst().replaceFirst(" because.*", ""));
        assertThat(bot.message().stage()).isEqualTo(Notice.Incident.Stage.CHANGED);
        assertThat(bot.message().text())
                .contains("The incident on prod is still open", "I reported: \"etcd is down on 10.0.1.2");
        assertThat(bot.message().report().buttons()).singleElement().asString().startsWith("ack ");

        bot.seconds(20);
        assertThat(bot.message().stage()).isEqualTo(Notice.Incident.Stage.OVER);
        assertThat(bot.message().text()).startsWith("Resolved. prod is healthy").contains("10.0.1.2");
    }

    @Test
    void its_own_run_is_no_alarm() throws InterruptedException {
        bot.site().hosts().before("Start", () -> bot.seconds(60));
        bot.runs("restart member 10.0.1.2");
        bot.seconds(60);

        assertThat(bot.told()).isEmpty();
        assertThat(bot.watch().past(new ClusterName("prod")).events())
                .extracting(Past.Event::text)
                .contains("10.0.1.2 stopped answering.");
    }

    @Test
    void quick_restarts_of_one_member_after_the_other_are_no_alarm() throws InterruptedException {
        for (var member = 1; member <= 3; member++) {
            bot.cluster().kill(member);
            bot.seconds(10);
            bot.cluster().revive(member);
        }
        bot.seconds(60);

        assertThat(bot.told()).isEmpty();
    }

    @Test
    void a_member_that_is_never_away_for_long_but_again_and_again_is_told() throws InterruptedException {
        flaps(6, 10);

        assertThat(bot.message().text()).contains("10.0.1.2");
    }

    @Test
    void flapping_is_one_message_that_counts() throws InterruptedException {
        flaps(3, 30);
        assertThat(bot.message().text()).startsWith("Resolved.").contains("3 times");

        bot.cluster().kill(2);
        bot.seconds(30);
        assertThat(bot.message().text()).contains("This has happened 4 times");
    }

    @Test
    void trouble_that_was_called_over_and_then_stays_calls_people_again() throws InterruptedException {
        flaps(1, 30);
        bot.cluster().kill(2);
        bot.passes(Duration.ofMinutes(9));

        assertThat(bot.messages())
                .extracting(Notice.Incident::stage)
                .containsExactly(Notice.Incident.Stage.REPLACED, Notice.Incident.Stage.BEGUN);
    }

    private void flaps(int times, int seconds) throws InterruptedException {
        for (var time = 0; time < times; time++) {
            bot.cluster().kill(2);
            bot.seconds(seconds);
            bot.cluster().revive(2);
            bot.seconds(seconds);
        }
    }

    @Test
    void a_lost_quorum_after_a_dead_member_calls_people_again() throws InterruptedException {
        bot.cluster().kill(2);
        bot.seconds(60);
        bot.cluster().kill(3);
        bot.seconds(20);

        assertThat(bot.messages()).hasSize(2);
        assertThat(bot.messages().getFirst().report().buttons()).isEmpty();
        assertThat(bot.messages().getLast().text()).startsWith("prod is without quorum");
        assertThat(bot.messages().getLast().calls()).isNotEmpty();
    }

    @Test
    void a_defragmentation_is_no_alarm_until_it_takes_too_long() throws InterruptedException {
        bot.site().etcd().defragmenting.add("10.0.1.2");
        bot.passes(Duration.ofMinutes(9));
        assertThat(bot.told()).isEmpty();

        bot.passes(Duration.ofMinutes(2));
        assertThat(bot.message().text()).contains("10.0.1.2 is being defragmented");
    }

    @Test
    void a_restart_of_the_bot_repeats_nothing_and_ends_the_old_message() throws InterruptedException {
        bot.cluster().wipeMemberData(2);
        bot.seconds(20);
        bot.restarts();
        bot.seconds(120);
        assertThat(bot.told()).hasSize(1);

        bot.runs("replace member 10.0.1.2");
        bot.restarts();
        bot.seconds(20);
        assertThat(bot.message().stage()).isEqualTo(Notice.Incident.Stage.OVER);
    }

    @Test
    void an_alarm_is_told_beside_a_dead_member_and_outlasts_it() throws InterruptedException {
        bot.cluster().raise(new Alarm(bot.cluster().memberOn(1), Alarm.Kind.NOSPACE));
        bot.seconds(20);
        assertThat(bot.message().text()).contains("writes are refused");

        flaps(1, 30);
        assertThat(bot.messages())
                .extracting(message -> message.stage() == Notice.Incident.Stage.OVER)
                .containsExactly(false, true);
    }

    @Test
    void a_slow_disk_is_told_only_if_it_lasts_and_a_diagnosis_has_the_minutes_before() throws InterruptedException {
        bot.site().etcd().slowDisks.add("10.0.1.1");
        bot.seconds(60);
        assertThat(bot.told()).isEmpty();
        bot.cluster().kill(1);
        bot.seconds(10);
        bot.cluster().revive(1);
        bot.seconds(200);

        assertThat(bot.message().text()).contains("The disk of 10.0.1.1 is slow");
        assertThat(bot.reply("alice", "diagnose").text())
                .containsSubsequence(
                        "UTC  fsync on 10.0.1.1 rose to 512 ms.", "UTC  The leader changed from 10.0.1.1 to");
    }

    @Test
    void steady_growth_foretells_the_quota_and_one_import_does_not() throws InterruptedException {
        bot.site().etcd().dbBytes.addAndGet(500 << 20);
        bot.passes(Duration.ofHours(1));
        assertThat(bot.reply("alice", "diagnose").text()).doesNotContain("will reach its quota");

        bot.restarts();
        for (var minute = 0; minute < 8 * 60; minute++) {
            bot.site().etcd().dbBytes.addAndGet(350 << 10);
            bot.seconds(60);
        }
        assertThat(bot.message().text())
                .contains("At its current growth rate, the database will reach its quota in 3 days.");
    }

    @Test
    void the_history_does_not_grow() throws InterruptedException {
        flaps(40, 60);

        var past = bot.watch().past(new ClusterName("prod"));
        assertThat(past.events()).hasSize(30);
        assertThat(past.members().values()).hasSize(3).allSatisfy(course -> {
            assertThat(course.recent()).hasSize(120);
            assertThat(course.sizes()).hasSizeBetween(24, 48);
        });
    }

    @Test
    void quiet_is_on_record_survives_a_restart_and_ends_by_itself() throws InterruptedException {
        assertThat(bot.reply("dave", "quiet prod 2h because we move racks").text())
                .startsWith("dave has muted my calls about prod until 2026-11-22 04:12:40 UTC.");
        bot.restarts();
        bot.cluster().wipeMemberData(2);
        bot.passes(Duration.ofMinutes(119));
        assertThat(bot.told()).isEmpty();
        assertThat(bot.watch().clusters().getFirst().findings())
                .extracting(finding -> finding.code().id())
                .contains("data-wiped");

        bot.passes(Duration.ofMinutes(2));
        assertThat(bot.message().stage()).isEqualTo(Notice.Incident.Stage.BEGUN);
        assertThat(bot.reply("alice", "history").text()).contains("Mute calls about prod", "asked by dave");
        var run = bot.journal.runs().getFirst();
        assertThat(bot.reply("alice", "brief " + run).text()).contains("we move racks");
        bot.runs("replace member 10.0.1.2");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "alice | quiet 90m | until 2026-11-22 03:42:40",
                "alice | Quiet PROD for 1 hour | until 2026-11-22 03:12:40",
                "alice | quiet 1h30m on prod | until 2026-11-22 03:42:40",
                "alice | quiet prod 8d | 7 days at most",
                "alice | quiet other 2h | no cluster `other`",
                "alice | quiet prod | needs a time",
                "alice | quiet prod off | are not muted",
                "mallory | quiet 2h | unix:mallory"
            })
    void quiet_is_read_as_people_say_it(String who, String words, String answer) throws InterruptedException {
        assertThat(bot.reply(who, words).text()).contains(answer);
    }
}
